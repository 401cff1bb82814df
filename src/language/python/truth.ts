const words: ReadonlyMap<string, boolean> = new Map([
  ...['yes', 'on', 'true', 'y', 't', '1'].map((word) => [word, true] as const),
  ...['no', 'off', 'false', 'n', 'f', '0'].map((word) => [word, false] as const),
]);

/** Converts a word like Ansible's `boolean()`. Returns `undefined` if it is neither true nor false. */
export function truthOf(word: string): boolean | undefined {
  return words.get(word.trim().toLowerCase());
}
