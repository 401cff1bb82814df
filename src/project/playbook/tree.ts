import type { Operation } from '../../cluster/model/operation.ts';
import type { Diagnostic } from '../../core/diagnostic.ts';
import type { Location } from '../../core/source.ts';
import type { Value } from '../../core/value.ts';
import type { Expression } from '../../language/expr/api.ts';
import type { Module } from '../../modules/contract/define.ts';
import type { Regex } from '../../language/python/regex.ts';
import type { Term, Variables } from '../../language/vars/term.ts';

/**
 * A checked playbook. Static imports and roles are expanded, and every task carries the keywords it inherits, so the
 * engine can run a task without looking at its parents. Dynamic includes are kept and loaded when they run.
 */
export interface Playbook {
  readonly path: string;
  readonly plays: readonly Play[];
}

export const orders = ['inventory', 'reverse_inventory', 'sorted', 'reverse_sorted', 'shuffle'] as const;
export const strategies = ['linear', 'free', 'host_pinned'] as const;

export interface DeclaredOperation extends Operation {
  /** Those of imported playbooks too. */
  readonly inputs: VarsSchema['options'];
}

export interface Play {
  /** The same object in all plays of the operation. */
  readonly operation?: DeclaredOperation;
  /** What the file of the play declares. It differs from `operation` if that imports the file as a step. */
  readonly declared?: DeclaredOperation;
  /** The same in every run of the same text, such as `site.yml#0`. */
  readonly id: string;
  readonly name?: Term;
  readonly at: Location;
  readonly hosts: Term;
  /** One of `orders`. Default: inventory order. */
  readonly order: Term | undefined;
  /** One of `strategies`. Default: linear. */
  readonly strategy: Term | undefined;
  readonly serial: readonly Term[];
  readonly rolling?: Rolling;
  readonly maxFailPercentage?: Term;
  readonly gatherFacts: Term | undefined;
  /** The arguments of the task that gathers facts. */
  readonly gathering: Args;
  readonly forceHandlers: Term | undefined;
  /** The play's own keywords. They also apply to its gather-facts task. */
  readonly keywords: Keywords;
  readonly vars: Variables;
  /** The schema that the play's variables must match on every host. */
  readonly varsSchema?: VarsSchema;
  readonly varsFiles: readonly VarsFile[];
  readonly varsPrompt: readonly VarsPrompt[];
  /**
   * The roles whose defaults and variables are visible in the whole play: those of `roles:`, then those of import_role.
   */
  readonly roles: readonly Role[];
  /** Sections in the order they run. Handlers are flushed after each section. */
  readonly sections: readonly Section[];
  /**
   * All handlers in the order they run: those of roles, of the play, then of import_role. If several share a name, the
   * last one is used.
   */
  readonly handlers: readonly Handler[];
  /** The playbook's folder, where files/, templates/ and relative paths are searched. */
  readonly baseDir: string;
}

export interface Section {
  readonly kind: 'pre_tasks' | 'roles' | 'tasks' | 'post_tasks';
  readonly entries: readonly Entry[];
}

/** One entry of `vars_files`. If it lists several candidates, the first file that exists is used. */
export interface VarsFile {
  readonly candidates: readonly Term[];
  readonly at: Location;
}

export interface VarsPrompt {
  readonly name: string;
  readonly prompt: Term | undefined;
  readonly default?: Term;
  readonly private: boolean;
  readonly confirm: boolean;
}

export type Entry = Task | Block | Include;

/** Keywords that a play, block, role or task can carry, with inherited ones already merged in. */
export interface Keywords {
  /** Conditions that must all hold, outermost first. Each one is evaluated separately for every task. */
  readonly when: readonly Expression[];
  readonly tags: readonly string[];
  readonly become?: Term;
  readonly becomeUser?: Term;
  readonly becomeMethod?: Term;
  readonly becomeFlags?: Term;
  readonly becomeExe?: Term;
  readonly remoteUser?: Term;
  readonly port?: Term;
  readonly connection?: Term;
  /** Environments to merge at run time. Later ones win. */
  readonly environment: readonly Term[];
  readonly ignoreErrors?: Term;
  readonly ignoreUnreachable?: Term;
  readonly anyErrorsFatal?: Term;
  readonly checkMode?: Term;
  readonly diff?: Term;
  readonly noLog?: Term;
  readonly throttle?: Term;
  readonly runOnce?: Term;
  readonly delegateTo?: Term;
  readonly delegateFacts?: Term;
  readonly timeout?: Term;
  /** The collections in which short names of roles and bridged modules are searched. */
  readonly collections?: readonly string[];
  /** Default arguments by module name, outermost first. */
  readonly moduleDefaults: readonly ReadonlyMap<string, Term>[];
  /** Variables of the enclosing blocks and of the task, outermost first. */
  readonly vars: readonly Variables[];
}

interface Named {
  /**
   * The file and the path of indices in it. It is the same in every run of the same text and is the key in the journal.
   */
  readonly id: string;
  readonly at: Location;
  readonly name?: Term;
  readonly keywords: Keywords;
  /** The role that contains this entry. */
  readonly role?: Role;
  /** The file that contains this entry. Relative searches start there. */
  readonly file: string;
}

export interface Task extends Named {
  readonly kind: 'task';
  /** The action as written, such as `ansible.builtin.copy`. */
  readonly action: string;
  readonly module: Module;
  readonly args: Args;
  /** What is wrong with the module or its arguments. The task fails with it, unless it is skipped. */
  readonly errors?: readonly Diagnostic[];
  readonly loop?: Loop;
  readonly register?: string;
  readonly until: readonly Expression[];
  readonly retries?: Term;
  /** Seconds between retries. */
  readonly delay?: Term;
  /** Conditions that replace the module's own result. Absent: the module decides. Never an empty list. */
  readonly changedWhen?: readonly Expression[];
  readonly failedWhen?: readonly Expression[];
  readonly notify: readonly Term[];
  readonly async?: Term;
  readonly poll?: Term;
  /** An hlb keyword: the disruptions that a `command` or `shell` causes while it runs. */
  readonly disrupts?: readonly ('nothing' | 'balancer' | 'api_server' | 'etcd' | 'node')[];
}

/** A task or include_tasks that runs only after it was notified. */
export type Handler = (Task | Include) & { readonly listen: readonly string[] };

/**
 * Arguments as a mapping, or as one template that yields a mapping (`copy: "{{ args }}"`), which `entries` override.
 * Free-form text is already stored under its parameter.
 */
export type Args =
  | { readonly kind: 'mapping'; readonly entries: ReadonlyMap<string, Term>; readonly at: Location }
  | { readonly kind: 'dynamic'; readonly term: Term; readonly entries: ReadonlyMap<string, Term> };

export interface Loop {
  /** `loop`, or the name of Ansible's older `with_*` without `with_`. */
  readonly kind:
    | 'loop'
    | 'items'
    | 'list'
    | 'dict'
    | 'fileglob'
    | 'filetree'
    | 'sequence'
    | 'subelements'
    | 'nested'
    | 'together'
    | 'indexed_items'
    | 'flattened'
    | 'file'
    | 'template'
    | 'pipe'
    | 'varnames'
    | 'ini'
    | 'password'
    | 'url'
    | 'first_found'
    | 'random_choice'
    | 'lines'
    | 'inventory_hostnames'
    | 'env'
    | 'vars';
  readonly term: Term;
  readonly control: {
    readonly loopVar: string;
    /** The name of the loop variable if a template computes it; `loopVar` is then not used. */
    readonly computedVar?: Term;
    readonly indexVar?: string;
    readonly label?: Term;
    /** Seconds between items. */
    readonly pause?: Term;
    readonly extended: boolean;
    /** True if an extended loop also sets `ansible_loop.allitems`. */
    readonly allItems: boolean;
    /** Whether items that are delegated to different hosts run at the same time. */
    readonly parallel: boolean;
    readonly breakWhen: readonly Expression[];
  };
  readonly at: Location;
}

export interface Block {
  readonly kind: 'block';
  readonly id: string;
  readonly at: Location;
  readonly name?: Term;
  readonly entries: readonly Entry[];
  readonly rescue: readonly Entry[];
  readonly always: readonly Entry[];
  /** The rollout settings of the whole block, which runs host by host. */
  readonly rolling?: Rolling;
}

/**
 * A dynamic include, loaded by `loadTasksFile` or `loadRole` when it runs. `keywords` apply to the include itself,
 * `apply` to the tasks it includes.
 */
export interface Include extends Named {
  readonly kind: 'include';
  /** The action as written, such as `ansible.builtin.include_tasks`. */
  readonly action: string;
  readonly what: 'tasks' | 'role';
  /** The number of dynamic includes around this one. */
  readonly depth: number;
  /** The name of the file or role. */
  readonly target: Term;
  readonly loop?: Loop;
  readonly register?: string;
  /** Keywords that the included tasks inherit: those around the include, its `vars` and its `apply`. */
  readonly apply: Keywords;
  /** The include's own `vars`, without those around it. */
  readonly ownVars: readonly Variables[];
  /** Handlers that the enclosing blocks notify. The included tasks inherit them. */
  readonly notify: readonly Term[];
  readonly disrupts?: Task['disrupts'];
  /** The playbook's folder. */
  readonly baseDir: string;
  readonly tasksFrom?: Term | undefined;
  readonly varsFrom?: Term | undefined;
  readonly defaultsFrom?: Term | undefined;
  readonly handlersFrom?: Term | undefined;
  /** include_role only: true if the rest of the play sees the role's defaults and vars. */
  readonly public?: Term;
  /** include_role only. */
  readonly allowDuplicates: boolean;
  /** include_role only: the value of `rolespec_validate`. */
  readonly validates: boolean;
}

/**
 * One use of a role. `defaults`, `vars` and `params` include those of its dependencies and of the roles that depend on
 * it, merged in Ansible's order.
 */
export interface Role {
  /** The name as written, with the collection if the role belongs to one. */
  readonly name: string;
  /** The collection as `namespace.name`. */
  readonly collection?: string;
  /** The `collections` of its meta/main.yml. */
  readonly collections?: readonly string[];
  /**
   * Equal for uses that Ansible treats as duplicates. A host that has completed one skips the others, unless
   * `allowDuplicates` is set.
   */
  readonly key: string;
  /** The role's folder. */
  readonly path: string;
  /** The first tasks file of the role, if it has one. */
  readonly entry?: string;
  readonly at: Location;
  readonly defaults: Variables;
  readonly vars: Variables;
  /** The part of `vars` that the rest of the play sees. It excludes variables written beside the role's name. */
  readonly exports: Variables;
  /** Parameters written beside the role's name: `roles: - {role: x, port: 1}`. */
  readonly params: Variables;
  readonly handlers: readonly Handler[];
  readonly allowDuplicates: boolean;
  /** Names of all dependencies, direct and indirect. */
  readonly dependencies: readonly string[];
  /** The roles whose tasks include or import this role, nearest first. */
  readonly includers: readonly Role[];
  /** The argument specification (meta/argument_specs.yml) of the entry point in use. */
  readonly argumentSpec?: ArgumentSpec;
  /** What the variables of a play with this role must be (meta/vars_schema.yml). */
  readonly varsSchema?: VarsSchema;
}

export interface ArgumentSpec {
  readonly at: Location;
  /** `main`, or the name of the tasks file. */
  readonly entry: string;
  readonly shortDescription?: string;
  /** The options as written. */
  readonly written: Value;
  readonly options: ReadonlyMap<string, ArgumentOption>;
}

/** The schema that a play or a role declares for variables. */
export type VarsSchema = Pick<ArgumentSpec, 'at' | 'options'>;

export interface ArgumentOption {
  readonly at: Location;
  readonly type: ArgumentType;
  readonly required: boolean;
  /** What it is for and in which unit, for messages. */
  readonly description?: string;
  readonly elements?: ArgumentType;
  readonly choices?: readonly Term[];
  /** What the whole text must match; only in `vars_schema`. */
  readonly pattern?: Regex;
  /** The fields of a `dict`, or of each element in a list of dicts. */
  readonly options: ReadonlyMap<string, ArgumentOption>;
}

/** Argument types, with Ansible's names. */
export type ArgumentType =
  | 'str'
  | 'int'
  | 'float'
  | 'bool'
  | 'list'
  | 'dict'
  | 'path'
  | 'raw'
  | 'json'
  | 'jsonarg'
  | 'bytes'
  | 'bits';

export interface Rolling {
  readonly at: Location;
  /** Hosts for which a condition is false take no part. */
  readonly when: readonly Expression[];
  readonly batch: readonly Term[];
  readonly zone?: Term;
  readonly spread?: Term;
  readonly maxFailed?: Term;
  readonly guards: readonly { readonly name: string; readonly args: Term | undefined; readonly at: Location }[];
  readonly groups?: Term;
  readonly pause?: Term;
  readonly pauseAfter?: Term;
  /** The pause of the cluster's settings, in the outermost rollouts of an operation that stops nodes. */
  readonly operationPause?: Pick<Rolling, 'pause' | 'pauseAfter'>;
  readonly onFailure: 'stop' | 'rollback';
}
