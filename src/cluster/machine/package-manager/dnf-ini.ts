import { matchesGlob } from '../../../language/python/glob.ts';

/** A section of dnf's configuration: https://dnf.readthedocs.io/en/latest/conf_ref.html */
export interface Section {
  readonly id: string;
  /** The words of an option, from all lines that set it. */
  readonly words: (...names: readonly string[]) => readonly string[];
}

/** The two names of one option. */
const excludeNames = ['exclude', 'excludepkgs'];

export function sectionsIn(text: string): readonly Section[] {
  const unfolded = text
    .replaceAll('\r', '')
    .replaceAll(/^\s*[#;].*\n/gm, '')
    .replaceAll(/\n[ \t]+(?=\S)/g, ' ');
  return [...unfolded.matchAll(/^\[(.+?)\].*\n((?:(?!\[).*\n)*)/gm)].map(([, id = '', body = '']) => ({
    id,
    words: (...names) =>
      [...body.matchAll(/^(\w+)[ \t]*=(.*)$/gm)]
        .filter(([, name = '']) => names.includes(name))
        .flatMap(([, , value = '']) => value.match(/[^\s,]+/g) ?? []),
  }));
}

export const excludes = (section: Section, name: string): boolean =>
  section.words(...excludeNames).some((pattern) => matchesGlob(pattern, name));

/** Returns a text in which a section excludes these packages too. Everything else stays. */
export function withExcluded(text: string, id: string, names: readonly string[]): string {
  const section = sectionsIn(`${text}\n`).find((one) => one.id === id);
  const added = names.filter((name) => section === undefined || !excludes(section, name)).join(',');
  if (added === '') return text;
  if (section === undefined) return `${text.replace(/[^\n]$/, '$&\n')}[${id}]\nexcludepkgs=${added}\n`;
  const lines = text.split('\n');
  const head = lines.findIndex((line) => line.startsWith(`[${id}]`));
  const option = new RegExp(String.raw`^(${excludeNames.join('|')})[ \t]*=[ \t]*`);
  const next = lines.findIndex((line, at) => at > head && (line.startsWith('[') || option.test(line)));
  const [start] = option.exec(lines[next] ?? '') ?? [];
  if (start === undefined) return lines.toSpliced(head + 1, 0, `excludepkgs=${added}`).join('\n');
  const rest = (lines[next] ?? '').slice(start.length);
  return lines.with(next, `${start}${added}${rest.trim() === '' ? '' : ','}${rest}`).join('\n');
}
