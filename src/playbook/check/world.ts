import { ClusterModel, NodeModel } from '../../cluster/model.ts';
import { clusterGroups } from '../../cluster/topology.ts';
import { perKey } from '../../core/memo.ts';
import type { Location } from '../../core/source.ts';
import type { Inventory } from '../../inventory/model.ts';
import { matchHosts } from '../../inventory/patterns.ts';
import { isModelName } from '../../vars/names.ts';
import type { Variables } from '../../vars/term.ts';
import type { Loading } from '../loading.ts';
import { literalOfTerm } from '../read/text.ts';
import type { Play, Role, Task } from '../tree.ts';
import { factNames, mayBeFact, otherNames } from './facts.ts';
import type { Inside } from './inside.ts';
import {
  addSource,
  addVariables,
  anything,
  inventorySources,
  isBuiltIn,
  type Source,
  type Sources,
} from './sources.ts';
import { typeOfSchema, typeOfTerm } from './type.ts';

/** The variables, hosts and files that a run may define. It grows while the plays are walked in the order they run. */
export interface World {
  readonly loading: Loading;
  /** Variables that tasks of this play and earlier ones registered or set. */
  readonly global: Sources;
  /** The names among them that are registered results. */
  readonly registered: Set<string>;
  /** True after an include or task with a computed name. Any variable may be defined from then on. */
  open: boolean;
  /** True if facts may have been gathered. */
  facts: boolean;
  /** True if a task may have created files on the controller. */
  writesHere: boolean;
  /** Groups and hosts that tasks may have added. */
  readonly addedGroups: Set<string>;
  openGroups: boolean;
  /** Variables that tasks before `--start-at-task` would set, with the names of these tasks. */
  readonly skipped: ReadonlyMap<string, string>;
}

/** The variables and handlers that all tasks of a play see. */
export interface PlayScope {
  readonly world: World;
  readonly play: Play;
  /** The hosts of the play. Absent if they are known only at run time. */
  readonly hosts: readonly string[] | undefined;
  /** Variables of those hosts from the inventory. Absent without an inventory; any name may be defined then. */
  readonly inventory: Sources | undefined;
  readonly sources: Sources;
  /** True if earlier tasks may have added control planes. */
  readonly mayHaveMoreHosts: boolean;
  /** The variables that the play reads, as far as it was walked. */
  readonly readNames: Set<string>;
  /** The variables of its blocks, tasks and includes, and the parameters of their roles. */
  readonly layers: Set<Variables>;
  /** True if a vars_files entry has a computed name. Any name may be defined then. */
  open: boolean;
  /** Names and topics of the play's handlers. */
  readonly handlers: HandlerNames;
  /** Roles whose arguments were already checked. */
  readonly checkedRoles: Set<Role>;
  /** Tasks that notify handlers. They are checked at the end, because a later include can add the handler. */
  readonly notifying: Task[];
}

export interface HandlerNames {
  /** Names and topics, with their locations. */
  readonly names: Map<string, Location>;
  readonly patterns: RegExp[];
  open: boolean;
}

/** The names that one task sees, in addition to those of its play. */
export interface View extends Inside {
  readonly scope: PlayScope;
}

export function createWorld(loading: Loading, skipped: World['skipped'] = new Map()): World {
  return {
    loading,
    global: new Map(),
    registered: new Set(),
    open: false,
    facts: false,
    writesHere: false,
    addedGroups: new Set(),
    openGroups: false,
    skipped,
  };
}

export function createPlayScope(world: World, play: Play): PlayScope {
  const sources: Sources = new Map();
  addVariables(sources, play.vars);
  for (const prompt of play.varsPrompt) addSource(sources, prompt.name, anything);
  for (const name of world.loading.options.extraVarNames) addSource(sources, name, anything);
  for (const role of play.roles) addRole(sources, role);
  const { inventory } = world.loading.options;
  const hosts = inventory === undefined ? undefined : hostsOfPlay(world, play, inventory);
  return {
    world,
    play,
    hosts,
    inventory: inventory === undefined ? undefined : inventorySources(inventory, hosts, play.baseDir),
    sources,
    mayHaveMoreHosts: world.openGroups || world.addedGroups.has(clusterGroups.controlPlane),
    readNames: new Set(),
    layers: new Set(),
    open: false,
    handlers: { names: new Map(), patterns: [], open: false },
    checkedRoles: new Set(),
    notifying: [],
  };
}

/** Returns the hosts of a literal pattern. Returns `undefined` if tasks may have added hosts. */
function hostsOfPlay(world: World, play: Play, inventory: Inventory): readonly string[] | undefined {
  if (world.openGroups || world.addedGroups.size > 0) return undefined;
  const terms = play.hosts.kind === 'list' ? play.hosts.items : [play.hosts];
  const patterns = terms.flatMap((term) => literalOfTerm(term) ?? []);
  if (patterns.length < terms.length) return undefined;
  const { hosts } = matchHosts(patterns, inventory);
  return hosts.length === 0 ? undefined : hosts;
}

export function addRole(sources: Sources, role: Role): void {
  addVariables(sources, role.defaults);
  addVariables(sources, role.vars);
  addVariables(sources, role.params);
}

/** Returns every possible source of a variable's value. The list is empty if the variable is undefined. */
export function sourcesOf(view: View, layers: readonly Sources[], name: string): readonly Source[] {
  const { scope } = view;
  const { world } = scope;
  if (isModelName(name)) return [modelSource(name)];
  const given = world.loading.options.extraVars?.get(name);
  // Variables given with `-e` override all others.
  if (given !== undefined) return [{ type: typeOfTerm(given.term), at: given.term.at, term: given.term }];
  let found: readonly Source[] = [];
  const add = (sources: Sources | undefined): void => {
    const own = sources?.get(name);
    if (own !== undefined) found = found.length === 0 ? own : joined(found, own);
  };
  layers.forEach(add);
  [view.locals, scope.sources, world.global, scope.inventory].forEach(add);
  return isBuiltIn(name) || isFact(world, name) ? [...found, anything] : found;
}

/** Returns the source of `hlb_cluster` or `hlb_node`. */
export const modelSource = perKey(
  (name: string): Source => ({ type: typeOfSchema(name === 'hlb_cluster' ? ClusterModel : NodeModel) }),
);

/** A role of the play appears twice: as the task's own role and as one that the whole play sees. */
function joined(sources: readonly Source[], more: readonly Source[]): readonly Source[] {
  const added = more.filter((source) => !sources.some((one) => (one.term ?? one) === (source.term ?? source)));
  return added.length === 0 ? sources : sources.concat(added);
}

/** Returns true if a variable without a known definition may still be defined. */
export function isOpen(view: View): boolean {
  const { scope } = view;
  return scope.open || scope.world.open || scope.world.loading.gaps.size > 0 || scope.inventory === undefined;
}

function isFact(world: World, name: string): boolean {
  return world.facts && name.startsWith('ansible_') && mayBeFact(name.slice('ansible_'.length));
}

/** Returns the defined names, for suggestions. */
export function knownNames(view: View, layers: readonly Sources[]): readonly string[] {
  const { world } = view.scope;
  const all = [...layers, view.locals, view.scope.sources, world.global, view.scope.inventory];
  const facts = world.facts ? factNames : [];
  // For long lists, `concat` is much faster than `flatMap`.
  return Array.of<string>().concat(...all.map((sources) => [...(sources?.keys() ?? [])]), facts, magic);
}

const magic = [
  ...otherNames.map((name) => `ansible_${name}`),
  'group_names',
  'groups',
  'hlb_cluster',
  'hlb_node',
  'hostvars',
  'inventory_hostname',
  'inventory_hostname_short',
  'omit',
  'playbook_dir',
  'role_name',
  'role_path',
];
