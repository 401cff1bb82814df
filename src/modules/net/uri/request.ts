import { fromData, isList, isMapping, type Value } from '../../../core/value.ts';
import { http } from '../../../host/ask.ts';
import type { Run } from '../../../host/change.ts';
import { keepOld } from '../../../host/apply/atomic.ts';
import { byWget as wgetCall } from '../../../host/observe/http.ts';
import { curl, curlFiles, curlOption } from '../../../host/curl.ts';
import type { HttpQuery } from '../../../host/observation.ts';
import { quotePath } from '../../../host/quote.ts';
import { runShell } from '../../contract/change.ts';
import { dumpJson } from '../../../language/python/json.ts';
import { str } from '../../../language/python/repr.ts';
import type { UriParams } from './params.ts';

/** Returns the headers to send: those of the task, and those that other parameters imply. */
export function headersOf(p: UriParams): Readonly<Record<string, string>> {
  const given = new Set(Object.keys(p.headers).map((name) => name.toLowerCase()));
  const implied: Record<string, string> = { 'User-Agent': p.http_agent };
  if (p.body_format === 'json') implied['Content-Type'] = 'application/json';
  if (p.body_format === 'form-urlencoded') implied['Content-Type'] = 'application/x-www-form-urlencoded';
  if (p.force) implied['Cache-Control'] = 'no-cache';
  if (p.url_username !== undefined) {
    const credentials = Buffer.from(`${p.url_username}:${p.url_password ?? ''}`).toString('base64');
    implied['Authorization'] = `Basic ${credentials}`;
  }
  const missing = Object.entries(implied).filter(([name]) => !given.has(name.toLowerCase()));
  return { ...Object.fromEntries(missing), ...p.headers };
}

/** Returns the body to send; undefined if there is none. */
export function bodyText(p: UriParams): string | undefined {
  const { body } = p;
  if (body === undefined || body === null) return undefined;
  if (typeof body === 'string') return body;
  if (p.body_format === 'form-urlencoded') return formText(fromData(body));
  return dumpJson(fromData(body));
}

/** Encodes a mapping or a list of name-value pairs. A list of values repeats its name. */
function formText(body: Value): string {
  const pairs = new URLSearchParams();
  const add = (name: string, value: Value): void => {
    if (isList(value)) for (const one of value) add(name, one);
    else pairs.append(name, isMapping(value) ? dumpJson(value) : str(value));
  };
  const entries: readonly Value[] = isMapping(body) ? [...body] : isList(body) ? body : [];
  for (const entry of entries) if (isList(entry)) add(str(entry[0] ?? ''), entry[1] ?? '');
  return pairs.toString();
}

/** Reports whether a request is an observation: GET and HEAD do not change anything by the rules of HTTP. */
export function isRead(p: UriParams): boolean {
  return (
    (p.method === 'GET' || p.method === 'HEAD') &&
    bodyText(p) === undefined &&
    p.src === undefined &&
    p.unix_socket === undefined
  );
}

function followsRedirects(p: UriParams): boolean {
  if (p.follow_redirects === 'none' || p.follow_redirects === 'no') return false;
  return p.follow_redirects !== 'safe' || p.method === 'GET' || p.method === 'HEAD';
}

export function readQuery(p: UriParams): HttpQuery {
  return http(p.url, {
    method: p.method === 'HEAD' ? 'HEAD' : 'GET',
    headers: headersOf(p),
    timeoutMs: p.timeout * 1000,
    verifyTls: p.validate_certs,
    followRedirects: followsRedirects(p),
    ...(p.use_proxy ? {} : { direct: true }),
    ...(p.return_content ? {} : { mostBytes: mostUnasked }),
    ...(p.ca_path === undefined ? {} : { caFile: p.ca_path }),
    ...(p.client_cert === undefined ? {} : { clientCertFile: p.client_cert }),
    ...(p.client_key === undefined ? {} : { clientKeyFile: p.client_key }),
  });
}

/** Returns the config of curl, which reads it from stdin because its values may be secret. */
function configOf(p: UriParams): readonly string[] {
  const body = bodyText(p);
  const headers = headersOf(p);
  const hasType = Object.keys(headers).some((name) => name.toLowerCase() === 'content-type');
  // The type is the default of Python's urllib. Not every server answers "Expect: 100-continue".
  const ofUpload = ['Expect:', ...(hasType ? [] : ['Content-Type: application/x-www-form-urlencoded'])];
  return [
    curlOption('url', p.url),
    curlOption('request', p.method),
    ...Object.entries(headers).map(([name, value]) => curlOption('header', `${name}: ${value}`)),
    ...(body === undefined ? [] : [curlOption('data-raw', body)]),
    ...(p.src === undefined ? [] : ['globoff', ...ofUpload.map((header) => curlOption('header', header))]),
    ...(p.use_proxy ? [] : [curlOption('noproxy', '*')]),
    ...(p.validate_certs ? [] : ['insecure']),
    ...(followsRedirects(p) ? ['location'] : []),
    ...(p.method === 'HEAD' ? ['head'] : []),
    // A file may take any time while its data flows, as in Ansible.
    ...(movesFile(p)
      ? [`connect-timeout = ${p.timeout}`, `speed-time = ${p.timeout}`, 'speed-limit = 1']
      : [`max-time = ${p.timeout}`]),
  ];
}

const movesFile = (p: UriParams): boolean => (p.src ?? p.dest) !== undefined;

function filesOf(p: UriParams): string {
  const socket = p.unix_socket === undefined ? '' : ` --unix-socket ${quotePath(p.unix_socket)}`;
  return curlFiles({ caFile: p.ca_path, clientCertFile: p.client_cert, clientKeyFile: p.client_key }) + socket;
}

/**
 * Returns a call of curl that streams the file `$src`; `--data-binary` would load it into memory. curl appends the name of
 * a file to a URL that ends with a slash, but not that of stdin.
 */
function uploading(p: UriParams): string {
  if (!/^\w+:\/\/[^/?#]*(\/([^?#]*\/)?)?([?#]|$)/.test(p.url)) return '-K - -T "$src"';
  return `-K /dev/fd/3 -T - -H Transfer-Encoding: -H "Content-Length: $(($(wc -c <"$src")))" 3<&0 <"$src"`;
}

/** Returns a curl run for a request that may change something. `src` is the path on the host of the file to send. */
export function requestRun(p: UriParams, src: string | undefined): Run {
  const call = `curl -q -sS -i ${src === undefined ? '-K -' : uploading(p)}${filesOf(p)}`;
  const script = `command -v curl >/dev/null 2>&1 || { echo 'curl is not installed on this host, and ${p.method} needs it' >&2; exit 127; }
${src === undefined ? '' : `src=${quotePath(src)}\n`}exec ${call}`;
  return runShell(script, {
    stdin: `${configOf(p).join('\n')}\n`,
    allowed: 'any',
    quiet: true,
    touches: ['services'],
    ...(src === undefined ? { timeoutMs: (p.timeout + 30) * 1000 } : {}),
    summary: `${p.method} ${p.url}`,
  });
}

/** In bytes: what comes to the controller of a body that the task has not asked for, such as JSON or a page of error. */
const mostUnasked = 64 * 1024 * 1024;

/** Prints the headers that wget has indented as curl prints them, and its other lines on stderr. */
const wgetHeaders = String.raw`awk '/^  HTTP\// && n++ { print "" } /^  / { print substr($0, 3); next } { print >"/dev/stderr" } END { print "\r" }'`;

/**
 * Returns a script that writes the body of the answer to "$t", and fails unless the status is expected. It prints the
 * answer as `curl -i` does, but the body only if the result has it. The shell opens the file, which AppArmor 5 may forbid curl.
 */
export function savingScript(p: UriParams): string {
  const byWget = `elif case $(wget --version 2>/dev/null) in *GNU*) ;; *) false;; esac; then
h=$({ ${wgetCall(readQuery(p), '"$t"')}; } 2>&1); c=$?; h=$(printf '%s\\n' "$h" | ${wgetHeaders})
case $c in 6|8) c=0;; esac\n`;
  const some = `head -c ${mostUnasked} <"$t"`;
  const isJson = `printf '%s\\n' "$h" | grep -Eiq '^content-type:.*(json|javascript)'`;
  return `if command -v curl >/dev/null 2>&1; then h=$(${curl(configOf(p), `-sS -D /dev/fd/3${filesOf(p)} 3>&1 >"$t"`)}); c=$?
${isRead(p) ? byWget : ''}else drop 'curl is not installed on this host, and "dest" needs it' 127; fi
s=-1; [ $c != 0 ] || { s=$(printf '%s\\n' "$h" | sed -n 's|^HTTP/[^ ]* \\([0-9]*\\).*|\\1|p' | tail -n 1); printf '%s\\n' "$h"; }
case $s in ${p.status_code.join('|') || 'none'}) ;; -1) drop '' 1;; *) ${some}; drop '' 1;; esac
case $s in -1|304) ${keepOld};; esac
${p.return_content ? 'cat <"$t"' : `! ${isJson} || ${some}`}`;
}
