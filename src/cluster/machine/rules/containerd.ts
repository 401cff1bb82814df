import { prepares } from '../inputs.ts';
import type { IntrusionRule, MachineRule, MachineView } from './rule.ts';

/** On a node that has joined, only configure.yml changes containerd, and the module `containerd` checks it there. */
const isPrepared = ({ node, state, before }: MachineView): boolean => node.is_node && !state.joined && prepares(before);

/** A running containerd hides a damaged file or a masked unit until the next boot. */
export const unusableContainerd: MachineRule = (view) => {
  const { problem } = view.state.containerd;
  const mustStart = isPrepared(view) || (view.state.joined && view.before === 'maintenance');
  return problem !== '' && mustStart ? { refuses: true, reason: problem } : undefined;
};

export const containerdIntrusions: IntrusionRule = (view) => (isPrepared(view) ? view.state.containerd.intrusions : []);
