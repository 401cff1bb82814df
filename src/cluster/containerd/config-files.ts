import { posix } from 'node:path';
import type { TomlValue } from 'smol-toml';
import { ok, type Result } from '../../core/result.ts';
import { isOlder } from '../model/versions.ts';
import { keysAt, type Path, parseToml, type Table, textsOf, valueAt, withValue } from './toml.ts';

// Which file and which section hold a key of the CRI plugin depends on the version of containerd, and on that of each file.
// https://github.com/containerd/containerd/blob/main/docs/cri/config.md

export interface ConfigFile {
  readonly path: string;
  readonly table: Table;
}

/** The files in the order in which the containerd of this version loads them. The first is the main file. */
export interface Config {
  readonly version: string;
  readonly files: readonly ConfigFile[];
}

/** Returns the texts of the files that match a pattern, by path. */
export type ReadFiles = (pattern: string) => ReadonlyMap<string, string>;

/** Follows `imports` as containerd does: breadth first, and each file once. A main file that is missing is empty. */
export function loadConfig(main: string, version: string, read: ReadFiles): Result<Config, string> {
  const files: ConfigFile[] = [];
  const pending = new Map([[main, read(main).get(main) ?? '']]);
  // The iteration of a Map includes the entries that are added meanwhile.
  for (const [path, text] of pending) {
    const table = parseToml(path, text);
    if (!table.ok) return table;
    files.push({ path, table: table.value });
    for (const pattern of textsOf(table.value['imports'])) {
      // 1.6 expands a relative pattern in its working directory.
      const base = pattern.includes('*') && isOlder(version, '1.7.0') ? '/' : posix.dirname(path);
      for (const [found, content] of read(posix.resolve(base, pattern))) pending.set(found, content);
    }
  }
  return ok({ version, files });
}

export const isFirstSeries = (version: string): boolean => isOlder(version, '2.0.0');

/** The highest `version` of a file that this containerd reads. */
export const newestFormat = (version: string): number => {
  if (isFirstSeries(version)) return 2;
  return isOlder(version, '2.3.0') ? 3 : 4;
};

/** 0 if the file names no version. */
export const formatOf = ({ table }: ConfigFile): number =>
  typeof table['version'] === 'bigint' ? Number(table['version']) : 0;

const lastFormat = ({ files }: Config): number => files.map(formatOf).findLast((format) => format > 0) ?? 1;

export const criNames = [
  'cri',
  'io.containerd.grpc.v1.cri',
  'io.containerd.cri.v1.runtime',
  'io.containerd.cri.v1.images',
];

/** Whether a file names plugins as version 1 does, such as `cri`. */
const hasShortNames = ({ table }: ConfigFile): boolean =>
  [...keysAt(table, ['plugins']), ...textsOf(table['disabled_plugins']), ...textsOf(table['required_plugins'])].some(
    (name) => !name.includes('.'),
  );

/** Gives the main file a version if it has none and needs none of version 1, as the file of Docker's package. */
export function withFormat(config: Config): Config {
  const [main, ...imported] = config.files;
  if (main === undefined || formatOf(main) > 0 || hasShortNames(main)) return config;
  if (isFirstSeries(config.version) && imported.some(hasShortNames)) return config;
  const sections = keysAt(main.table, ['plugins']);
  const isOld = sections.length > 0 && !sections.some((name) => name.startsWith('io.containerd.cri.v1.'));
  const format = isFirstSeries(config.version) || isOld ? 2 : Math.max(3, ...imported.map(formatOf));
  return { ...config, files: [{ ...main, table: { version: BigInt(format), ...main.table } }, ...imported] };
}

/** A key of the CRI plugin, by its path in version 2. */
export type Key = Path;

function pathIn(config: Config, file: ConfigFile, key: Key): Path {
  const isLongNamed = formatOf(file) === 0 && !hasShortNames(file);
  const format = isFirstSeries(config.version) || isLongNamed ? lastFormat(config) : formatOf(file);
  if (format < 3) return ['plugins', format < 2 ? 'cri' : 'io.containerd.grpc.v1.cri', ...key];
  if (key[0] === 'sandbox_image') return ['plugins', 'io.containerd.cri.v1.images', 'pinned_images', 'sandbox'];
  return ['plugins', `io.containerd.cri.v1.${key[0] === 'registry' ? 'images' : 'runtime'}`, ...key];
}

/** The files whose keys take effect. The first one gets the keys that none of them has. */
function effectiveFiles(config: Config): readonly ConfigFile[] {
  const { version, files } = config;
  // In 1.x an import replaces the whole section of a plugin: https://github.com/containerd/containerd/issues/5837
  if (isFirstSeries(version)) {
    const last = files.findLast((file) => valueAt(file.table, pathIn(config, file, [])) !== undefined);
    return last === undefined ? files.slice(0, 1) : [last];
  }
  // Before 2.2, the merged files are converted as a whole, and only if the last one is old.
  const skipsOld = isOlder(version, '2.2.0') && lastFormat(config) >= 3;
  return skipsOld ? files.filter((file) => formatOf(file) !== 2) : files;
}

const isSet = (value: TomlValue | undefined): boolean =>
  value !== undefined && value !== '' && !(Array.isArray(value) && value.length === 0);

/** The files that have a key, in the order in which they are loaded. */
export const filesWith = (config: Config, key: Key): readonly ConfigFile[] =>
  effectiveFiles(config).filter((file) => valueAt(file.table, pathIn(config, file, key)) !== undefined);

/** Returns the value that takes effect. An empty text or list counts as none. */
export const valueOf = (config: Config, key: Key): TomlValue | undefined =>
  effectiveFiles(config)
    .map((file) => valueAt(file.table, pathIn(config, file, key)))
    .findLast(isSet);

export const keysOf = (config: Config, key: Key): readonly string[] => [
  ...new Set(effectiveFiles(config).flatMap((file) => keysAt(file.table, pathIn(config, file, key)))),
];

/** Sets a key in every file that has it, so that the order of merging does not matter; or removes it. */
export function withKey(config: Config, key: Key, value: TomlValue | undefined): Config {
  const having = filesWith(config, key);
  const targets = having.length > 0 || value === undefined ? having : effectiveFiles(config).slice(0, 1);
  const files = config.files.map((file) =>
    targets.includes(file) ? { ...file, table: withValue(file.table, pathIn(config, file, key), value) } : file,
  );
  return { ...config, files };
}
