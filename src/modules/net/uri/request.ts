import { fromData, isList, isMapping, type Value } from '../../../core/value.ts';
import { http } from '../../../host/ask.ts';
import type { Run } from '../../../host/change.ts';
import { curlFiles, curlOption } from '../../../host/curl.ts';
import type { HttpQuery } from '../../../host/observation.ts';
import { quotePath } from '../../../host/quote.ts';
import { runShell } from '../../../module/change.ts';
import { dumpJson } from '../../../python/json.ts';
import { str } from '../../../python/repr.ts';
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
    p.unix_socket === undefined &&
    p.use_proxy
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
    ...(p.ca_path === undefined ? {} : { caFile: p.ca_path }),
    ...(p.client_cert === undefined ? {} : { clientCertFile: p.client_cert }),
    ...(p.client_key === undefined ? {} : { clientKeyFile: p.client_key }),
  });
}

/** Returns a curl run for a request that may change something. Values that may be secret are passed through stdin. */
export function requestRun(p: UriParams): Run {
  const body = bodyText(p);
  const option = (name: string, value: string | undefined): string[] =>
    value === undefined ? [] : [curlOption(name, value)];
  const config = [
    curlOption('url', p.url),
    curlOption('request', p.method),
    ...Object.entries(headersOf(p)).map(([name, value]) => curlOption('header', `${name}: ${value}`)),
    ...option('data-raw', body),
    ...(p.use_proxy ? [] : [curlOption('noproxy', '*')]),
    ...(p.validate_certs ? [] : ['insecure']),
    ...(followsRedirects(p) ? ['location'] : []),
    ...(p.method === 'HEAD' ? ['head'] : []),
    `max-time = ${p.timeout}`,
  ];
  const files = [
    curlFiles({ caFile: p.ca_path, clientCertFile: p.client_cert, clientKeyFile: p.client_key }),
    p.src === undefined ? '' : ' --data-binary "@$src"',
    p.unix_socket === undefined ? '' : ` --unix-socket ${quotePath(p.unix_socket)}`,
  ].join('');
  const script = `command -v curl >/dev/null 2>&1 || { echo 'curl is not installed on this host, and ${p.method} needs it' >&2; exit 127; }
${p.src === undefined ? '' : `src=${quotePath(p.src)}\n`}exec curl -q -sS -i -K -${files}`;
  return runShell(script, {
    stdin: `${config.join('\n')}\n`,
    allowed: 'any',
    quiet: true,
    touches: ['services'],
    timeoutMs: (p.timeout + 30) * 1000,
    summary: `${p.method} ${p.url}`,
  });
}
