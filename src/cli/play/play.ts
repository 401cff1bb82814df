import { type Diagnostic, hasErrors } from '../../core/diagnostic.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { createRedactor } from '../../core/redact.ts';
import { didYouMean } from '../../core/suggest.ts';
import { limitHosts } from '../../project/inventory/patterns.ts';
import { checkStart } from '../../project/playbook/check/start.ts';
import { entryName, isSelected, leaves, startTask } from '../../project/playbook/select.ts';
import type { Include, Task } from '../../project/playbook/tree.ts';
import { printProblems } from '../diagnostics.ts';
import { type Input, loadInput } from '../input/load.ts';
import { noInventory, problem } from '../problem.ts';
import { withFailedHosts } from '../runs/failed-hosts.ts';
import { shippedPlaybooks } from '../shipped-playbooks.ts';
import type { System } from '../../system/system.ts';
import { limitProblems } from '../input/operation-hosts.ts';
import { execute, type PlayExtras } from './execute.ts';
import { needsBackupKey, withBackupKey } from './first-backup-key.ts';
import { listing } from './listing.ts';
import type { PlayOptions } from './options.ts';
import { reportProblems } from './report-files.ts';

/** Runs `hlb play`. Reads and checks all input before it connects to a host. */
export async function play(
  paths: readonly string[],
  options: PlayOptions,
  system: System,
  extras: PlayExtras = {},
): Promise<number> {
  const { input, hosts, limit, diagnostics } = await loadPlay(paths, options, system, extras.texts);
  if (diagnostics.length > 0) printProblems(diagnostics, system, { ...options, redactor: input.redactor });
  if (hasErrors(diagnostics)) return exitCodes.badInput;
  const list = listing(input, options, hosts);
  if (list !== undefined) system.out.write(list);
  if (list !== undefined || options.syntaxCheck === true) return exitCodes.ok;
  if (needsBackupKey(input, options, system)) {
    const keyed = await withBackupKey(input, options, system);
    return typeof keyed === 'number' ? keyed : play(paths, keyed, system, extras);
  }
  return execute(input, hosts, limit === undefined ? options : { ...options, limit }, system, extras);
}

interface LoadedPlay {
  readonly input: Input;
  /** The hosts that `--limit` selects; undefined for all. */
  readonly hosts: ReadonlySet<string> | undefined;
  /** The text of `--limit`, with names instead of `@failed`. */
  readonly limit: string | undefined;
  /** With an error, nothing may run. */
  readonly diagnostics: readonly Diagnostic[];
}

/** Reads and checks everything that a run needs. */
export async function loadPlay(
  paths: readonly string[],
  options: PlayOptions,
  system: System,
  texts?: ReadonlyMap<string, string>,
): Promise<LoadedPlay> {
  const input = await loadInput(paths, options, system, createRedactor(), texts);
  if (!input.hasInventory && input.playbooks.some(({ plays }) => plays.some(({ operation }) => operation)))
    return { input, hosts: undefined, limit: undefined, diagnostics: [noInventory()] };
  const named =
    options.limit === undefined ? undefined : withFailedHosts(options.limit, input.playbooks, options, system);
  const limit = named?.ok === true ? limitHosts(named.value, input.inventory) : undefined;
  return {
    input,
    hosts: limit === undefined ? undefined : new Set(limit.hosts),
    limit: named?.ok === true ? named.value : undefined,
    diagnostics: [
      ...input.diagnostics,
      ...withoutInventory(input),
      ...(named?.ok === false ? [named.error] : []),
      ...(limit?.diagnostics ?? []),
      ...(hasErrors(limit?.diagnostics ?? []) ? [] : limitProblems(input, options.limit)),
      ...startProblems(input, options),
      ...unknownTags(input, options),
      ...reportProblems(options),
    ],
  };
}

function withoutInventory({ hasInventory }: Input): readonly Diagnostic[] {
  if (hasInventory) return [];
  const message = 'No inventory was given, so only localhost is known';
  return [{ ...problem('cli/no-inventory', message, 'Name one with -i, or set HLB_INVENTORY'), severity: 'warning' }];
}

/** Returns all tasks and includes that are known before the run. */
function entriesOf({ playbooks }: Input): readonly (Task | Include)[] {
  return playbooks
    .flatMap((playbook) => playbook.plays)
    .flatMap((one) => one.sections)
    .flatMap((section) => leaves(section.entries));
}

function startProblems(input: Input, { startAtTask, tags = [], skipTags = [] }: PlayOptions): readonly Diagnostic[] {
  const declared = input.playbooks.flatMap(({ plays }) => plays).flatMap((one) => one.declared?.name ?? []);
  // Built-in playbooks have no tags, so a selection would skip their steps and still report success.
  const [builtIn] =
    tags.length + skipTags.length > 0 ? shippedPlaybooks().filter((one) => declared.includes(one.name)) : [];
  if (builtIn !== undefined)
    return [
      problem(
        'cli/unknown-task',
        `--tags and --skip-tags would skip steps of ${builtIn.name}`,
        'Run the whole playbook',
      ),
    ];
  if (startAtTask === undefined) return [];
  const name = input.playbooks.flatMap(({ plays }) => plays).find(({ operation }) => operation)?.operation?.name;
  if (name !== undefined)
    return [problem('cli/unknown-task', `--start-at-task would skip the checks of ${name}`, 'Run the whole playbook')];
  if (startTask(input.playbooks, startAtTask) !== undefined)
    return checkStart(input.playbooks, startAtTask, input.loadOptions, { only: tags, skip: skipTags });
  const help = didYouMean(startAtTask, entriesOf(input).map(entryName)) ?? '--list-tasks shows the names';
  return [problem('cli/unknown-task', `No task is named "${startAtTask}"`, help)];
}

const wordsForTags = ['all', 'always', 'never', 'tagged', 'untagged'];

/** Warns of tags that no task has: a misspelt one would silently select nothing. */
function unknownTags(input: Input, { tags = [], skipTags = [] }: PlayOptions): readonly Diagnostic[] {
  const given = [...new Set([...tags, ...skipTags])];
  if (given.length === 0) return [];
  const entries = entriesOf(input);
  const known = [...wordsForTags, ...entries.flatMap(({ keywords }) => keywords.tags)];
  // The tasks of a dynamic include may have any tag, but it runs only if it is selected itself.
  const isOpen = entries.some(
    ({ kind, keywords }) => kind === 'include' && isSelected(keywords.tags, { only: tags, skip: skipTags }),
  );
  return given.flatMap((tag): readonly Diagnostic[] => {
    const near = known.includes(tag) ? undefined : didYouMean(tag, known);
    if (known.includes(tag) || (isOpen && near === undefined)) return [];
    const help = near ?? '--list-tags shows the tags';
    return [{ ...problem('cli/unknown-tag', `No task has the tag "${tag}"`, help), severity: 'warning' }];
  });
}
