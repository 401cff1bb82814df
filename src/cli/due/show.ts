import { isAbsolute, relative } from 'node:path';
import { documentIn } from '../../cluster/kubeadm-config/fields.ts';
import { blockingIn } from '../../cluster/rules/work.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { someOf } from '../../core/some-of.ts';
import type { Inventory } from '../../project/inventory/model.ts';
import { isExecutable } from '../../project/inventory/sources.ts';
import { localFiles } from '../../system/files.ts';
import { printProblems, refuse, writerOf } from '../diagnostics.ts';
import type { Input } from '../input/load.ts';
import { nextCommand } from '../play/next-command.ts';
import type { PlayOptions } from '../play/options.ts';
import { play } from '../play/play.ts';
import { appliedPlan } from '../runs/applied-plan.ts';
import { problem } from '../problem.ts';
import { changedInputs, inputDigests } from '../runs/inputs.ts';
import { createAsk } from '../../system/prompt.ts';
import { localOrShipped } from '../shipped-playbooks.ts';
import type { System } from '../../system/system.ts';
import { offerSettings } from '../verbs/setting-edits.ts';
import { writeNewFiles } from '../write-files.ts';
import { duePath, duePlayText } from './collect.ts';
import { refuseCopiedDue } from './copied-playbook.ts';
import { type DueOptions, type FoundDue, findDue } from './find.ts';
import { changesSince, SavedPlan, savedText } from './saved-plan.ts';
import { doctorText, dueJson, dueText, type PreviewedWork, warningText } from './text.ts';

export interface ShowDueOptions extends DueOptions {
  readonly json?: true;
  readonly exitCode?: true;
  /** The file that gets the plan as JSON. */
  readonly out?: string;
}

const comparing = 'Comparing the cluster with the inventory...\n';

/**
 * Runs `hlb plan` without a playbook, which lists the playbooks that are pending. `given` are the operator's options, for the
 * commands in the list.
 */
export async function showDue(options: ShowDueOptions, given: string, system: System): Promise<number> {
  const binds = options.out === undefined ? {} : { binds: { file: options.out } };
  if (system.err.isTerminal) system.err.write(comparing);
  const found = await findPending({ ...options, ...binds }, system);
  if (typeof found === 'number') return found;
  warn(found, given, options, system);
  if (options.json === true) system.out.write(`${found.redactor.text(jsonOf('due', found, given))}\n`);
  else print(found, given, options, system);
  if (options.out !== undefined) {
    const content = savedText(jsonOf('due', found, given), found);
    const failed = writeNewFiles('', [{ path: options.out, content }]);
    if (failed !== undefined) return refuse([failed], system, options);
  }
  if (isBlocked(found) || dueIn(found)[0]?.margin?.refused !== undefined) return exitCodes.refused;
  return options.exitCode === true && found.work.some(({ kind }) => kind === 'due' || kind === 'drift')
    ? exitCodes.pending
    : exitCodes.ok;
}

/** Runs `hlb doctor`, which lists what the hosts lack for hlb's playbooks. */
export async function doctor(options: ShowDueOptions, given: string, system: System): Promise<number> {
  const found = await findDue('doctor.yml', options, system);
  if (typeof found === 'number') return found;
  const { work } = found;
  const { paint, write } = writerOf(system.out, found, options);
  write(options.json === true ? [jsonOf('findings', found, given)] : doctorText(work, given, paint));
  warn(found, given, options, system);
  return work.length === 0 ? exitCodes.ok : exitCodes.refused;
}

export type ApplyOptions = Omit<PlayOptions, 'fuse'> & { readonly plan?: string };

/** Runs `hlb apply`: lists the playbooks that are pending, asks, runs them, and lists again. */
export async function applyDue(options: ApplyOptions, given: string, system: System): Promise<number> {
  const report = (...words: Parameters<typeof problem>): void => printProblems([problem(...words)], system, options);
  const reviewed =
    options.plan === undefined ? undefined : documentIn(localFiles.readFile(options.plan) ?? '', SavedPlan);
  if (options.plan !== undefined && reviewed === undefined) {
    report(
      'cli/no-plan',
      `Expected a saved plan in "${options.plan}", found none that this version can apply`,
      '"hlb plan --out FILE" saves one',
    );
    return exitCodes.badInput;
  }
  const binds = reviewed && { binds: { file: options.plan ?? '', saved: reviewed.inputs } };
  if (options.json !== true)
    system.out.write(reviewed ? `Checking that ${options.plan} is still the plan...\n` : comparing);
  const found = await findPending({ ...options, ...binds }, system);
  if (typeof found === 'number') return found;
  warn(found, given, options, system);
  print(found, given, options, system);
  if (isBlocked(found)) return exitCodes.refused;
  const changed = reviewed === undefined ? [] : changesSince(reviewed, found.id, found.inputs);
  if (changed.length > 0) {
    const help = `Changed since it was saved: ${changed.join(', ')}. Save a new one with "hlb plan --out ${options.plan}", and review it`;
    report('cli/no-plan', `The plan is no longer the one in "${options.plan}". Nothing was changed`, help);
    return exitCodes.refused;
  }
  const due = dueIn(found);
  if (due.length === 0) return exitCodes.ok;
  if (options.yes !== true) {
    const answer = await createAsk(system)('\nRun all of this now? [y/N]', true);
    if (answer === undefined) {
      const help = 'Give --yes to run without the question';
      report('cli/no-terminal', 'hlb apply asks before it changes anything, and there is no terminal', help);
      return exitCodes.refused;
    }
    if (!/^y(es)?$/i.test(answer.trim())) {
      system.err.write('Nothing was changed.\n');
      return exitCodes.refused;
    }
    const edited = await editsSince(found.input);
    if (edited !== undefined) {
      report(
        'cli/no-plan',
        `${edited} since this plan. Nothing was changed`,
        'Run "hlb apply" again, and review its plan',
      );
      return exitCodes.refused;
    }
  }
  let applied = found.input;
  let survey: FoundDue['survey'];
  const texts = new Map([[duePath, duePlayText(due, localOrShipped)]]);
  const code = await play([duePath], { ...options, fuse: true, yes: true }, system, {
    texts,
    plan: appliedPlan(due, found.redactor),
    given,
    passwords: found.passwords,
    onRest: (judged) => {
      survey = judged;
    },
    afterwards: (input) => {
      applied = input;
      return offerSettings(input, options, system);
    },
  });
  if (code !== exitCodes.ok) return code;
  // The result is judged by the inventory that was applied, since the operator may have begun the next edit meanwhile.
  const input = { ...applied, playbooks: found.input.playbooks, diagnostics: [] };
  const after = await findDue('due.yml', { ...options, input, survey }, system, found.passwords);
  if (typeof after === 'number') return after;
  const edited = await editsSince(applied);
  if (edited !== undefined) {
    const { paint, write } = writerOf(system.err, after, options);
    write([
      `${paint('yellow', 'warning')}: ${edited} during the run, and that is not applied (${nextCommand('hlb plan', given)})`,
    ]);
  }
  if (options.json !== true) system.out.write('\n');
  print(after, given, options, system);
  if (isBlocked(after)) return exitCodes.refused;
  return dueIn(after).length > 0 ? exitCodes.pending : exitCodes.ok;
}

/** Names the files of the inventory that have changed since it was read; undefined if none has. */
async function editsSince({ inventory, readInventory }: Input): Promise<string | undefined> {
  const textsOf = (one: Inventory) => inputDigests({ inventory: one, readTexts: new Map() }, {}, '.', (text) => text);
  // The output of a program may differ at each call.
  const changed = changedInputs(textsOf(inventory), textsOf(await readInventory())).filter(
    (path) => !isExecutable(path),
  );
  const files = changed.filter(isAbsolute).map((path) => relative('.', path));
  return changed.length === 0 ? undefined : `The inventory has changed${files.length > 0 ? ` (${someOf(files)})` : ''}`;
}

async function findPending(options: DueOptions, system: System): Promise<FoundDue | number> {
  const copied = refuseCopiedDue();
  return copied.length > 0 ? refuse(copied, system, options) : findDue('due.yml', options, system);
}

const isBlocked = ({ work }: FoundDue): boolean => blockingIn(work).length > 0;
const dueIn = ({ work }: FoundDue): readonly PreviewedWork[] => work.filter((one) => one.kind === 'due');

function print(found: FoundDue, given: string, options: ShowDueOptions, { out }: System): void {
  const { json, limit } = options;
  const { paint, write } = writerOf(out, found, options);
  const work = found.work.map((one) => (one.kind === 'due' && limit !== undefined ? { ...one, limit } : one));
  // One line among the events of the run.
  if (json) write([JSON.stringify({ type: 'plan', id: found.id, due: work.map((one) => dueJson(one, given)) })]);
  else write(dueText(work, given, paint));
}

/** On stderr, so that a script can still compare the output with "No pending changes." */
function warn(found: FoundDue, given: string, options: DueOptions, { err }: System): void {
  const { paint, write } = writerOf(err, found, options);
  const lines = warningText(found.warnings, given, paint);
  // The empty line sets the verdict apart.
  if (lines.length > 0) write(err.isTerminal ? [...lines, ''] : lines);
}

function jsonOf(key: string, { work, warnings, id }: FoundDue, given: string): string {
  const listed = (all: readonly PreviewedWork[]): readonly object[] => all.map((one) => dueJson(one, given));
  return JSON.stringify({ ...(key === 'due' && { id }), [key]: listed(work), warnings: listed(warnings) }, null, 2);
}
