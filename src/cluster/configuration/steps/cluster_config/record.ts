import type { Work } from '../../../model/finding.ts';
import type { ClusterTarget } from '../../../kubeadm-config/comparison.ts';
import { recordIn } from '../../../kubeadm-config/fields.ts';
import { patchesField } from '../../../kubeadm-config/stored.ts';

/** The ConfigMap in which hlb records what it applied, with one key for each configuration. */
export const recordName = 'hlb-applied';

/** Holds the hash of the patches of CoreDNS, since a Deployment does not tell which patches made it. */
export const patchesKey = 'coredns-patches';

const targets: readonly ClusterTarget[] = ['kubeadm-config', 'kubelet-config', 'kube-proxy', 'coredns'];

export interface ClusterRecord {
  /** The data of the ConfigMap, with the text that should replace each damaged one. */
  readonly record: Readonly<Record<string, string>>;
  readonly damagedKeys: readonly string[];
}

export function clusterRecordIn(data: Readonly<Record<string, string>>): ClusterRecord {
  const replaced = new Map<string, string>(
    targets.filter((key) => data[key] && recordIn(data[key]) === undefined).map((key) => [key, '']),
  );
  if (!/^([\da-f]{64})?$/.test(data[patchesKey] ?? '')) {
    const hash = recordIn(data['coredns'])?.get(JSON.stringify(patchesField));
    replaced.set(patchesKey, typeof hash === 'string' ? hash : '');
  }
  return { record: { ...data, ...Object.fromEntries(replaced) }, damagedKeys: [...replaced.keys()] };
}

export const damagedRecord = ({ damagedKeys }: ClusterRecord): Work | undefined =>
  damagedKeys.length === 0
    ? undefined
    : {
        playbook: 'configure.yml',
        reason: `the record in the ConfigMap ${recordName} is damaged: ${damagedKeys.join(', ')}. Until it is written again, a changed setting counts as a hand edit`,
      };
