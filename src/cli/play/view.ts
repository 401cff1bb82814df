import { dirname, resolve } from 'node:path';
import { createLinesView, createPhasesView } from '../../report/lines.ts';
import { createNdjsonView } from '../../report/ndjson.ts';
import type { CommandText } from '../../report/recap-text.ts';
import type { View } from '../../report/view.ts';
import type { System } from '../../system/system.ts';
import type { Input } from '../input/load.ts';
import { shippedFolder } from '../shipped-playbooks.ts';
import type { PlayOptions } from './options.ts';

/** Reports whether a run shows phases instead of tasks: if it has only shipped playbooks, and no option asks for a view. */
export const showsPhases = ({ playbooks }: Input, { view, json, verbose, quiet }: PlayOptions): boolean =>
  view === 'auto' &&
  (json ?? verbose ?? quiet) === undefined &&
  playbooks.every(
    ({ plays }) => plays.length > 0 && plays.every(({ at }) => dirname(resolve(at.source.path)) === shippedFolder),
  );

/** Returns the view for the given options and output. */
export async function chooseView(
  options: PlayOptions,
  { out, env, clock }: System,
  command: CommandText | undefined,
  phases: boolean,
): Promise<View> {
  if (options.json === true) return createNdjsonView(out.write);
  const { color, verbose = 0, quiet } = options;
  const settings = { ...out, color: color && out.color, verbosity: quiet === true ? -1 : verbose, command };
  if (!wantsTerminal(options, out.isTerminal, env))
    return phases ? createPhasesView(settings, clock) : createLinesView(settings);
  const { createTerminalView } = await import('../../report/terminal.ts');
  return createTerminalView({ ...settings, clock, phases });
}

/** Returns whether to use the terminal view. Some CI systems provide a terminal that nobody watches. */
function wantsTerminal({ view }: PlayOptions, isTerminal: boolean, env: NodeJS.ProcessEnv): boolean {
  if (view !== 'auto') return view === 'terminal' && isTerminal;
  return isTerminal && (env['CI'] ?? '') === '' && env['TERM'] !== 'dumb';
}
