import type { Body, Span } from './ast.ts';
import type { Cursor } from './cursor.ts';

/** The functions of the template parser that the parsers of tags use. */
export interface TagContext {
  readonly at: Cursor;
  /** Reads the rest of the tag and its closing delimiter. Reports an error and returns `fallback` if it is invalid. */
  readonly head: <T>(read: () => T, fallback: T) => T;
  readonly body: (name: string, ends: readonly string[], begun: Span) => { readonly body: Body; readonly end: string };
}
