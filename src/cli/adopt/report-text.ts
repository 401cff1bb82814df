import type { Paint, Style } from '../../core/paint.ts';
import { printable } from '../../core/printable.ts';
import { wrapped } from '../../core/wrapped.ts';
import { html } from '../../report/html/markup.ts';
import { documentOf } from '../../report/html/page.ts';
import type { Item, Section } from './report.ts';

/** A word as well as a color, so that a log and a printed page say the same. */
const marks: Readonly<Record<Item['tone'], readonly [word: string, style: Style]>> = {
  good: ['ok', 'green'],
  notice: ['note', 'yellow'],
  bad: ['risk', 'red'],
  plain: ['', 'dim'],
};

export function reportLines(sections: readonly Section[], paint: Paint): readonly string[] {
  const indent = ' '.repeat(8);
  return sections.flatMap(({ title, items }) => [
    paint('bold', title),
    ...items.flatMap(({ tone, text, details = [] }) => {
      const [word, style] = marks[tone];
      return [
        ...wrapped(`  ${paint(style, word)}${' '.repeat(6 - word.length)}${printable(text)}`, indent, paint),
        ...details.flatMap((line) => wrapped(`${indent}  ${printable(line)}`, `${indent}    `, paint)),
      ];
    }),
    '',
  ]);
}

/** Every page has these words, so that hlb can tell its own file from one of the operator's. */
export const pageMark = 'hlb adopt has read this cluster and changed nothing';

/** Returns the report as one file without external resources. */
export function reportPage(title: string, day: string, sections: readonly Section[]): string {
  const row = ({ tone, text, details = [] }: Item) => {
    const [word, style] = marks[tone];
    const more = details.length === 0 ? html`` : html`<pre tabindex="0">${printable(details.join('\n'))}</pre>`;
    return html`<dt class="${style} bold">${word}</dt><dd style="min-width: 0">${printable(text)}${more}</dd>\n`;
  };
  return documentOf(title, [
    html`<h1>${title}</h1><p class="faint">${pageMark}, on ${day}.</p>\n`,
    ...sections.map((one) => html`<section><h2>${one.title}</h2><dl>${one.items.map(row)}</dl></section>\n`),
  ]);
}
