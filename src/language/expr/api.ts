import type { Diagnostic } from '../../core/diagnostic.ts';
import type { Location } from '../../core/source.ts';
import type { Mapping, Value } from '../../core/value.ts';
import type { Body } from './syntax/ast.ts';
import type { Delimiters } from './syntax/token.ts';

/** Converts offsets in a template's text to a location in the source. */
export type Place = (from: number, to: number) => Location;

/** A parsed text with `{{ }}`, `{% %}` and `{# #}`. Other layers must not depend on its contents. */
export interface Template {
  readonly kind: 'template';
  readonly text: string;
  readonly place: Place;
  readonly body: unknown;
  /** True for a single `{{ }}` without other text. Its value keeps its type. */
  readonly native: boolean;
  readonly names: FreeNames;
  /** The syntax tree, for type inference. */
  readonly syntax: Body;
  readonly badCalls?: readonly BadCall[];
}

/** A parsed bare expression, as in `when`. Other layers must not depend on its contents. */
export interface Expression {
  readonly kind: 'expression';
  readonly text: string;
  readonly place: Place;
  readonly body: unknown;
  readonly names: FreeNames;
  readonly syntax: Body;
  readonly badCalls?: readonly BadCall[];
}

/** A filter, test or lookup that hlb does not have, or that cannot take its arguments. An evaluation that calls it fails. */
export interface BadCall {
  readonly error: Diagnostic;
  /** True if it is called only if a condition holds, a loop runs or a macro is called. */
  readonly conditional: boolean;
}

/** The names that an expression reads, determined without evaluating it. */
export interface FreeNames {
  /**
   * Every free variable with the attribute path that is read, such as `result` → [["stdout"], ["rc"]]. Functions such
   * as `now` are included, because a variable with that name takes precedence.
   */
  readonly variables: readonly {
    readonly name: string;
    readonly path: readonly string[];
    readonly at: Location;
    /** True under `default` or `is defined`, or if an enclosing condition tests the same variable. */
    readonly guarded: boolean;
    /** True if the name is read only if a condition holds, a loop runs or a macro is called. */
    readonly conditional: boolean;
  }[];
  /** True if some names are known only at run time (`vars[x]`, `hostvars[x]`, `lookup('vars', x)`). */
  readonly computed: boolean;
  /** True if the value depends on files, environment, commands or the clock of the controller. */
  readonly lookups: boolean;
  /** True if the value may be another one a moment later: it reads the clock, a server or what a command prints. */
  readonly passing: boolean;
}

/**
 * A value whose parts can still be templates. Each part is evaluated separately, so an undefined part does not affect
 * the others.
 *
 * Its methods must pass the outcomes of `evaluateTemplate` through `valueOf` (evaluate.ts). A failure or pending
 * request then reaches the evaluation that reads the value, and `default` can replace an undefined one.
 */
export interface Deferred {
  readonly kind: 'deferred';
  /** Evaluates the whole value with all its parts. */
  readonly force: () => Value;
  /**
   * Returns one part without evaluating the others, or `undefined` if it does not exist. The parts of a list have the
   * keys `0n` up to its end.
   */
  readonly part: (key: Value) => Value | Deferred | undefined;
  /** Returns the keys of a mapping, or `undefined` for any other value. */
  readonly keys: () => readonly Value[] | undefined;
  /** Returns the whole value if reading any part would evaluate all of it anyway, and otherwise `undefined`. */
  readonly atOnce?: () => Value | undefined;
  /** Returns the encrypted form if this is a `!vault` value, which `to_yaml` writes instead of its text. */
  readonly ciphertext?: () => string | undefined;
  /** True if the value is known to be a mapping without evaluating anything. */
  readonly isMapping?: true;
  readonly versions?: Versions;
}

/** Tells whether a value with very many parts, such as `hostvars`, has changed, without reading these parts again. */
export interface Versions {
  /** Returns the variables behind the parts read so far; undefined if one used a lookup, the time or a random number. */
  readonly namesRead: () => readonly string[] | undefined;
  /** Returns a list whose items stay identical only while these variables keep their values. Counts them as read. */
  readonly of: (names: readonly string[]) => readonly unknown[];
}

export function isDeferred(value: Value | Deferred | undefined): value is Deferred {
  return typeof value === 'object' && value !== null && 'kind' in value;
}

/** A question that only the controller can answer. The engine answers it and repeats the evaluation. */
export type Request =
  | { readonly kind: 'env'; readonly name: string }
  /**
   * `search` is the folder for this sort of file, which is searched before its parent. If absent, the path is used as
   * it is.
   */
  | { readonly kind: 'file'; readonly path: string; readonly search?: 'files' | 'templates' | 'vars' }
  | { readonly kind: 'glob'; readonly pattern: string }
  /** Asks for everything below a folder, which is searched like a file. */
  | { readonly kind: 'tree'; readonly path: string }
  /** Asks for the type and identity of a path on the controller. Relative paths start at the working directory. */
  | { readonly kind: 'path'; readonly path: string }
  | { readonly kind: 'pipe'; readonly command: string }
  | ({ readonly kind: 'url' } & UrlRequest)
  | {
      readonly kind: 'template';
      readonly path: string;
      /** The file with the tag that includes the template. */
      readonly includedBy?: string;
      /** Options that differ from those of the module `template`. */
      readonly reading?: { readonly trimBlocks: boolean; readonly delimiters: Partial<Delimiters> };
    }
  /**
   * Reads a password file. If it does not exist, it is created with `initial`, or with random characters from the
   * alphabet.
   */
  | {
      readonly kind: 'password';
      readonly path: string;
      readonly length: number;
      readonly alphabet: string;
      readonly initial?: string;
      /** The length of a salt to keep beside it. Absent if none is needed. */
      readonly saltSize?: number;
    }
  /** Asks for the hosts of the inventory that match a pattern. */
  | { readonly kind: 'hosts'; readonly pattern: string };

/** A GET request of the controller. What is undefined depends on its environment, else on Ansible's defaults. */
export interface UrlRequest {
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly verifyTls: boolean;
  readonly useProxy: boolean;
  readonly username: string | undefined;
  readonly password: string | undefined;
  readonly force: string | undefined;
  readonly timeout: string | undefined;
  readonly agent: string | undefined;
  readonly followRedirects: string | undefined;
  readonly useNetrc: string | undefined;
  readonly unixSocket: string | undefined;
  readonly caPath: string | undefined;
}

export interface ControllerPath {
  /** The absolute path, with symbolic links and ".." resolved as far as it exists. */
  readonly real: string;
  /** True if the path itself is a symbolic link. */
  readonly isLink: boolean;
  /** The file at the end of all links. Absent if it does not exist. */
  readonly target?: {
    readonly type: 'file' | 'directory' | 'other';
    /** Equal for two names of the same file. */
    readonly identity: string;
    readonly isMount: boolean;
  };
}

export type Answer =
  /** The text of a file with its path, or a password with its salt. */
  | { readonly kind: 'text'; readonly text: string; readonly path?: string; readonly salt?: string | undefined }
  | { readonly kind: 'list'; readonly items: readonly string[] }
  | { readonly kind: 'tree'; readonly entries: readonly Mapping[] }
  | { readonly kind: 'path'; readonly path: ControllerPath }
  /** A template file with the variables that only it sees. */
  | { readonly kind: 'template'; readonly template: Template; readonly names: ReadonlyMap<string, Value> }
  | { readonly kind: 'error'; readonly message: string };

/** The variables, answers and other inputs of an evaluation. */
export interface Environment {
  /** Returns the value of a variable, or `undefined` if it is not defined. */
  readonly resolve: (name: string) => Value | Deferred | undefined;
  /** Returns all names, for `vars`, `varnames` and suggestions. */
  readonly names: () => Iterable<string>;
  /** Returns a known answer. If it returns `undefined`, the evaluation ends with `needs`. */
  readonly answer: (request: Request) => Answer | undefined;
  readonly now: () => number;
  readonly random: () => number;
}

export type Outcome =
  | { readonly kind: 'value'; readonly value: Value }
  /** The requests to answer before the evaluation is repeated. */
  | { readonly kind: 'needs'; readonly requests: readonly Request[] }
  | { readonly kind: 'failed'; readonly error: ExprError };

export interface ExprError {
  /**
   * `unknown`: the value exists but is not known yet. Unlike an undefined value, it cannot be replaced by a default.
   */
  readonly reason: 'undefined' | 'unknown' | 'type' | 'value' | 'syntax' | 'fuel' | 'lookup' | 'omit';
  readonly message: string;
  readonly at: Location;
  readonly help?: string;
}

/** Ansible's `omit`. It is recognized by identity, and arguments with this value are left out. */
export const OMIT: Mapping = new Map([['__omit_place_holder__', true]]);

export type Compiled<T> =
  | { readonly ok: true; readonly value: T; readonly warnings: readonly Diagnostic[] }
  | {
      readonly ok: false;
      readonly diagnostics: readonly Diagnostic[];
      /**
       * The parts without errors, so that checks find what else is wrong. Absent if they may mean something else than
       * intended, for example after an error in a `{% %}`, which could have set a variable.
       */
      readonly readable?: T;
    };
