import { command } from '../../../host/ask.ts';
import type { Run } from '../../../host/change.ts';
import type { CommandQuery } from '../../../host/observation.ts';
import { afterLocks } from '../../../host/package-lock.ts';
import { quoteAll } from '../../../host/quote.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { obstacle, type Work } from '../../model/finding.ts';
import { allows } from '../../model/finding-codes.ts';
import type { Reading } from '../../model/reading.ts';
import type { RuleNode } from '../../model/rule.ts';
import { askManager, managerOf, noManager, PackageAccess } from '../package-manager/detect.ts';
import type { PackageManager } from '../package-manager/manager.ts';

/** The offline folder has no updates, so they come from the repositories of the host. */
export const UpdateAccess = PackageAccess.omit({ offline_folder: true });

export const unlistedUpdates = (reason: string) => ({
  reason: `The package manager cannot list the updates: ${reason}`,
  advice: 'Repair it on the host, then run the playbook again',
});

/** An exit code that neither apt nor dnf uses. */
const stillLocked = 75;

/** The index is only a cache, and a plan needs a current one, so its update counts as a question. */
function asQuery({ command: given, env, lockSeconds = 0 }: Run): CommandQuery {
  const line = 'argv' in given ? quoteAll(given.argv) : given.shell;
  const script = `fail() { echo "$1" >&2; exit ${stillLocked}; }\n${afterLocks(`${line} >/dev/null; c=$?`, lockSeconds)}\nexit $c`;
  return command(['sh', '-c', script], { env, answers: 'any', timeoutMs: (lockSeconds + 900) * 1000 });
}

export interface Updates {
  readonly names: readonly string[];
  readonly findings: readonly Work[];
}

/** Lists the packages that have an update. With `refreshes`, it fetches the index first. */
export function updatesReading(
  cluster: PackageAccess,
  node: Pick<RuleNode, 'allow'>,
  refreshes: boolean,
): Reading<Updates> {
  const access = UpdateAccess.parse(cluster);
  const code = 'packages/unreachable-repository';
  const isStrict = !allows(node, code);
  const refresh = (manager: PackageManager) => asQuery(isStrict ? manager.refreshAll : manager.refresh);

  /** A repository that fails may be the one with the security updates. */
  function failedRepositories(manager: PackageManager, seen: Seen): readonly Work[] {
    const outcome = seen(refresh(manager));
    if (outcome.code === stillLocked)
      return [
        obstacle(
          'packages/unavailable',
          outcome.stderr.trim(),
          'Wait until that program has ended, then run the command again',
        ),
      ];
    const complaint = isStrict && outcome.code === 0 ? '' : manager.complaint(outcome);
    if (outcome.code === 0 && complaint === '') return [];
    const advice = `Repair or disable the repository on the host. To patch without its updates, add "--allow ${code}"`;
    return [obstacle(code, `Expected every package repository to answer, found: ${complaint}`, advice, code)];
  }

  return {
    downloads: true,
    observe: (seen) =>
      askManager(access, seen, (manager) =>
        refreshes && seen.maybe(refresh(manager)) === undefined ? [refresh(manager)] : manager.updates.ask,
      ),
    read: (seen) => {
      const manager = managerOf(access, seen);
      if (manager === undefined)
        return { names: [], findings: [obstacle('host/unsuitable', noManager.reason, noManager.help)] };
      const updates = manager.updates.read(seen);
      const findings = refreshes ? failedRepositories(manager, seen) : [];
      if (updates.answered) return { names: updates.value, findings };
      const { reason, advice } = unlistedUpdates(updates.reason);
      return { names: [], findings: [...findings, obstacle('packages/unavailable', reason, advice)] };
    },
  };
}
