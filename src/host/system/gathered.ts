import { addTo } from '../../core/lists-by-key.ts';
import { textOf } from '../../core/bytes.ts';

/** The output of the script that gathers system facts. */
export interface Gathered {
  /** Returns the lines of a small file; empty if the file does not exist. */
  readonly lines: (path: string) => readonly string[];
  /** Returns the trimmed first line of a file; undefined if there is none. */
  readonly first: (path: string) => string | undefined;
  /** Returns the paths with this prefix, in the order of the output. */
  readonly paths: (prefix: string) => readonly string[];
  /** Returns the symbolic links whose paths have this prefix, each with the last part of its target. */
  readonly links: (prefix: string) => readonly (readonly [path: string, target: string])[];
  /** The files that exist, of those whose existence is a fact. */
  readonly markers: ReadonlySet<string>;
  readonly section: (name: string) => string;
  /** Returns the sections whose names have this prefix, with the rest of each name. */
  readonly sections: (prefix: string) => readonly (readonly [rest: string, text: string])[];
}

export function gatheredFrom(output: Uint8Array): Gathered {
  const text = textOf(output);
  const [head = '', ...rest] = text.split('\0');
  const files = new Map<string, string[]>();
  for (const line of head.split('\n')) {
    const [, path = '', content = ''] = /^(\/[^:]*):(.*)$/.exec(line) ?? [];
    if (path !== '') addTo(files, path, content);
  }
  const sections = new Map<string, string>();
  for (const [index, piece] of rest.entries()) {
    const end = piece.indexOf('\n');
    const name = piece.slice(0, end);
    if (name !== 'env') {
      sections.set(name, piece.slice(end + 1));
      continue;
    }
    sections.set(name, [piece.slice(end + 1), ...rest.slice(index + 1)].join('\0'));
    break;
  }
  const lines = (path: string): readonly string[] => files.get(path) ?? [];
  const links = [...(sections.get('links') ?? '').matchAll(/^l.*? (\/\S+) -> (?:\S*\/)?(\S+)$/gm)].map(
    ([, path = '', target = '']) => [path, target] as const,
  );
  return {
    lines,
    links: (prefix) => links.filter(([path]) => path.startsWith(prefix)),
    first: (path) => lines(path)[0]?.trim(),
    paths: (prefix) => [...files.keys()].filter((path) => path.startsWith(prefix)),
    markers: new Set(sections.get('markers')?.split('\n')),
    section: (name) => sections.get(name) ?? '',
    sections: (prefix) =>
      [...sections].flatMap(([name, own]) =>
        name.startsWith(prefix) ? [[name.slice(prefix.length), own] as const] : [],
      ),
  };
}
