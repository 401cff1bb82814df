import type { Deferred, Environment } from '../../expr/api.ts';
import { hostLayers } from '../../inventory/layers.ts';
import { createScope } from '../../vars/scope.ts';
import type { Variables } from '../../vars/term.ts';
import type { BatchContext } from '../context.ts';
import type { HostState } from '../host-state.ts';
import type { Answers } from '../controller/ask.ts';
import { ofHost, ofRun } from './run-variables.ts';

const reported = new Map([...ofHost, ...ofRun]);

/** Presents a scope as a mapping whose variables are evaluated only when read. */
export function partsOf(environment: Environment, names: () => readonly string[]): Deferred {
  return {
    kind: 'deferred',
    part: (key) => (typeof key === 'string' ? environment.resolve(key) : undefined),
    keys: names,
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
  const one = (name: string): Deferred => {
    const host = run.host(name);
    const layers = ownLayers(batch, host);
    const place = { run, play, host };
    const scope = createScope({
      layers,
      // Ansible does not define hostvars here and would fail; returning a value does no harm.
      magic: (magicName) => (magicName === 'hostvars' ? hostvarsOf(batch, answers) : reported.get(magicName)?.(place)),
      answer: answers.known,
      now: () => run.options.clock.now(),
      random: run.options.random,
    });
    const names = (): readonly string[] => [
      ...new Set([
        ...layers.flatMap((layer) => [...layer.keys()]),
        ...[...reported.keys()].filter((magicName) => reported.get(magicName)?.(place) !== undefined),
      ]),
    ];
    return partsOf(scope, names);
  };
  return {
    kind: 'deferred',
    part: (key) =>
      typeof key === 'string' && (run.inventory.hosts.has(key) || key === 'localhost') ? one(key) : undefined,
    keys: () => [...run.inventory.hosts.keys()],
    force: () => {
      throw new Error('hostvars are read one by one');
    },
  };
}

/**
 * Returns the variables of a host that other hosts see. As in Ansible, those of the play, its roles and its vars_files
 * are excluded.
 */
function ownLayers(batch: BatchContext, host: HostState): readonly Variables[] {
  const { run, play } = batch.play;
  const ofInventory = hostLayers(run.inventory, host.name, play.baseDir);
  return [...ofInventory, host.facts, host.includeVars, host.setFacts, run.options.extraVars];
}
