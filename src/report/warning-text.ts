import type { Warning } from '../core/events.ts';
import { excerpt } from '../core/excerpt.ts';
import type { Paint } from '../core/paint.ts';
import { placeText } from '../core/source.ts';
import { printableLines } from '../core/printable.ts';
import { wrapped } from '../core/wrapped.ts';

/** Formats a warning with the line that it refers to. */
export function warningText(event: Warning, paint: Paint): readonly string[] {
  const { message, place } = event;
  const { word, style } = warningWord(event);
  const [first = '', ...rest] = printableLines(message);
  return [
    ...wrapped(`${paint(style, `${word}:`)} ${first}`, '  ', paint),
    ...rest.flatMap((line) => wrapped(`  ${line}`, '  ', paint)),
    ...(place === undefined ? [] : [`  ${paint('bold', placeText(place))}`, ...excerpt(place, paint, style, '    ')]),
  ];
}

/** Returns the word and color for a warning. If it ended the run, it is shown as an error. */
export function warningWord({ severity }: Warning): { readonly word: string; readonly style: 'red' | 'yellow' } {
  return severity === 'error' ? { word: 'error', style: 'red' } : { word: 'warning', style: 'yellow' };
}
