import {
  type ClusterSettings,
  compareNode,
  describeChange,
  describeEdit,
  type LiveNode,
  linesThatKeep,
  type NodeSettings,
} from '../labels-and-taints.ts';
import { handEdits, type Work } from './finding.ts';

interface View {
  readonly cluster: ClusterSettings;
  readonly node: NodeSettings;
  readonly kubeNode: LiveNode | undefined;
}

const playbook = 'configure.yml';

/** Lists the labels and taints that differ from the inventory. `hlb apply` erases no hand edit. */
export const changedLabels = ({ cluster, node, kubeNode }: View): readonly Work[] => {
  if (kubeNode === undefined) return [];
  const { changes, edits, record } = compareNode(cluster, node, kubeNode);
  const change = { of: node.is_control_plane ? 'control plane' : 'worker', effect: 'restarts nothing' } as const;
  const due = changes.map((one): Work => ({ playbook, reason: describeChange(one), change }));
  // With an outdated record, the next change of the inventory would look like a hand edit.
  if (changes.length === 0 && record.length > 0)
    due.push({ playbook, reason: 'hlb has to record which labels and taints it manages there' });
  return [...due, ...handEdits(edits.map(describeEdit), linesThatKeep(node, edits), 'drift/labels')];
};
