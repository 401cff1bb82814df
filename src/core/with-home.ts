/** Replaces the `~` at the beginning of a path, as a shell does. */
export const withHome = (home: string, path: string): string => path.replace(/^~(?=\/|$)/, () => home);
