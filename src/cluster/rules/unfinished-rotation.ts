import type { Rule } from './rule.ts';

/** Until the rotation ends, the manifest of the controller manager and the CA files differ from the inventory by design. */
export const rotatingCa: Rule = ({ state }) =>
  state.rotates_ca === true ? { playbook: 'rotate-ca.yml', reason: 'the rotation of its CA has not ended' } : undefined;

/** kubeadm writes only one CA into a kubeconfig, and gives the controller manager a file with both, which that rejects. */
export const rotationObstacle = (host: string): string =>
  `The rotation of the CA has not ended on ${host}, and kubeadm cannot work with two CAs. Run rotate-ca.yml first`;
