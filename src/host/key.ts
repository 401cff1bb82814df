import { perObject } from '../core/memo.ts';
import { unreachable } from '../core/result.ts';
import type { FileQuery, Observation } from './observation.ts';
import { normalPath } from './path.ts';

/** Returns the identity of a question, including its options: equal keys mean equal questions. */
export function keyOf(observation: Observation): string {
  if (observation.kind === 'file') return fileKey(observation);
  if (observation.kind === 'attempt') return `attempt ${keyOf(observation.of)}`;
  return sortedKey(observation);
}

const sortedKey = perObject((observation: Observation) => {
  const { kind, ...rest } = observation;
  if (kind !== 'directory') return `${kind} ${canonical(rest)}`;
  return `${kind} ${canonical({ ...rest, path: normalPath(observation.path), hashes: observation.hashes.toSorted() })}`;
});

/** Modules ask about files several times for each task and host, so this key avoids sorting and JSON. */
function fileKey({ kind, path, follow, hashes, contentLimit, exact }: FileQuery): string {
  const sums = hashes.length < 2 ? (hashes[0] ?? '') : hashes.toSorted().join();
  return `${kind} ${follow ? 'follow' : ''},${exact ? 'exact' : ''},${contentLimit},${sums} ${normalPath(path)}`;
}

/**
 * Returns the resource that a question is about, as changes name it: `file:/etc/x`, `unit:kubelet.service`, `user:x`,
 * `mounts`.
 */
export function resourceOf(observation: Observation): string {
  switch (observation.kind) {
    case 'attempt':
      return resourceOf(observation.of);
    case 'file':
    case 'directory':
      return `file:${normalPath(observation.path)}`;
    case 'glob':
      return `file:${globRoot(observation.pattern)}`;
    case 'unit':
    case 'package':
    case 'user':
    case 'group':
      return `${observation.kind}:${observation.name}`;
    case 'sysctl':
      return `sysctl:${observation.name.replaceAll('/', '.')}`;
    case 'kernel-module':
      return `kernel-module:${observation.name.replaceAll('-', '_')}`;
    case 'port':
      return `port:${observation.port}`;
    case 'http':
      return `http:${observation.url}`;
    case 'haproxy':
      return `haproxy:${observation.socket}`;
    case 'command':
      return observation.about ?? 'command';
    case 'mounts':
    case 'swap':
    case 'hostname':
    case 'wait':
    case 'containers':
    case 'system':
    case 'identity':
      return observation.kind;
    default:
      return unreachable(observation);
  }
}

/** Returns the directory above the first part of a pattern that contains wildcards. */
export function globRoot(pattern: string): string {
  const parts = normalPath(pattern).split('/');
  const magic = parts.findIndex((part) => /[*?[]/.test(part));
  return magic === -1 ? parts.join('/') : parts.slice(0, magic).join('/') || (pattern.startsWith('/') ? '/' : '.');
}

/** Returns JSON with sorted keys. As in JSON, `undefined` is left out: questions with the same JSON have the same key. */
function canonical(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(canonical).join(',')}]`;
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  const entries = Object.entries(value)
    .filter(([, item]) => item !== undefined)
    .sort(([a], [b]) => (a < b ? -1 : 1));
  return `{${entries.map(([key, item]) => `${JSON.stringify(key)}:${canonical(item)}`).join(',')}}`;
}
