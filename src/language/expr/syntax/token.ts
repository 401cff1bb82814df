/** A piece of a template. `from` and `to` are offsets in its text. */
export type Token =
  | { readonly type: 'data'; readonly text: string; readonly from: number; readonly to: number }
  | {
      readonly type: 'variable-begin' | 'variable-end' | 'block-begin' | 'block-end' | 'end';
      readonly from: number;
      readonly to: number;
    }
  | { readonly type: 'name' | 'operator'; readonly text: string; readonly from: number; readonly to: number }
  | { readonly type: 'string'; readonly value: string; readonly from: number; readonly to: number }
  | { readonly type: 'integer'; readonly value: bigint; readonly from: number; readonly to: number }
  | { readonly type: 'float'; readonly value: number; readonly from: number; readonly to: number };

/** Options of the lexer. */
export interface LexerOptions {
  /** Removes the line break directly after a block tag. */
  readonly trimBlocks: boolean;
  /** Removes white space before a block tag at the start of a line. */
  readonly lstripBlocks: boolean;
  /** Replaces every line break. */
  readonly newline: string;
  /** Decodes escapes such as `\n` in the strings of `{{ }}`. In other tags they are always decoded. */
  readonly escapes: boolean;
  readonly delimiters: Delimiters;
}

export interface Delimiters {
  readonly variable: readonly [begin: string, end: string];
  readonly block: readonly [begin: string, end: string];
  readonly comment: readonly [begin: string, end: string];
}

export const defaultDelimiters: Delimiters = {
  variable: ['{{', '}}'],
  block: ['{%', '%}'],
  comment: ['{#', '#}'],
};

/** A problem at a location in the text. */
export interface SyntaxProblem {
  readonly code: `expr/${string}`;
  readonly message: string;
  readonly from: number;
  readonly to: number;
  readonly help?: string;
}
