import { perKey, perObject } from '../../../core/memo.ts';
import type { Location } from '../../../core/source.ts';
import { globalNames } from '../../../language/expr/globals.ts';
import { isSameType, type Type, unionOf, unknown } from '../../../language/expr/types/type.ts';
import { hostLayers } from '../../inventory/layers.ts';
import type { Inventory } from '../../inventory/model.ts';
import { isMagicName, isModelName } from '../../../language/vars/names.ts';
import type { Term, Variables } from '../../../language/vars/term.ts';
import { typeOfTerm } from './type.ts';

/** One possible source of a variable's value. */
export interface Source {
  readonly type: Type;
  /** The place of definition, for messages. */
  readonly at?: Location;
  /** The value as written, if it is evaluated when it is read. */
  readonly term?: Term;
}

export type Sources = Map<string, Source[]>;

/**
 * Every read of a variable looks at all its sources, and thousands of tasks may register the same name. So after the first
 * few, a source is added only if its type is new, and with too many types the variable may have any value.
 */
export function addSource(sources: Sources, name: string, source: Source): void {
  const known = sources.get(name);
  if (known === undefined) sources.set(name, [source]);
  else if (known.length <= mostSources) {
    const isRedundant = (one: Source): boolean =>
      isSame(one, source) || (known.length >= fewSources && isAlike(one, source));
    if (!known.some(isRedundant)) known.push(known.length < mostSources ? source : anything);
  }
}

const fewSources = 8;
const mostSources = 100;

/** Returns true if the type of a source does not depend on other variables. */
export function isFixed({ term }: Source): boolean {
  return term === undefined || term.kind === 'constant';
}

function isAlike(one: Source, other: Source): boolean {
  return isFixed(one) && one.term?.kind === other.term?.kind && isSameType(one.type, other.type);
}

/** Returns true for equal sources. A role that many plays use adds the same source each time. */
function isSame(one: Source, other: Source): boolean {
  return one.at !== undefined && one.at === other.at && one.type === other.type && one.term === other.term;
}

export function addVariables(sources: Sources, variables: Variables): void {
  for (const [name, { term }] of variables) addSource(sources, name, sourceOf(term));
}

/** A term has one source, however many plays and layers contain it. */
const sourceOf = perObject((term: Term): Source => ({ type: typeOfTerm(term), at: term.at, term }));

/**
 * Returns the variables that the given hosts have from the inventory. If the hosts are not known, returns those of all
 * hosts, including hosts that tasks may add.
 */
export function inventorySources(
  inventory: Inventory,
  hosts: readonly string[] | undefined,
  playbookDir: string,
): Sources {
  const layers = new Set(
    hosts === undefined
      ? [...everyLayer(inventory)]
      : hosts.flatMap((host) => [...hostLayers(inventory, host, playbookDir)]),
  );
  const sources: Sources = new Map();
  for (const layer of layers) {
    for (const [name, { term }] of layer) {
      const known = sources.get(name);
      // Do not search for duplicates among the values of thousands of hosts.
      if (known === undefined) sources.set(name, [sourceOf(term)]);
      else known.push(sourceOf(term));
    }
  }
  for (const [name, found] of sources) {
    // With many hosts, only the type matters and not the location of each value.
    if (found.length > fewSources) sources.set(name, [{ type: unionOf(found.map((source) => source.type)) }]);
    else sources.set(name, [...new Set(found)]);
  }
  return sources;
}

/** Returns the variables of all hosts and groups, and of those that tasks may add. */
export function everyLayer({ groups, hosts, spare }: Inventory): readonly Variables[] {
  const named = [...groups.values(), ...hosts.values()].flatMap((one) => one.vars);
  return [...named, ...[...(spare?.groups.values() ?? []), ...(spare?.hosts.values() ?? [])].flat()];
}

/** Variables that configure the connection to a host. They can be read whether or not the inventory sets them. */
const connectionNames =
  /^ansible_(host|port|user|connection|password|ssh_\w+|become|become_\w+|python_interpreter|shell_\w+|remote_\w+|sudo_\w+|su_\w+|private_key_file|group_priority|async_dir|local_temp|pipelining|timeout|winrm_\w+)$/;

/** Returns true for names that hlb defines for every host, including functions such as `now`. */
export const isBuiltIn = perKey(
  (name: string) =>
    isMagicName(name) ||
    isModelName(name) ||
    others.has(name) ||
    connectionNames.test(name) ||
    globalNames.includes(name),
);

const others = new Set([
  'ansible_config_file',
  'ansible_facts',
  'ansible_failed_result',
  'ansible_delegated_vars',
  'ansible_failed_task',
  'ansible_host',
  'ansible_local',
  'ansible_managed',
  'ansible_parent_role_names',
  'ansible_parent_role_paths',
  'ansible_playbook_python',
  'ansible_collection_name',
  'ansible_search_path',
  'environment',
]);

/** Additional variables that a template file can read. */
export const templateNames = ['ansible_managed', 'template_fullpath', 'template_host', 'template_path'];

export const anything: Source = { type: unknown };
