import type { z } from 'zod';
import type { Data, DataObject, JsonObject } from '../../core/value.ts';
import { attempt } from '../../language/python/error.ts';
import type { Change, ChangeOutcome } from '../../host/change.ts';
import type { CommandQuery, FactOf, Observation } from '../../host/observation.ts';
import type { Effect } from './effect.ts';
import type { Inputs, Need } from './need.ts';

/**
 * Returns the fact of an observation. In `plan`, an observation that `observe` did not name is a bug of the module and
 * throws.
 */
export interface Seen {
  <const O extends Observation>(observation: O): FactOf<O>;
  /** For `observe`: returns undefined until the fact has been observed. Only facts that `observe` names can be relied on. */
  readonly maybe: <const O extends Observation>(observation: O) => FactOf<O> | undefined;
}

/** The data a module gets besides its parameters and the facts. */
export interface Context {
  /** The host's name in the inventory. */
  readonly host: string;
  readonly check: boolean;
  readonly diff: boolean;
  /** The number of `-v` flags of the run. */
  readonly verbosity: number;
  /** Seconds since the epoch, for the names of backups and the ages of caches. */
  readonly now: number;
  /** Set if nothing registers or prints the result. A module may then leave out checksums that cost a pass over a file. */
  readonly unread?: boolean | undefined;
  /** Reports whether a text has a secret of a vault. */
  readonly hasSecret?: ((text: string) => boolean) | undefined;
  /** Set for a bridged module. */
  readonly bridged?: BridgedContext | undefined;
}

export interface BridgedContext {
  /** The `ansible_python_interpreter` of the host that the task works on; undefined to search for one. */
  readonly python: string | undefined;
  /** The value of `Bridged.interpreterVariable` there. */
  readonly interpreter: string | undefined;
  /** Set by `no_log`. */
  readonly hidden: boolean;
}

/** What the engine must know about a module of Ansible, which decides and changes on the host. */
export interface Bridged {
  /** The module's file on the controller. */
  readonly path: string;
  /** Returns the hash of all code that is sent to a host, including what the module imports. */
  readonly codeHash: () => string;
  /** The names by which `module_defaults` reaches it, such as `group/docker`. */
  readonly groups: readonly string[];
  /** True if its result may have `ansible_facts`. */
  readonly setsFacts: boolean;
  /** True if it changes nothing in check mode, so that it can run then. */
  readonly knowsCheckMode: boolean;
  /** The variable that replaces the first line of a script, such as `ansible_bash_interpreter`. */
  readonly interpreterVariable: string | undefined;
  /** The Python of the operator's Ansible, which the implicit localhost uses. */
  readonly controllerPython: string | undefined;
  /** Returns a question whose exit code is 0 if the host has a Python for the module. */
  readonly askForPython: (python: string | undefined) => CommandQuery;
  /** Returns the message for a host that has none. */
  readonly noPython: (python: string | undefined) => string;
  /** Returns the values that the module declares with `no_log`, at any depth of its arguments. */
  readonly secretsIn: (args: DataObject) => readonly Data[];
}

export type Plan =
  | {
      readonly kind: 'plan';
      /** Empty when the host is already in the desired state. */
      readonly changes: readonly Change[];
      /** Run on the controller, after the changes. */
      readonly effects: readonly Effect[];
      /** The next stage: observes and plans again after the changes. Check mode prints it as unknown. */
      readonly then?: Stage;
      /** The reason why the result cannot be predicted. Check mode then prints `unknown` instead of `changed`. */
      readonly unknown?: string;
      /**
       * The reason why there is nothing to do, such as an existing `creates` path. With `skip`, the result is skipped
       * instead of ok.
       */
      readonly why?: string;
      readonly skip?: boolean;
      readonly warnings: readonly string[];
    }
  /** The module refuses to change anything: the reason, and how to fix it. */
  | { readonly kind: 'refuse'; readonly reason: string; readonly help?: string; readonly result?: DataObject };

/** A module with its canonical arguments, and these as its schema has parsed them. */
export interface Chosen {
  readonly module: Module;
  readonly args: DataObject;
  readonly params: unknown;
}

export interface Stage {
  readonly observe: (seen: Seen) => readonly Observation[];
  /** `now` is in seconds since the epoch, and `outcomes` are those of the stage before. */
  readonly plan: (seen: Seen, after?: { readonly now: number; readonly outcomes: readonly ChangeOutcome[] }) => Plan;
  /** Makes the stage a poll: the run shows this text and pauses first. There may be any number, so keep a deadline. */
  readonly waitsFor?: string;
}

/** The parts of a cluster that a plan can disrupt while it runs. Guards add them up. */
export type Disrupts = 'nothing' | 'balancer' | 'api_server' | 'etcd' | 'node';

/** An API server in the configuration of a balancer. */
export interface ListedServer {
  readonly name: string;
  readonly address: string;
  readonly port: number;
}

/**
 * The API servers that a balancer lists after it has loaded its next configuration. `file`: those in the configuration
 * file on the host; `changed-file`: the same, but a task may have changed the file; `unknown`: cannot be determined.
 */
export type Listing = readonly ListedServer[] | 'file' | 'changed-file' | 'unknown';

/**
 * A state of a host that must not last, such as a drained server. If the run is interrupted in it, hlb ends the state: at
 * Ctrl-C the same run does, otherwise the next one.
 */
export interface Interim {
  /** Identifies the state, such as `server cp1`. The task that begins it and the task that ends it name the same one. */
  readonly state: string;
  /** Set if the state belongs to the cluster, so that a task on any host may end it. */
  readonly ofCluster?: true;
  /** Set if every run ends the state, also one that has failed or lost a host. */
  readonly endsWithRun?: true;
  /** The arguments of a task that ends the state. Absent if this task only ends it. The journal contains them as text. */
  readonly end?: JsonObject;
  /** True if the state is over when this task has succeeded. */
  readonly isOver: boolean;
}

/**
 * `converges`: a second apply changes nothing. `always`: every run reports a change. `reads`: never changes anything.
 */
export type Convergence = 'converges' | 'always' | 'reads';

export interface ModuleDefinition<Params> {
  /** In snake_case. Ansible's name if the module behaves like Ansible's. */
  readonly name: string;
  /** Ansible's fully qualified names of the module, such as `ansible.builtin.copy`. */
  readonly aliases?: readonly string[];
  /** The group of kubernetes.core by which `module_defaults` may name the module, as in `group/kubernetes.core.k8s`. */
  readonly actionGroup?: 'k8s' | 'helm';
  readonly summary: string;
  /** Set for a step of the shipped playbooks, which the reference does not list. */
  readonly internal?: true;
  /** One task each, in YAML. Tests parse and check them. */
  readonly examples: readonly string[];
  /**
   * A strict object. `.meta({ description })` describes each field. `.meta({ secret: true })` registers its values with
   * the redactor. `.meta({ expression: true })` marks bare expressions, which arrive as `{ expression, value, defined
   * }`. `.meta({ aliases })` lists other names of the field; callers rename them with `canonicalArguments` before they
   * parse.
   */
  readonly params: z.ZodObject & z.ZodType<Params>;
  /** True if Ansible's module ignores parameters that it does not have. `hlb check` then only warns of them. */
  readonly ignoresUnknown?: boolean;
  /** The parameter that takes the string of Ansible's free form (`command: echo hi`). */
  readonly freeForm?: string;
  /** The fields that `register` holds besides `changed`, `failed`, `skipped` and `msg`. Open objects are loose. */
  readonly returns: z.ZodObject;
  convergence(params: Params): Convergence;
  /**
   * Lists the files, trees and templates that the module needs from the controller. The engine resolves them before
   * `observe`.
   */
  needs?(params: Params, context: Context): readonly Need[];
  /** Lists the observations that the module needs. Called again while it names new ones, at most 4 rounds. Pure. */
  observe(params: Params, seen: Seen, inputs: Inputs, context: Context): readonly Observation[];
  /** Compares the facts with the parameters and returns the changes. Pure: the same arguments give the same plan. */
  plan(params: Params, seen: Seen, inputs: Inputs, context: Context): Plan;
  /**
   * Returns the fields for `register`. The engine adds `changed` and `failed`; a module that returns them overrides the
   * engine: `failed: true` with `msg` fails the task. `done[i]` is the outcome of change `i`, across all stages in
   * order; empty in check mode. Pure.
   */
  result(
    params: Params,
    seen: Seen,
    plan: Plan,
    done: readonly ChangeOutcome[],
    inputs: Inputs,
    context: Context,
  ): DataObject;
  /**
   * Says what a long detached change waits for, from the last line that it has written to stderr. Undefined stands for the
   * summary of the change.
   */
  waitsFor?(params: Params, lastError: string): string | undefined;
  /** Returns the module that a computed action stands for. */
  chosen?(params: Params): Chosen;
  /** Returns the texts that a program accepts only as arguments. A secret among them fails the task, with `instead` as help. */
  exposes?(params: Params): {
    /** Those that are no URLs are ignored. */
    readonly urls: readonly (string | undefined)[];
    readonly values?: readonly string[];
    readonly instead: string;
  };
  /** Set if the result may have the data of a Secret, or the values of a release of helm. */
  readonly returnsConfidential?: true;
  /** Returns the interim state that the task begins or ends; undefined if it does neither. */
  interim?(params: Params): Interim | undefined;
  /** Lists what the plan disrupts. Default: `nothing`. */
  disrupts?(params: Params, plan: Plan, seen: Seen, context: Context): readonly Disrupts[];
  /**
   * Lists the most that the module can disrupt, for tasks whose plan cannot be computed in advance. Without `params`:
   * for any parameters. Default: `node` if the module has `disrupts`, and otherwise `nothing`.
   */
  mayDisrupt?(params: Params | undefined): readonly Disrupts[];
  /**
   * Returns the API servers that the host's balancer lists after the plan; undefined if the plan loads no
   * configuration.
   */
  lists?(params: Params, seen: Seen, plan: Plan): Listing | undefined;
  /**
   * The same for tasks whose plan cannot be computed in advance. Without `params`: for any parameters. Default:
   * `unknown`.
   */
  mayList?(params: Params | undefined): Listing | undefined;
  /**
   * True if the module changes more than what it asks about, such as a command. Where check mode cannot know what it
   * changes, everything after it is unknown. Default: false.
   */
  readonly farReaching?: boolean;
  /**
   * False if the module talks only to its host and to the cluster. Its programs then run without the host's variables of
   * proxies; the `environment` of the task still applies. Default: true, but false in the group `kubernetes`.
   */
  readonly downloads?: boolean;
  /** Allows the engine to fuse tasks of this module with their neighbours into one group. Default: false. */
  readonly fuses?: boolean;
  /**
   * True if the module only stores its arguments as variables. It gets each list and mapping as an `Exact`, which costs no
   * walk through a list that grows in a loop. Default: false.
   */
  readonly storesArguments?: boolean;
  /** Set for a module of Ansible that `ansible_modules` brings. */
  readonly bridged?: Bridged;
}

/** A module with its parameter type erased, for registries. */
export type Module = ModuleDefinition<unknown>;

/**
 * Defines a module, built-in or next to a playbook.
 * A `PythonError`, such as a regular expression that runs too long, fails the task.
 * The functions receive parameters that `params` has parsed; calling them with anything else is a bug.
 * (They are declared as methods so that a module of known parameters is assignable to `Module`.)
 */
export function defineModule<Params>(definition: ModuleDefinition<Params>): Module {
  return {
    ...definition,
    observe(params: Params, seen, inputs, context) {
      const named = attempt(() => definition.observe(params, seen, inputs, context));
      // `plan` or `result` will hit the same error and report it.
      return named.ok ? named.value : [];
    },
    plan(params: Params, seen, inputs, context) {
      const planned = attempt(() => definition.plan(params, seen, inputs, context));
      if (planned.ok) return planned.value;
      const { message, help } = planned.error;
      return { kind: 'refuse', reason: message, ...(help === undefined ? {} : { help }) };
    },
    result(params: Params, seen, planned, done, inputs, context) {
      const result = attempt(() => definition.result(params, seen, planned, done, inputs, context));
      return result.ok ? result.value : { failed: true, msg: result.error.message };
    },
  };
}
