import type { Deferred, Environment } from '../../language/expr/api.ts';
import { hostLayers } from '../../project/inventory/layers.ts';
import { createScope } from '../../language/vars/scope.ts';
import type { Variables } from '../../language/vars/term.ts';
import type { BatchContext } from '../context.ts';
import type { HostState } from '../host-state.ts';
import { anyVariable } from '../host-variables.ts';
import type { Answers } from '../controller/ask.ts';
import { ofHost, ofModel, ofRun } from './run-variables.ts';

const reported = new Map([...ofHost, ...ofRun]);

/** Presents a scope as a mapping whose variables are evaluated only when read. */
export function partsOf(environment: Environment, names: () => readonly string[]): Deferred {
  return {
    kind: 'deferred',
    part: (key) => (typeof key === 'string' ? environment.resolve(key) : undefined),
    keys: names,
    isMapping: true,
    force: () => {
      throw new Error('variables are read one by one');
    },
  };
}

/**
 * Returns `hostvars`: the variables of each host as its own tasks see them, with the magic variables that do not depend
 * on a play.
 */
export function hostvarsOf(batch: BatchContext, answers: Answers): Deferred {
  const { run, play } = batch.play;
  /** The variables that were read on any host, also by the templates in other variables. */
  const read = new Set<string>();
  let isRepeatable = true;
  const unrepeatable = <T>(used: T): T => {
    isRepeatable = false;
    return used;
  };
  const one = (name: string): Deferred => {
    const host = run.host(name);
    const place = { run, play, host };
    const scope = createScope({
      layers: ownLayers(batch, host),
      // A scope asks here first for every name.
      magic: (variable) => {
        read.add(variable);
        // Ansible does not define hostvars here and would fail; returning a value does no harm.
        if (variable === 'hostvars') return hostvars;
        return ofModel(variable, place, answers.known) ?? reported.get(variable)?.(place);
      },
      magicNames: () => {
        read.add(anyVariable);
        return [...reported.keys()].filter((variable) => reported.get(variable)?.(place) !== undefined);
      },
      answer: (request) => unrepeatable(answers).known(request),
      now: () => unrepeatable(run.options.clock).now(),
      random: () => unrepeatable(run.options).random(),
    });
    return partsOf(scope, () => [...scope.names()]);
  };
  const hostvars: Deferred = {
    kind: 'deferred',
    part: (key) =>
      typeof key === 'string' && (run.inventory.hosts.has(key) || key === 'localhost') ? one(key) : undefined,
    keys: () => [...run.inventory.hosts.keys()],
    force: () => {
      throw new Error('hostvars are read one by one');
    },
    versions: {
      namesRead: () => (isRepeatable ? [...read] : undefined),
      of: (names) => {
        // A template that is reused inside another one no longer reads these names, but the outer one depends on them.
        for (const name of names) read.add(name);
        return [run, play, run.inventory, ...names.map((name) => run.writes.get(name))];
      },
    },
  };
  return hostvars;
}

/**
 * Returns the variables of a host that other hosts see. As in Ansible, those of the play, its roles and its vars_files
 * are excluded.
 */
function ownLayers(batch: BatchContext, host: HostState): readonly Variables[] {
  const { run, play } = batch.play;
  const ofInventory = hostLayers(run.inventory, host.name, play.baseDir);
  return [...ofInventory, host.facts.all, host.includeVars.all, host.setFacts.all, run.options.extraVars];
}
