/** A page of the reference, independent of its output format. */
export interface Page {
  readonly title: string;
  readonly parts: readonly Part[];
}

export type Part =
  | { readonly kind: 'heading' | 'subheading' | 'text'; readonly text: string }
  | { readonly kind: 'code'; readonly language: string; readonly text: string }
  | { readonly kind: 'table'; readonly head: readonly string[]; readonly rows: readonly (readonly string[])[] };

/** Formats a page for a terminal: the first cell of a table row on its own line, the others indented below it. */
export function plainText({ title, parts }: Page): string {
  return `${[title, ...parts.map(partText)].join('\n\n')}\n`;
}

function partText(part: Part): string {
  switch (part.kind) {
    case 'heading':
      return part.text.toUpperCase();
    case 'subheading':
    case 'text':
      return part.text;
    case 'code':
      return part.text.trimEnd().replaceAll(/^/gm, '  ');
    case 'table':
      return part.rows.map(rowText).join('\n');
  }
}

function rowText(cells: readonly string[]): string {
  const [first = '', ...rest] = cells.map((cell) => cell.replaceAll('`', ''));
  return [first, ...rest.filter((cell) => cell !== '').map((cell) => `    ${cell}`)].join('\n');
}
