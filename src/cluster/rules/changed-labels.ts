import {
  type ClusterSettings,
  compareNode,
  describeChange,
  describeEdit,
  type LiveNode,
  linesThatKeep,
  type NodeSettings,
} from '../labels-and-taints.ts';
import type { Work } from './finding.ts';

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
  const due = changes.map((change): Work => ({ playbook, reason: describeChange(change) }));
  // With an outdated record, the next change of the inventory would look like a hand edit.
  if (changes.length === 0 && record !== undefined)
    due.push({ playbook, reason: 'hlb has to record which labels and taints it manages there' });
  if (edits.length === 0) return due;
  const lines = linesThatKeep(node, edits).join('; ');
  const reason = `${edits.map(describeEdit).join('; ')}. To keep that, set for the host: ${lines}`;
  return [...due, { kind: 'optional', playbook, vars: { overwrite_edits: true }, reason }];
};
