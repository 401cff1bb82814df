import { type Moment, momentText } from '../datetime.ts';
import { PythonError } from '../error.ts';
import { floatText } from '../float-text.ts';
import { compareKeys } from '../json.ts';
import { isListLevel, type Level } from '../level.ts';
import { analyze } from './analyze.ts';
import { scalarKind } from './scalar.ts';
import { type Writer, writer } from './writer.ts';

export interface YamlStyle {
  readonly indent: number;
  readonly width: number;
  readonly sortKeys: boolean;
  /** Collections to write in flow style: all, none, or only those that contain nothing but scalars. */
  readonly flow: 'always' | 'never' | 'leaves';
  readonly explicitStart: boolean;
  readonly explicitEnd: boolean;
}

/** A value, prepared for output. */
type Node =
  | { readonly kind: 'scalar'; readonly chars: readonly string[]; readonly plain: boolean }
  | { readonly kind: 'vault'; readonly ciphertext: string }
  | { readonly kind: 'list'; readonly items: readonly Node[]; readonly flow: boolean }
  | { readonly kind: 'map'; readonly entries: readonly (readonly [Node, Node])[]; readonly flow: boolean };

/**
 * Formats a value like PyYAML's `dump` with libyaml, which `to_yaml` uses. Equal values are written out each time,
 * without anchors. `open` reads the levels of the value. A part that has a ciphertext is written encrypted, as in Ansible.
 */
export function dumpYaml<V>(
  value: V,
  style: YamlStyle,
  open: (value: V) => Level<V> | Moment,
  ciphertextOf: (value: V) => string | undefined,
): string {
  const root = represent(value, style, { open, ciphertextOf });
  const out = writer(style.width);
  if (style.explicitStart) {
    out.indicator('---', true, false, false);
    if (!isFlow(root, 0)) out.newLine(0);
  }
  emit(root, { indent: -1, flow: 0, simpleKey: false, inMapping: false }, out, style);
  return `${out.text()}\n${style.explicitEnd ? '...\n' : ''}`;
}

interface Reader<V> {
  readonly open: (value: V) => Level<V> | Moment;
  readonly ciphertextOf: (value: V) => string | undefined;
}

function represent<V>(given: V, style: YamlStyle, reader: Reader<V>): Node {
  const { open, ciphertextOf } = reader;
  const level = open(given);
  const ciphertext = typeof level === 'string' ? ciphertextOf(given) : undefined;
  if (ciphertext !== undefined) return { kind: 'vault', ciphertext };
  if (level === null || typeof level !== 'object') return scalar(level);
  if ('kind' in level) return plain(momentText(level));
  if (isListLevel(level)) {
    const items = level.map((item) => represent(item, style, reader));
    return { kind: 'list', items, flow: flowFor(items, style) };
  }
  const keyed = [...level].map(([key, item]) => ({ key, order: open(key), item }));
  const entries = sorted(keyed, style).map(
    ({ key, item }) => [represent(key, style, reader), represent(item, style, reader)] as const,
  );
  return { kind: 'map', entries, flow: flowFor(entries.flat(), style) };
}

function flowFor(children: readonly Node[], { flow }: YamlStyle): boolean {
  return flow === 'always' || (flow === 'leaves' && children.every((child) => child.kind === 'scalar'));
}

/** Sorts the entries by key. Like PyYAML, keeps the order if the keys have different types. */
function sorted<T extends { readonly order: Level<unknown> | Moment }>(
  entries: readonly T[],
  style: YamlStyle,
): readonly T[] {
  if (!style.sortKeys) return entries;
  try {
    return entries.toSorted((a, b) => compareKeys(a.order, b.order));
  } catch (error) {
    if (error instanceof PythonError) return entries;
    throw error;
  }
}

function plain(text: string): Node {
  return { kind: 'scalar', chars: Array.from(text), plain: true };
}

function scalar(value: null | boolean | bigint | number | string): Node {
  if (typeof value === 'string')
    return { kind: 'scalar', chars: Array.from(value), plain: scalarKind(value) === 'str' };
  return plain(typeof value === 'number' ? floatYaml(value) : String(value));
}

function floatYaml(value: number): string {
  if (Number.isNaN(value)) return '.nan';
  if (!Number.isFinite(value)) return value > 0 ? '.inf' : '-.inf';
  const text = floatText(value);
  return text.includes('.') ? text : text.replace('e', '.0e');
}

interface Around {
  readonly indent: number;
  readonly flow: number;
  readonly simpleKey: boolean;
  readonly inMapping: boolean;
}

function isFlow(node: Node, flow: number): boolean {
  if (node.kind === 'scalar' || node.kind === 'vault') return true;
  return flow > 0 || node.flow || (node.kind === 'list' ? node.items.length === 0 : node.entries.length === 0);
}

function deeper(around: Around, style: YamlStyle, flow: boolean, flush: boolean): number {
  if (around.indent < 0) return flow ? style.indent : 0;
  return flush ? around.indent : around.indent + style.indent;
}

function emit(node: Node, around: Around, out: Writer, style: YamlStyle): void {
  if (node.kind === 'scalar') return emitScalar(node, { ...around, indent: deeper(around, style, true, false) }, out);
  if (node.kind === 'vault') return emitVault(node.ciphertext, around, deeper(around, style, true, false), out);
  if (isFlow(node, around.flow)) return emitFlow(node, around, out, style);
  return node.kind === 'list' ? emitList(node.items, around, out, style) : emitMap(node.entries, around, out, style);
}

function emitScalar({ chars, plain }: Extract<Node, { kind: 'scalar' }>, around: Around, out: Writer): void {
  const { multiline, flowPlain, blockPlain, singleQuoted } = analyze(chars);
  const breaks = !around.simpleKey;
  const indent = around.indent;
  const fits = around.flow > 0 ? flowPlain : blockPlain;
  const empty = chars.length === 0 && (around.flow > 0 || around.simpleKey);
  if (!(around.simpleKey && multiline) && plain && fits && !empty) return out.plain(chars, indent, breaks);
  if (singleQuoted && !(around.simpleKey && multiline)) return out.single(chars, indent, breaks);
  return out.double(chars, indent, breaks);
}

/** Writes a literal block, or a quoted text inside brackets, where YAML has no blocks. */
function emitVault(ciphertext: string, around: Around, indent: number, out: Writer): void {
  out.indicator('!vault', true, false, false);
  if (around.flow > 0) out.double(Array.from(ciphertext), indent, true);
  else out.literal(ciphertext, indent);
}

function emitList(items: readonly Node[], around: Around, out: Writer, style: YamlStyle): void {
  const indent = deeper(around, style, false, around.inMapping && !out.atIndention());
  for (const item of items) {
    out.newLine(indent);
    out.indicator('-', true, false, true);
    emit(item, { indent, flow: 0, simpleKey: false, inMapping: false }, out, style);
  }
}

function emitMap(entries: readonly (readonly [Node, Node])[], around: Around, out: Writer, style: YamlStyle): void {
  const indent = deeper(around, style, false, false);
  const inside = { indent, flow: 0, simpleKey: false, inMapping: true };
  for (const [key, value] of entries) {
    out.newLine(indent);
    if (isSimpleKey(key)) {
      emit(key, { ...inside, simpleKey: true }, out, style);
      out.indicator(':', false, false, false);
    } else {
      out.indicator('?', true, false, true);
      emit(key, inside, out, style);
      out.newLine(indent);
      out.indicator(':', true, false, true);
    }
    emit(value, inside, out, style);
  }
}

function emitFlow(node: Extract<Node, { kind: 'list' | 'map' }>, around: Around, out: Writer, style: YamlStyle): void {
  const indent = deeper(around, style, true, false);
  const inside = { indent, flow: around.flow + 1, simpleKey: false, inMapping: node.kind === 'map' };
  const [open, close] = node.kind === 'list' ? '[]' : '{}';
  out.indicator(open ?? '', true, true, false);
  const children: readonly (readonly [Node, Node | undefined])[] =
    node.kind === 'list' ? node.items.map((item) => [item, undefined]) : node.entries;
  for (const [at, [key, value]] of children.entries()) {
    if (at > 0) out.indicator(',', false, false, false);
    if (out.column() > style.width) out.newLine(indent);
    if (value === undefined) {
      emit(key, inside, out, style);
      continue;
    }
    if (isSimpleKey(key)) {
      emit(key, { ...inside, simpleKey: true }, out, style);
      out.indicator(':', false, false, false);
    } else {
      out.indicator('?', true, false, false);
      emit(key, inside, out, style);
      if (out.column() > style.width) out.newLine(indent);
      out.indicator(':', true, false, false);
    }
    emit(value, inside, out, style);
  }
  out.indicator(close ?? '', false, false, false);
}

/** Returns true if a key is short and fits on one line. */
function isSimpleKey(key: Node): boolean {
  if (key.kind === 'vault') return false;
  if (key.kind !== 'scalar') return (key.kind === 'list' ? key.items : key.entries).length === 0;
  return !analyze(key.chars).multiline && Buffer.byteLength(key.chars.join(''), 'utf8') <= 128;
}
