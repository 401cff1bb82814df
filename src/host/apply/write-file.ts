import type { CopyPath, FillFile, WriteFile } from '../change.ts';
import { printfBytes, quotePath } from '../quote.ts';
import { sumOf } from '../sum.ts';
import { atomicWrite, unlessSame } from './atomic.ts';
import { slashed } from './paths.ts';

/** `uploaded` is the path of the content on the host. With `isLast`, no other change needs that upload. */
export function writeFile(change: WriteFile, flush: boolean, uploaded: string | undefined, isLast: boolean): string {
  return atomicWrite({ ...change, flush, fill: fillOf(change, uploaded, isLast) });
}

/** Verifies the hash of an uploaded content, so that an incomplete upload is never used. */
function fillOf({ content }: WriteFile, uploaded: string | undefined, isLast: boolean): string {
  if (uploaded === undefined) {
    if (content.kind === 'handle') throw new Error(`The content ${content.sha256} was not uploaded`);
    return `${printfBytes(content.bytes)} >"$t" || drop`;
  }
  const from = quotePath(uploaded);
  return `${isLast ? moving(from) : `cat -- ${from} >"$t" || drop`}
v=$(${sumOf('sha256', '"$t"')}) && [ "\${v%% *}" = ${content.sha256} ] || drop "The uploaded content of \\"$p\\" did not arrive whole"`;
}

/**
 * Moves a file into the place of "$t" and gives it the attributes of "$t", which saves writing it a second time. It stays
 * private until it is in the directory of its target.
 */
export function moving(from: string): string {
  return `mv -f -- ${from} "$t~" && if cp --attributes-only --preserve=mode,ownership -- "$t" "$t~" 2>/dev/null
then mv -f -- "$t~" "$t"; else cat -- "$t~" >"$t" && rm -f -- "$t~"; fi || { rm -f -- "$t~"; drop '' 1; }`;
}

/** Replaces a single file with one rename. Copies a directory into an existing one. */
export function copyPath(change: CopyPath, flush: boolean): string {
  const from = quotePath(slashed(change.from));
  const file = atomicWrite({ ...change, path: change.to, follow: false, flush, fill: `cat -- ${from} >"$t" || drop` });
  if (!change.recursive) return file;
  return `if [ -d ${from} ]; then
p=${quotePath(slashed(change.to))}
if [ -d "$p" ]; then cp -R -P -- ${from}/. "$p"/; else cp -R -P -- ${from} "$p"; fi
else
${file}fi
`;
}

export function fillFile(change: FillFile, flush: boolean): string {
  return atomicWrite({ ...change, flush, fill: `${change.script}\n${unlessSame}` });
}
