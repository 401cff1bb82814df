import { expect } from 'vitest';

/** Matches a list of texts, each of which contains the part at its position. */
export const saying = (...parts: readonly string[]): unknown => parts.map((part) => expect.stringContaining(part));
