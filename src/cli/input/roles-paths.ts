import { dirname, join, normalize } from 'node:path';
import { withHome } from '../../core/with-home.ts';
import type { Files } from '../../core/project-files.ts';
import { readIni } from '../../language/python/ini.ts';

/** The input of the search for roles and collections. */
export interface RolesPlace {
  /** The folder that may contain an ansible.cfg; absolute or relative to the working directory. */
  readonly folder: string;
  readonly home: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly readFile: Files['readFile'];
}

/**
 * Returns the folders to search for roles after `roles/` beside the playbook: `ANSIBLE_ROLES_PATH`, else `roles_path`
 * in the ansible.cfg that Ansible would read, else Ansible's defaults. src/cli/settings/ reads the other settings of
 * ansible.cfg that hlb supports.
 */
export function rolesPaths(place: RolesPlace): readonly string[] {
  return (
    pathsOf(place, ['ANSIBLE_ROLES_PATH'], ['roles_path']) ?? [
      join(place.home, '.ansible/roles'),
      '/usr/share/ansible/roles',
      '/etc/ansible/roles',
    ]
  );
}

/** Returns the folders from an environment variable or a setting; undefined if neither is set. */
function pathsOf(
  { folder, home, env, readFile }: RolesPlace,
  variables: readonly string[],
  settings: readonly string[],
): readonly string[] | undefined {
  const expand = (path: string, from: string): string => {
    const full = path
      .replace(
        /\$\{(\w+)\}|\$(\w+)/g,
        (_, braced: string | undefined, plain: string | undefined) => env[braced ?? plain ?? ''] ?? '',
      )
      .replace(/\{\{\s*CWD\s*\}\}/g, '.');
    const placed = withHome(home, full);
    return normalize(placed.startsWith('/') ? placed : join(from, placed));
  };
  const split = (paths: string, from: string): readonly string[] =>
    paths.split(':').flatMap((path) => (path.trim() === '' ? [] : [expand(path.trim(), from)]));
  const given = variables.map((name) => env[name]).find((value) => value !== undefined && value !== '');
  if (given !== undefined) return split(given, '.');
  const config = ansibleConfig({ folder, home, env, readFile });
  if (config === undefined) return undefined;
  const [configured] = settings.flatMap((name) => ansibleSetting(config.text, 'defaults', name) ?? []);
  return configured === undefined ? undefined : split(configured, dirname(config.path));
}

/** Returns the folders to search for collections after `collections/` beside the playbook, in the same way. */
export function collectionsPaths(place: RolesPlace): readonly string[] {
  return (
    pathsOf(
      place,
      ['ANSIBLE_COLLECTIONS_PATH', 'ANSIBLE_COLLECTIONS_PATHS'],
      ['collections_path', 'collections_paths'],
    ) ?? [join(place.home, '.ansible/collections'), '/usr/share/ansible/collections']
  );
}

/** Returns the folders to search for a kind of plugin after those beside playbooks and in roles, in the same way. */
export function pluginPaths(place: RolesPlace, kind: string, setting: string): readonly string[] {
  return (
    pathsOf(place, [`ANSIBLE_${setting.toUpperCase()}`], [setting]) ?? [
      join(place.home, '.ansible/plugins', kind),
      join('/usr/share/ansible/plugins', kind),
    ]
  );
}

/**
 * Returns the first ansible.cfg that exists, in Ansible's order:
 * https://docs.ansible.com/ansible/latest/reference_appendices/config.html
 */
export function ansibleConfig({
  folder,
  home,
  env,
  readFile,
}: RolesPlace): { readonly path: string; readonly text: string } | undefined {
  for (const path of [
    env['ANSIBLE_CONFIG'],
    join(folder, 'ansible.cfg'),
    join(home, '.ansible.cfg'),
    '/etc/ansible/ansible.cfg',
  ]) {
    const text = path === undefined ? undefined : readFile(path);
    if (path !== undefined && text !== undefined) return { path, text };
  }
  return undefined;
}

/** Reads a setting of an ansible.cfg, without comments and quotes. Indented lines continue a value. */
export function ansibleSetting(
  config: string,
  section: 'defaults' | 'privilege_escalation',
  name: string,
): string | undefined {
  return readIni(config, { keepsCase: false, properties: false })
    .get(section)
    ?.get(name)
    ?.replace(/(^|\s+)[;#].*|\n/g, '')
    .replace(/^(["'])(.*)\1$/, '$2');
}
