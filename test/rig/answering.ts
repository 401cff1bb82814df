import { onTestFinished } from 'vitest';
import { type AnsweringServer, startApiServer, startBalancer } from './answering-servers.ts';

export { servedHash } from './answering-servers.ts';

/** The servers of answering-servers.ts, closed when the test is over. */
export async function apiServer(address?: string, status?: number, body?: string): Promise<AnsweringServer> {
  return closedAfterTest(await startApiServer(address, status, body));
}

export async function balancer(servers: string): Promise<AnsweringServer> {
  return closedAfterTest(await startBalancer(servers));
}

function closedAfterTest(server: AnsweringServer): AnsweringServer {
  onTestFinished(server.close);
  return server;
}
