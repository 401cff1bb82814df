import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { fetchUrl } from '../../../../src/system/http/fetch-url.ts';
import type { UrlRequest } from '../../../../src/language/expr/api.ts';
import { selfSigned } from '../../../rig/certificate.ts';

const defaults: Omit<UrlRequest, 'url'> = {
  headers: {},
  verifyTls: true,
  useProxy: true,
  username: undefined,
  password: undefined,
  force: undefined,
  timeout: '5',
  agent: undefined,
  followRedirects: undefined,
  useNetrc: undefined,
  unixSocket: undefined,
  caPath: undefined,
};

describe('what a URL gives to a lookup', () => {
  const home = mkdtempSync(join(tmpdir(), 'hlb-url-'));
  const servers: Server[] = [];
  let base = '';
  let other = '';

  const listening = async (server: Server): Promise<number> => {
    servers.push(server);
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const address = server.address();
    return typeof address === 'object' ? (address?.port ?? 0) : 0;
  };
  const start = async (answer: (request: IncomingMessage, response: ServerResponse) => void): Promise<string> => {
    return `127.0.0.1:${await listening(createServer(answer))}`;
  };
  const get = (url: string, options: Partial<UrlRequest> = {}, env: NodeJS.ProcessEnv = {}) =>
    fetchUrl({ ...defaults, ...options, url }, { env, home });

  beforeAll(async () => {
    const echo = ({ url, headers }: IncomingMessage, response: ServerResponse): void => {
      if (url === '/gzip') response.writeHead(200, { 'Content-Encoding': 'gzip' }).end(gzipSync('packed'));
      else if (url === '/none') response.writeHead(404, 'Not Found').end('body');
      else if (url === '/away') response.writeHead(302, { Location: `http://${other}/seen` }).end();
      else if (url === '/round') response.writeHead(302, { Location: '/round' }).end();
      else if (url === '/silent') return;
      else
        response.end(
          `${url} ${headers['user-agent']} ${headers.authorization ?? '-'} ${String(headers['x-a'] ?? '-')}`,
        );
    };
    [base, other] = [`http://${await start(echo)}`, await start(echo)];
  });
  afterAll(() => {
    for (const server of servers) server.closeAllConnections();
    for (const server of servers) server.close();
    rmSync(home, { recursive: true });
  });

  it('is asked for as Ansible asks, with the headers of the lookup', async () => {
    expect(await get(`${base}/x?y=1`, { headers: { 'X-A': 'b' } })).toEqual({
      ok: true,
      value: '/x?y=1 ansible-httpget - b',
    });
  });

  it('is unpacked', async () => {
    expect(await get(`${base}/gzip`)).toEqual({ ok: true, value: 'packed' });
  });

  it('is an error where the server has none, goes round in circles or is silent', async () => {
    expect(await get(`${base}/none`)).toMatchObject({
      error: `Cannot fetch "${base}/none": HTTP Error 404: Not Found`,
    });
    expect(await get(`${base}/round`)).toMatchObject({ error: expect.stringContaining('More than 10 redirections') });
    expect(await get(`${base}/silent`, { timeout: '0.1' })).toMatchObject({
      error: expect.stringContaining('The time is up'),
    });
    expect(await get('http://127.0.0.1:1/')).toMatchObject({ error: expect.stringContaining('ECONNREFUSED') });
    expect(await get('ftp://127.0.0.1/')).toMatchObject({ error: expect.stringContaining('no client for "ftp://"') });
  });

  it('may come from another server, which does not see the password for the first one', async () => {
    const login = { username: 'me', password: 'secret' };
    expect(await get(`${base}/in`, login)).toEqual({
      ok: true,
      value: `/in ansible-httpget Basic ${btoa('me:secret')} -`,
    });
    expect(await get(`${base}/away`, { ...login, headers: { 'X-A': 'b' } })).toEqual({
      ok: true,
      value: '/seen ansible-httpget - b',
    });
    expect(await get(`${base}/away`, { followRedirects: 'none' })).toMatchObject({
      error: expect.stringContaining('HTTP Error 302'),
    });
  });

  it('is asked for with the login of the URL, or of .netrc', async () => {
    writeFileSync(join(home, '.netrc'), '# mine\nmachine 127.0.0.1 login a password b\ndefault login c password d\n');
    const seen = async (url: string, options: Partial<UrlRequest> = {}): Promise<string | undefined> => {
      const answer = await get(url, options);
      return answer.ok ? answer.value.split(' ')[3] : answer.error;
    };
    expect(await seen(`${base}/`)).toBe(btoa('a:b'));
    expect(await seen(base.replace('//', '//x%40y:z@'))).toBe(btoa('x@y:z'));
    expect(await seen(`${base}/`, { useNetrc: 'no' })).toBe('-');
  });

  it('comes through the proxy that the environment names', async () => {
    const asked: (string | undefined)[] = [];
    const proxy = await start(({ url }, response) => {
      asked.push(url);
      response.end('by proxy');
    });
    servers.at(-1)?.on('connect', ({ url }: IncomingMessage, socket) => {
      asked.push(url);
      socket.write('HTTP/1.1 200 OK\r\n\r\n');
      const port = Number(base.split(':').at(-1));
      const there = connect(port, '127.0.0.1', () => socket.pipe(there).pipe(socket));
    });
    const env = { http_proxy: proxy, HTTPS_PROXY: `http://${proxy}`, no_proxy: 'example.org, .own.test' };
    expect(await get('http://a.test/x', {}, env)).toEqual({ ok: true, value: 'by proxy' });
    // The server behind the tunnel speaks no TLS.
    expect(await get('https://a.test/x', {}, env)).toMatchObject({ ok: false });
    expect(asked).toEqual(['http://a.test/x', 'a.test:443']);
    expect(await get(`${base}/x`, {}, { ...env, no_proxy: '127.0.0.1' })).toMatchObject({ ok: true });
    expect(await get(`${base}/x`, { useProxy: false }, env)).toMatchObject({ ok: true });
    expect(asked).toHaveLength(2);
  });

  it('comes over TLS if the certificate is trusted and names the server, also through a proxy', async () => {
    const tls = selfSigned('DNS:a.test,IP:127.0.0.1');
    const caPath = join(home, 'ca.pem');
    writeFileSync(caPath, tls.cert);
    const server = createSecureServer(tls, ({ headers }, response) => response.end(headers.host));
    const port = await listening(server);
    const proxy = await start(() => undefined);
    servers.at(-1)?.on('connect', (_, socket) => {
      socket.write('HTTP/1.1 200 OK\r\n\r\n');
      const there = connect(port, '127.0.0.1', () => socket.pipe(there).pipe(socket));
    });
    const env = { https_proxy: proxy, no_proxy: '127.0.0.1' };
    for (const host of [`127.0.0.1:${port}`, 'a.test'])
      expect(await get(`https://${host}/`, { caPath }, env)).toEqual({ ok: true, value: host });
    expect(await get(`https://127.0.0.1:${port}/`)).toMatchObject({ error: expect.stringContaining('self-signed') });
    expect(await get('https://b.test/', { caPath }, env)).toMatchObject({ error: expect.stringContaining('b.test') });
    expect(await get('https://b.test/', { verifyTls: false }, env)).toEqual({ ok: true, value: 'b.test' });
  });

  it('takes what the lookup leaves open from the environment', async () => {
    expect(await get(`${base}/x`, {}, { ANSIBLE_LOOKUP_URL_AGENT: 'me' })).toMatchObject({
      value: expect.stringMatching(/ me /),
    });
  });
});
