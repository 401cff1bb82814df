import { type Document, isAlias, isMap, isScalar, isSeq, type Pair, parseAllDocuments } from 'yaml';
import { limits, limitText } from '../../../core/limits.ts';
import { scalarKind, yamlBool, yamlFloat, yamlInteger } from '../../python/yaml/scalar.ts';
import { timestamp } from '../../python/yaml/time.ts';
import { dictGet, keyIn } from '../runtime/dict.ts';
import { fail } from '../runtime/failure.ts';
import { type Val, isDict, isList, tuple } from '../runtime/value.ts';

/** Parses a text like PyYAML's safe loader, with the types of YAML 1.1. */
export function loadYaml(text: string): Val {
  const documents = loadAllYaml(text);
  if (documents.length > 1)
    fail('value', `The text holds ${documents.length} YAML documents`, 'Read it with "from_yaml_all"');
  return documents[0] ?? null;
}

export function loadAllYaml(text: string): readonly Val[] {
  const documents = parseAllDocuments(text, {
    schema: 'failsafe',
    uniqueKeys: false,
    prettyErrors: true,
    merge: false,
  });
  if (!Array.isArray(documents)) return [];
  return documents.map((document) => {
    const [error] = document.errors;
    if (error !== undefined)
      fail('value', `The text is not YAML: ${error.message.split('\n')[0]?.replace(/:$/, '') ?? ''}`);
    return valueOf(document.contents, { document, open: new Set(), aliased: 0, isAliased: false });
  });
}

interface Reading {
  readonly document: Document;
  /** The collections that are being read. */
  readonly open: Set<unknown>;
  /** The number of values that aliases have added so far. */
  aliased: number;
  isAliased: boolean;
}

function valueOf(node: unknown, reading: Reading): Val {
  const { document, open, isAliased } = reading;
  if (isAliased && ++reading.aliased > limits.aliasedValues)
    fail('fuel', `The aliases of the YAML text unfold to more than ${limitText('aliasedValues')} values`);
  if (isAlias(node)) {
    const target = node.resolve(document);
    if (target === undefined || open.has(target))
      return fail('value', `The YAML alias "*${node.source}" cannot be resolved`);
    reading.isAliased = true;
    const value = valueOf(target, reading);
    reading.isAliased = isAliased;
    return value;
  }
  if (isScalar(node)) return scalarOf(node);
  open.add(node);
  const value = isSeq(node)
    ? node.items.map((item) => valueOf(item, reading))
    : isMap(node)
      ? mapOf(node.items, reading)
      : null;
  open.delete(node);
  return value;
}

function scalarOf(node: {
  readonly value: unknown;
  readonly type?: string | undefined;
  readonly tag?: string | undefined;
  readonly source?: string;
}): Val {
  const text =
    typeof node.value === 'string'
      ? node.value
      : node.value === null || node.value === undefined
        ? ''
        : JSON.stringify(node.value);
  if (node.tag?.endsWith(':str') === true) return text;
  const kind = node.type === 'PLAIN' || node.tag !== undefined ? scalarKind(text) : 'str';
  switch (kind) {
    case 'null':
      return null;
    case 'bool':
      return yamlBool(text);
    case 'int':
      return yamlInteger(text);
    case 'float':
      return yamlFloat(text);
    case 'timestamp':
      return timestamp(text);
    case 'merge':
    case 'value':
    case 'str':
    default:
      return text;
  }
}

function mapOf(pairs: readonly Pair[], reading: Reading): Val {
  const made = new Map<Val, Val>();
  const merged: ReadonlyMap<Val, Val>[] = [];
  for (const { key, value } of pairs) {
    const item = value === null ? null : valueOf(value, reading);
    if (isScalar(key) && key.value === '<<' && key.type === 'PLAIN') {
      for (const one of isList(item) ? item : [item])
        merged.push(isDict(one) ? one : fail('value', 'A YAML merge key needs a mapping'));
      continue;
    }
    const name = key === null ? null : valueOf(key, reading);
    const hashable = isList(name) ? tuple(name) : name;
    made.set(keyIn(made, hashable), item);
  }
  return withMerged(made, merged);
}

/** Adds merged entries to a mapping. They come first, and the mapping's own entries override them. */
function withMerged(own: Map<Val, Val>, merged: readonly ReadonlyMap<Val, Val>[]): Map<Val, Val> {
  if (merged.length === 0) return own;
  const all = new Map<Val, Val>();
  for (const one of merged.toReversed()) for (const [key, item] of one) all.set(key, item);
  for (const [key, item] of own) all.set(dictGet(all, key) === undefined ? key : keyIn(all, key), item);
  return all;
}
