import { posix } from 'node:path';
import type { Change } from '../../host/change.ts';
import { isWithin } from '../../host/path.ts';
import { writtenPaths } from '../../host/written-paths.ts';
import type { Disrupts } from './define.ts';
import { manifestsDirectory } from './kubernetes.ts';

/** The disruptions of all static pods together. */
const everyPod: readonly Disrupts[] = ['api_server', 'etcd', 'balancer'];

/**
 * Returns what a restart of a static pod disrupts. Pods of the control plane are recognised by name; any other pod may
 * be the balancer.
 */
export function podDisrupts(name: string): readonly Disrupts[] {
  if (name.includes('kube-apiserver')) return ['api_server'];
  if (/^etcd\b/.test(name)) return ['etcd'];
  return /^kube-(controller-manager|scheduler)\b/.test(name) ? ['nothing'] : ['balancer'];
}

/**
 * Returns what changes disrupt through the static pod manifests they write, replace or remove: kubelet replaces the pod
 * when its manifest changes.
 */
export function manifestsDisrupt(changes: readonly Change[]): readonly Disrupts[] {
  return changes.flatMap(writtenPaths).flatMap(({ path, what }) => {
    if (what === 'tree') return replacedAt(path);
    if (what === 'into') return isDirectory(path) ? everyPod : [];
    return writtenAt(path);
  });
}

/** The fields in which modules name the path they write to. */
const pathFields = ['dest', 'path'] as const;

/**
 * The same for tasks whose plan is not known yet, from their arguments. A field that is given but cannot be determined
 * is undefined.
 */
export function manifestArgumentsDisrupt(given: ReadonlyMap<string, string | undefined>): readonly Disrupts[] {
  const state = given.get('state');
  return pathFields.flatMap((field): readonly Disrupts[] => {
    if (!given.has(field)) return [];
    const path = given.get(field);
    // It may be any file of the host.
    if (path === undefined) return ['node'];
    if (state === 'directory') return [];
    return state === 'absent' || isDirectory(path) ? replacedAt(path) : writtenAt(path);
  });
}

/**
 * Only files directly in the directory count: kubelet reads all of them except dot files.
 * https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/
 */
function writtenAt(path: string): readonly Disrupts[] {
  const { dir, base } = posix.parse(posix.normalize(path));
  return dir === manifestsDirectory && !base.startsWith('.') ? podDisrupts(base) : [];
}

/** Returns the disruptions when the path is replaced together with everything below it. */
function replacedAt(path: string): readonly Disrupts[] {
  const target = posix.resolve('/', path);
  return isWithin(manifestsDirectory, target) ? everyPod : writtenAt(target);
}

function isDirectory(path: string): boolean {
  return posix.resolve('/', path) === manifestsDirectory;
}
