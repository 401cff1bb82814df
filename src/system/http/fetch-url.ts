import { existsSync, readFileSync } from 'node:fs';
import type { ClientRequest, IncomingMessage } from 'node:http';
import { isIP } from 'node:net';
import { join } from 'node:path';
import type { Duplex } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { hostOf } from '../../core/address.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { decodeText } from '../../core/text-file.ts';
import type { UrlRequest } from '../../language/expr/api.ts';
import type { System } from '../system.ts';
import { netrcLogin } from './netrc.ts';
import { proxyFor } from './proxy.ts';

type Machine = Pick<System, 'env' | 'home'>;

/** Sends a GET request as Ansible's lookup `url` does, and returns the body of a successful answer. */
export async function fetchUrl(request: UrlRequest, machine: Machine): Promise<Result<string, string>> {
  if (!URL.canParse(request.url)) return err(`"${request.url}" is no URL`);
  const url = new URL(request.url);
  const shown = `${url.protocol}//${url.host}${url.pathname}`;
  try {
    return ok((await bodyAt(url, settled(request, machine.env), machine)).toString('utf8'));
  } catch (error) {
    const reason = error instanceof Error ? error.message || String(Reflect.get(error, 'code')) : String(error);
    return err(`Cannot fetch "${shown}": ${reason}`);
  }
}

interface Settings extends Pick<UrlRequest, 'verifyTls' | 'useProxy' | 'unixSocket' | 'caPath'> {
  readonly headers: Readonly<Record<string, string>>;
  readonly login: string | undefined;
  readonly timeoutMs: number;
  readonly follows: boolean;
  readonly useNetrc: boolean;
}

/** Adds what the environment sets, such as `ANSIBLE_LOOKUP_URL_TIMEOUT`, and Ansible's defaults. */
function settled(request: UrlRequest, env: NodeJS.ProcessEnv): Settings {
  const of = (given: string | undefined, name: string): string | undefined =>
    given ?? (env[`ANSIBLE_LOOKUP_URL_${name}`] || undefined);
  const isOn = (text: string | undefined, otherwise: boolean): boolean =>
    text === undefined ? otherwise : /^(y|yes|on|1|true|t)$/i.test(text);
  const timeout = Number(of(request.timeout, 'TIMEOUT') ?? 10);
  if (!(timeout >= 0)) throw new Error(`The timeout "${request.timeout}" is no number`);
  const force = isOn(of(request.force, 'FORCE'), false);
  return {
    verifyTls: request.verifyTls,
    useProxy: request.useProxy,
    unixSocket: of(request.unixSocket, 'UNIX_SOCKET'),
    caPath: of(request.caPath, 'CA_PATH'),
    headers: {
      'user-agent': of(request.agent, 'AGENT') ?? 'ansible-httpget',
      ...(force ? { 'cache-control': 'no-cache' } : {}),
      ...Object.fromEntries(Object.entries(request.headers).map(([name, value]) => [name.toLowerCase(), value])),
    },
    login: request.username ? `${request.username}:${request.password ?? ''}` : undefined,
    timeoutMs: timeout * 1000,
    follows: /^(urllib2?|all|yes|safe|true)$/i.test(of(request.followRedirects, 'FOLLOW_REDIRECTS') ?? 'urllib2'),
    useNetrc: isOn(of(request.useNetrc, 'USE_NETRC'), true),
  };
}

/** As many redirections as Python's urllib follows. */
const mostRedirections = 10;

async function bodyAt(first: URL, settings: Settings, machine: Machine): Promise<Buffer> {
  let url = first;
  let own: Settings = settings;
  for (let redirections = 0; redirections <= mostRedirections; redirections += 1) {
    if (url.protocol === 'file:' && url === first) return readFileSync(fileURLToPath(url));
    if (!/^https?:$/.test(url.protocol)) throw new Error(`hlb has no client for "${url.protocol}//"`);
    const answer = await answerOf(url, own, machine);
    const { statusCode: status = 0, statusMessage = '', headers } = answer;
    if (status >= 200 && status < 300) {
      const body = await buffer(answer);
      return headers['content-encoding']?.toLowerCase() === 'gzip'
        ? (await import('node:zlib')).gunzipSync(body)
        : body;
    }
    answer.destroy();
    const isRedirection = [301, 302, 303, 307, 308].includes(status) && headers.location !== undefined;
    if (!isRedirection || !settings.follows) throw new Error(`HTTP Error ${status}: ${statusMessage}`);
    const next = new URL(headers.location ?? '', url);
    // What lets the user in at one server is no business of another one.
    const { authorization: _, ...rest } = own.headers;
    if (next.host !== url.host) own = { ...own, headers: rest, login: undefined };
    url = next;
  }
  throw new Error(`More than ${mostRedirections} redirections`);
}

/** Without `auth`, Node would send the login in a URL itself; here, headers have it. */
const common = { agent: false, auth: undefined } as const;

/** Sends one request, and returns the answer when its headers are there. */
async function answerOf(url: URL, settings: Settings, machine: Machine): Promise<IncomingMessage> {
  const { unixSocket, useProxy, verifyTls } = settings;
  const proxy = useProxy && unixSocket === undefined ? proxyFor(url, machine.env) : undefined;
  const headers = { host: url.host, ...settings.headers, ...authorization(url, settings, machine) };
  const options = { ...common, headers, timeout: settings.timeoutMs, socketPath: unixSocket };
  if (url.protocol === 'https:') {
    const { request } = await import('node:https');
    const tls = {
      servername: isIP(hostOf(url)) === 0 ? url.hostname : '',
      rejectUnauthorized: verifyTls,
      ...(verifyTls ? trusted(settings.caPath, machine.env) : {}),
      socket: proxy && (await tunnel(proxy, `${url.hostname}:${url.port || 443}`, settings)),
    };
    return answerTo(request(url, { ...options, ...tls }));
  }
  const { request } = await import('node:http');
  if (proxy === undefined) return answerTo(request(url, options));
  const toProxy = { ...options, protocol: 'http:', path: url.href, headers: { ...headers, ...proxyLogin(proxy) } };
  return answerTo(request(proxy, toProxy));
}

/** Opens a connection through a proxy, for TLS with the server behind it. */
async function tunnel(proxy: URL, authority: string, { timeoutMs }: Settings): Promise<Duplex> {
  const { request } = await import('node:http');
  const headers = { host: authority, ...proxyLogin(proxy) };
  return new Promise((resolve, reject) => {
    const to = { ...common, protocol: 'http:', method: 'CONNECT', path: authority, headers, timeout: timeoutMs };
    const asked = request(proxy, to).on('connect', ({ statusCode = 0, statusMessage }, socket) => {
      if (statusCode === 200) resolve(socket);
      else reject(new Error(`The proxy ${proxy.host} answers ${statusCode} ${statusMessage}`));
    });
    send(asked, reject);
  });
}

function answerTo(request: ClientRequest): Promise<IncomingMessage> {
  return new Promise((resolve, reject) => send(request.on('response', resolve), reject));
}

function send(request: ClientRequest, onError: (error: Error) => void): void {
  request.on('error', onError).on('timeout', () => request.destroy(new Error('The time is up')));
  request.end();
}

const basic = (login: string): string => `Basic ${Buffer.from(login).toString('base64')}`;

function proxyLogin(proxy: URL): Readonly<Record<string, string>> {
  return proxy.username === '' ? {} : { 'proxy-authorization': basic(loginIn(proxy)) };
}

const loginIn = ({ username, password }: URL): string =>
  `${decodeURIComponent(username)}:${decodeURIComponent(password)}`;

function authorization(url: URL, settings: Settings, { env, home }: Machine): Readonly<Record<string, string>> {
  const inUrl = url.username === '' ? undefined : loginIn(url);
  const path = env['NETRC'] || join(home, '.netrc');
  const login = settings.login ?? inUrl ?? (settings.useNetrc ? netrcLogin(path, hostOf(url)) : undefined);
  return login === undefined ? {} : { authorization: basic(login) };
}

/**
 * Returns the certificates to trust: those of the machine, which may know authorities of its owner, as Python does.
 * Without any, Node's own apply.
 */
function trusted(caPath: string | undefined, env: NodeJS.ProcessEnv): { readonly ca?: string[] } {
  if (caPath !== undefined) return { ca: [decodeText(caPath, readFileSync(caPath))] };
  const ofMachine = [env['SSL_CERT_FILE'] ?? '', ...bundles].find((path) => path !== '' && existsSync(path));
  if (ofMachine === undefined) return {};
  const further = env['NODE_EXTRA_CA_CERTS'] ?? '';
  const paths = further !== '' && existsSync(further) ? [ofMachine, further] : [ofMachine];
  return { ca: paths.map((path) => readFileSync(path, 'utf8')) };
}

/** Where distributions keep their certificates in one file. */
const bundles = [
  '/etc/ssl/certs/ca-certificates.crt',
  '/etc/pki/tls/certs/ca-bundle.crt',
  '/etc/ssl/ca-bundle.pem',
  '/etc/ssl/cert.pem',
];
