import { isInstallation } from '../../host/assume.ts';
import type { Change } from '../../host/change.ts';
import { writtenPaths } from '../../host/written-paths.ts';

/**
 * Reports whether a change may alter a configuration file that an haproxy service reads. Package installations keep
 * existing configuration.
 */
export function mayChangeBalancer(change: Change): boolean {
  if (change.kind === 'run') return change.touches === undefined && !isInstallation(change);
  if (change.kind === 'start-job') return true;
  return writtenPaths(change).some(({ path, what }) => what === 'into' || path.includes('haproxy'));
}
