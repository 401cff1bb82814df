import { endpointText } from '../../../core/address.ts';
import { ok, type Result } from '../../../core/result.ts';
import type { Source } from '../../../core/source.ts';
import { sectionKinds } from '../../model/haproxy-sections.ts';
import { type Line, linesOf, type Problem, problem } from './words.ts';

/** One section of an haproxy configuration. */
export interface Section {
  /** `global`, `defaults`, `frontend`, `backend`, `listen`, … */
  readonly kind: string;
  /** Empty if the section has no name. */
  readonly name: string;
  readonly header: Line;
  readonly lines: readonly Line[];
  /** The defaults that the section inherits: those named with `from`, otherwise the last ones before it. */
  readonly defaults: Section | undefined;
}

const proxyKinds = new Set(['frontend', 'backend', 'listen']);

/** Parses any haproxy configuration into sections. The error names the first line that cannot be interpreted. */
export function parseConfig(source: Source): Result<readonly Section[], Problem> {
  const lines = linesOf(source);
  if (!lines.ok) return lines;
  const sections: Open[] = [];
  for (const line of lines.value) {
    const [word] = line;
    if (/^\.(if|elif|else|endif)$/.test(word.text))
      return problem(`"${word.text}" is decided when haproxy starts, so it cannot be known`, word.at);
    if (word.text.startsWith('.')) continue;
    const current = sections.at(-1);
    if (sectionKinds.has(word.text)) {
      const section = opened(line, sections);
      if (!section.ok) return section;
      sections.push(section.value);
    } else if (current === undefined) {
      return problem(`Expected a section such as "global" before "${word.text}"`, word.at);
    } else {
      current.lines.push(line);
    }
  }
  return ok(sections);
}

interface Open extends Section {
  readonly lines: Line[];
}

function opened(header: Line, before: readonly Section[]): Result<Open, Problem> {
  const [kind, second] = header;
  const unnamed = second === undefined || (kind.text === 'defaults' && second.text === 'from');
  const name = unnamed ? '' : second.text;
  if (proxyKinds.has(kind.text)) {
    if (name === '') return problem(`Expected a name after "${kind.text}"`, kind.at);
    const isTaken = before.some((one) => one.name === name && sameRole(one.kind, kind.text));
    if (isTaken && second !== undefined) return problem(`Expected a name of its own, found "${name}" again`, second.at);
  }
  const from = header.findIndex((word, index) => index > 0 && word.text === 'from');
  const wanted = from === -1 ? undefined : header[from + 1];
  const defaults = before.filter((one) => one.kind === 'defaults');
  const inherited =
    wanted === undefined ? lastUnless(kind.text, defaults) : defaults.find((one) => one.name === wanted.text);
  if (wanted !== undefined && inherited === undefined)
    return problem(`There is no "defaults ${wanted.text}" before this line`, wanted.at);
  return ok({ kind: kind.text, name, header, lines: [], defaults: inherited });
}

/** A `defaults` section inherits only from a section that it names. */
function lastUnless(kind: string, defaults: readonly Section[]): Section | undefined {
  return proxyKinds.has(kind) ? defaults.at(-1) : undefined;
}

/** A `listen` section is both a frontend and a backend. */
function sameRole(one: string, other: string): boolean {
  return proxyKinds.has(one) && (one === other || one === 'listen' || other === 'listen');
}

/** Returns the lines that start with a keyword. Inherited lines come first, as haproxy applies them. */
export function linesWith(section: Section, keyword: string): readonly Line[] {
  const inherited = section.defaults === undefined ? [] : linesWith(section.defaults, keyword);
  return [...inherited, ...section.lines.filter(([word]) => word.text === keyword)];
}

/** Parses the ports of a `bind` argument, such as `:6443` or `*:30000-30100`. */
export function boundRange(text: string): { readonly first: number; readonly last: number } | undefined {
  const [, before = '', low = '', high = ''] = /^(.*:)(\d+)-(\d+)$/.exec(text) ?? [text, text];
  const place = endpointOf(`${before}${low}`);
  if (place === undefined) return undefined;
  const last = high === '' ? place.port : Number(high);
  return last < place.port || last > 65535 ? undefined : { first: place.port, last };
}

/** Parses an address with a port, such as `10.0.0.1:6443`, `[::1]:6443`, `::1:6443`, `*:16443` or `ipv4@cp1:6443`. */
export function endpointOf(text: string): { readonly address: string; readonly port: number } | undefined {
  const match = /^(?:ipv[46]@)?(.*):(\d+)$/.exec(text);
  const [, host = '', digits = ''] = match ?? [];
  const port = Number(digits);
  const address = host.replace(/^\[(.*)\]$/, '$1');
  if (match === null || /[@/$]/.test(address) || port < 1 || port > 65535) return undefined;
  return { address, port };
}

/** Returns the addresses on which haproxy listens with a configuration; none if they cannot be determined. */
export function listenersIn(source: Source): readonly string[] {
  const sections = parseConfig(source);
  if (!sections.ok) return [];
  return sections.value
    .filter(({ kind }) => kind === 'frontend' || kind === 'listen')
    .flatMap((section) => linesWith(section, 'bind'))
    .flatMap(([, word]) => word?.text.split(',') ?? [])
    .flatMap((text) => endpointOf(text) ?? [])
    .map(({ address, port }) => endpointText(address, port));
}
