import { dirname, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { ClusterModel, NodeModel } from '../../../cluster/model/settings/model.ts';
import { ownedInCluster, ownedOnHost } from '../../../cluster/kubeadm-config/owned-fields.ts';
import { parseSettings } from '../../../cluster/model/settings/parse.ts';
import { settingConflicts } from '../../../cluster/rules/settings/conflicts.ts';
import type { SettingProblem } from '../../../cluster/model/settings/problem.ts';
import { ClusterSettings, HostSettings, settings } from '../../../cluster/model/settings/all.ts';
import {
  clusterGroups,
  clusterModel,
  type DescribedHost,
  nodeModel,
  nodeNameOf,
} from '../../../cluster/model/settings/topology.ts';
import { factor } from '../../../cluster/model/settings/types.ts';
import type { Diagnostic } from '../../../core/diagnostic.ts';
import { addTo } from '../../../core/lists-by-key.ts';
import { didYouMean } from '../../../core/suggest.ts';
import type { Request } from '../../../language/expr/api.ts';
import type { Term, Variables } from '../../../language/vars/term.ts';
import { inventoryFile, layersOutsidePlays, type Surroundings } from '../host-scope.ts';
import type { Inventory } from '../model.ts';
import { groupNames, hostsOf } from '../relations.ts';
import { isCertain, isUnknown } from './certainty.ts';
import { type Definitions, mergedValues, placeOf, placesOf } from './definitions.ts';
import { evaluator, type Findings, type Origin, settingsIn } from './evaluator.ts';
import { unquotedTexts } from './unquoted.ts';

/** A model with what is wrong or missing in it. A setting that could not be read has its default. */
export interface Reading<Model> {
  readonly model: Model;
  readonly diagnostics: readonly Diagnostic[];
  /** The lookups that have no answer yet. */
  readonly requests: readonly Request[];
}

export interface ClusterReading extends Reading<ClusterModel> {
  readonly origin: Origin;
  /** The definitions of the settings of the whole cluster. */
  readonly definitions: Definitions;
  /** Reads a host, which may be outside the cluster. */
  readonly node: (name: string, around: Surroundings) => Reading<NodeModel>;
}

/** Reads the settings from the inventory and `-e`, with one pass over the hosts of the cluster. */
export function readCluster(inventory: Inventory, around: Surroundings, isPartial = false): ClusterReading {
  const { controlPlane, workers: ofWorkers, balancers: ofBalancers } = clusterGroups;
  // Any name that is no host has the variables of the group "all".
  const [first = 'all', ...others] = new Set(
    [controlPlane, ofWorkers, ofBalancers].flatMap((name) => hostsOf(inventory, name)),
  );
  // The file that lists the first host, so that "-i FOLDER" and "-i FOLDER/hosts.yml" mean the same files and snapshots.
  const file = resolve(
    around.workingDirectory,
    evaluator({ inventory, around, folder: '.', isPartial }, first).text('inventory_file') ??
      inventoryFile(inventory, around.workingDirectory) ??
      'inventory',
  );
  const origin: Origin = { inventory, around, folder: dirname(file), isPartial };
  const found: Findings = { diagnostics: [], requests: [] };
  const hosts = new Map<string, DescribedHost>();
  const group = (name: string): readonly DescribedHost[] =>
    hostsOf(inventory, name).map((one) => {
      const host = hosts.get(one) ?? readHost(origin, one, found);
      hosts.set(one, host);
      return host;
    });
  const controlPlanes = group(controlPlane);
  const workers = group(ofWorkers);
  const balancers = group(ofBalancers);
  const definitionsOn = (host: string) => evaluator(origin, host, found).definitions(false);
  const definitions = definitionsOn(first);
  const parsed = parseSettings(ClusterSettings, mergedValues(definitions));
  report(found, definitions, [...parsed.problems, ...ownedInCluster(parsed.value)]);
  found.diagnostics.push(...unquotedTexts(definitions, evaluator(origin, first).termOf));
  const written = layersOutsidePlays(inventory, first, around.extra).flatMap(settingsIn);
  const terms = new Set(written.map(({ term }) => term));
  for (const [index, name] of others.entries()) {
    const other = { name, definitions: definitionsOn(name), isControlPlane: index + 1 < controlPlanes.length };
    found.diagnostics.push(...differences({ name: first, definitions, terms }, other));
  }
  const model = clusterModel({
    settings: parsed.value,
    places: placesOf(definitions, ['kubeadm_config', 'kube_proxy_config']),
    inventoryFile: file,
    controlPlanes,
    workers,
    balancers,
  });
  const conflicts = [
    ...settingConflicts(model),
    ...sharedNodes([...controlPlanes, ...workers]),
    ...unknownGroups(parsed.value, inventory),
  ];
  // A wrong setting has its default, which may conflict with the others.
  if (found.diagnostics.every(isOfClosedVault))
    report(
      found,
      definitions,
      conflicts.filter((one) => isCertain(one, definitions, isPartial)),
    );
  return {
    model,
    origin,
    definitions,
    diagnostics: onePerPlace(found.diagnostics),
    requests: found.requests,
    node: (name, now) => {
      const own: Findings = { diagnostics: [], requests: [] };
      return { model: nodeModel(model, hosts.get(name) ?? readHost({ ...origin, around: now }, name, own)), ...own };
    },
  };
}

/** Reports whether a setting could not be evaluated only because it needs a vault that is not open. */
export const isOfClosedVault = ({ code }: Diagnostic): boolean => code === 'vars/vault-locked';

/** Reads `timeout_factor` before a run begins, when no lookup has an answer. `readCluster` reports a wrong value. */
export function timeoutFactorOf(inventory: Inventory, extra: Variables): number {
  const [first] = hostsOf(inventory, clusterGroups.controlPlane);
  if (first === undefined) return 1;
  const around = { extra, workingDirectory: '.', answer: () => undefined, now: () => 0, random: () => 0 };
  const text = evaluator({ inventory, around, folder: '.', isPartial: false }, first).text('timeout_factor');
  return factor.safeParse(text).data ?? 1;
}

/** One of these hosts would get the certificate of the other's Node. */
function sharedNodes(hosts: readonly DescribedHost[]): readonly SettingProblem[] {
  const byNode = new Map<string, string[]>();
  for (const host of new Set(hosts)) addTo(byNode, nodeNameOf(host), host.name);
  return [...byNode]
    .filter(([, names]) => names.length > 1)
    .map(([node, names]) => ({
      code: 'cluster/bad-value',
      path: ['node_name'],
      message: `${names.join(', ')}: these hosts would share the Node "${node}"`,
      help: 'Correct "node_name" of these hosts in the inventory',
    }));
}

function unknownGroups({ worker_groups }: ClusterSettings, { groups }: Inventory): readonly SettingProblem[] {
  return worker_groups.flatMap(({ group }, index): readonly SettingProblem[] =>
    groups.has(group) || group === clusterGroups.workers
      ? []
      : [
          {
            code: 'cluster/bad-value',
            path: ['worker_groups', index, 'group'],
            message: `Expected a group of the inventory in "worker_groups", found "${group}"`,
            help: didYouMean(group, [...groups.keys()]) ?? '"hlb inventory" lists the groups',
          },
        ],
  );
}

const Allow = HostSettings.pick({ allow: true });

function readHost(origin: Origin, name: string, found: Findings): DescribedHost {
  const evaluate = evaluator(origin, name, found);
  const definitions = evaluate.definitions(true);
  const { value, problems } = parseSettings(HostSettings, mergedValues(definitions));
  report(found, definitions, [...problems, ...ownedOnHost(value)]);
  found.diagnostics.push(...unquotedTexts(definitions, evaluate.termOf));
  const allow = evaluate.every('allow').flatMap((definition) => {
    const alone = new Map([['allow', [definition]]]);
    const parsed = parseSettings(Allow, mergedValues(alone));
    report(found, alone, parsed.problems);
    return parsed.value.allow;
  });
  return {
    name,
    groups: groupNames(origin.inventory, name),
    ansibleHost:
      value.node_address === undefined
        ? (evaluate.text('ansible_host') ?? evaluate.text('ansible_ssh_host'))
        : undefined,
    settings: { ...value, allow },
    places: placesOf(definitions, ['kubelet_config', 'kubelet_flags']),
  };
}

interface OnHost {
  readonly name: string;
  readonly definitions: Definitions;
}

/**
 * Compares a host with the first control plane, whose settings are those of the cluster. Other control planes must have the
 * same values. Any other host may lack a definition, but must not have one of its own with another value.
 * `terms` are all definitions of the first, also hidden ones.
 */
function differences(
  first: OnHost & { readonly terms: ReadonlySet<Term> },
  other: OnHost & { readonly isControlPlane: boolean },
): readonly Diagnostic[] {
  const names = new Set([...(other.isControlPlane ? first.definitions.keys() : []), ...other.definitions.keys()]);
  return [...names].flatMap((name): Diagnostic[] => {
    if (isUnknown(first.definitions, [name]) || isUnknown(other.definitions, [name])) return [];
    const [ours = [], theirs = []] = [first.definitions.get(name), other.definitions.get(name)];
    const own = theirs.findLast(({ term, value }) => {
      const known = ours.find((one) => one.term === term);
      return known === undefined ? !first.terms.has(term) : !isDeepStrictEqual(known.value, value);
    });
    if (own === undefined && !other.isControlPlane) return [];
    if (isDeepStrictEqual(valueOn(first, name), valueOn(other, name))) return [];
    const at = (own ?? ours.at(-1))?.term.at;
    return [
      {
        code: 'cluster/hosts-differ',
        severity: 'error',
        message: `"${name}" has one value in the whole cluster, but differs between "${first.name}" and "${other.name}"`,
        ...(at === undefined ? {} : { at }),
        help: 'Set it once, for the group "all"',
      },
    ];
  });
}

function valueOn({ definitions }: OnHost, name: string): unknown {
  const given = mergedValues(new Map([[name, definitions.get(name) ?? []]]))[name];
  return settings.get(name)?.schema.safeParse(given).data ?? given;
}

function report(found: Findings, definitions: Definitions, problems: readonly SettingProblem[]): void {
  const known = problems.filter(({ path }) => !isUnknown(definitions, path));
  found.diagnostics.push(...known.map((problem) => diagnosticOf(problem, definitions)));
}

/** Gives a problem its place in the inventory. */
export function diagnosticOf({ code, path, message, help }: SettingProblem, definitions: Definitions): Diagnostic {
  // A diagnostic shows the line of its place.
  const place = settings.get(path[0])?.secret === true ? undefined : placeOf(definitions, path);
  const at = code === 'cluster/owned-field' ? place?.key : place?.value;
  return { code, severity: 'error', message, ...(at === undefined ? {} : { at }), help };
}

/** A mistake in the variables of a group is found on each of its hosts. */
export function onePerPlace(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const first = new Map<string, Diagnostic>();
  for (const one of diagnostics) {
    const key = one.at === undefined ? one.message : `${one.code} ${one.at.source.path} ${one.at.start}`;
    if (!first.has(key)) first.set(key, one);
  }
  return [...first.values()];
}
