import type { Source } from '../../../core/source.ts';
import { findApiBackend } from './api-backend.ts';
import { backendName } from './config.ts';
import { linesWith, parseConfig } from './parse.ts';
import { parseServersState } from './servers-state.ts';
import { isUp, parseStat } from './stats.ts';
import { problemText } from './words.ts';

/** One server that a running haproxy has loaded behind the API port. */
export interface LoadedBackend {
  /** The server's name in haproxy. */
  readonly name: string;
  readonly address?: string;
  readonly port?: number;
  /** True if the server accepts new connections; undefined if haproxy was not asked. */
  readonly up?: boolean;
  /** haproxy's own status, such as `UP`, `DOWN`, `MAINT`, `DRAIN`. */
  readonly status?: string;
  readonly weight?: number;
  readonly sessions?: number;
  /** The result of the last health check, such as `L7OK/200`. */
  readonly check?: string;
}

/** The answers of the stats socket. */
export interface SocketAnswers {
  readonly info: string;
  readonly stat: string;
  readonly state: string;
}

export interface ConfigFile extends Source {
  /** The last change of content, name or attributes, in milliseconds since the epoch. */
  readonly changedAt: number;
}

/** The observations that show what a running haproxy has loaded. Unavailable ones are undefined. */
export interface LoadedEvidence {
  /** The port of the frontend that the API's clients connect to. */
  readonly port: number;
  readonly writtenByHlb: boolean;
  /** The response of /hlb-servers, such as `1 cp1=1 cp2=0`. */
  readonly servers: string | undefined;
  readonly socket: SocketAnswers | undefined;
  readonly config: ConfigFile | undefined;
  /** The start time of the process, in milliseconds since the epoch. */
  readonly startedAt: number | undefined;
}

export interface Loaded {
  readonly backends: readonly LoadedBackend[] | undefined;
  readonly problem?: string;
}

/**
 * Returns the servers that the running process has loaded, which may differ from those in the file. Uses the stats
 * socket, then /hlb-servers. Uses the file only if the process was started after its last change.
 */
export function loadedBackends(evidence: LoadedEvidence): Loaded {
  const { writtenByHlb, socket, servers, config, startedAt } = evidence;
  const found = writtenByHlb || config === undefined ? undefined : findApiBackend(config, evidence.port);
  if (found?.ok === false) return unknown(problemText(found.error));
  const name = writtenByHlb ? backendName : found?.value.backend;
  if (name === undefined) return unknown('hlb did not write its configuration and cannot read it');
  const reported = socket === undefined ? [] : fromSocket(socket, name);
  if (reported.length > 0) return { backends: reported };
  if (writtenByHlb && servers !== undefined) return { backends: fromHttp(servers) };
  if (found === undefined || config === undefined)
    return unknown('it answers neither on its socket nor on /hlb-servers');
  if (startedAt === undefined || startedAt <= config.changedAt)
    return unknown('it has no stats socket, and its file may have changed since it was loaded');
  return { backends: found.value.servers };
}

/** Returns the stats socket that a configuration names, as haproxy sees it. */
export function statsSocketOf(config: ConfigFile): string | undefined {
  const sections = parseConfig(config);
  if (!sections.ok) return undefined;
  const named = sections.value
    .filter((section) => section.kind === 'global')
    .flatMap((section) => linesWith(section, 'stats'))
    .filter((line) => line[1]?.text === 'socket')
    .flatMap((line) => line[2]?.text ?? []);
  return named.find((path) => path.startsWith('/'));
}

const unknown = (problem: string): Loaded => ({ backends: undefined, problem });

function fromSocket({ stat, state }: SocketAnswers, backend: string): readonly LoadedBackend[] {
  const states = parseServersState(state).filter((one) => one.backend === backend);
  return parseStat(stat)
    .filter((one) => one.backend === backend)
    .map((one) => {
      const place = states.find((other) => other.server === one.server);
      return {
        name: one.server,
        ...(place === undefined ? {} : { address: place.address, port: place.port }),
        up: isUp(one),
        status: one.status,
        weight: one.weight,
        sessions: one.sessions,
        check: one.check,
      };
    });
}

function fromHttp(text: string): readonly LoadedBackend[] {
  return text.split(' ').flatMap((word): readonly LoadedBackend[] => {
    const [, name, up] = /^(.+)=([01])$/.exec(word) ?? [];
    return name === undefined ? [] : [{ name, up: up === '1', status: up === '1' ? 'UP' : 'DOWN' }];
  });
}
