import { z } from 'zod';
import type { Json } from '../../../../core/value.ts';
import type { YamlNode, YamlScalar } from '../../../../language/yaml/node.ts';
import type { Loading } from '../../loading.ts';
import { hasTemplates } from '../text.ts';
import { scalarText, warnOfYaml11 } from '../values.ts';

/** The schema of one parameter. */
export type Schema = z.core.$ZodType;

const words: ReadonlyMap<string, boolean> = new Map([
  ...['yes', 'Yes', 'YES', 'on', 'On', 'ON'].map((word) => [word, true] as const),
  ...['no', 'No', 'NO', 'off', 'Off', 'OFF'].map((word) => [word, false] as const),
]);

/**
 * Converts a value to what it means as an argument. `0644` keeps its text, because it is a file mode. In data that hlb
 * only passes on, such as a manifest, it is the number 420. A plain `yes` becomes a boolean, as in Ansible's YAML 1.1, with a
 * warning.
 */
export function argumentNode(loading: Loading, node: YamlNode, schema: Schema, isData = false): YamlNode {
  if (node.kind === 'scalar') return meantScalar(loading, node, schema, isData);
  if (node.kind === 'sequence')
    return { ...node, items: node.items.map((item) => argumentNode(loading, item, schema, isData)) };
  const entries = node.entries.map(({ key, value }) => ({ key, value: argumentNode(loading, value, schema, true) }));
  return { ...node, entries };
}

function meantScalar(loading: Loading, node: YamlScalar, schema: Schema, isData: boolean): YamlScalar {
  if (node.style !== 'plain' || node.tag !== undefined) return node;
  if (/^0[0-7]+$/.test(node.text))
    return isData ? { ...node, value: BigInt(`0o${node.text}`) } : { ...node, value: node.text, style: 'single' };
  const boolean = words.get(node.text);
  if (boolean === undefined) return node;
  // If the parameter accepts the word itself, as in `state: on`, the value is that word and not a boolean.
  if (takesWord(schema, node.text)) return { ...node, value: node.text, style: 'single' };
  warnOfYaml11(loading, node, boolean);
  return { ...node, value: boolean, text: String(boolean) };
}

function takesWord(schema: Schema, word: string): boolean {
  const read = z.safeParse(schema, word);
  return read.success && read.data === word && !z.safeParse(schema, 'hlb: no such word').success;
}

/** Returns a value without templates as JSON, or `undefined` if a part of it is known only at run time. */
export function literalOf(node: YamlNode): Json | undefined {
  if (hasTemplates(node) || isLocked(node)) return undefined;
  return jsonOf(node);
}

function isLocked(node: YamlNode): boolean {
  if (node.kind === 'scalar') return node.tag !== undefined && node.tag !== '!unsafe';
  return node.kind === 'sequence' ? node.items.some(isLocked) : node.entries.some((entry) => isLocked(entry.value));
}

function jsonOf(node: YamlNode): Json {
  if (node.kind === 'scalar') return typeof node.value === 'bigint' ? Number(node.value) : node.value;
  if (node.kind === 'sequence') return node.items.map(jsonOf);
  return Object.fromEntries(node.entries.map(({ key, value }) => [scalarText(key), jsonOf(value)]));
}
