import type { Input } from '../input/load.ts';
import { patternOf } from './listing.ts';

/** Keywords, variables and modules by which the work on one host depends on other hosts. */
const shared =
  /\b(?:hostvars|(?:ansible_)?play_hosts(?:_all)?|ansible_play_batch|run_once|delegate_to|serial|rolling|any_errors_fatal|max_fail_percentage|add_host|group_by)\b/;

/**
 * Returns whether a run that is limited to some hosts does on them what a run on all hosts does. Searches the texts
 * instead of the checked tree, since they include templates and the files that were included during the run. A word in a
 * comment is an error on the safe side: without `--limit` the command is right, too.
 */
export function runsApart({ playbooks, readTexts }: Pick<Input, 'playbooks' | 'readTexts'>): boolean {
  const patterns = new Set(playbooks.flatMap(({ plays }) => plays).map(patternOf));
  return patterns.size === 1 && !patterns.has(undefined) && ![...readTexts.values()].some((text) => shared.test(text));
}
