import { relative } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { isMap, isNode, isPair, isScalar, type Pair, parseDocument, visit } from 'yaml';
import { settings } from '../../cluster/model/settings/all.ts';
import { dataLines } from '../../cluster/model/settings/inventory-data.ts';
import { isJsonObject, type Json, toJson } from '../../core/value.ts';
import { readCluster } from '../../project/inventory/cluster/read-cluster.ts';
import type { Inventory } from '../../project/inventory/model.ts';
import { localFiles } from '../../system/files.ts';
import type { System } from '../../system/system.ts';
import { constantOf } from '../../language/vars/constant.ts';
import type { Term, Variable, Variables } from '../../language/vars/term.ts';
import type { Input } from '../input/load.ts';
import type { PlayOptions } from '../play/options.ts';
import { type Edit, offerEdit } from './inventory-edits.ts';

// The edit of the inventory that keeps a setting which the operator gave with -e.

type Path = readonly string[];
type Leaf = readonly [Path, Json];

/** A setting that a playbook applies, or that is fixed, stays in the cluster. The others concern only one run. */
function staysInCluster(name: string): boolean {
  const setting = settings.get(name);
  // An operator raises it for one run, to renew certificates early.
  if (name === 'renew_within') return false;
  return setting !== undefined && (setting.refused === true || setting.change.includes('.yml'));
}

const termsOf = ({ term, replaces }: Variable): readonly Term[] => [...(replaces ? termsOf(replaces) : []), term];

/** Mappings merge, so only their leaves are written. `-e name=5` gives a text, which settings read as the number. */
function leavesOf(value: Json, path: Path): readonly Leaf[] {
  if (isJsonObject(value)) return Object.entries(value).flatMap(([key, inner]) => leavesOf(inner, [...path, key]));
  if (path.length > 1 || typeof value !== 'string') return [[path, value]];
  return [
    [path, /^(true|false)$/.test(value) ? value === 'true' : /^(0|[1-9]\d{0,8})$/.test(value) ? Number(value) : value],
  ];
}

/** Returns the paths of the mappings in which a YAML file defines a variable with one of these terms. */
function holdersIn(text: string, name: string, terms: readonly Term[]): readonly Path[] {
  const starts = terms.flatMap(({ at }) => (at.source.text === text ? at.start : []));
  const keyOf = ({ key }: Pair): string => String(isScalar(key) ? key.value : '');
  const found: Path[] = [];
  visit(parseDocument(text), {
    Pair: (_, pair, parents) => {
      if (keyOf(pair) === name && starts.some((start) => startOf(pair) < start && start <= endOf(text, pair)))
        found.push(parents.filter(isPair).map(keyOf));
    },
  });
  return found;
}

const startOf = ({ key }: Pair): number => (isNode(key) && key.range?.[0]) || 0;
const endOf = (text: string, { key, value }: Pair): number =>
  text.slice(0, ((isNode(value) && value.range) || (isNode(key) && key.range) || [])[1]).trimEnd().length;

/** Replaces or adds one entry in the text, because printing the document again would change its layout. */
function withLeaf(text: string, [path, value]: Leaf): string {
  let node: unknown = parseDocument(text).contents;
  for (const [depth, name] of path.entries()) {
    if (!isMap(node)) break;
    const rest = path.slice(depth).reduceRight<Json>((inner, key) => ({ [key]: inner }), value);
    const entry = dataLines(rest, { flowFrom: 1 })
      .map((line) => line.trim())
      .join(' ');
    const pair = node.items.find(({ key }) => isScalar(key) && key.value === name);
    if (pair !== undefined && isMap(pair.value) && depth < path.length - 1) {
      node = pair.value;
      continue;
    }
    if (pair !== undefined) return text.slice(0, startOf(pair)) + entry + text.slice(endOf(text, pair));
    const [start = 0] = node.range ?? [];
    const last = node.items.at(-1);
    if (node.flow === true || last === undefined)
      return `${text.slice(0, start + 1)}${entry}${last ? ', ' : ''}${text.slice(start + 1)}`;
    const end = endOf(text, last) + text.slice(endOf(text, last)).search(/[\r\n]|$/);
    const indent = text.slice(text.lastIndexOf('\n', startOf(last)) + 1, startOf(last));
    return `${text.slice(0, end)}${text.includes('\r\n') ? '\r\n' : '\n'}${indent}${entry}${text.slice(end)}`;
  }
  return text;
}

/** Reports whether every host has the same value of a setting without `-e`. */
function isSaved(inventory: Inventory, extraVars: Variables, name: string): boolean {
  const valuesWith = (extra: Variables): unknown => {
    const around = { extra, workingDirectory: '.', answer: () => undefined, now: () => 0, random: () => 0 };
    const { model, node } = readCluster(inventory, around);
    const models = [model, ...[...inventory.hosts.keys()].map((host) => node(host, around).model)];
    return models.map((one) => Object.entries(one).find(([key]) => key === name));
  };
  return isDeepStrictEqual(valuesWith(extraVars), valuesWith(new Map([...extraVars].filter(([one]) => one !== name))));
}

const definitionsOf = (name: string, owners: readonly { readonly vars: readonly Variables[] }[]): readonly Term[] =>
  owners.flatMap(({ vars }) => vars.flatMap((layer) => layer.get(name)?.term ?? []));

/** Gives the value to every definition of the setting, since `-e` has overridden them all, and to the group "all". */
function withSetting(inventory: Inventory, mainText: string | undefined, name: string, variable: Variable) {
  const terms = definitionsOf(name, [...inventory.groups.values(), ...inventory.hosts.values()]);
  const isCommon = definitionsOf(name, [inventory.groups.get('all') ?? []].flat()).length > 0;
  const leaves = termsOf(variable).flatMap((term) => {
    const value = constantOf(term);
    return value === undefined ? [] : leavesOf(toJson(value), [name]);
  });
  return {
    paths: terms.map(({ at }) => at.source.path),
    leavesIn: (text: string): readonly Leaf[] =>
      [...holdersIn(text, name, terms), ...(text === mainText && !isCommon ? [['all', 'vars']] : [])].flatMap(
        (holder) => leaves.map(([path, value]): Leaf => [[...holder, ...path], value]),
      ),
  };
}

type Loaded = Pick<Input, 'inventory' | 'readInventory' | 'extraVars' | 'redactor'>;

/** Returns undefined if there is nothing to save. The file of `-e @FILE` keeps its values itself. */
export function withGivenSettings({ inventory, extraVars, redactor }: Loaded): Edit | undefined {
  const given = [...extraVars].filter(
    ([name, { origin }]) => origin === '-e' && staysInCluster(name) && !isSaved(inventory, extraVars, name),
  );
  if (given.length === 0) return undefined;
  const hasSecret = given.some(([name, { term }]) => settings.get(name)?.secret || redactor.finds(term.at.source.text));
  const edit = withSettings(inventory, extraVars, given);
  // The operator decides where a secret is kept, and whether it is encrypted.
  return hasSecret ? { ...edit, paths: [] } : edit;
}

/** Returns the edit that saves some of the `extraVars` in the inventory. */
export function withSettings(
  inventory: Inventory,
  extraVars: Variables,
  given: readonly (readonly [string, Variable])[],
): Edit {
  const [main] = definitionsOf('inventory_file', [...inventory.hosts.values()]).map(constantOf);
  const mainPaths = typeof main === 'string' ? [relative('.', main)] : [];
  const [mainText] = mainPaths.map(localFiles.readFile);
  const edits = given.map(([name, variable]) => withSetting(inventory, mainText, name, variable));
  const paths = [...mainPaths, ...edits.flatMap((one) => one.paths)].map((path) => relative('.', path));
  return {
    task: `Save the -e value of ${given.map(([name]) => name).join(', ')}`,
    paths,
    rewrite: (text) => edits.flatMap(({ leavesIn }) => leavesIn(text)).reduce(withLeaf, text),
    isDone: (after) => given.every(([name]) => isSaved(after, extraVars, name)),
  };
}

/** With `--yes` it only warns: a pipeline passes its `-e` to every run, and does not expect its checkout to change. */
export async function offerSettings(
  input: Loaded & Pick<Input, 'playbooks'>,
  options: Pick<PlayOptions, 'yes' | 'color'>,
  system: System,
): Promise<undefined> {
  const operations = input.playbooks.flatMap(({ plays }) => plays.flatMap(({ operation }) => operation ?? []));
  const edit = operations.some(({ danger }) => danger !== 'read-only') ? withGivenSettings(input) : undefined;
  if (edit !== undefined) await offerEdit(options.yes ? { ...edit, paths: [] } : edit, input, options, system);
}
