/** A rule on parts of a tree. The first rule that matches a path decides. */
export interface TreeRule {
  /** A regular expression for the path, as text. */
  readonly pattern: string;
  readonly onlyDirectories: boolean;
  readonly keep: boolean;
}

/** Selects the files and folders of a tree to skip without reading them. */
export interface TreeFilter {
  /** Stands before each path when it is compared, such as `conf/`. */
  readonly prefix: string;
  readonly rules: readonly TreeRule[];
}

/** Returns a test for paths to leave out. The caller does not look below a directory that is left out. */
export function leftOutBy({ prefix, rules }: TreeFilter): (path: string, isDirectory: boolean) => boolean {
  const compiled = rules.map((rule) => ({ ...rule, regex: new RegExp(rule.pattern, 'su') }));
  return (path, isDirectory) => {
    const found = compiled.find(
      (rule) => (isDirectory || !rule.onlyDirectories) && rule.regex.test(`${prefix}${path}`.replace(/\/$/, '')),
    );
    return found?.keep === false;
  };
}
