import { obstacle, type Work } from '../model/finding.ts';
import type { Answer, NodeState } from '../model/snapshot.ts';
import { minorOf } from '../model/versions.ts';

// In a reversible upgrade, the control planes run the new programs with the APIs, the features and the storage versions of the
// old ones: https://kep.k8s.io/4330. Its state is nothing but their manifests beside kubeadm's ConfigMap.

export interface Reversible {
  readonly from: string;
  readonly to: string;
}

/** Returns the upgrade that can still be undone. The first control plane without the emulation ends that. */
export function reversibleUpgrade(
  stored: Answer<string>,
  controlPlanes: readonly Pick<NodeState, 'versions'>[],
): Reversible | undefined {
  if (!stored.answered) return undefined;
  const ahead = controlPlanes.flatMap(({ versions }) => {
    const to = versions.answered ? versions.value.pods?.['kube-apiserver'] : undefined;
    return versions.answered && to !== undefined && minorOf(to) > minorOf(stored.value)
      ? { to, ...versions.value }
      : [];
  });
  const [first] = ahead;
  return first && ahead.every(({ emulated }) => emulated === `1.${minorOf(stored.value)}`)
    ? { from: stored.value, to: first.to }
    : undefined;
}

export const waysOn = ({ from, to }: Reversible) =>
  [
    {
      kind: 'optional',
      reason: `the reversible upgrade from ${from} to ${to} is open. To finish it, after which it cannot be undone`,
      command: 'hlb upgrade --finish',
    },
    { kind: 'optional', reason: `to return to ${from}, keeping every write`, command: 'hlb upgrade --undo' },
  ] as const;

export type Direction = 'upgrade' | 'reversible' | 'undo' | 'finish';

/** Returns why a run cannot take the cluster from the version that it `stored` to the `wanted` one in this direction. */
export function directionObstacle(of: {
  readonly direction: Direction;
  readonly stored: string;
  readonly wanted: string;
  readonly open: Reversible | undefined;
  readonly kubelets: readonly string[];
}): Work | undefined {
  const { direction, stored, wanted, open } = of;
  if (direction === 'undo')
    return wanted === stored
      ? undefined
      : obstacle('upgrade/version', `An undo returns to ${stored}, and not to ${wanted}`);
  if (open !== undefined && (direction === 'upgrade' || wanted !== open.to))
    return obstacle(
      'upgrade/open',
      `The reversible upgrade to ${open.to} is open`,
      'Run "hlb upgrade --finish", which is irreversible, or "hlb upgrade --undo"',
    );
  if (direction !== 'reversible') return undefined;
  const ahead = of.kubelets.find((version) => minorOf(version) > minorOf(stored));
  if (ahead !== undefined && open === undefined)
    return obstacle(
      'upgrade/version',
      `An upgrade to ${ahead} has begun, and cannot become reversible`,
      `Continue it with "hlb upgrade ${ahead}"`,
    );
  if (minorOf(wanted) !== minorOf(stored) + 1)
    return obstacle(
      'upgrade/version',
      `A reversible upgrade goes from ${stored} to v1.${minorOf(stored) + 1}, and not to ${wanted}`,
      'A patch release needs none, since "hlb upgrade" can return to the earlier one',
    );
  return minorOf(stored) < 31
    ? obstacle('upgrade/version', `Kubernetes can emulate v1.31 and later, and the cluster has ${stored}`)
    : undefined;
}
