import type { Json } from '../../core/value.ts';
import { allows } from '../model/finding-codes.ts';
import type { ClusterModel, NodeModel } from '../model/settings/model.ts';
import { unsafeEtcdStep } from '../releases/etcd-patch.ts';
import { rejectedNames } from '../releases/removed-names.ts';
import { minorOf } from '../model/versions.ts';
import { type Comparison, changesOf } from './comparison.ts';
import { changeText } from './describe.ts';
import type { Difference } from '../model/differences.ts';
import { pathOf } from './fields.ts';

const tagOf = (image: Json | undefined): string =>
  (typeof image === 'string' ? /:([^:/@]+)(?:@|$)/.exec(image)?.[1] : undefined) ?? '';

/** A rollback would not help: the new etcd may have changed the data by then. */
function unsafeEtcd(change: Difference): readonly string[] {
  const isImage = pathOf(change.field)[0] === 'image';
  const reason = isImage ? unsafeEtcdStep(tagOf(change.live), tagOf(change.wanted)) : undefined;
  if (reason === undefined) return [];
  return [
    `This change is refused: ${changeText('etcd', change)}. ${reason}. Without "kubeadm_config.etcd.local.imageTag", "hlb upgrade" chooses the versions. To try it anyway, add "--allow unsupported/etcd"`,
  ];
}

/** Says which pending changes the `running` version of Kubernetes, or its etcd, does not support. */
export function unsupportedChanges(
  settings: { readonly cluster: ClusterModel; readonly node: NodeModel },
  comparisons: readonly Comparison[],
  running: string,
): readonly string[] {
  const { node } = settings;
  const changes = (program: string): readonly Difference[] =>
    comparisons.flatMap((one) => (one.target === program ? changesOf(one, allows(node, 'drift/settings')) : []));
  const rejected = allows(node, 'unsupported/flags') ? [] : rejectedNames(settings, minorOf(running));
  return [
    ...(allows(node, 'unsupported/etcd') ? [] : changes('etcd').flatMap(unsafeEtcd)),
    ...rejected
      .filter(({ program }) => changes(program === 'kubeadm' ? 'kubeadm-config' : program).length > 0)
      .map(({ program, reason }) => `${program} would not start: ${reason}. Remove it from the inventory`),
  ];
}
