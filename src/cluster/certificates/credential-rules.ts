import { clusterCa } from '../model/certificate.ts';
import { kubeletCertificate, kubeletKubeconfig } from '../../host/kubelet-files.ts';
import { replacingMember } from '../model/remedies.ts';
import { repairing, type Work } from '../model/finding.ts';
import type { NodeView, Rule } from '../model/rule.ts';
import type { NodeHealth } from '../model/snapshot.ts';
import { isOfKubelet } from './credentials.ts';
import { canReissue } from './reissue.ts';

/** The rules that show that the programs of a node could start again with the certificates, keys and kubeconfigs on its disk. */

const unusableFiles = (health: NodeHealth | undefined): readonly string[] => [
  ...(health?.missing_files ?? []),
  ...Object.keys(health?.damaged_files ?? {}),
];

function problemText(paths: readonly string[], health: NodeHealth | undefined): string {
  const damaged = health?.damaged_files ?? {};
  const missing = paths.filter((path) => !(path in damaged));
  return [
    ...(missing.length === 0 ? [] : [`it lacks ${missing.join(', ')}`]),
    ...paths.flatMap((path) => (path in damaged ? `${path} ${damaged[path]}` : [])),
  ].join('; ');
}

const reissuing = (problem: string): Work =>
  repairing('credentials', `${problem}. hlb can make that again from the other files of the host`);

export const controlPlaneFiles: Rule = (view) => {
  const { node, state } = view;
  if (!node.is_control_plane || !state.control_plane) return undefined;
  const unusable = unusableFiles(state.health);
  const own = unusable.filter((path) => !isOfKubelet(path));
  if (!state.joined && !hasLostKubeconfig(view))
    return replacingMember(view, `it lacks ${kubeletKubeconfig}. Put the files back if you have them`);
  if (own.length === 0) return undefined;
  const problem = problemText(own, state.health);
  return canReissue(own, [...unusable, ...(state.health?.external_keys ?? [])])
    ? reissuing(problem)
    : replacingMember(view, `${problem}. Put the files back from a copy. Until then, do not restart the host`);
};

/** A host that was reset or reinstalled has no certificate either. */
const hasLostKubeconfig = ({ state }: NodeView): boolean =>
  !state.joined && state.unfinished === '' && state.health?.has_kubelet_certificate === true;

export const kubeletFiles: Rule = (view) => {
  const { node, state, kubeNode } = view;
  const isMember = state.joined || (hasLostKubeconfig(view) && (kubeNode !== undefined || state.control_plane));
  if (!node.is_node || !isMember) return undefined;
  const unusable = unusableFiles(state.health);
  const own = unusable.filter((path) => isOfKubelet(path) || (path === clusterCa && !node.is_control_plane));
  if (own.length === 0) return undefined;
  const problem = `its kubelet cannot start again: ${problemText(own, state.health)}`;
  const local = own.filter((path) => path !== kubeletCertificate);
  if (local.length === 0) return repairing('kubelet_certificate', problem);
  const work: Work = canReissue(local, unusable)
    ? reissuing(problem)
    : { kind: 'broken', reason: `${problem}. Copy ${clusterCa} there from a control plane` };
  // A join would take a control plane without kubelet.conf for a new one, so this must block joins too.
  return node.is_control_plane && !state.joined ? { ...work, code: 'host/missing-files' } : work;
};

/** Compares the CA of each node, and the keys that control planes share. A rotation of the CA always leaves one in common. */
export function otherKeys(views: readonly NodeView[]): Rule {
  const members = views.filter(({ node, state }) => node.is_control_plane && state.joined);
  const cas = new Set(members.flatMap(({ state }) => state.ca));
  return (view) => {
    const { node, state } = view;
    if (!node.is_node || !state.joined) return undefined;
    if (cas.size > 0 && state.ca.length > 0 && !state.ca.some((one) => cas.has(one)))
      return {
        kind: 'broken',
        reason: `its ${clusterCa} is not the CA of the control planes. If the host belongs to another cluster, correct the inventory. If the control planes were created again, restore a backup`,
      };
    const differing = Object.entries(state.health?.shared_keys ?? {}).filter(([path, own]) => {
      const all = members.map((one) => one.state.health?.shared_keys?.[path] ?? []).filter((keys) => keys.length > 0);
      return own.length > 0 && all.filter((keys) => keys.some((key) => own.includes(key))).length * 2 <= all.length;
    });
    if (!node.is_control_plane || differing.length === 0) return undefined;
    const paths = differing.map(([path]) => path).join(', ');
    return {
      kind: 'broken',
      reason: `its ${paths} differs from that of other control planes, so they reject what it signs. Give all of them the same file and its key`,
    };
  };
}
