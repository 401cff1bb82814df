import type { z } from 'zod';
import { ClusterWork, Visit } from '../../../cluster/operations/plan.ts';
import { ClusterModel, NodeModel } from '../../../cluster/model/settings/model.ts';
import { Judged } from '../../../cluster/rules/judge.ts';
import { clusterGroups } from '../../../cluster/model/settings/topology.ts';
import type { Diagnostic } from '../../../core/diagnostic.ts';
import { perKey } from '../../../core/memo.ts';
import type { Location } from '../../../core/source.ts';
import type { Inventory } from '../../inventory/model.ts';
import { matchHosts } from '../../inventory/patterns.ts';
import { isModelName } from '../../../language/vars/names.ts';
import type { Variables } from '../../../language/vars/term.ts';
import type { Loading } from '../loading.ts';
import { literalOfTerm } from '../read/text.ts';
import type { Include, Play, Role, Task } from '../tree.ts';
import type { BridgedTasks } from './bridged.ts';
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
  /** Those among them that a task without a condition or a loop has added. */
  readonly certainGroups: Set<string>;
  openGroups: boolean;
  /** An include of hlb's role `maintenance`, in whose place the hooks of the settings are read. */
  hookInclude?: Include;
  /** The files of the setting `plan_checks` that have to be checked, each with its hosts. */
  planChecks?: ReadonlyMap<string, readonly string[]>;
  /** Variables that a condition or a default has tested so far, so that the playbook expects them to be missing. */
  readonly optional: Set<string>;
  /** Those among them that `fail` or `assert` has tested: a run without them may stop there with its own message. */
  readonly demanded: Set<string>;
  /** Variables that tasks before `--start-at-task` would set, with the names of these tasks. */
  readonly skipped: ReadonlyMap<string, string>;
  readonly bridged: BridgedTasks;
}

/** The variables and handlers that all tasks of a play see. */
export interface PlayScope {
  readonly world: World;
  readonly play: Play;
  /** The hosts of the play. Absent if they are known only at run time. */
  readonly hosts: readonly string[] | undefined;
  /** True if the play has only such hosts as earlier tasks may add. */
  readonly mayHaveNoHosts: boolean;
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
  readonly notifying: { readonly view: View; readonly task: Task }[];
  /** The variables of those vars_files that every host reads. */
  readonly files: Variables[];
  /** Variables that some hosts get from other vars_files, or from the roles that includes bring. */
  readonly uncertain: Set<string>;
  /** One function for each earlier task that ends the play for a host. It returns false if none gets there. */
  readonly ends: (() => boolean)[];
  /** Mistakes that were reported as warnings, although a host may get there. */
  readonly mayFail: Diagnostic[];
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
    bridged: { all: [], mayGetPython: false },
    addedGroups: new Set(),
    certainGroups: new Set(),
    openGroups: false,
    optional: new Set(),
    demanded: new Set(),
    skipped,
  };
}

/** `isMisspelt`: the play is meant for other hosts than it names. */
export function createPlayScope(world: World, play: Play, isMisspelt = false): PlayScope {
  const sources: Sources = new Map();
  addVariables(sources, play.vars);
  for (const prompt of play.varsPrompt) addSource(sources, prompt.name, anything);
  for (const name of world.loading.options.extraVarNames) addSource(sources, name, anything);
  for (const role of play.roles) addRole(sources, role);
  const { inventory } = world.loading.options;
  const matched =
    inventory === undefined || isEmpty(inventory) || isMisspelt ? undefined : hostsOfPlay(play, inventory);
  const mayGrow = world.openGroups || world.addedGroups.size > 0;
  const hosts = mayGrow ? undefined : matched;
  return {
    world,
    play,
    hosts,
    mayHaveNoHosts: mayGrow && matched?.length === 0 && !world.certainGroups.has(literalOfTerm(play.hosts) ?? ''),
    inventory:
      inventory === undefined
        ? undefined
        : inventorySources(inventory, hosts?.length === 0 ? undefined : hosts, play.baseDir),
    sources,
    mayHaveMoreHosts: world.openGroups || world.addedGroups.has(clusterGroups.controlPlane),
    readNames: new Set(),
    layers: new Set(),
    open: false,
    handlers: { names: new Map(), patterns: [], open: false },
    checkedRoles: new Set(),
    notifying: [],
    files: [],
    uncertain: new Set(),
    ends: [],
    mayFail: [],
  };
}

/**
 * Returns true if the inventory has only the implicit localhost. The playbook is then being checked without its
 * inventory.
 */
export function isEmpty(inventory: Inventory): boolean {
  return inventory.hosts.size === 0 && inventory.groups.size <= 2;
}

export function readsModel({ readNames, play }: PlayScope): boolean {
  return play.operation !== undefined || readNames.has('hlb_cluster') || readNames.has('hlb_node');
}

/** Reports whether this is the play of `hlb plan`, which includes the file of the setting `plan_checks`. */
export const includesPlanChecks = ({ play }: PlayScope): boolean => play.operation?.name === 'due.yml';

/** Returns the hosts of the inventory that a literal pattern matches. */
export function hostsOfPlay(play: Play, inventory: Inventory): readonly string[] | undefined {
  const terms = play.hosts.kind === 'list' ? play.hosts.items : [play.hosts];
  const patterns = terms.flatMap((term) => literalOfTerm(term) ?? []);
  if (patterns.length < terms.length) return undefined;
  return matchHosts(patterns, inventory).hosts;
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

const modelSchemas: Readonly<Record<string, z.ZodType>> = {
  hlb_cluster: ClusterModel,
  hlb_node: NodeModel,
  hlb_plan: ClusterWork,
  hlb_visit: Visit,
};

/** Returns the source of a variable that describes the cluster or the plan. */
export const modelSource = perKey((name: string): Source => ({ type: typeOfSchema(modelSchemas[name] ?? Judged) }));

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
  const facts = world.facts ? factNames() : [];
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
