import { painter } from '../../core/paint.ts';
import { shellQuote } from '../../language/python/shell-quote.ts';
import { createAdHocView, createFactsView, createPingView } from '../../report/ad-hoc.ts';
import type { View } from '../../report/view.ts';
import type { System } from '../../system/system.ts';
import { printProblems } from '../diagnostics.ts';
import { problem } from '../problem.ts';
import { mayBeSecret } from './command-text.ts';
import type { PlayOptions } from './options.ts';
import { play } from './play.ts';

export interface AdHocTask {
  readonly pattern: string;
  readonly module: string;
  /** Free text, `name=value`, or a mapping in YAML or JSON that begins with `{`; absent without arguments. */
  readonly args?: string;
}

/** The path of the generated playbook in diagnostics. */
export const adHocPath = '(command line)';

/** Returns the text of a playbook with a single task, for an ad-hoc command. */
export function playText({ pattern, module, args = '' }: AdHocTask): string {
  const isMapping = args.trimStart().startsWith('{') && !args.trimStart().startsWith('{{');
  const value = args.trim() === '' ? '' : isMapping ? ` ${args.trim()}` : ` ${JSON.stringify(args)}`;
  return [
    `- hosts: ${JSON.stringify(pattern)}`,
    '  gather_facts: false',
    '  tasks:',
    `    - ${JSON.stringify(module)}:${value.replaceAll('\n', '\n        ')}`,
    '',
  ].join('\n');
}

/** The options of an ad-hoc command: those of `hlb play`, except the ones that only apply to playbooks. */
export type AdHocOptions = Omit<PlayOptions, 'fuse' | 'view'>;

/** Runs `hlb run` as a play with one task. */
export function runTask(task: AdHocTask, options: AdHocOptions, system: System): Promise<number> {
  const { out } = system;
  // A quoted sign is meant for the program, as in awk '$1 > 5'.
  const line = task.module === 'command' ? (task.args ?? '').replace(/'[^']*'|"(?:\\.|[^"\\])*"/gs, 'quoted') : '';
  const [word] = /(?<=^|\s)(\|\|?|&&|>>?|<)(?=\s|$)/.exec(line) ?? [];
  if (word !== undefined) {
    const help = 'Let a shell run it, with "-m shell"';
    const found = problem('cli/no-shell', `"command" passes "${word}" to the program as an argument`, help);
    printProblems([{ ...found, severity: 'warning' }], system, options);
  }
  const view = createAdHocView(out.write, painter(options.color && out.color, out));
  return runIn(view, task, options, system);
}

/** Runs `hlb ping`. The hosts answer with the user and the address that the inventory names, which the view shows. */
export function pingHosts(pattern: string, options: AdHocOptions, system: System): Promise<number> {
  const { out } = system;
  const view = createPingView(out.write, painter(options.color && out.color, out));
  const user = options.user === undefined ? 'ansible_user' : `ansible_user | default(${JSON.stringify(options.user)})`;
  const data = `{{ ${user} ~ "@" if ${options.user === undefined ? 'ansible_user is defined' : 'true'} else "" }}{{ ansible_host }}`;
  const task = { pattern, module: 'ping', ...(options.json === true ? {} : { args: JSON.stringify({ data }) }) };
  return runIn(view, task, reading(options), system);
}

/** Returns the options of a command that only reads: in check mode, it writes no journal and waits for no lock. */
function reading(options: AdHocOptions): AdHocOptions {
  return { ...options, check: true };
}

/** Runs `hlb facts`, which prints the facts of hosts as JSON. */
export function showFacts(
  pattern: string,
  options: AdHocOptions & { readonly filter?: readonly string[] },
  system: System,
): Promise<number> {
  const { out, err } = system;
  const paint = painter(options.color && err.color, err);
  const view = createFactsView(out.write, err.write, paint);
  const args = options.filter === undefined ? {} : { args: JSON.stringify({ filter: options.filter }) };
  return runIn(view, { pattern, module: 'setup', ...args }, reading(options), system);
}

function runIn(view: View, task: AdHocTask, options: AdHocOptions, system: System): Promise<number> {
  const shown = options.json === true ? {} : { ownView: view };
  const texts = new Map([[adHocPath, playText(task)]]);
  return play([adHocPath], { ...options, fuse: true, view: 'lines' }, system, {
    texts,
    title: titleOf(task),
    stopsAtOnce: true,
    ...shown,
  });
}

function titleOf({ pattern, module, args }: AdHocTask): string {
  const given = args === undefined ? '' : ` -a ${mayBeSecret(args) ? '...' : shellQuote(args)}`;
  return `hlb run ${shellQuote(pattern)} -m ${shellQuote(module)}${given}`;
}
