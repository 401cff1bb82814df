import { createLinesView } from '../../report/lines.ts';
import { createNdjsonView } from '../../report/ndjson.ts';
import type { CommandText } from '../../report/recap-text.ts';
import type { View } from '../../report/view.ts';
import type { System } from '../../system/system.ts';
import type { PlayOptions } from './options.ts';

/** Returns the view for the given options and output. */
export async function chooseView(
  options: PlayOptions,
  { out, env, clock }: System,
  command: CommandText | undefined,
): Promise<View> {
  if (options.json === true) return createNdjsonView(out.write);
  const { color, verbose = 0, quiet } = options;
  const settings = { ...out, color: color && out.color, verbosity: quiet === true ? -1 : verbose, command };
  if (!wantsTerminal(options, out.isTerminal, env)) return createLinesView(settings);
  const { createTerminalView } = await import('../../report/terminal.ts');
  return createTerminalView({ ...settings, clock });
}

/** Returns whether to use the terminal view. Some CI systems provide a terminal that nobody watches. */
function wantsTerminal({ view }: PlayOptions, isTerminal: boolean, env: NodeJS.ProcessEnv): boolean {
  if (view !== 'auto') return view === 'terminal' && isTerminal;
  return isTerminal && (env['CI'] ?? '') === '' && env['TERM'] !== 'dumb';
}
