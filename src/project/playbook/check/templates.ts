import type { Diagnostic } from '../../../core/diagnostic.ts';
import { getOrAdd } from '../../../core/memo.ts';
import type { Location, Source } from '../../../core/source.ts';
import { didYouMean } from '../../../core/suggest.ts';
import type { Compiled, Template } from '../../../language/expr/api.ts';
import { compileTemplate } from '../../../language/expr/compile.ts';
import type { TemplateOptions } from '../../../modules/contract/need.ts';
import { firstThatExists, folderOf, resolvePath } from '../../../core/project-files.ts';
import type { Loading } from '../loading.ts';
import { createReport } from '../read/report.ts';
import { candidatePaths, type SearchFrom } from '../search.ts';
import { unread } from './computed-files.ts';

/** A template file, together with the files that it includes. */
export interface TemplateFile {
  /** Absent if the template cannot be read, which was already reported. */
  readonly template: Template | undefined;
  readonly includes: readonly Template[];
  /** Names that any of the files sets. The other files can read them. */
  readonly sets: readonly string[];
  /** The findings in the files. */
  readonly found: readonly Diagnostic[];
}

/** A cache of template files, so that each one is compiled once. */
export interface TemplateFiles {
  readonly read: (path: string, options: TemplateOptions, from: SearchFrom) => TemplateFile;
}

export function createTemplateFiles(loading: Loading): TemplateFiles {
  const compiled = loading.options.templateFiles ?? new Map<string, Compiled<Template>>();
  const compileOnce = (source: Source, options: TemplateOptions): Compiled<Template> =>
    getOrAdd(compiled, `${source.path} ${JSON.stringify(options)}`, () => compile(source, options));
  return {
    read: (path, options, from) => {
      const { sources, missing } = familyOf(loading, path, from);
      const all = sources.map((source) => compileOnce(source, options));
      return {
        template: templateOf(all[0]),
        includes: all.slice(1).flatMap((one) => templateOf(one) ?? []),
        sets: sources.flatMap(namesSetIn),
        found: [...missing, ...all.flatMap((one) => (one.ok ? one.warnings : one.diagnostics))],
      };
    },
  };
}

function templateOf(compiled: Compiled<Template> | undefined): Template | undefined {
  return compiled?.ok === false ? compiled.readable : compiled?.value;
}

function compile(source: Source, options: TemplateOptions): Compiled<Template> {
  const { trimBlocks, lstripBlocks, delimiters } = options;
  const place = (start: number, end: number): Location => ({ source, start, end });
  return compileTemplate(source.text, place, {
    trimBlocks,
    lstripBlocks,
    escapes: true,
    ...(delimiters === undefined ? {} : { delimiters }),
  });
}

/** Returns a file and all files that it includes by literal names, itself first. */
function familyOf(
  loading: Loading,
  path: string,
  from: SearchFrom,
): { readonly sources: readonly Source[]; readonly missing: readonly Diagnostic[] } {
  const found = new Map<string, Source>();
  const { add, error, all } = createReport();
  const visit = (one: string): void => {
    if (found.has(one)) return;
    const text = loading.options.readFile(one);
    const source: Source = { path: one, text: text ?? '' };
    if (text === undefined) return add([unread('template', { source, start: 0, end: 0 }, 'it cannot be read')]);
    found.set(one, source);
    for (const { name, at, optional } of includedBy(source)) {
      if (name === undefined) {
        add([unread('template', at)]);
        continue;
      }
      const candidates = [...candidatePaths(from, 'templates', name), resolvePath(folderOf(one), name)];
      const inner = firstThatExists(loading.options, candidates);
      if (inner !== undefined) visit(inner);
      else if (!optional)
        error('playbook/file-not-found', at, `There is no template "${name}"`, meantBy(loading, name, candidates));
    }
  };
  visit(path);
  return { sources: [...found.values()], missing: all() };
}

interface Included {
  /** Absent if it is computed. */
  readonly name: string | undefined;
  readonly at: Location;
  readonly optional: boolean;
}

const includingTag =
  /(\{%[-+]?\s*(?:include|import|from|extends)\s+)(.+?)(\s+(?:ignore|with|without|as|import)\s[^%]*|\s*[-+]?)%\}/gs;

/** Returns the names in include, import, from and extends tags. */
function includedBy(source: Source): readonly Included[] {
  return [...source.text.matchAll(includingTag)].map(({ 1: head = '', 2: written = '', 3: rest = '', index }) => {
    const name = /^(['"])([^'"]+)\1$/.exec(written)?.[2];
    const start = index + head.length + (name === undefined ? 0 : 1);
    const at = { source, start, end: start + (name ?? written).length };
    return { name, at, optional: /\bignore\s+missing\b/.test(rest) };
  });
}

/** Returns all names in tags that can set variables. This may include names that are only read. */
function namesSetIn(source: Source): readonly string[] {
  const tags = source.text.matchAll(/\{%[-+]?\s*(?:set|for|macro|import|from|with|call)\b([^]*?)%\}/g);
  return [...tags].flatMap(([tag]) => tag.match(/[A-Za-z_]\w*/g) ?? []);
}

function meantBy(loading: Loading, name: string, candidates: readonly string[]): string | undefined {
  const folders = new Set(candidates.map(folderOf));
  return didYouMean(
    name,
    [...folders].flatMap((folder) => loading.options.list(folder)),
  );
}
