import { structuredPatch, type StructuredPatchHunk } from 'diff';
import type { Diff } from '../core/events.ts';
import type { Paint } from '../core/paint.ts';
import { printable } from '../core/printable.ts';

/** A line of a unified diff. */
export interface DiffLine {
  readonly kind: 'header' | 'hunk' | 'same' | 'removed' | 'added';
  readonly text: string;
}

/** The search for the smallest diff takes quadratic time, so it has a limit. */
const options = { context: 3, maxEditLength: 1000 };

/** Returns the unified diff of two texts; empty if they are equal. */
export function unifiedDiff({ subject, before, after }: Diff): readonly DiffLine[] {
  const hunks = structuredPatch('', '', before, after, '', '', options)?.hunks ?? [replacement(before, after)];
  if (hunks.length === 0) return [];
  return [
    { kind: 'header', text: `--- ${subject}` },
    { kind: 'header', text: `+++ ${subject}` },
    ...hunks.flatMap(({ oldStart, oldLines, newStart, newLines, lines }): DiffLine[] => [
      { kind: 'hunk', text: `@@ -${span(oldStart, oldLines)} +${span(newStart, newLines)} @@` },
      ...lines.map((text): DiffLine => ({ kind: kinds[text.charAt(0)] ?? 'same', text })),
    ]),
  ];
}

const kinds: Readonly<Record<string, DiffLine['kind']>> = { '-': 'removed', '+': 'added' };

/** Shows texts that differ in too many lines as one removed and one added block. */
function replacement(before: string, after: string): StructuredPatchHunk {
  const signed = (sign: string, text: string): string[] =>
    (text.match(/[^\n]*\n|[^\n]+$/g) ?? []).map((line) => sign + line.replace('\n', ''));
  const [removed, added] = [signed('-', before), signed('+', after)];
  return { oldStart: 1, oldLines: removed.length, newStart: 1, newLines: added.length, lines: [...removed, ...added] };
}

/** Formats a line range. An empty range refers to the line before it. */
function span(start: number, count: number): string {
  return count === 1 ? String(start) : `${count === 0 ? start - 1 : start},${count}`;
}

const styles = { header: 'bold', hunk: 'cyan', removed: 'red', added: 'green' } as const;

/** Formats a diff as lines of a report. */
export function diffText(diff: Diff, paint: Paint): readonly string[] {
  return unifiedDiff(diff).map(({ kind, text }) =>
    kind === 'same' ? printable(text) : paint(styles[kind], printable(text)),
  );
}
