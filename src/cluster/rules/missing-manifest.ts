import type { ComponentState } from '../state.ts';
import type { Rule } from './rule.ts';

/** Returns why the components cannot be restarted; undefined if each has a manifest. */
export function manifestObstacle(components: readonly ComponentState[]): string | undefined {
  const names = components.filter(({ manifest }) => manifest === 'absent').map(({ name }) => name);
  return names.length === 0
    ? undefined
    : `/etc/kubernetes/manifests has no manifest of ${names.join(', ')}. Put it back, or replace the control plane`;
}

export const missingManifest: Rule = ({ state: { components } }) => {
  const reason = components.answered ? manifestObstacle(components.value) : undefined;
  return reason === undefined ? undefined : { kind: 'broken', reason };
};
