import { exitCodes } from '../../core/exit-codes.ts';
import { painter } from '../../core/paint.ts';
import { closest } from '../../core/suggest.ts';
import { wrapped } from '../../core/wrapped.ts';
import { refuse } from '../diagnostics.ts';
import { explanations } from '../explanations.ts';
import { problem } from '../problem.ts';
import type { System } from '../../system/system.ts';

const paint = painter(false, { columns: () => 80 });

/** Runs `hlb explain CODE`. */
export function explain(code: string | undefined, system: System): number {
  const all = explanations();
  if (code === undefined) {
    const widest = Math.max(...[...all.keys()].map((name) => name.length));
    for (const [name, { title }] of all) system.out.write(`${name.padEnd(widest)}  ${title}\n`);
    return exitCodes.ok;
  }
  const entry = all.get(code);
  if (entry !== undefined) {
    system.out.write(`${code}: ${entry.title}\n\n${wrapped(entry.explanation, '', paint).join('\n')}\n`);
    return exitCodes.ok;
  }
  // The user may have typed the code without its layer.
  const names = [...all.keys()];
  const short = closest(code, names.map(lastPart)) ?? code;
  const found = names.find((name) => lastPart(name) === short) ?? closest(code, names);
  const like = found === undefined ? names.filter((name) => name.includes(code)) : [found];
  const help =
    like.length === 0 ? '"hlb explain" lists them' : `Did you mean ${like.map((name) => `"${name}"`).join(' or ')}?`;
  return refuse([problem('cli/unknown-code', `No diagnostic has the code "${code}"`, help)], system);
}

function lastPart(name: string): string {
  return name.slice(name.indexOf('/') + 1);
}
