import { addTo } from '../../core/lists-by-key.ts';
import type { Paint, Style } from '../../core/paint.ts';
import { printable } from '../../core/printable.ts';
import { wrapped } from '../../core/wrapped.ts';
import { counted } from '../../report/counted.ts';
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

/** Draws a line from each node to its API servers. Nodes with the same servers share a row. */
function routesPicture({ routes = [] }: Section) {
  const groups = new Map<string, string[]>();
  for (const { node, servers } of routes) addTo(groups, servers.join(' ') || 'unknown', node);
  const servers = [...new Set([...groups.keys()].flatMap((key) => key.split(' ')))].sort();
  if (servers.length === 0) return html``;
  const y = (row: number): number => 45 + row * 30;
  const label = (x: number, at: number, text: string) =>
    html`<text x="${x}" y="${at + 5}" text-anchor="${x < 200 ? 'end' : 'start'}">${printable(text).replace(/^(.{10}).{2,}(.{11})$/, '$1…$2')}</text>`;
  const nodes = [...groups].flatMap(([key, names], row) => [
    label(165, y(row), names.length > 2 ? `${names[0]} and ${names.length - 1} more` : names.join(', ')),
    ...key
      .split(' ')
      .map(
        (one) =>
          html`<line class="${key.includes(' ') ? 'green' : 'yellow'}" x1="172" y1="${y(row)}" x2="258" y2="${y(servers.indexOf(one))}"/>`,
      ),
  ]);
  return html`<svg class="routes" viewBox="0 0 430 ${y(Math.max(groups.size, servers.length))}" role="img" aria-label="Which node reaches which API server"><g class="bold">${label(165, 12, 'kubelet on')}${label(265, 12, 'API server on')}</g>${nodes}${servers.map((one, row) => label(265, y(row), one))}</svg>`;
}

/** Returns the report as one file without external resources. */
export function reportPage(title: string, day: string, sections: readonly Section[]): string {
  const row = ({ tone, text, details = [] }: Item) => {
    const [word, style] = marks[tone];
    const more = details.length === 0 ? html`` : html`<pre tabindex="0">${printable(details.join('\n'))}</pre>`;
    return html`<dt class="${style} bold">${word}</dt><dd style="min-width: 0">${printable(text)}${more}</dd>\n`;
  };
  const count = (tone: Item['tone']): number =>
    sections.flatMap(({ items }) => items).filter((one) => one.tone === tone).length;
  const verdict = `${counted(count('bad'), 'risk')} and ${counted(count('notice'), 'note')}`;
  return documentOf(title, [
    html`<h1 class="verdict ${count('bad') === 0 ? 'good' : 'bad'}">${title}: ${verdict}</h1><p class="faint">${pageMark}, on ${day}.</p>\n`,
    ...sections.map(
      (one) => html`<section><h2>${one.title}</h2>${routesPicture(one)}<dl>${one.items.map(row)}</dl></section>\n`,
    ),
  ]);
}
