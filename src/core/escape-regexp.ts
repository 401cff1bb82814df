/** Escapes text so that it matches only itself, in a `RegExp` or in an extended regular expression of grep. */
export const escapeRegExp = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`);
