import type { ComponentState } from '../state.ts';
import { certificatesToRenew } from './expiring-certificates.ts';
import type { Rule } from './rule.ts';

/** Returns the names of the components that do not run, or that started before one of their certificates changed. */
export function componentsToRestart(components: readonly ComponentState[]): readonly string[] {
  return components
    .filter(
      ({ manifest, started_at: started, files }) =>
        manifest !== 'present' ||
        started === null ||
        files.some(({ changed_at: changed }) => changed === null || changed >= started),
    )
    .map(({ name }) => name);
}

export const outdatedComponents: Rule = ({ cluster, state: { certificates, components, health } }) => {
  if (!certificates.answered || !components.answered) return undefined;
  const names = componentsToRestart(components.value);
  // renew-certificates.yml restarts them too.
  if (names.length === 0 || certificatesToRenew(cluster, certificates.value).length > 0) return undefined;
  const stopped = components.value.filter(({ started_at: started }) => started === null).map(({ name }) => name);
  const reasons =
    stopped.length === 0
      ? [`${names.join(', ')} not restarted since a certificate changed`]
      : stopped.map((name) => [`${name} does not run`, health?.crashes[name] ?? []].flat().join(': '));
  return reasons.map((reason) => ({ playbook: 'restart-control-plane.yml', reason }));
};
