import { resolve } from 'node:path';
import { exposedSecrets, exposedUrls } from '../../../cluster/rules/settings/exposed-secrets.ts';
import { clusterGroups, missingHosts } from '../../../cluster/model/settings/topology.ts';
import { authorityProblems, fileProblems } from '../../../cluster/rules/settings/files.ts';
import { addonFileProblems } from '../../../cluster/rules/settings/addon-files.ts';
import { missingFiles } from '../../../cluster/rules/settings/missing-files.ts';
import { foreignNames, meantSetting, misnamedGroups, settingsOfNodes } from '../../../cluster/model/settings/names.ts';
import { settings } from '../../../cluster/model/settings/all.ts';
import type { NodeModel } from '../../../cluster/model/settings/model.ts';
import type { Diagnostic } from '../../../core/diagnostic.ts';
import { addTo } from '../../../core/lists-by-key.ts';
import { perKey } from '../../../core/memo.ts';
import type { Location } from '../../../core/source.ts';
import { toJson } from '../../../core/value.ts';
import { isCertain } from '../../inventory/cluster/certainty.ts';
import { hostProblems } from '../../inventory/cluster/host-addresses.ts';
import { diagnosticOf, isOfClosedVault, onePerPlace, readCluster } from '../../inventory/cluster/read-cluster.ts';
import { layersOutsidePlays, type Surroundings } from '../../inventory/host-scope.ts';
import { hostLayers } from '../../inventory/layers.ts';
import type { Inventory } from '../../inventory/model.ts';
import { groupNames, hostsOf } from '../../inventory/relations.ts';
import { constantOf } from '../../../language/vars/constant.ts';
import type { Term, Variables } from '../../../language/vars/term.ts';
import { readOnlyName } from '../../../language/vars/variables.ts';
import { formulasOf, readsOfTask } from '../evaluated.ts';
import { tasksOf } from '../load-include.ts';
import type { Loading } from '../loading.ts';
import { placeOfKey, placeOfRegister } from './name-place.ts';
import { answersBeforeRun } from './setting-lookups.ts';
import { everyLayer } from './sources.ts';
import { createExpander, tasksBelow } from './walk.ts';
import { includesPlanChecks, type PlayScope, readsModel, type World } from './world.ts';

/**
 * Checks the settings of the cluster, if a play reads them or the inventory is checked alone. Returns the names that this check accounts for: the settings, and
 * the variables that it has reported.
 */
export function checkClusterSettings(
  world: World,
  scopes: readonly PlayScope[],
  texts: ReadonlyMap<string, string>,
): ReadonlySet<string> {
  const { partialInventory, inventory = partialInventory, extraVars = new Map() } = world.loading.options;
  const first = scopes.find(readsModel);
  if (inventory === undefined) return new Set();
  const groups = new Set([...inventory.groups.keys()].filter((name) => hostsOf(inventory, name).length > 0));
  const misnamed = misnamedGroups(groups).filter(({ name }) =>
    hostsOf(inventory, name).some((host) => isOutside(inventory, host)),
  );
  const isCluster =
    groups.has(clusterGroups.controlPlane) || misnamed.some(({ meant }) => meant === clusterGroups.controlPlane);
  if (first === undefined && !(world.loading.options.isInventoryCheck === true && isCluster)) return new Set();
  world.loading.report.add(
    misnamed.map(({ name, meant }) => ({
      code: 'cluster/missing-hosts',
      severity: groups.has(meant) ? 'warning' : 'error',
      message: `The group "${name}" has hosts that are in no group of the cluster, so no playbook would visit them`,
      help: `Rename the group to "${meant}". If its hosts are not nodes of this cluster, give it a different name`,
    })),
  );
  const hosts = checkValues(world, inventory, extraVars, first);
  // A mistake in the checks must not stop an operation that does not run them.
  if (world.loading.options.isCheck === true || scopes.some(includesPlanChecks))
    world.planChecks = hostsByPlanChecks(hosts, world.loading.options.exists);
  return new Set([...settings.keys(), ...checkNames(world.loading, inventory, extraVars, scopes, texts)]);
}

const isOutside = (inventory: Inventory, host: string): boolean =>
  !Object.values(clusterGroups).some((group) => groupNames(inventory, host).includes(group));

function hostsByPlanChecks(hosts: readonly NodeModel[], exists: (path: string) => boolean) {
  const byFile = new Map<string, string[]>();
  for (const { name, plan_checks: file } of hosts) if (file !== '' && exists(file)) addTo(byFile, resolve(file), name);
  return byFile;
}

/** Returns the settings of all nodes and balancers. */
function checkValues(
  world: World,
  inventory: Inventory,
  extra: Variables,
  first: PlayScope | undefined,
): readonly NodeModel[] {
  const { options, report } = world.loading;
  const around: Surroundings = {
    extra,
    workingDirectory: resolve('.'),
    // An operation reads the settings before its first task could write a file.
    answer: answersBeforeRun(options, world.writesHere && first?.play.operation === undefined),
    now: () => 0,
    random: () => 0,
  };
  const isPartial = inventory === options.partialInventory;
  const { model, node, origin, diagnostics: all, definitions } = readCluster(inventory, around, isPartial);
  // The inventory has reported each closed vault.
  const diagnostics = all.filter((one) => !isOfClosedVault(one));
  const modelsOf = (names: readonly string[]) => names.map((name) => node(name, around).model);
  const nodes = modelsOf([...model.control_planes.map(({ name }) => name), ...model.workers]);
  const hasAllHosts = first?.mayHaveMoreHosts !== true && !isPartial && diagnostics.length === 0;
  const problems = [
    ...(hasAllHosts ? missingHosts(model).filter((one) => isCertain(one, definitions, false)) : []),
    ...fileProblems(model, options),
    ...authorityProblems(model, nodes, options),
    ...exposedUrls(model, options.hasSecret ?? (() => false)),
    // A missing file must not stop an operation that does not read it, such as a restore.
    ...(options.isCheck === true
      ? [...missingFiles(model, nodes, options.exists), ...addonFileProblems(model, options)]
      : []),
  ];
  const hosts = [...nodes, ...modelsOf(model.balancer_hosts)];
  report.add([
    ...diagnostics,
    ...onePerPlace(hostProblems(origin, hosts)),
    ...problems.map((problem) => diagnosticOf(problem, definitions)),
  ]);
  const exposed = options.hasSecret === undefined ? [] : exposedSecrets(model, nodes, options.hasSecret);
  report.add(exposed.map((problem) => ({ ...diagnosticOf(problem, definitions), severity: 'warning' })));
  for (const path of new Set(nodes.flatMap((one) => [one.before_node, one.after_node])))
    if (typeof path === 'string' && path !== '' && options.exists(path)) checkHook(world, path);
  return hosts;
}

/** Reads a file of `before_node` or `after_node`. What is wrong in a task without a condition of its own is an error. */
function checkHook({ loading, hookInclude }: World, path: string): void {
  if (hookInclude === undefined) return;
  for (const task of tasksBelow(tasksOf(loading, path, hookInclude)?.entries ?? [], createExpander(loading))) {
    if (task.keywords.when.length > hookInclude.apply.when.length) continue;
    const calls = readsOfTask(task).flatMap(({ formula }) => formula.badCalls ?? []);
    loading.report.add([...(task.errors ?? []), ...calls.map(({ error }) => error)]);
  }
}

/** Reports variables of the cluster's hosts that nothing reads and that look like settings. Returns their names. */
function checkNames(
  { report, options }: Loading,
  inventory: Inventory,
  extra: Variables,
  scopes: readonly PlayScope[],
  texts: ReadonlyMap<string, string>,
): readonly string[] {
  const hosts = ['all', ...Object.values(clusterGroups).flatMap((group) => hostsOf(inventory, group))];
  const layers = new Set(hosts.flatMap((host) => layersOutsidePlays(inventory, host, extra)));
  const terms = new Map([...layers].flatMap((layer) => [...layer].map(([name, { term }]) => [name, term] as const)));
  const isReadInProject = perKey((name: string) =>
    (options.projectTexts?.() ?? []).some((text) => readsName(text, name)),
  );
  report.add(onePerPlace(ignoredHosts(inventory, layers, isReadInProject)));
  const reported: string[] = [];
  for (const [name, term] of terms) {
    const value = constantOf(term);
    const meant = meantSetting(name, value === undefined ? undefined : toJson(value));
    const foreign = foreignNames.get(name);
    const isForeign = foreign !== undefined && (!terms.has(foreign) || extra.has(name));
    if (meant === undefined && !isForeign) continue;
    if (scopes.some(({ readNames }) => readNames.has(name)) || isReadByVariable(name, layers)) continue;
    const at = placeOfName(name, term.at);
    if (isForeign) {
      const help = `In hlb, this setting is "${foreign}". If other tools read "${name}", set both`;
      report.error('cluster/misspelled-setting', at, `hlb does not read "${name}"`, help);
    } else if (
      meant !== undefined &&
      ![...texts.values()].some((text) => readsName(text, name)) &&
      !isReadInProject(name)
    ) {
      const message = `Nothing reads the variable "${name}", which resembles a setting`;
      const help = `Did you mean "${meant}"? If the variable is your own, give it another name`;
      report.error('cluster/misspelled-setting', at, message, help);
    } else continue;
    reported.push(name);
  }
  return reported;
}

/** Reports whether a playbook or template has a name anywhere else than in a comment or in its own definition. */
const readsName = (text: string, name: string): boolean =>
  text.includes(name) &&
  text
    .replaceAll(/^[ \t]*#[^{\n]*$|\b\w+["']?(:(?!\S)|=(?!=))/gm, '')
    .split(/\W+/)
    .includes(name);

/** Finds hosts outside the cluster with settings of a node that no host of the cluster shares. */
function ignoredHosts(
  inventory: Inventory,
  ofCluster: ReadonlySet<Variables>,
  isOwnVariable: (name: string) => boolean,
): readonly Diagnostic[] {
  const outside = [...inventory.hosts.keys()].filter((host) => isOutside(inventory, host));
  return outside.flatMap((host) => {
    const layers = hostLayers(inventory, host).filter((layer) => !ofCluster.has(layer));
    const name = settingsOfNodes.find((one) => layers.some((layer) => layer.has(one)) && !isOwnVariable(one));
    const at = layers.flatMap((layer) => layer.get(name ?? '')?.term.at ?? []).at(-1);
    if (name === undefined || at === undefined) return [];
    const { workers } = clusterGroups;
    const group = inventory.hosts.get(host)?.groups.find((one) => one !== 'all' && one !== 'ungrouped');
    const cause = group === undefined ? 'it is in no group' : `its group "${group}" is no child of "${workers}"`;
    const remedy = group === undefined ? `the host in "${workers}"` : `"${group}" under the children of "${workers}"`;
    return {
      code: 'cluster/missing-hosts',
      severity: 'error',
      message: `The host "${host}" has "${name}", but ${cause}, so it would not become a node`,
      at: placeOfName(name, at),
      help: `List ${remedy}. If the host is no node of this cluster, remove "${name}"`,
    } as const;
  });
}

/** A template may also read a name through `hostvars`, so its text is searched. */
export function isReadByVariable(name: string, layers: ReadonlySet<Variables>): boolean {
  const reads = (term: Term): boolean => formulasOf(term).some(({ text }) => hasWord(text, name));
  return [...layers].some((layer) => [...layer.values()].some(({ term }) => reads(term)));
}

const hasWord = (text: string, word: string): boolean => text.includes(word) && text.split(/\W+/).includes(word);

/** Finds the name before a value in YAML, or in `name=value`. */
export function placeOfName(name: string, value: Location): Location {
  const { source, start } = value;
  const key = start - name.length - 1;
  return source.text.startsWith(`${name}=`, key) ? { source, start: key, end: start - 1 } : placeOfKey(name, value);
}

/**
 * Refuses settings that a play defines where hlb does not read them. A play that reads the name itself uses it as a variable
 * of its own, and so does a role with its defaults and vars.
 */
export function checkMisplacedSettings(scope: PlayScope): void {
  const { world, play, sources, layers, readNames } = scope;
  const { report, options } = world.loading;
  for (const name of ['hlb_cluster', 'hlb_node'])
    for (const { at } of world.global.get(name) ?? [])
      if (at !== undefined) report.add([readOnlyName(name, placeOfKey(name, placeOfRegister(name, at)))]);
  if (!readsModel(scope)) return;
  const ofInventory = options.inventory === undefined || world.global.size === 0 ? [] : everyLayer(options.inventory);
  const ofRoles = [...play.roles, ...scope.checkedRoles].flatMap((role) => [role.defaults, role.vars]);
  for (const name of settings.keys()) {
    if (readNames.has(name)) continue;
    const places = [
      ...[...(sources.get(name) ?? []), ...(world.global.get(name) ?? [])].map((source) => source.at),
      ...[...layers].map((layer) => layer.get(name)?.term.at),
      ...play.varsPrompt.map((prompt) => (prompt.name === name ? play.at : undefined)),
    ].filter((at) => at !== undefined);
    if (places.length === 0 || world.registered.has(name)) continue;
    const allowed = new Set([...ofInventory, ...ofRoles].map((layer) => layer.get(name)?.term.at));
    for (const at of places.filter((one) => !allowed.has(one)))
      report.error(
        'cluster/misplaced-setting',
        placeOfKey(name, at),
        `The setting "${name}" has no effect here`,
        'Set it in the inventory, in group_vars or host_vars, or with -e',
      );
  }
}
