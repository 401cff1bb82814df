import { createHash } from 'node:crypto';
import { z } from 'zod';
import type { JsonObject } from '../../core/value.ts';
import { type AnyFact, factSchemas, type Observation, type PlainFact, type Question } from '../../host/observation.ts';

/** A fact of the host in a case: a part of an observation, and the answer to it. */
export interface KnownFact {
  readonly ask: Readonly<Record<string, unknown>>;
  readonly fact: Readonly<Record<string, unknown>>;
}

const defaults: Readonly<Record<string, Readonly<Record<string, unknown>>>> = {
  file: { parentMissing: false },
  directory: { exists: true, entries: [] },
  glob: { matches: [] },
  unit: {
    loadState: 'loaded',
    activeState: 'inactive',
    subState: 'dead',
    unitFileState: 'disabled',
    needDaemonReload: false,
    dropInPaths: [],
    fragmentPath: '',
    mainPid: 0,
    properties: {},
  },
  package: { installed: false, held: false },
  user: { exists: false },
  group: { exists: false },
  mounts: { mounts: [] },
  swap: { active: [] },
  'kernel-module': { loaded: false, builtin: false },
  hostname: { current: '', static: '' },
  port: { listeners: [] },
  http: { status: 0, headers: {}, body: '' },
  wait: { met: true, elapsedMs: 0, last: '' },
  containers: { sandboxes: [], containers: [] },
  haproxy: { answers: [] },
  command: { code: 0, stdout: '', stderr: '' },
};

const presentFile = {
  type: 'file',
  mode: '0644',
  uid: 0,
  gid: 0,
  owner: 'root',
  group: 'root',
  mtime: 1_700_000_000,
  atime: 1_700_000_000,
  ctime: 1_700_000_000,
  inode: 42,
  device: 1,
  links: 1,
};

const usualContainer = {
  id: 'c1',
  sandboxId: 's1',
  name: 'main',
  pod: 'pod',
  attempt: 0,
  state: 'running',
  image: 'image',
  pid: 100,
  createdAt: 1_700_000_000_000,
};

const root = { uid: 0, gid: 0, owner: 'root', group: 'root', umask: 0o022 };
const presentUser = { uid: 1000, gid: 1000, comment: '', home: '', shell: '/bin/sh', groups: [] };

/** Returns the answer of a case to an observation. Throws if the case has none. */
export function answer(observation: Observation, host: readonly KnownFact[]): AnyFact {
  if (observation.kind !== 'attempt') return plainAnswer(observation, host);
  const reason = host.find((one) => isPart(one.ask, observation))?.fact['reason'];
  if (typeof reason === 'string') return { answered: false, reason };
  return { answered: true, fact: plainAnswer(observation.of, host) };
}

function plainAnswer(observation: Question, host: readonly KnownFact[]): PlainFact {
  const known = host.find((one) => isPart(one.ask, observation));
  if (known === undefined && observation.kind === 'identity') return root;
  if (known === undefined) throw new Error(`The case says nothing of ${JSON.stringify(observation)}`);
  const fact = complete(observation, { ...defaults[observation.kind], ...known.fact });
  const schema: z.ZodType<PlainFact> = factSchemas[observation.kind];
  const read = schema.safeParse(fact);
  if (read.success) return read.data;
  throw new Error(`No host answers ${JSON.stringify(observation)} so: ${z.prettifyError(read.error)}`);
}

/** Returns true if `whole` contains every field of `part`, compared deeply. */
export function isPart(part: unknown, whole: unknown): boolean {
  if (Array.isArray(part)) {
    return Array.isArray(whole) && part.length === whole.length && part.every((item, at) => isPart(item, whole[at]));
  }
  if (!isRecord(part)) return Object.is(part, whole);
  return isRecord(whole) && Object.entries(part).every(([key, value]) => isPart(value, whole[key]));
}

export function isRecord(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function complete(observation: Question, fact: Record<string, unknown>): unknown {
  if (observation.kind === 'file') return fileFact(fact, observation);
  if (observation.kind === 'directory' && Array.isArray(fact['entries'])) {
    const entries = fact['entries'].filter(isRecord).map(({ path, ...file }) => ({
      path,
      file: fileFact({ exists: true, ...file }, { hashes: observation.hashes, contentLimit: 0 }),
    }));
    return { ...fact, entries };
  }
  if (observation.kind === 'user' && fact['exists'] === true) {
    return { ...presentUser, home: `/home/${observation.name}`, groups: [observation.name], ...fact };
  }
  if (observation.kind === 'group' && fact['exists'] === true) return { gid: 1000, members: [], ...fact };
  if (observation.kind === 'containers' && Array.isArray(fact['containers'])) {
    const containers = fact['containers'].filter(isRecord).map((one) => ({ ...usualContainer, ...one }));
    return { ...fact, containers };
  }
  if (observation.kind === 'http') return { ...fact, body: bytes(fact['body']) };
  return fact;
}

function bytes(text: unknown): Uint8Array {
  return new TextEncoder().encode(typeof text === 'string' ? text : '');
}

function fileFact(
  fact: Record<string, unknown>,
  asked: { readonly hashes: readonly string[]; readonly contentLimit: number },
): unknown {
  if (fact['exists'] !== true) return fact;
  const { content, parentMissing: _, mode, ...given } = fact;
  const rest = { ...presentFile, ...given };
  const data = bytes(content);
  const isFile = rest.type === 'file';
  const hashes = isFile
    ? Object.fromEntries(asked.hashes.map((name) => [name, createHash(name).update(data).digest('hex')]))
    : {};
  return {
    size: isFile ? data.length : 0,
    ...rest,
    mode: Number.parseInt(typeof mode === 'string' ? mode : presentFile.mode, 8),
    hashes,
    ...(isFile && asked.contentLimit >= data.length ? { content: data } : {}),
  };
}
