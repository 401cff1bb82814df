import { lastLines } from '../../core/last-lines.ts';
import { curl, curlFiles, curlOption, gnuWget } from '../curl.ts';
import type { HttpFact, HttpQuery } from '../observation.ts';
import { quotePath } from '../quote.ts';
import { type Answer, type Finished, type Part, asking, single, utf8, failed } from './part.ts';

/** Exit code if the host has neither curl nor GNU wget. */
const noTool = 69;

/**
 * Sends one request with curl or GNU wget. busybox's wget is not used: it hides headers and the bodies of errors, and
 * does not verify TLS.
 */
export function observeHttp(query: HttpQuery): Part {
  const script = `if command -v curl >/dev/null; then ${byCurl(query)}; exit 0; fi
case $(wget --version 2>/dev/null) in *GNU*) echo; ${byWget(query)};; *) exit ${noTool};; esac`;
  const { mostBytes } = query;
  const step = {
    ...asking(script, { timeoutMs: query.timeoutMs + 10_000 }),
    ...(mostBytes === undefined ? {} : { mostBytes }),
  };
  return single(query, step, (done) => read(query, done));
}

function byCurl(query: HttpQuery): string {
  const config = [
    curlOption('url', query.url),
    ...Object.entries(query.headers).map(([name, value]) => curlOption('header', `${name}: ${value}`)),
  ];
  const flags = [
    query.method === 'HEAD' ? '-I' : '-i',
    '-sS',
    ...(query.direct ? ["--noproxy '*'"] : []),
    ...(query.verifyTls ? [] : ['-k']),
    ...(query.followRedirects ? ['-L'] : []),
    `-m ${seconds(query)}`,
    // The total size of the headers separates them from the body.
    `-w '\\n%{http_code} %{size_header}'`,
  ];
  return `echo curl; ${curl(config, flags.join(' '))}${curlFiles(query)}`;
}

/** `output` is a shell word. The headers go to stderr. */
export function byWget(query: HttpQuery, output = '-'): string {
  const flags = [
    '-nv',
    '-S',
    `-O ${output}`,
    '-t 1',
    `-T ${seconds(query)}`,
    '--content-on-error',
    ...(query.direct ? ['--no-proxy'] : []),
    ...(query.method === 'HEAD' ? ['--method=HEAD'] : []),
    ...(query.verifyTls ? [] : ['--no-check-certificate']),
    ...(query.followRedirects ? [] : ['--max-redirect=0']),
    ...(query.caFile === undefined ? [] : [`--ca-certificate ${quotePath(query.caFile)}`]),
    ...(query.clientCertFile === undefined ? [] : [`--certificate ${quotePath(query.clientCertFile)}`]),
    ...(query.clientKeyFile === undefined ? [] : [`--private-key ${quotePath(query.clientKeyFile)}`]),
  ];
  const headers = Object.entries(query.headers).map(([name, value]) => `${name}: ${value}`);
  return gnuWget(query.url, headers, flags.join(' '));
}

const seconds = (query: HttpQuery): number => Math.max(1, Math.ceil(query.timeoutMs / 1000));

function read(query: HttpQuery, done: Finished): Answer {
  if (done.code === noTool) return { observation: query, forward: true };
  const at = done.stdout.indexOf(lineFeed);
  const by = utf8(done.stdout.subarray(0, at));
  const rest = Uint8Array.from(done.stdout.subarray(at + 1));
  const fact = by === 'curl' ? fromCurl(query, rest, done) : fromWget(query, rest, done);
  if (fact !== undefined) return { observation: query, fact };
  return failed(query, `${by === 'curl' ? 'curl' : 'wget'} did not ask "${withoutUser(query.url)}"`, done);
}

/** Removes the user and password from a URL, for messages. */
const withoutUser = (url: string): string => url.replace(/^(\w+:\/\/)[^/@]*@/, '$1');

/**
 * Decodes the output of curl. Returns undefined if curl did not print its status line, which it does even if no server
 * answers.
 */
function fromCurl(query: HttpQuery, output: Uint8Array, done: Finished): HttpFact | undefined {
  const end = output.lastIndexOf(lineFeed);
  const [, status = '', length = ''] = /^(\d{3}) (\d+)$/.exec(utf8(output.subarray(end + 1))) ?? [];
  if (status === '') return undefined;
  if (Number(status) === 0) return noAnswer(curlComplaint(done.stderr));
  const headers = output.subarray(0, Number(length));
  const body = query.method === 'HEAD' ? new Uint8Array() : output.subarray(Number(length), end);
  return responseOf(query, status, utf8(headers), body);
}

const lineFeed = 10;

/**
 * Exit codes of wget for failures of the network, TLS, authentication and protocol
 * (https://www.gnu.org/software/wget/manual/html_node/Exit-Status.html).
 */
const unreached = [4, 5, 6, 7];

/**
 * Decodes the output of wget, which prints the headers on stderr, indented by two spaces, with unprintable bytes as
 * octal escapes and backslashes doubled.
 */
function fromWget(query: HttpQuery, body: Uint8Array, done: Finished): HttpFact | undefined {
  const shown = utf8(done.stderr)
    .split('\n')
    .filter((line) => line.startsWith('  '))
    .map((line) =>
      line.slice(2).replace(/\\(\\|[0-7]{3})/g, (_, code: string) => (code === '\\' ? code : octal(code))),
    );
  const status = shown.findLast((line) => line.startsWith('HTTP/'))?.split(' ')[1];
  if (status === undefined && !unreached.includes(done.code)) return undefined;
  if (status === undefined) return noAnswer(complaint(done.stderr).replace(/^wget: /, ''));
  return responseOf(query, status, shown.join('\n'), body);
}

const octal = (digits: string): string => String.fromCharCode(Number.parseInt(digits, 8));

/** Returns the reason that curl gives. After a refused certificate, several lines of general advice follow it. */
function curlComplaint(stderr: Uint8Array): string {
  return /^curl: \(\d+\) (.*)/m.exec(utf8(stderr))?.[1] ?? complaint(stderr);
}

function complaint(stderr: Uint8Array): string {
  return lastLines(utf8(stderr), 1) ?? '';
}

export function noAnswer(error: string): HttpFact {
  return { status: 0, headers: {}, body: new Uint8Array(), error: error === '' ? 'No answer' : error };
}

/** `headers` are those of all responses to the request. */
function responseOf(query: HttpQuery, status: string, headers: string, body: Uint8Array): HttpFact {
  const heads = headers.split(/^(?=HTTP\/)/m).filter((head) => head.startsWith('HTTP/'));
  const redirect = query.followRedirects ? redirectIn(heads, query.url) : {};
  return { status: Number(status), ...phraseOf(headers), headers: lastHeaders(headers), body, ...redirect };
}

/** Follows the redirects in the heads of all responses to one request. */
export function redirectIn(heads: readonly string[], first: string): Pick<HttpFact, 'redirectedTo'> {
  let url = first;
  for (const head of heads.slice(0, -1)) {
    const location = /^HTTP\/\S+ 3\d\d/.test(head) ? /^location:\s*(.*?)\s*$/im.exec(head)?.[1] : undefined;
    if (location !== undefined && URL.canParse(location, url)) url = new URL(location, url).href;
  }
  return url === first ? {} : { redirectedTo: url };
}

/** Returns the reason phrase of the last response. HTTP/2 has none. */
function phraseOf(headers: string): Pick<HttpFact, 'phrase'> {
  const line = headers.split(/\r?\n/).findLast((one) => one.startsWith('HTTP/'));
  const phrase = line === undefined ? '' : line.replace(/^\S+\s+\d+\s*/, '').trim();
  return phrase === '' ? {} : { phrase };
}

/**
 * Returns the headers of the last response, after redirects and `100 Continue`. Names are in lower case; repeated
 * headers are joined by a comma.
 */
function lastHeaders(text: string): Readonly<Record<string, string>> {
  const lines = text.split(/\r?\n/);
  const from = lines.findLastIndex((line) => line.startsWith('HTTP/'));
  const headers = new Map<string, string>();
  for (const line of lines.slice(from + 1)) {
    const [, name = '', value = ''] = /^([^:\s]+):\s*(.*?)\s*$/.exec(line) ?? [];
    if (name === '') continue;
    const key = name.toLowerCase();
    const before = headers.get(key);
    headers.set(key, before === undefined ? value : `${before}, ${value}`);
  }
  return Object.fromEntries(headers);
}
