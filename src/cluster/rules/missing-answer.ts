import type { Answer } from '../state.ts';
import type { Rule } from './rule.ts';

/** The rules of due work are silent without their facts, which must not be read as "nothing is due". */
export const missingAnswer: Rule = ({ node, state, api }) => {
  if (!node.is_node) return undefined;
  const ofControlPlane = node.is_control_plane ? [state.certificates, state.components] : [];
  const needed: readonly Answer<unknown>[] = [api.nodes, api.version, state.versions, ...ofControlPlane];
  const missing = needed.find((one) => !one.answered);
  return missing === undefined ? undefined : { kind: 'broken', reason: `its state cannot be read: ${missing.reason}` };
};
