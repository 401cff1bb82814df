import { rotationDirectory } from '../ca/rotation.ts';
import type { NodeView, Rule } from './rule.ts';

/**
 * Until the rotation ends, the manifest of the controller manager and the CA files differ from the inventory by design.
 * Control planes get the folder first and lose it last. If a worker's folder counted, "hlb apply" would begin a rotation.
 */
export function rotatingCa(views: readonly NodeView[]): Rule {
  const hasBegun = views.some(({ node, state }) => node.is_control_plane && state.rotates_ca === true);
  const stray = `it has ${rotationDirectory}, but no control plane rotates the CA. Remove that folder`;
  return ({ state }) => {
    if (state.rotates_ca !== true) return undefined;
    return hasBegun
      ? { playbook: 'rotate-ca.yml', reason: 'the rotation of its CA has not ended' }
      : { kind: 'warning', reason: stray };
  };
}
