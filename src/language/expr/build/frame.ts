import type { Location } from '../../../core/source.ts';
import type { Template } from '../api.ts';
import { evaluationErrorOf, type NeedsAnswer } from '../runtime/failure.ts';
import type { Runtime, Val } from '../runtime/value.ts';

/** One scope of a running template. */
export interface Frame {
  readonly rt: Runtime;
  readonly engine: Engine;
  readonly vars: Map<string, Val>;
  readonly parent: Frame | undefined;
  /**
   * Returns a name that no scope of this template has set: a variable, a name of the including template, or a function.
   */
  readonly free: (name: string) => Val | undefined;
  /** Absent if the template has no blocks and extends no other. */
  readonly layout?: Layout;
}

/** The blocks of a running template, together with those of the templates that it extends. */
export interface Layout {
  /** The definitions of each block. That of the template that extends the others comes first. */
  readonly blocks: Map<string, Exec[]>;
  /** The outermost scope of the template that prints at the moment. */
  top: Frame;
  /** Set by `extends`: the template to print instead, and what was printed before the tag. */
  parent: { readonly program: Program; readonly out: readonly Val[]; readonly printed: number } | undefined;
}

/** Functions that only statements need, not filters. */
export interface Engine {
  /** True if values can change in place while the template runs. Printed values are then copied. */
  readonly copies: boolean;
  /** Runs a macro or include one level deeper and enforces the depth limit. */
  readonly nested: <T>(run: () => T) => T;
  /** Returns functions such as `range`, for templates that are imported without context. */
  readonly globals: (name: string) => Val | undefined;
  readonly programOf: (template: Template) => Program;
  /** Records that a statement could not finish because answers are missing. */
  readonly waits: (reason: NeedsAnswer) => void;
  readonly names: () => Iterable<string>;
}

export type Eval = (frame: Frame) => Val;
export type Exec = (frame: Frame, out: Val[]) => void;

/** A compiled template. */
export interface Program {
  /** Prints the template. `extending` has the blocks of a template that extends this one. */
  readonly run: (frame: Frame, out: Val[], extending?: Layout) => void;
  /** The minimum number of line breaks at the end of the result. Ansible keeps those of the source. */
  readonly trailing: number;
  readonly newline: string;
  /** The result, if nothing has to be computed. */
  readonly verbatim?: string;
}

/** Information about the whole text that compiling its parts needs. */
export interface Scope {
  /** Returns a function that computes a location, because most locations are never needed. */
  readonly at: (node: { readonly from: number; readonly to: number }) => () => Location;
  /** Names that a tag of the text sets. All other names are looked up without searching the scopes. */
  readonly assigned: ReadonlySet<string>;
}

export function inner(frame: Frame): Frame {
  return { ...frame, vars: new Map(), parent: frame };
}

/** Adds a location to an error that has none. */
export function located(error: unknown, at: () => Location): unknown {
  const failure = evaluationErrorOf(error);
  if (failure !== undefined) failure.at ??= at();
  return failure ?? error;
}

/** Returns the function with the location added to its errors. */
export function guarded(at: () => Location, run: Eval): Eval {
  return (frame) => {
    try {
      return run(frame);
    } catch (error) {
      throw located(error, at);
    }
  };
}

export function isProgram(body: unknown): body is Program {
  return typeof body === 'object' && body !== null && 'run' in body;
}

export function isEval(body: unknown): body is Eval {
  return typeof body === 'function';
}
