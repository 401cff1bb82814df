import { resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { ClusterModel, NodeModel } from '../../cluster/settings/model.ts';
import { ownedInCluster, ownedOnHost } from '../../cluster/settings/owned-fields.ts';
import { parseSettings } from '../../cluster/settings/parse.ts';
import { settingConflicts } from '../../cluster/settings/conflicts.ts';
import type { SettingProblem } from '../../cluster/settings/problem.ts';
import { ClusterSettings, HostSettings, settings } from '../../cluster/settings/all.ts';
import {
  clusterGroups,
  clusterModel,
  type DescribedHost,
  nodeModel,
  nodeNameOf,
} from '../../cluster/settings/topology.ts';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { addTo } from '../../core/lists-by-key.ts';
import { once, perObject } from '../../core/memo.ts';
import { isMapping } from '../../core/value.ts';
import type { Request } from '../../expr/api.ts';
import { toText } from '../../expr/runtime/text.ts';
import { constantOf } from '../../vars/constant.ts';
import { evaluateTerm } from '../../vars/evaluate.ts';
import type { Term, Variable, Variables } from '../../vars/term.ts';
import { inventoryFile, inventoryScope, layersOutsidePlays, type Surroundings } from '../host-scope.ts';
import type { Inventory } from '../model.ts';
import { groupNames, hostsOf } from '../relations.ts';
import { type Definition, type Definitions, mergedValues, placeOf, placesOf } from './definitions.ts';

/** A model with what is wrong or missing in it. A setting that could not be read has its default. */
export interface Reading<Model> {
  readonly model: Model;
  readonly diagnostics: readonly Diagnostic[];
  /** The lookups that have no answer yet. */
  readonly requests: readonly Request[];
}

export interface ClusterReading extends Reading<ClusterModel> {
  /** The definitions of the settings of the whole cluster. */
  readonly definitions: Definitions;
  /** Reads a host, which may be outside the cluster. */
  readonly node: (name: string, around: Surroundings) => Reading<NodeModel>;
}

interface Findings {
  readonly diagnostics: Diagnostic[];
  readonly requests: Request[];
}

/** Reads the settings from the inventory and `-e`, with one pass over the hosts of the cluster. */
export function readCluster(inventory: Inventory, around: Surroundings): ClusterReading {
  const found: Findings = { diagnostics: [], requests: [] };
  const hosts = new Map<string, DescribedHost>();
  const group = (name: string): readonly DescribedHost[] =>
    hostsOf(inventory, name).map((one) => {
      const host = hosts.get(one) ?? readHost(inventory, one, around, found);
      hosts.set(one, host);
      return host;
    });
  const controlPlanes = group(clusterGroups.controlPlane);
  const workers = group(clusterGroups.workers);
  const balancers = group(clusterGroups.balancers);
  // Any name that is no host has the variables of the group "all".
  const [first = 'all', ...others] = hosts.keys();
  const definitionsOn = (host: string) => evaluator(inventory, host, around, found).definitions(false);
  const definitions = definitionsOn(first);
  const parsed = parseSettings(ClusterSettings, mergedValues(definitions));
  report(found, definitions, [...parsed.problems, ...ownedInCluster(parsed.value)]);
  const written = layersOutsidePlays(inventory, first, around.extra).flatMap(settingsIn);
  const terms = new Set(written.map(({ term }) => term));
  for (const [index, name] of others.entries()) {
    const other = { name, definitions: definitionsOn(name), isControlPlane: index + 1 < controlPlanes.length };
    if (found.requests.length === 0) found.diagnostics.push(...differences({ name: first, definitions, terms }, other));
  }
  const model = clusterModel({
    settings: parsed.value,
    places: placesOf(definitions, ['kubeadm_config', 'kube_proxy_config']),
    // The file that lists the first host, so that "-i FOLDER" and "-i FOLDER/hosts.yml" mean the same files and snapshots.
    inventoryFile: resolve(
      around.workingDirectory,
      evaluator(inventory, first, around, found).text('inventory_file') ??
        inventoryFile(inventory, around.workingDirectory) ??
        'inventory',
    ),
    controlPlanes,
    workers,
    balancers,
  });
  // A setting that could not be read has its default, which may conflict with the others.
  if (found.diagnostics.length === 0 && found.requests.length === 0)
    report(found, definitions, [...settingConflicts(model), ...sharedNodes([...controlPlanes, ...workers])]);
  return {
    model,
    definitions,
    diagnostics: onePerPlace(found.diagnostics),
    requests: found.requests,
    node: (name, now) => {
      const own: Findings = { diagnostics: [], requests: [] };
      return { model: nodeModel(model, hosts.get(name) ?? readHost(inventory, name, now, own)), ...own };
    },
  };
}

/** Reads `timeout_factor` before a run begins, when no lookup has an answer. `readCluster` reports a wrong value. */
export function timeoutFactorOf(inventory: Inventory, extra: Variables): number {
  const [first] = hostsOf(inventory, clusterGroups.controlPlane);
  if (first === undefined) return 1;
  const around = { extra, workingDirectory: '.', answer: () => undefined, now: () => 0, random: () => 0 };
  const text = evaluator(inventory, first, around, { diagnostics: [], requests: [] }).text('timeout_factor');
  return Math.max(1, Number(text) || 1);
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

const Allow = HostSettings.pick({ allow: true });

function readHost(inventory: Inventory, name: string, around: Surroundings, found: Findings): DescribedHost {
  const evaluate = evaluator(inventory, name, around, found);
  const definitions = evaluate.definitions(true);
  const { value, problems } = parseSettings(HostSettings, mergedValues(definitions));
  report(found, definitions, [...problems, ...ownedOnHost(value)]);
  const allow = evaluate.every('allow').flatMap((definition) => {
    const alone = new Map([['allow', [definition]]]);
    const parsed = parseSettings(Allow, mergedValues(alone));
    report(found, alone, parsed.problems);
    return parsed.value.allow;
  });
  return {
    name,
    groups: groupNames(inventory, name),
    ansibleHost:
      value.node_address === undefined
        ? (evaluate.text('ansible_host') ?? evaluate.text('ansible_ssh_host'))
        : undefined,
    settings: { ...value, allow },
    places: placesOf(definitions, ['kubelet_config', 'kubelet_flags']),
  };
}

const termsOf = ({ term, replaces }: Variable): readonly Term[] => [...(replaces ? termsOf(replaces) : []), term];

/** All hosts of a group share its layers, which may hold thousands of other variables. */
const settingsIn = perObject((layer: Variables) =>
  [...layer].flatMap(([name, variable]) => {
    const setting = settings.get(name);
    return setting === undefined ? [] : termsOf(variable).map((term) => ({ setting, term }));
  }),
);

function evaluator(inventory: Inventory, host: string, around: Surroundings, found: Findings) {
  const layers = layersOutsidePlays(inventory, host, around.extra);
  const scope = once(() => inventoryScope(inventory, host, around));
  const evaluate = (name: string, term: Term): Definition | undefined => {
    const constant = constantOf(term);
    if (constant !== undefined) return { term, value: constant };
    const outcome = evaluateTerm(term, scope());
    if (outcome.kind === 'value') return { term, value: outcome.value };
    if (outcome.kind === 'needs') found.requests.push(...outcome.requests);
    else
      found.diagnostics.push({
        code: 'cluster/bad-value',
        severity: 'error',
        message: `Cannot evaluate "${name}" of the host "${host}": ${outcome.error.message}`,
        at: outcome.error.at,
        help: 'A setting may use the inventory, -e and lookups, but no facts and no variables of plays',
      });
    return undefined;
  };
  return {
    definitions: (perHost: boolean): Definitions => {
      const terms = new Map<string, Term[]>();
      for (const { setting, term } of layers.flatMap(settingsIn))
        if (setting.perHost === perHost) addTo(terms, setting.name, term);
      return new Map([...terms].map(([name, all]) => [name, effective(all, (term) => evaluate(name, term))]));
    },
    every: (name: string): readonly Definition[] =>
      layers
        .flatMap(settingsIn)
        .flatMap(({ setting, term }) => (setting.name === name ? (evaluate(name, term) ?? []) : [])),
    text: (name: string): string | undefined => {
      const term = layers.findLast((layer) => layer.has(name))?.get(name)?.term;
      const value = term === undefined ? undefined : evaluate(name, term)?.value;
      return value === undefined || value === null ? undefined : toText(value);
    },
  };
}

/** Evaluates from the strongest definition down to the first that is no mapping, which hides all weaker ones. */
function effective(terms: readonly Term[], evaluate: (term: Term) => Definition | undefined): readonly Definition[] {
  const definitions: Definition[] = [];
  for (const term of terms.toReversed()) {
    const definition = evaluate(term);
    if (definition === undefined) break;
    definitions.unshift(definition);
    if (!isMapping(definition.value)) break;
  }
  return definitions;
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
  found.diagnostics.push(...problems.map((problem) => diagnosticOf(problem, definitions)));
}

/** Gives a problem its place in the inventory. */
export function diagnosticOf({ code, path, message, help }: SettingProblem, definitions: Definitions): Diagnostic {
  // A diagnostic shows the line of its place.
  const place = settings.get(path[0])?.secret === true ? undefined : placeOf(definitions, path);
  const at = code === 'cluster/owned-field' ? place?.key : place?.value;
  return { code, severity: 'error', message, ...(at === undefined ? {} : { at }), help };
}

/** A mistake in the variables of a group is found on each of its hosts. */
function onePerPlace(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const first = new Map<string, Diagnostic>();
  for (const one of diagnostics) {
    const key = one.at === undefined ? one.message : `${one.code} ${one.at.source.path} ${one.at.start}`;
    if (!first.has(key)) first.set(key, one);
  }
  return [...first.values()];
}
