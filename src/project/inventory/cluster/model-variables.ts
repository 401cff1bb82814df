import { passwordsIn } from '../../../cluster/containerd/registries.ts';
import type { Location } from '../../../core/source.ts';
import { fromData, type Mapping, type DataObject, type Value } from '../../../core/value.ts';
import type { Answer, Deferred, Environment, Request } from '../../../language/expr/api.ts';
import { valueOf } from '../../../language/expr/evaluate.ts';
import { isModelName } from '../../../language/vars/names.ts';
import type { Variables } from '../../../language/vars/term.ts';
import { raise } from '../../../language/vars/trail.ts';
import type { Surroundings } from '../host-scope.ts';
import type { Inventory } from '../model.ts';
import { type ClusterReading, type Reading, readCluster } from './read-cluster.ts';

/** Where a variable is read. */
interface Reader {
  readonly inventory: Inventory;
  /** Undefined in the settings of a play, which has no hosts yet. */
  readonly host: string | undefined;
  readonly answer: Environment['answer'];
  /** Settings that win even over `-e`. When they change, `inventory` must be another object. */
  readonly replaced?: Variables | undefined;
}

/** Returns `hlb_cluster` or `hlb_node`, and undefined for any other name. */
export type ModelVariables = (name: string, reader: Reader) => Value | Deferred | undefined;

/** What is known about one state of the inventory. */
interface Known {
  reading?: ClusterReading;
  cluster?: Mapping;
  readonly nodes: Map<string, Mapping>;
}

/**
 * Creates the two variables for a run. Each is computed when a template first reads it, and again only after the inventory
 * has changed. A lookup in a setting is answered once, so that all tasks see the same value.
 */
export function createModelVariables(
  outside: Omit<Surroundings, 'answer'>,
  onSecret?: (secret: string) => void,
): ModelVariables {
  const states = new WeakMap<Inventory, Known>();
  const answers = new Map<string, Answer>();
  const keeping = (answer: Reader['answer']) => (request: Request) => {
    const key = JSON.stringify(request);
    const found = answers.get(key) ?? answer(request);
    if (found !== undefined) answers.set(key, found);
    return found;
  };
  return (name, { inventory, host, answer, replaced }) => {
    if (!isModelName(name)) return undefined;
    const known: Known = states.get(inventory) ?? { nodes: new Map() };
    states.set(inventory, known);
    const extra = replaced === undefined ? outside.extra : new Map([...outside.extra, ...replaced]);
    const around: Surroundings = { ...outside, extra, answer: keeping(answer) };
    const read = (): ClusterReading => {
      if (known.reading === undefined || known.reading.requests.some((one) => around.answer(one) !== undefined))
        known.reading = readCluster(inventory, around);
      return complete(known.reading);
    };
    if (name === 'hlb_cluster') return known.cluster ?? deferred(() => (known.cluster ??= mappingOf(read().model)));
    if (host === undefined) return undefined;
    return (
      known.nodes.get(host) ??
      deferred(() => {
        const { model } = complete(read().node(host, around));
        for (const password of passwordsIn(model.registries)) onSecret?.(password);
        const node = known.nodes.get(host) ?? mappingOf(model);
        known.nodes.set(host, node);
        return node;
      })
    );
  };
}

const nowhere: Location = { source: { path: '(inventory)', text: '' }, start: 0, end: 0 };

/** Ends the evaluation that reads the variable, if a lookup has no answer yet or a setting is wrong. */
function complete<Read extends Reading<unknown>>(reading: Read): Read {
  const { requests, diagnostics } = reading;
  const [first] = diagnostics;
  if (requests.length > 0) valueOf({ kind: 'needs', requests });
  if (first === undefined) return reading;
  const { message, at = nowhere, help } = first;
  return raise({ kind: 'failed', error: { reason: 'value', message, at, ...(help === undefined ? {} : { help }) } });
}

function mappingOf(model: DataObject): Mapping {
  return new Map(Object.entries(model).map(([name, value]) => [name, fromData(value)]));
}

function deferred(force: () => Mapping): Deferred {
  return {
    kind: 'deferred',
    force,
    atOnce: force,
    part: (key) => force().get(key),
    keys: () => [...force().keys()],
    isMapping: true,
  };
}
