import { type Document, visit } from 'yaml';
import type { Source } from '../../core/source.ts';
import { type Finding, problem } from './finding.ts';

/** No-break spaces in the indentation, after a dash, or after the colon of a key. */
const asSeparator = /(?<=^[ \t]*(?:-|[\w.-]+:)?)\u00a0+/gm;

/**
 * Finds no-break spaces that stand for spaces, as in text copied from a web page. YAML reads them as letters, so a key
 * and its value become one word. Quoted strings and blocks of text may contain any.
 */
export function noBreakSpaces(documents: readonly Document.Parsed[], source: Source, text: string): readonly Finding[] {
  if (!text.includes('\u00a0')) return [];
  const findings: Finding[] = [];
  for (const document of documents) {
    visit(document, {
      Scalar: (role, { type, range }) => {
        if (type !== 'PLAIN' || !range) return;
        const [start, end] = range;
        const written = text.slice(start, end);
        if (!written.includes('\u00a0')) return;
        const beginsLine = /^[ \t-]*$/.test(text.slice(text.lastIndexOf('\n', start) + 1, start));
        const separators = role === 'key' || beginsLine ? [...written.matchAll(asSeparator)] : [];
        for (const { 0: spaces, index } of separators)
          findings.push(separator(source, start + index, start + index + spaces.length));
        if (separators.length === 0 && /^\u00a0|\u00a0$/.test(written)) findings.push(padded(source, start, end));
      },
    });
  }
  return findings;
}

function separator(source: Source, start: number, end: number): Finding {
  const message = 'Expected a space, found a no-break space (U+00A0)';
  const help = 'Delete it, and type a space. If it is part of a text, put that text in quotes';
  const diagnostic = problem('yaml/missing-space', message, { source, start, end }, help);
  return { diagnostic, fix: { from: start, to: end, as: 'spaces' }, fromParser: false };
}

function padded(source: Source, start: number, end: number): Finding {
  const message = 'This value begins or ends with a no-break space (U+00A0), which is a part of it';
  const diagnostic = problem(
    'yaml/missing-space',
    message,
    { source, start, end },
    'Delete it, or put the value in quotes',
  );
  return { diagnostic: { ...diagnostic, severity: 'warning' }, fromParser: false };
}
