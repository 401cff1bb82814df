import { z } from 'zod';
import { runningLeader } from '../../src/lab/host.ts';
import type { LabIo, LabName } from '../../src/lab/options.ts';
import { endedEarly, startProgram } from '../clients/child.ts';

const Lost = z.strictObject({
  type: z.literal('lost'),
  /** The start and the end of the lost request, in milliseconds since the epoch. */
  at: z.int(),
  until: z.int(),
  why: z.string(),
});
const Servers = z.strictObject({
  type: z.literal('servers'),
  at: z.int(),
  /** The servers that the balancer reports as up from this time on. Empty if it does not answer. */
  up: z.array(z.string()),
});
const End = z.strictObject({
  type: z.literal('end'),
  from: z.int(),
  until: z.int(),
  asked: z.int(),
  answered: z.int(),
  /** The longest time without an answer, in milliseconds. */
  longestGapMs: z.int(),
});
const ClientLine = z.discriminatedUnion('type', [Lost, Servers, End]);
export type ClientLine = z.infer<typeof ClientLine>;

/** The record of one client from its start to its end. */
export interface Saw {
  readonly host: string;
  readonly from: number;
  readonly until: number;
  readonly asked: number;
  readonly longestGapMs: number;
  readonly lost: readonly z.infer<typeof Lost>[];
  readonly servers: readonly z.infer<typeof Servers>[];
}

export interface ClientOptions {
  /** The URL as a host sees it, such as `https://127.0.0.1:16443/readyz`. */
  readonly url: string;
  readonly perSecond: number;
  /**
   * One of this many requests uses TLS, if the servers also answer plain requests. Default: 1, so every request does.
   */
  readonly tlsEvery?: number;
  /** The URL where a balancer lists the servers that are up, such as `http://127.0.0.1:16444/hlb-servers`. */
  readonly serversUrl?: string;
}

/** Clients that send requests until they are stopped. */
export interface Clients {
  readonly stop: () => Promise<readonly Saw[]>;
}

/**
 * Starts a client in the network of each given host of an nspawn lab. It needs no credentials, so it also works with the
 * test doubles.
 */
export function startClients(
  lab: Pick<LabName, 'name'>,
  hosts: readonly string[],
  options: ClientOptions,
  io: LabIo,
): Clients {
  const running = hosts.map((host) => startClient(host, runningLeader(lab, host, io), options));
  return { stop: () => Promise.all(running.map((stop) => stop())) };
}

function startClient(host: string, leader: number, options: ClientOptions): () => Promise<Saw> {
  const { url, perSecond, tlsEvery = 1, serversUrl } = options;
  const rates = [String(perSecond), String(tlsEvery)];
  const lines: ClientLine[] = [];
  const args = [url, ...rates, ...(serversUrl === undefined ? [] : [serversUrl])];
  const child = startProgram('steady-program', leader, args, (line) => lines.push(ClientLine.parse(line)));
  return async () => {
    child.stdin.end();
    await child.closed;
    return sawOf(host, lines);
  };
}

function sawOf(host: string, lines: readonly ClientLine[]): Saw {
  const end = lines.find((line) => line.type === 'end');
  if (end === undefined) throw endedEarly(host);
  const { from, until, asked, longestGapMs } = end;
  return {
    host,
    from,
    until,
    asked,
    longestGapMs,
    lost: lines.filter((line) => line.type === 'lost'),
    servers: lines.filter((line) => line.type === 'servers'),
  };
}
