import { type Diagnostic, ifReached, isSlip, strictly } from '../../../core/diagnostic.ts';
import { constantOf } from '../../../language/vars/constant.ts';
import type { Loading } from '../loading.ts';
import { changingErrors } from '../read/report.ts';
import type { Include, Task } from '../tree.ts';
import type { Reach } from './inside.ts';
import { type Reading, reachOf } from './reach.ts';
import { type PlayScope, readsModel, type View } from './world.ts';

/**
 * Returns an error as it is reported. It stays an error if a host certainly gets there, or if one may and it is a typo.
 * Otherwise it is a warning, and a host that gets there fails, as in Ansible.
 */
export function asReached(scope: PlayScope, reach: Reach, error: Diagnostic, isIncluded: boolean): Diagnostic {
  if (error.severity !== 'error' || reach === 'certain') return error;
  if (reach === 'perhaps' && isTypo(error)) return error;
  if (reach === 'perhaps' && !(isIncluded && ofPlugins.test(error.code))) scope.mayFail.push(error);
  return ifReached(error);
}

/** Returns whether the playbook expects that an entry may fail, and goes on then. */
export function isCaught(view: View, { keywords: { ignoreErrors } }: Task | Include): boolean {
  return view.isRescued === true || (ignoreErrors !== undefined && constantOf(ignoreErrors) !== false);
}

/** Returns a reading that reports its errors `asReached` by an entry, or by one of its formulas. */
export function loadingAt(view: View, entry: Task | Include, reading?: Reading): Loading {
  const { scope } = view;
  const { loading } = scope.world;
  const change = (error: Diagnostic): Diagnostic => {
    const reach = reachOf(view, entry, reading);
    // Trees make a file of variables optional with `failed_when: false`.
    const isJudged = entry.kind === 'task' && entry.module.name === 'include_vars' && entry.failedWhen !== undefined;
    const isExpected = reach === 'certain' && ofCaught.test(error.code) && (isJudged || isCaught(view, entry));
    return asReached(scope, isExpected ? 'perhaps' : reach, error, view.includes.length > 0);
  };
  return { ...loading, report: changingErrors(loading.report, change) };
}

/** Reports the findings in a file that an entry reads at run time. */
export function reportFound(view: View, entry: Task | Include, found: readonly Diagnostic[]): void {
  const { scope } = view;
  const reach = found.some(({ severity }) => severity === 'error') ? reachOf(view, entry) : 'never';
  const note = { message: 'Read only where a condition leads here', at: entry.at };
  for (const one of found) {
    const reported = asReached(scope, reach, one, true);
    scope.world.loading.report.add([reported === one ? one : { ...reported, related: [...(one.related ?? []), note] }]);
  }
}

/** A play that works on the cluster must not stop halfway, so a mistake that a host may get to is an error there. */
export function refuseMistakesOnCluster(scope: PlayScope): void {
  const { report } = scope.world.loading;
  if (readsModel(scope)) report.add([...scope.mayFail, ...report.all().map(strictly)]);
}

/** Codes of what an included file for another distribution or an option may need, and hlb does not have. */
const ofPlugins = /^(playbook\/(unknown-module|ungathered-fact)|expr\/unknown-(filter|test|lookup))$/;

/** Codes of text that cannot be read. */
const ofSyntax =
  /^(yaml\/|expr\/(?!unknown-|arguments|constant-regex)|playbook\/(unknown-keyword|misplaced-|no-action|not-a-task|several-))/;

/** Codes of failures that a playbook may expect, since Ansible has them too. */
const ofCaught = /^playbook\/(file-not-found|no-boolean|constant-condition|type-mismatch|loop-not-list)$/;

/** Files and roles often have names that differ in one character, such as those for two versions. */
const ofFiles = /^playbook\/(file-not-found|unknown-role)$/;

function isTypo(error: Diagnostic): boolean {
  return ofSyntax.test(error.code) || (isSlip(error) && !ofFiles.test(error.code));
}
