import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { anchorOf } from '../../../docs/.vitepress/links.ts';

export const project = join(import.meta.dirname, '../../..');

/** A piece of code between two lines of backquotes. */
export interface Fence {
  /** Such as `yaml`, and what stands behind it, such as `inventory`. */
  readonly language: string;
  readonly kind: string;
  readonly text: string;
  /** `README.md:12`, of its first line. */
  readonly place: string;
}

export interface Page {
  /** Relative to the project. */
  readonly path: string;
  readonly fences: readonly Fence[];
  /** What is not in a fence. */
  readonly prose: string;
}

const besideGuides = ['index', 'captures', 'json-output', 'lab-clients', 'public-trees'].map(
  (name) => `docs/${name}.md`,
);

/** The pages whose examples, links and style are tested. */
export const pages: readonly Page[] = ['README.md', ...besideGuides, ...pagesBelow('docs/guide')].map(readPage);

export function pagesBelow(folder: string): readonly string[] {
  return readdirSync(join(project, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md'))
    .sort()
    .map((name) => `${folder}/${name}`);
}

export function readPage(path: string): Page {
  const fences: Fence[] = [];
  const prose: string[] = [];
  let open: { readonly info: string; readonly from: number; readonly lines: string[] } | undefined;
  for (const [index, line] of readFileSync(join(project, path), 'utf8').split('\n').entries()) {
    const info = /^\s*```(.*)$/.exec(line)?.[1];
    if (open === undefined) {
      if (info === undefined) prose.push(line);
      else open = { info, from: index + 2, lines: [] };
    } else if (info === undefined) {
      open.lines.push(line);
    } else {
      const [language = '', kind = ''] = open.info.trim().split(/\s+/);
      fences.push({ language, kind, text: `${open.lines.join('\n')}\n`, place: `${path}:${open.from}` });
      open = undefined;
    }
  }
  if (open !== undefined) throw new Error(`The fence at ${path}:${open.from - 1} is never closed`);
  return { path, fences, prose: prose.join('\n') };
}

export const fences: readonly Fence[] = pages.flatMap((page) => page.fences);

/** The names that links to its headings use. */
export function anchors({ prose }: Page): readonly string[] {
  return [...prose.matchAll(/^#+ (.*)$/gm)].map(([, title = '']) => anchorOf(title));
}

export function isThere(path: string): boolean {
  return existsSync(join(project, path));
}
