import { createHash } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';

/** A server for modules that ask one. */
export function answer(request: IncomingMessage, response: ServerResponse): void {
  const chunks: Buffer[] = [];
  request.on('data', (chunk: Buffer) => chunks.push(chunk));
  request.on('end', () => {
    const path = request.url ?? '/';
    const body = Buffer.concat(chunks).toString('utf8');
    const status = /^\/status\/(\d+)/.exec(path)?.[1];
    response.setHeader('Connection', 'close');
    if (status !== undefined)
      return response.writeHead(Number(status), 'In Own Words', { 'Content-Length': 4 }).end('body');
    if (path === '/latin')
      return reply(response, 'application/json; charset=ISO-8859-1', Buffer.from('["é"]', 'latin1'));
    if (path === '/moved') return response.writeHead(302, { Location: '/text', 'Content-Length': 0 }).end();
    if (path === '/sums') return reply(response, 'text/plain', `${sha256('text\n')}  text\n`);
    if (path !== '/echo') return reply(response, 'text/plain', 'text\n');
    const { authorization = null, 'content-type': type = null, 'x-test': test = null } = request.headers;
    return reply(
      response,
      'application/json',
      JSON.stringify({ method: request.method, body, authorization, type, test }),
    );
  });
}

function reply(response: ServerResponse, type: string, body: string | Buffer): ServerResponse {
  const headers = { 'Content-Type': type, 'Content-Length': Buffer.byteLength(body), 'Set-Cookie': 'a=b; Path=/' };
  return response.writeHead(200, headers).end(body);
}

function sha256(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}
