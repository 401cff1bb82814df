import { stripVTControlCharacters } from 'node:util';
import { textWidth } from './width.ts';

/** Aligns the columns. The last cell of a row does not widen its column, since nothing follows it. */
export function tableLines(rows: readonly (readonly string[])[]): readonly string[] {
  const widthOf = (cell = ''): number => textWidth(stripVTControlCharacters(cell));
  const widths = Array.from({ length: Math.max(0, ...rows.map((row) => row.length)) }, (_, column) =>
    Math.max(0, ...rows.map((row) => widthOf(row.slice(0, -1)[column]))),
  );
  const padded = (cell: string, column: number): string =>
    cell + ' '.repeat(Math.max(0, (widths[column] ?? 0) - widthOf(cell)));
  return rows.map((row) => row.map(padded).join('  ').trimEnd());
}
