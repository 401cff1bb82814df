import { posix } from 'node:path';
import { z } from 'zod';
import type { JsonObject } from '../../core/value.ts';
import { command, file, identity, user } from '../../host/ask.ts';
import type { CommandFact, CommandQuery, FileQuery, Observation } from '../../host/observation.ts';
import { defineModule, type Seen } from '../contract/define.ts';
import { bool, choice, path, required, withDefault } from '../contract/params.ts';
import { plan } from '../contract/plan.ts';
import type { PresentFile } from '../lib/attributes.ts';
import { statFields } from '../lib/stat-fields.ts';
import { statReturns } from '../lib/stat-returns.ts';

const params = z.strictObject({
  path: required(path(), 'Path on the host', { aliases: ['dest', 'name'] }),
  follow: withDefault(bool(), false, 'Report the target of a symlink instead of the link'),
  get_checksum: withDefault(bool(), true, 'Hash the content of a regular file'),
  checksum_algorithm: withDefault(choice(['sha1', 'md5', 'sha256', 'sha512']), 'sha1', 'How to hash it', {
    aliases: ['checksum', 'checksum_algo'],
  }),
  get_mime: withDefault(
    bool(),
    false,
    'Ask the `file` program for `mimetype` and `charset`. Ansible does so by default; it starts one process per file',
    { aliases: ['mime', 'mime_type', 'mime-type'] },
  ),
  get_attributes: withDefault(
    bool(),
    false,
    'Ask `lsattr` for `attr_flags`. Ansible does so by default; it starts one process per file',
    { aliases: ['attr', 'attributes'] },
  ),
});

type Params = z.output<typeof params>;

function queryOf(p: Params): FileQuery {
  // As everywhere on a host, "link/" is the directory that the link leads to.
  const follow = p.follow || p.path.endsWith('/');
  return file(p.path, { follow, hashes: p.get_checksum ? [p.checksum_algorithm] : [], exact: true });
}

/**
 * Many hosts lack the program `file`, and many file systems have no flags. Ansible then returns "unknown" and no flags.
 */
const mimeQuery = (p: Params): CommandQuery =>
  command(['file', ...(p.follow ? ['-L'] : ['-h']), '--brief', '--mime-type', '--mime-encoding', p.path], {
    answers: 'any',
  });
const flagsQuery = (p: Params): CommandQuery => command(['lsattr', '-d', p.path], { answers: 'any' });

function statOf(p: Params, fact: PresentFile, seen: Seen): JsonObject {
  const { target } = fact;
  const followed = seen(targetQuery(p));
  const place = followed.exists ? followed.place : undefined;
  const checksum = fact.hashes[p.checksum_algorithm];
  return {
    exists: true,
    path: p.path,
    ...statFields(fact),
    ...accessOf(p, seen),
    ...(target === undefined
      ? {}
      : { lnk_target: target, lnk_source: place ?? posix.resolve(posix.dirname(p.path), target) }),
    ...(checksum === undefined ? {} : { checksum }),
  };
}

/** Permissions are those of a symlink's target. */
const targetQuery = (p: Params): FileQuery => file(p.path, { follow: true });

/** The groups of the user matter only if it is not root. */
function othersQuery(seen: Seen): readonly Observation[] {
  const self = seen.maybe(identity());
  return self === undefined || self.uid === 0 ? [] : [user(self.owner)];
}

/** Returns what the user may do with the path, according to its permission bits. */
function accessOf(p: Params, seen: Seen): JsonObject {
  const target = seen(targetQuery(p));
  if (!target.exists) return { readable: false, writeable: false, executable: false };
  const { mode } = target;
  const self = seen(identity());
  if (self.uid === 0) {
    return { readable: true, writeable: true, executable: target.type === 'directory' || (mode & 0o111) !== 0 };
  }
  const account = seen.maybe(user(self.owner));
  const groups = account?.exists === true ? account.groups : [];
  const isOfGroup = self.gid === target.gid || groups.includes(target.group);
  const shift = self.uid === target.uid ? 6 : isOfGroup ? 3 : 0;
  const may = (bit: number): boolean => ((mode >> shift) & bit) !== 0;
  return { readable: may(4), writeable: may(2), executable: may(1) };
}

function mimeFields(fact: CommandFact | undefined): JsonObject {
  if (fact === undefined) return {};
  const [mimetype = 'unknown', charset = 'unknown'] = fact.code === 0 ? fact.stdout.trim().split('; charset=') : [];
  return { mimetype, charset };
}

function flagFields(fact: CommandFact | undefined): JsonObject {
  if (fact === undefined) return {};
  const [flags = ''] = fact.code === 0 ? fact.stdout.trim().split(/\s+/) : [];
  return { attr_flags: flags.replaceAll('-', '') };
}

export default defineModule({
  name: 'stat',
  aliases: ['ansible.builtin.stat', 'ansible.legacy.stat'],
  summary: 'Reports the state of a file on the host',
  examples: ['stat:\n  path: /etc/kubernetes/admin.conf\nregister: admin_conf'],
  params,
  returns: z.object({ stat: statReturns.meta({ description: 'Properties of the file' }) }),
  convergence: () => 'reads',
  observe: (p, seen) => [
    queryOf(p),
    targetQuery(p),
    identity(),
    ...othersQuery(seen),
    ...(p.get_mime ? [mimeQuery(p)] : []),
    ...(p.get_attributes ? [flagsQuery(p)] : []),
  ],
  plan: () => plan([], { why: 'looking changes nothing' }),
  result: (p, seen) => {
    const fact = seen(queryOf(p));
    if (!fact.exists) return { stat: { exists: false } };
    return {
      stat: {
        ...statOf(p, fact, seen),
        ...mimeFields(p.get_mime ? seen(mimeQuery(p)) : undefined),
        ...flagFields(p.get_attributes ? seen(flagsQuery(p)) : undefined),
      },
    };
  },
  fuses: true,
});
