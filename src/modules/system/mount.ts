import { z } from 'zod';
import { file, mounts } from '../../host/ask.ts';
import type { Change } from '../../host/change.ts';
import { contentOf } from '../../host/content.ts';
import { run } from '../contract/change.ts';
import { type Context, defineModule, type Plan, type Seen } from '../contract/define.ts';
import { bool, choice, optional, path, required, text, withDefault } from '../contract/params.ts';
import { plan, planOr, refuse } from '../contract/plan.ts';
import { type Edited, type EditSpec, editQuery, planEdit } from '../lib/edit-file.ts';
import { backupFields } from '../lib/put-file.ts';
import { type FstabEntry, withEntry, withoutEntry } from './mount/fstab.ts';

const params = z
  .strictObject({
    path: required(path(), 'Mount point', { aliases: ['name'] }),
    state: required(
      choice(['absent', 'absent_from_fstab', 'mounted', 'present', 'unmounted', 'remounted', 'ephemeral']),
      'mounted: now and in fstab; present: only in fstab; unmounted: not now; absent: neither, and the directory is removed; ephemeral: now, but not in fstab; remounted: mounted again',
    ),
    src: optional(text(), 'Device or other source'),
    fstype: optional(text(), 'Type of the file system'),
    opts: optional(text(), 'Options; "defaults" when left out'),
    dump: withDefault(text(), '0', 'Whether dump includes it'),
    passno: withDefault(text(), '0', 'Order in which fsck checks it'),
    boot: withDefault(bool(), true, 'Mount it at boot; off adds the option noauto'),
    fstab: withDefault(path(), '/etc/fstab', 'The file'),
    backup: withDefault(bool(), false, 'Keep the old file beside the new one'),
  })
  .superRefine((p, context) => {
    const needsSource = p.state === 'mounted' || p.state === 'present' || p.state === 'ephemeral';
    for (const field of ['src', 'fstype'] as const) {
      if (needsSource && p[field] === undefined) {
        context.addIssue({ code: 'custom', message: `"${field}" is required with state "${p.state}"`, path: [field] });
      }
    }
  });

type Params = z.output<typeof params>;

function entryOf(p: Params): FstabEntry {
  const asked = p.opts ?? 'defaults';
  const opts = p.boot || asked.split(',').includes('noauto') ? asked : `${asked},noauto`;
  return { src: p.src ?? '', path: p.path, fstype: p.fstype ?? '', opts, dump: p.dump, passno: p.passno };
}

function specOf(p: Params): EditSpec {
  const attributes = { mode: undefined, owner: undefined, group: undefined };
  return { path: p.fstab, attributes, backup: p.backup, validate: undefined, create: true };
}

function edited(p: Params, old: string): Edited {
  const isKept = p.state === 'mounted' || p.state === 'present';
  const text = isKept ? withEntry(old, entryOf(p)) : withoutEntry(old, p.path, p.src);
  return { text, msg: text === old ? '' : 'changed' };
}

/** Returns the option for a table other than /etc/fstab. */
const tableWords = (p: Params): readonly string[] => (p.fstab === '/etc/fstab' ? [] : ['-T', p.fstab]);

const touchesTable = (p: Params): boolean => ['mounted', 'present', 'absent', 'absent_from_fstab'].includes(p.state);

function mountWords(p: Params): readonly string[] {
  const { src, fstype, opts } = entryOf(p);
  if (p.state !== 'ephemeral') return ['mount', ...tableWords(p), p.path];
  return ['mount', '-t', fstype, '-o', opts, src, p.path];
}

/** Returns the remount command. With default options, mount uses those of the table. */
function remountWords(p: Params): readonly string[] {
  const opts = entryOf(p).opts;
  const asked = p.state === 'remounted' && opts === 'defaults' ? 'remount' : `remount,${opts}`;
  return ['mount', ...tableWords(p), '-o', asked, p.path];
}

/** Returns the topmost mount at the path. The kernel lists mount points by their resolved paths. */
function mountedAt(p: Params, seen: Seen): { readonly source: string } | undefined {
  const { mounts: mounted, place } = seen(mounts(p.path));
  const at = (place ?? p.path).replace(/(.)\/+$/, '$1');
  return mounted.findLast((one) => one.target === at);
}

/** Restores the table if mounting fails, because an invalid entry would stop the next boot. */
function orBack(p: Params, seen: Seen, tableChanges: boolean, words: readonly string[]): Change {
  const mounting = run(words, { touches: ['mounts', `file:${p.path}`] });
  const hasDirectory = seen(file(p.path, { follow: true })).exists;
  const undo: readonly Change[] = [
    ...(tableChanges ? [oldTable(p.fstab, seen)] : []),
    ...(hasDirectory ? [] : [run(['rmdir', '--', p.path], { touches: [`file:${p.path}`] })]),
  ];
  if (undo.length === 0) return mounting;
  return { kind: 'transaction', summary: words.join(' '), do: [mounting], verify: [], undo };
}

function oldTable(path: string, seen: Seen): Change {
  const fact = seen(editQuery(path));
  // As in Ansible, an empty table stays if there was none before.
  const content = (fact.exists ? fact.content : undefined) ?? new Uint8Array();
  return { kind: 'write-file', path, content: contentOf(content), backup: false, follow: true };
}

function mountChanges(p: Params, seen: Seen, tableChanges: boolean): readonly Change[] | string {
  const current = mountedAt(p, seen);
  const touches = ['mounts', `file:${p.path}`];
  const directory: readonly Change[] = seen(file(p.path, { follow: true })).exists
    ? []
    : [{ kind: 'make-directory', path: p.path, parents: true }];
  switch (p.state) {
    case 'mounted':
      if (current === undefined) return [...directory, orBack(p, seen, tableChanges, mountWords(p))];
      return tableChanges ? [orBack(p, seen, tableChanges, remountWords(p))] : [];
    case 'ephemeral':
      if (current === undefined) return [...directory, orBack(p, seen, false, mountWords(p))];
      if (current.source !== p.src)
        return `Ephemeral mount point is already mounted with a different source: ${current.source}`;
      return [run(['mount', '-o', `remount,${entryOf(p).opts}`, p.path], { touches })];
    case 'remounted':
      return current === undefined ? `"${p.path}" is not mounted` : [run(remountWords(p), { touches })];
    case 'unmounted':
      return current === undefined ? [] : [run(['umount', p.path], { touches })];
    case 'absent':
      // As in Ansible, a mount without an entry in the table is left unchanged.
      return current === undefined || !tableChanges ? [] : [run(['umount', p.path], { touches })];
    case 'present':
    case 'absent_from_fstab':
    default:
      return [];
  }
}

function planMount(p: Params, seen: Seen, context: Context): Plan {
  const table = touchesTable(p) ? planEdit(specOf(p), (old) => edited(p, old), seen, context) : plan([]);
  if (table.kind === 'refuse') return table;
  const mounting = mountChanges(p, seen, table.changes.length > 0);
  if (typeof mounting === 'string') return refuse(mounting);
  const removal: readonly Change[] =
    p.state === 'absent' && table.changes.length > 0 && seen(file(p.path, { follow: true })).exists
      ? [run(['rmdir', '--', p.path], { touches: [`file:${p.path}`] })]
      : [];
  return planOr([...table.changes, ...mounting, ...removal], `the mount is ${p.state} already`);
}

export default defineModule({
  name: 'mount',
  aliases: ['ansible.posix.mount'],
  summary: 'Mounts file systems, now and at boot',
  examples: ['mount:\n  path: /var/lib/etcd\n  src: LABEL=etcd\n  fstype: ext4\n  opts: noatime\n  state: mounted'],
  params,
  returns: z.object({
    name: z.string().meta({ description: 'Mount point' }),
    src: z.string().optional().meta({ description: 'What is mounted' }),
    fstype: z.string().optional().meta({ description: 'Type of the file system' }),
    opts: z.string().optional().meta({ description: 'Options' }),
    dump: z.string().meta({ description: 'Whether dump includes it' }),
    passno: z.string().meta({ description: 'Order in which fsck checks it' }),
    fstab: z.string().meta({ description: 'The file' }),
    boot: z.string().meta({ description: '"yes" or "no"' }),
    backup_file: z.string().optional().meta({ description: 'Path of the backup of the old file' }),
  }),
  convergence: (p) => (p.state === 'remounted' || p.state === 'ephemeral' ? 'always' : 'converges'),
  observe: (p) => [mounts(p.path), file(p.path, { follow: true }), ...(touchesTable(p) ? [editQuery(p.fstab)] : [])],
  plan: (p, seen, _inputs, context) => planMount(p, seen, context),
  result: (p, _seen, _plan, done) => ({
    name: p.path,
    ...(p.src === undefined ? {} : { src: p.src }),
    ...(p.fstype === undefined ? {} : { fstype: p.fstype }),
    opts: entryOf(p).opts,
    dump: p.dump,
    passno: p.passno,
    fstab: p.fstab,
    boot: p.boot ? 'yes' : 'no',
    ...backupFields(done),
    ...(done.some((outcome) => outcome.status === 'failed') && touchesTable(p) ? { changed: false } : {}),
  }),
});
