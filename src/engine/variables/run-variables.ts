import { dirname, resolve } from 'node:path';
import { createMemo } from '../../core/memo.ts';
import type { Value } from '../../core/value.ts';
import type { Deferred, Environment } from '../../language/expr/api.ts';
import { shortName } from '../../project/inventory/address.ts';
import { groupNames, groupsDictionary } from '../../project/inventory/relations.ts';
import type { Play } from '../../project/playbook/tree.ts';
import { isModelName } from '../../language/vars/names.ts';
import { createScope } from '../../language/vars/scope.ts';
import type { Term } from '../../language/vars/term.ts';
import type { RunContext } from '../context.ts';
import type { HostState } from '../host-state.ts';

/** Magic variables by name. Each is computed from a place in the run when it is read. */
export type Magic<From> = ReadonlyMap<string, MagicValue<From>>;
export type MagicValue<From> = (place: From) => Value | Deferred | undefined;

interface InPlay {
  readonly run: RunContext;
  readonly play: Play;
}

export interface OnHost extends InPlay {
  readonly host: HostState;
}

/** Ansible's magic variables that are the same for all hosts of a run. They are available before a play has hosts. */
export const ofRun: Magic<InPlay> = new Map<string, MagicValue<InPlay>>([
  ['playbook_dir', ({ run, play }) => absolute(run, play.baseDir)],
  ['ansible_playbook_python', ({ run }) => run.options.controller.python()],
  ['ansible_config_file', ({ run }) => run.options.controller.ansibleConfig ?? null],
  ['groups', ({ run }) => groupsDictionary(run.inventory)],
  ['ansible_version', () => new Map<Value, Value>(version)],
  ['ansible_check_mode', ({ run }) => run.options.check],
  ['ansible_diff_mode', ({ run }) => run.options.diff],
  ['ansible_forks', ({ run }) => BigInt(run.options.forks)],
  ['ansible_inventory_sources', ({ run }) => [...run.inventory.sources]],
  ['ansible_skip_tags', ({ run }) => run.options.tags.skip],
  ['ansible_limit', ({ run }) => run.options.limitText],
  ['ansible_run_tags', ({ run }) => (run.options.tags.only.length > 0 ? run.options.tags.only : ['all'])],
  ['ansible_verbosity', ({ run }) => BigInt(run.options.verbosity)],
]);

const version: readonly [Value, Value][] = [
  ['string', '2.19.0'],
  ['full', '2.19.0'],
  ['major', 2n],
  ['minor', 19n],
  ['revision', 0n],
];

const lastFacts = createMemo<Value | Deferred | undefined>();

/** Ansible's magic variables of a host that are the same in every play and task. */
export const ofHost: Magic<OnHost> = new Map<string, MagicValue<OnHost>>([
  ['inventory_file', ({ run }) => run.inventory.sources.map((path) => absolute(run, path))[0]],
  ['inventory_dir', ({ run }) => run.inventory.sources.map((path) => absolute(run, dirname(path)))[0]],
  ['inventory_hostname', ({ host }) => host.name],
  ['inventory_hostname_short', ({ host }) => shortName(host.name)],
  ['group_names', ({ run, host }) => groupNames(run.inventory, host.name)],
  [
    'ansible_facts',
    ({ run, host }) => lastFacts(host, [run.writes.get('ansible_facts')], () => factsOf(host, run.options)),
  ],
]);

/**
 * Returns a variable that describes the cluster or the plan. `vars` and `hostvars` do not list them, so a playbook that prints all its variables
 * needs no valid cluster.
 */
export function ofModel(
  name: string,
  { run, host }: { readonly run: RunContext; readonly host?: HostState },
  answer: Environment['answer'],
): Value | Deferred | undefined {
  if (name === 'hlb_survey') return run.survey;
  if (name === 'hlb_plan') return run.plan?.work;
  if (name === 'hlb_visit') return host && run.plan?.visits.get(host.name);
  return isModelName(name)
    ? run.modelVariables(name, {
        inventory: run.modelInventory ?? run.inventory,
        host: host?.name,
        answer,
        replaced: run.step?.settings,
      })
    : undefined;
}

/** Resolves a path of the controller. */
export function absolute({ options }: RunContext, path: string): string {
  return resolve(options.controller.workingDirectory, path);
}

/** In check mode, some facts may be unknown. */
function factsOf({ facts }: HostState, { clock, random }: RunContext['options']): Value | Deferred | undefined {
  const entries = [...facts.all].flatMap(([name, { term, origin }]) =>
    // As in Ansible, the local facts are the only ones that keep the prefix.
    origin === 'facts' ? [{ name: name === 'ansible_local' ? name : name.replace(/^ansible_/, ''), term }] : [],
  );
  const known = entries.flatMap(({ name, term }) => (term.kind === 'constant' ? [[name, term.value] as const] : []));
  const [first] = entries;
  if (first === undefined || known.length === entries.length) return new Map(known);
  const { at } = first.term;
  const term: Term = {
    kind: 'mapping',
    entries: entries.map((one) => ({ key: { kind: 'constant', value: one.name, at }, value: one.term })),
    at,
  };
  const layers = [new Map([['ansible_facts', { term, level: 'fact', origin: 'facts' } as const]])];
  return createScope({ layers, answer: () => undefined, now: () => clock.now(), random }).resolve('ansible_facts');
}
