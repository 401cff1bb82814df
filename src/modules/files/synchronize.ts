import { posix } from 'node:path';
import { z } from 'zod';
import type { DataObject } from '../../core/value.ts';
import { file } from '../../host/ask.ts';
import type { Change } from '../../host/change.ts';
import type { FileQuery, Observation } from '../../host/observation.ts';
import { defineModule, type Seen } from '../contract/define.ts';
import type { Inputs, Need } from '../contract/need.ts';
import { bool, choice, int, list, optional, path, required, text, withDefault } from '../contract/params.ts';
import { plan, refuse } from '../contract/plan.ts';
import { leftOutBy, type TreeFilter } from '../contract/tree-filter.ts';
import { mirrorChanges, mirrorQueries, type MirrorSpec } from './synchronize/mirror.ts';
import { type Mirroring, withOptions } from './synchronize/options.ts';
import { planPull, pullQueries, type PullSpec } from './synchronize/pull.ts';

const byArchive = 'as `archive` when left out';
const unused = 'Accepted for compatibility; hlb uses its own connection, and no rsync';

const params = z
  .strictObject({
    src: required(path(), 'File or folder of the controller; with a slash at the end, only the contents of the folder'),
    dest: required(
      path(),
      'Destination on the host; in an existing directory, a file, or a folder without a slash at the end, keeps its name',
    ),
    mode: withDefault(
      choice(['push', 'pull']),
      'push',
      '`pull` mirrors the other way: `src` lies on the host, and `dest` on the controller',
    ),
    archive: withDefault(bool(), true, 'Switches on `recursive`, `links`, `perms`, `times`, `owner` and `group`'),
    recursive: optional(bool(), `Include subfolders; ${byArchive}`),
    links: optional(bool(), `Copy links as links; ${byArchive}`),
    perms: optional(bool(), `Keep permission bits; ${byArchive}`),
    times: optional(bool(), `Keep times of modification; ${byArchive}`),
    owner: optional(bool(), `Keep the owner, by name, if the task runs as root; ${byArchive}`),
    group: optional(bool(), `Keep the group, by name, if the task runs as root; ${byArchive}`),
    copy_links: withDefault(bool(), false, 'Copy the targets of links'),
    dirs: withDefault(bool(), false, 'Without `recursive`: make directories, and leave them empty'),
    delete: withDefault(bool(), false, 'Remove files on the host that are not in the folder, except excluded ones'),
    existing_only: withDefault(bool(), false, 'Only update existing files'),
    checksum: withDefault(bool(), false, 'Accepted for compatibility; contents are always compared'),
    rsync_opts: withDefault(
      list(text()),
      [],
      'Options as for rsync: --exclude, --include, --chmod, --chown, --delete-excluded, --ignore-existing, --mkpath and the switches of `archive`',
    ),
    delay_updates: withDefault(bool(), true, 'Accepted for compatibility; hlb always replaces each file in one step'),
    rsync_path: optional(text(), 'A path of rsync, which is not used; "sudo rsync" is refused for `become: true`'),
    compress: withDefault(bool(), true, unused),
    partial: withDefault(bool(), false, unused),
    rsync_timeout: withDefault(int(), 0, unused),
    dest_port: optional(int(), unused),
    private_key: optional(path(), unused),
    set_remote_user: withDefault(bool(), true, unused),
    ssh_connection_multiplexing: withDefault(bool(), false, unused),
    use_ssh_args: withDefault(bool(), false, unused),
    verify_host: withDefault(bool(), false, unused),
  })
  .superRefine((p, context) => {
    const issue = (field: string, message: string): void =>
      context.addIssue({ code: 'custom', message, path: [field] });
    for (const field of ['src', 'dest'] as const) {
      if (/^[^/]*:/.test(p[field]))
        issue(field, 'Expected a path, found another host; hlb copies to the host of the play');
    }
    if (p.rsync_path !== undefined && !/^(\S*\/)?rsync$/.test(p.rsync_path)) {
      issue('rsync_path', 'hlb runs no rsync on the host; set "become: true" to write as another user');
    }
    const how = mirroringOf(p);
    if (typeof how === 'string') issue('rsync_opts', how);
    else if (how.delete && !how.recursive && !how.dirs) issue('delete', '"delete" needs "recursive"');
  });

type Params = z.output<typeof params>;

function mirroringOf(p: Omit<Params, 'mode'>): Mirroring | string {
  const { archive } = p;
  const made = withOptions(
    {
      recursive: p.recursive ?? archive,
      links: p.links ?? archive,
      perms: p.perms ?? archive,
      times: p.times ?? archive,
      owner: p.owner ?? archive,
      group: p.group ?? archive,
      dirs: p.dirs,
      copyLinks: p.copy_links,
      directoryTimes: true,
      numericIds: false,
      delete: p.delete,
      deleteLeftOut: false,
      existingOnly: p.existing_only,
      newOnly: false,
      makePath: false,
    },
    p.rsync_opts,
  );
  return made.ok ? made.value : made.error;
}

function knownMirroring(p: Params): Mirroring {
  const how = mirroringOf(p);
  // The schema has refused it before.
  if (typeof how === 'string') throw new Error(how);
  return how;
}

/** What is in a folder has paths that begin below it; a folder with its name has paths that begin with the name. */
function filterOf(p: Params): TreeFilter {
  return { prefix: p.src.endsWith('/') ? '' : `${posix.basename(p.src)}/`, rules: knownMirroring(p).rules };
}

function needOf(p: Params): Need & { kind: 'tree' } {
  const filter = filterOf(p);
  return {
    kind: 'tree',
    src: p.src,
    decrypt: false,
    ...(knownMirroring(p).copyLinks ? {} : { followLinks: false }),
    ...(filter.rules.length === 0 ? {} : { leaveOut: filter }),
  };
}

const pullOf = (p: Params): PullSpec => ({ src: p.src, dest: p.dest, how: knownMirroring(p), filter: filterOf(p) });

const directoryOf = (p: Params): string => p.dest.replace(/(.)\/+$/, '$1');
const destQuery = (p: Params): FileQuery => file(directoryOf(p), { follow: true });

/** Returns what to mirror; undefined until it is known whether the destination is a directory. */
function specOf(p: Params, seen: Seen, inputs: Inputs): MirrorSpec | undefined {
  const tree = inputs(needOf(p));
  const shared = { tree, how: knownMirroring(p), filter: filterOf(p) };
  const dest = directoryOf(p);
  const below = posix.join(dest, posix.basename(p.src));
  if (tree.isDirectory) return { ...shared, root: p.src.endsWith('/') ? dest : below, inside: p.src.endsWith('/') };
  const fact = seen.maybe(destQuery(p));
  if (fact === undefined) return undefined;
  const isBelow = p.dest.endsWith('/') || (fact.exists && fact.type === 'directory');
  return { ...shared, root: isBelow ? below : dest, inside: false };
}

/** Returns why nothing is transferred at all. */
function nothingOf(p: Params, { tree, how, filter }: MirrorSpec): string | undefined {
  if (tree.isDirectory && !how.recursive && !how.dirs) return 'a folder is left out without "recursive"';
  const isNamed = !p.src.endsWith('/');
  const isLeftOut = isNamed && leftOutBy({ ...filter, prefix: '' })(posix.basename(p.src), tree.isDirectory);
  return isLeftOut ? 'it is excluded' : undefined;
}

/** Like rsync, makes the last directory of the destination, but none above it. */
function madeFirst(p: Params, { root, how }: MirrorSpec, seen: Seen): readonly Change[] | string {
  const dest = seen(destQuery(p));
  const path = directoryOf(p);
  if (!dest.exists && dest.parentMissing && !how.makePath)
    return `The directory above "${path}" does not exist; make it with the file module, or add --mkpath to "rsync_opts"`;
  if (root === path) return [];
  if (dest.exists) return dest.type === 'directory' ? [] : `Cannot copy into "${path}": it is not a directory`;
  return [{ kind: 'make-directory', path, parents: how.makePath }];
}

export default defineModule({
  name: 'synchronize',
  aliases: ['ansible.posix.synchronize'],
  summary: 'Mirrors a file or folder from the controller to the host or back, like rsync, which it does not need',
  examples: [
    'synchronize:\n  src: site/\n  dest: /var/www/site\n  delete: true\n  rsync_opts:\n    - "--exclude=.git"',
    'synchronize:\n  src: manifests\n  dest: /srv\n  owner: false\n  group: false',
  ],
  params,
  returns: z.object({
    rc: z.int().meta({ description: 'Always 0, since a failed task has no result' }),
    stdout_lines: z
      .array(z.string())
      .meta({ description: 'Paths that were created or updated; removed ones have the prefix "deleting"' }),
  }),
  convergence: (p) => (p.mode === 'pull' ? 'reads' : 'converges'),
  needs: (p) => (p.mode === 'pull' ? [] : [needOf(p)]),
  observe: (p, seen, inputs): readonly Observation[] => {
    if (p.mode === 'pull') return pullQueries(pullOf(p), seen);
    const spec = specOf(p, seen, inputs);
    return [destQuery(p), ...(spec === undefined ? [] : mirrorQueries(spec))];
  },
  plan: (p, seen, inputs, context) => {
    if (p.mode === 'pull') return planPull(pullOf(p), seen, context);
    seen(destQuery(p));
    const spec = specOf(p, seen, inputs);
    if (spec === undefined) throw new Error('The destination was not looked at');
    const nothing = nothingOf(p, spec);
    if (nothing !== undefined) return plan([], { why: nothing });
    const ruled = spec.tree.files.find(({ relative }) => posix.basename(relative) === '.rsync-filter');
    if (ruled !== undefined && p.delay_updates) {
      return refuse(`hlb does not read the rules in "${ruled.relative}"`, {
        help: 'Write each as --exclude=PATTERN in "rsync_opts", and exclude .rsync-filter too',
      });
    }
    const first = madeFirst(p, spec, seen);
    if (typeof first === 'string') return refuse(first);
    const changes = mirrorChanges(spec, seen);
    if (typeof changes === 'string') return refuse(changes);
    const all = [...first, ...changes];
    return plan(all, all.length === 0 ? { why: 'everything on the host is as on the controller' } : {});
  },
  result: (_p, _seen, planned): DataObject => {
    const changes = planned.kind === 'plan' ? planned.changes : [];
    const lines = changes.flatMap((change) => {
      if (!('path' in change)) return [];
      return [change.kind === 'remove' ? `deleting ${change.path}` : change.path];
    });
    return { rc: 0, stdout_lines: [...new Set(lines)] };
  },
  fuses: true,
});
