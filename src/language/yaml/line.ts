/** A line of the text, given by offsets. */
export interface SourceLine {
  readonly start: number;
  /** The end of the line, before its line break. */
  readonly end: number;
  /** The offset of the first character that is not white space. Equal to `end` on a blank line. */
  readonly first: number;
  /** The number of columns before `first`. A tab counts as one. */
  readonly indent: number;
}

export function lineAt(text: string, offset: number): SourceLine {
  const start = offset <= 0 ? 0 : text.lastIndexOf('\n', offset - 1) + 1;
  const found = text.indexOf('\n', offset);
  const end = start + text.slice(start, found === -1 ? text.length : found).replace(/\r$/, '').length;
  const first = start + (/^[ \t]*/.exec(text.slice(start, end))?.[0].length ?? 0);
  return { start, end, first, indent: first - start };
}

/** Returns the next line, or `undefined` after the last one. */
export function lineAfter(text: string, line: SourceLine): SourceLine | undefined {
  const found = text.indexOf('\n', line.end);
  return found === -1 || found + 1 >= text.length ? undefined : lineAt(text, found + 1);
}

/** Returns the end of a value on its line, before a comment and trailing white space. */
export function valueEnd(text: string, from: number): number {
  const rest = text.slice(from, lineAt(text, from).end);
  return from + rest.replace(/[ \t]+#.*$/, '').trimEnd().length;
}

/** A column at which a line can continue one of the structures above it. */
export interface OpenColumn {
  readonly column: number;
  /** True for the column of list items, where the line must begin with a dash. */
  readonly dash: boolean;
}

/** Returns the columns of all enclosing lines and of the content after their dashes, deepest first. */
export function openColumns(text: string, before: SourceLine): readonly OpenColumn[] {
  const columns: OpenColumn[] = [];
  let bound = Number.POSITIVE_INFINITY;
  for (let at = before.start - 1; at >= 0 && bound > 0; ) {
    const line = lineAt(text, at);
    at = line.start - 1;
    const content = text.slice(line.first, line.end);
    if (content.startsWith('---')) break;
    if (content === '' || content.startsWith('#') || line.indent >= bound) continue;
    const dashes = /^(- +)+/.exec(content)?.[0].length ?? 0;
    if (dashes > 0 && line.indent + dashes < bound) columns.push({ column: line.indent + dashes, dash: false });
    columns.push({ column: line.indent, dash: dashes > 0 });
    bound = line.indent;
  }
  return columns;
}
