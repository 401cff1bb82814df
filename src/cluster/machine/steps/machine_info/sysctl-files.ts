import { posix } from 'node:path';
import type { Boot } from '../../../model/machine/state.ts';
import { sysctlFile, sysctlValue } from '../../../model/machine/prerequisites.ts';
import { probe } from '../../../../modules/lib/probe.ts';

/** Computes the values that systemd-sysctl, procps, ufw and tuned give to kernel parameters. */

/** A file hides those of the same name in later directories. https://www.freedesktop.org/software/systemd/man/latest/sysctl.d.html */
const directories = ['/etc/sysctl.d', '/run/sysctl.d', '/usr/local/lib/sysctl.d', '/usr/lib/sysctl.d'];
const classic = '/etc/sysctl.conf';
const ufw = { main: '/etc/ufw/ufw.conf', sysctls: '/etc/ufw/sysctl.conf' };
const tuned = { main: '/etc/tuned/tuned-main.conf', active: '/etc/tuned/active_profile' };
const profiles = ['/etc/tuned/profiles', '/etc/tuned', '/usr/lib/tuned/profiles', '/usr/lib/tuned'];

const places = [...directories, classic, ufw.main, ufw.sysctls, '/etc/tuned', '/usr/lib/tuned'];
const named = ['(', '-name', '*.conf', '-o', '-name', 'active_profile', ')'];
const printLines = ['-exec', 'grep', '-sH', '^[[:space:]]*[^#;[:space:]]', '{}', '+'];

/** Prints the path of each file, since an empty one hides others too, and then its lines as PATH:LINE. */
export const sysctlFilesQuery = probe('find', ...places, ...named, '-print', ...printLines);

type Files = ReadonlyMap<string, readonly string[]>;

function filesOf(output: string): Files {
  const files = new Map<string, string[]>();
  for (const [, path = '', line = ''] of output.matchAll(/^(\/[^:\n]+)(?::(.*))?$/gm)) {
    files.set(path, [...(files.get(path) ?? []), line.trim()]);
  }
  return files;
}

/** In a name that begins with slashes, dots and slashes have changed places. */
function dotted(name: string): string {
  const plain = name.replace(/^\//, '');
  return /^[^.]*\//.test(plain) ? plain.replace(/[./]/g, (one) => (one === '.' ? '/' : '.')) : plain;
}

function valueIn(files: Files, path: string, name: string): string | undefined {
  const pairs = (files.get(path) ?? []).map((line) => /^-?\s*([^=]+?)\s*=\s*(.*)$/.exec(line) ?? []);
  return pairs.findLast(([, key]) => key !== undefined && dotted(key) === dotted(name))?.[2];
}

/** Returns the files of these directories in the order in which they are applied, including hlb's own. */
function inOrder(files: Files, from: readonly string[]): readonly string[] {
  const byName = new Map<string, string>();
  for (const directory of from.toReversed()) {
    for (const path of [...files.keys(), sysctlFile]) {
      if (posix.dirname(path) === directory) byName.set(posix.basename(path), path);
    }
  }
  return [...byName].sort(([one], [other]) => (one < other ? -1 : 1)).map(([, path]) => path);
}

/** Returns the files of tuned's profiles, each after those that it includes. */
function profileFiles(files: Files, names: string, including: readonly string[] = []): readonly string[] {
  return names.split(/[\s,;]+/).flatMap((name) => {
    const places = profiles.map((directory) => `${directory}/${name}/tuned.conf`);
    const path = places.find((one) => files.has(one) && !including.includes(one));
    if (path === undefined) return [];
    return [...profileFiles(files, valueIn(files, path, 'include') ?? '', [...including, path]), path];
  });
}

/** After its profile, tuned applies the administrator's files again, unless `reapply_sysctl` is off. */
function tunedFiles(files: Files): readonly string[] {
  const own = profileFiles(files, files.get(tuned.active)?.join(' ') ?? '');
  if (own.length === 0 || sysctlValue(valueIn(files, tuned.main, 'reapply_sysctl') ?? '1') === '0') return own;
  return [...own, ...inOrder(files, ['/run/sysctl.d', '/etc/sysctl.d']), classic];
}

/** `output` is that of `sysctlFilesQuery`. Patterns such as `net.*.forwarding` never win against hlb's explicit names. */
export function otherValues(
  output: string,
  wanted: Readonly<Record<string, string>>,
  hasTuned: boolean,
): Boot['other_values'] {
  const files = filesOf(output);
  const ofSystemd = inOrder(files, directories);
  const programs = [
    ['tuned', hasTuned ? tunedFiles(files) : []],
    ['systemd-sysctl', ofSystemd],
    ['procps', [...ofSystemd, classic]],
    ['ufw', /^["']?yes/i.test(valueIn(files, ufw.main, 'ENABLED') ?? '') ? [ufw.sysctls] : []],
  ] as const;
  const found = Object.entries(wanted).flatMap(([name, own]) =>
    programs.flatMap(([program, paths]) => {
      const path = paths.findLast((one) => one === sysctlFile || valueIn(files, one, name) !== undefined);
      if (path === undefined || path === sysctlFile) return [];
      const value = sysctlValue(valueIn(files, path, name) ?? '');
      return value === sysctlValue(own) ? [] : [{ program, path, name, value }];
    }),
  );
  return found.filter((one, at) => found.findIndex(({ path, name }) => path === one.path && name === one.name) === at);
}
