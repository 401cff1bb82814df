import { type Document, parseAllDocuments, type YAMLParseError } from 'yaml';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { positionOf, type Source } from '../../core/source.ts';
import { type Converted, convertDocument } from './convert.ts';
import { explainErrors } from './explain-error.ts';
import { type Finding, problem } from './finding.ts';
import { looseTexts } from './loose.ts';
import { applyFixes, type Fix } from './fix.ts';
import { noBreakSpaces } from './no-break-space.ts';
import type { YamlNode } from './node.ts';

export interface ParsedYaml {
  /** The first document. Absent if the text has none. */
  readonly root: YamlNode | undefined;
  readonly documents: readonly YamlNode[];
  readonly diagnostics: readonly Diagnostic[];
}

/** The maximum number of passes. Mistakes can hide each other, so each pass may find new ones. */
const maxRounds = 25;

/**
 * Parses YAML 1.2 with the locations of all nodes. An invalid text still returns the readable part of the tree and as
 * many separate mistakes as possible: each mistake is fixed without changing offsets, and the text is parsed again.
 */
export function parseYaml(source: Source): ParsedYaml {
  try {
    return parseAndFix(source);
  } catch (error) {
    // The parser is recursive, so deep nesting overflows the stack.
    if (!(error instanceof RangeError)) throw error;
    const tooDeep = problem('yaml/too-deep', 'Values are nested too deeply to be read', { source, start: 0, end: 0 });
    return { root: undefined, documents: [], diagnostics: [tooDeep] };
  }
}

function parseAndFix(source: Source): ParsedYaml {
  const fixed: Finding[] = [];
  let text = source.text;
  for (let round = 1; ; ) {
    const { converted, errors, spaces } = readOnce(source, text, fixed);
    const found = converted.flatMap(({ findings }) => findings);
    // After an unclosed quote, the parser reports an error on every line.
    const loose = found.some(isOpenQuote) ? looseTexts(source, text) : [];
    // Other findings may only follow from a no-break space, so they wait until it is fixed.
    const others = spaces.some(isFixable) ? [] : [...found, ...explainErrors(errors, source, text)];
    const findings = loose.length > 0 ? loose : [...spaces, ...others];
    const next = loose.length > 0 ? loose : fixable(source, findings);
    if (next.length === 0 || round === maxRounds) {
      const documents = converted.flatMap(({ root }) => (root === undefined ? [] : [root]));
      const diagnostics = [...controlCharacters(source), ...withoutConsequences(source, [...fixed, ...findings])];
      return { root: documents[0], documents, diagnostics };
    }
    fixed.push(...next);
    // Accepted deviations do not count as a pass, because a file can have any number of them.
    if (loose.length === 0) round += 1;
    text = applyFixes(
      text,
      next.map((finding) => finding.fix),
    );
  }
}

function readOnce(
  source: Source,
  text: string,
  fixed: readonly Finding[],
): {
  readonly converted: readonly Converted[];
  readonly errors: readonly YAMLParseError[];
  readonly spaces: readonly Finding[];
} {
  const fixedAs = (as: Fix['as']): ReadonlySet<number> =>
    new Set(fixed.flatMap(({ fix }) => (fix?.as === as ? [fix.from] : [])));
  const begun = { plain: fixedAs('plain'), joined: fixedAs('joined') };
  const parsed = parseDocuments(text);
  return {
    converted: parsed.map(({ contents }) => convertDocument(contents, source, text, begun)),
    errors: parsed.flatMap(({ errors }) => errors),
    spaces: noBreakSpaces(parsed, source, text),
  };
}

function parseDocuments(text: string): readonly Document.Parsed[] {
  const parsed = parseAllDocuments(text, {
    version: '1.2',
    schema: 'core',
    intAsBigInt: true,
    // The converter reports duplicate keys, because it knows both locations. Only the types of the core schema are
    // supported.
    uniqueKeys: false,
    resolveKnownTags: false,
    prettyErrors: false,
    logLevel: 'silent',
  });
  return Array.isArray(parsed) ? parsed : [];
}

type Fixable = Finding & { readonly fix: Fix };

/**
 * Returns the mistakes to fix in this pass: at most one per line, and none after an unclosed quote, because the rest of
 * the text is misread until that is fixed.
 */
function fixable(source: Source, findings: readonly Finding[]): readonly Fixable[] {
  const sorted = findings.filter(isFixable).sort((a, b) => a.fix.from - b.fix.from);
  const chosen: Fixable[] = [];
  let free = 0;
  for (const finding of sorted) {
    if (positionOf(source, finding.fix.from).line < free) continue;
    chosen.push(finding);
    if (isOpenQuote(finding)) break;
    free = positionOf(source, finding.fix.to).line + 1;
  }
  return chosen;
}

function isOpenQuote({ diagnostic }: Finding): boolean {
  return diagnostic?.code === 'yaml/unclosed-quote';
}

function isFixable(finding: Finding): finding is Fixable {
  return finding.fix !== undefined;
}

/**
 * Removes findings that only follow from others: parser errors on a line that already has an error, and those after a
 * place where the parser could not continue.
 */
function withoutConsequences(source: Source, findings: readonly Finding[]): readonly Diagnostic[] {
  const lines = new Set<number>();
  let lost = false;
  return findings.flatMap(({ diagnostic, fromParser, fix }) => {
    if (diagnostic === undefined) return [];
    const { line } = positionOf(source, diagnostic.at.start);
    const isLost = diagnostic.code === 'yaml/mixed-collection' && fix === undefined;
    if (fromParser && (lines.has(line) || (lost && isLost))) return [];
    lost ||= isLost;
    if (diagnostic.severity === 'error') lines.add(line);
    return [diagnostic];
  });
}

function controlCharacters(source: Source): readonly Diagnostic[] {
  return Array.from(source.text.matchAll(/[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f]/g), ({ index }) => {
    const code = source.text.charCodeAt(index).toString(16).padStart(2, '0');
    return problem('yaml/control-character', `Found the control character U+00${code.toUpperCase()}`, {
      source,
      start: index,
      end: index + 1,
    });
  });
}
