const codes = {
  bold: [1, 22],
  dim: [2, 22],
  red: [31, 39],
  green: [32, 39],
  yellow: [33, 39],
  cyan: [36, 39],
} as const;

/** All that a painter adds to a text. */
export const styleSequences = Object.values(codes).flatMap((pair) => pair.map((code) => `\u001b[${code}m`));

/** A text style on a terminal. */
export type Style = keyof typeof codes;

/** Styles a text, or returns it unchanged if colors are off. */
export interface Paint {
  (style: Style, text: string): string;
  /** The output that the text is for; absent if it has no width. */
  readonly page?: Page;
}

/** The properties of an output that `wrapped` needs. */
export interface Page {
  /** Returns the width of a terminal in columns; undefined if the output is not a terminal. */
  readonly columns?: (() => number | undefined) | undefined;
  /** Removes secrets. For text that is redacted as a whole later, when a secret may already be on two lines. */
  readonly redact?: ((text: string) => string) | undefined;
}

/** Creates a painter for one output. The caller decides whether that output shows colors. */
export function painter(color: boolean, page: Page = {}): Paint {
  const paint = (style: Style, text: string): string =>
    color && text !== '' ? `\u001b[${codes[style][0]}m${text}\u001b[${codes[style][1]}m` : text;
  return Object.assign(paint, { page });
}
