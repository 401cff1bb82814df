import { createServer as createHttpServer, type RequestListener, type Server } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import { selfSigned } from './certificate.ts';

/** Small HTTP servers on this machine that stand in for hosts of a cluster. */
export interface AnsweringServer {
  readonly port: number;
  /** Sets the answer to all later requests. */
  readonly say: (answer: string | number) => void;
  readonly close: () => void;
}

/** Starts an API server on a loopback address that answers /readyz with a given status and body. */
export function startApiServer(address = '127.0.0.1', status = 200, body = 'ok'): Promise<AnsweringServer> {
  const answer = { status };
  const listener: RequestListener = (_, response) => void response.writeHead(answer.status).end(body);
  return listening(createHttpsServer(selfSigned(), listener), (said) => void (answer.status = Number(said)), address);
}

/** Starts a balancer with the configuration of hlb that reports these servers, such as `cp1=1 cp2=0`. */
export function startBalancer(servers: string): Promise<AnsweringServer> {
  const answer = { servers };
  const server = createHttpServer((request, response) => {
    const count = answer.servers.split('=1').length - 1;
    response.end(request.url === '/hlb-config' ? servedHash : `${count} ${answer.servers}`);
  });
  return listening(server, (said) => void (answer.servers = String(said)));
}

export const servedHash = 'c663323af9c483fbecc46c5a3c0922753e6dbc75a4b438db581367c09e66de47';

async function listening(server: Server, say: AnsweringServer['say'], host = '127.0.0.1'): Promise<AnsweringServer> {
  await new Promise<void>((resolve) => server.listen(0, host, resolve));
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('The server has no port');
  return { port: address.port, say, close: () => void server.close() };
}
