import { posix } from 'node:path';
import { z } from 'zod';
import { file, http, user } from '../../host/ask.ts';
import type { Change } from '../../host/change.ts';
import { contentOf, hashOf } from '../../host/content.ts';
import type { FileQuery, HttpQuery, UserFact } from '../../host/observation.ts';
import { bytesOf, textOf } from '../../core/bytes.ts';
import { accountName } from '../lib/account-name.ts';
import { type AuthorizedKey, editKeys, parseKey } from './authorized_key/authorized-keys.ts';
import { writeFile } from '../contract/change.ts';
import { type Context, defineModule, type Plan, type Seen } from '../contract/define.ts';
import { bool, choice, filledText, optional, path, required, text, withDefault } from '../contract/params.ts';
import { plan, planOr, refuse } from '../contract/plan.ts';

const params = z
  .strictObject({
    user: required(accountName(), 'User whose authorized_keys file is changed'),
    key: required(
      filledText('a public key or the URL of one'),
      'Public keys, one per line, or a URL that serves them: http, https, or file for a file on the host',
    ),
    state: withDefault(choice(['present', 'absent']), 'present', 'Whether the keys must exist'),
    path: optional(path(), 'The file; .ssh/authorized_keys in the home of the user when left out'),
    manage_dir: withDefault(
      bool(),
      true,
      'Create the directory of the file, and set its owner and mode; the target of a symlink is not changed',
    ),
    key_options: optional(text(), 'Options in front of each key'),
    comment: optional(text(), 'Comment after each key; by default that of the key'),
    exclusive: withDefault(bool(), false, 'Remove all other keys'),
    follow: withDefault(bool(), false, 'Write through a symlink rather than replace it'),
    validate_certs: withDefault(bool(), true, 'Verify the certificate of the server that `key` names'),
  })
  .superRefine((p, context) => {
    if (/^(https?|file):\/\//.test(p.key)) return;
    for (const line of keyLines(p.key)) {
      if (parseKey(line) === undefined) {
        context.addIssue({ code: 'custom', message: `Invalid key specified: ${line.slice(0, 40)}`, path: ['key'] });
      }
    }
  });

type Params = z.output<typeof params>;

function keyLines(written: string): readonly string[] {
  return written
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'));
}

const isUrl = (p: Params): boolean => /^https?:\/\//.test(p.key);
/** Returns the path if the keys are in a file on the host. */
const sourceOf = (p: Params): string | undefined => /^file:\/\/[^/]*(\/.*)$/.exec(p.key)?.[1];
const urlQuery = (p: Params): HttpQuery => http(p.key, { verifyTls: p.validate_certs });

function filePath(p: Params, fact: UserFact | undefined): string {
  if (p.path !== undefined) return p.path;
  const home = fact?.exists === true ? fact.home : p.user === 'root' ? '/root' : `/home/${p.user}`;
  return posix.join(home, '.ssh', 'authorized_keys');
}

/** Reads through a symlink in any case: the keys behind it must be in the file that replaces it. */
const fileQuery = (at: string): FileQuery => file(at, { follow: true, contentLimit: 4 * 1024 * 1024 });
const folderQuery = (at: string): FileQuery => file(posix.dirname(at));

function writtenKeys(p: Params, seen: Seen): string {
  const source = sourceOf(p);
  if (source === undefined) return isUrl(p) ? textOf(seen(urlQuery(p)).body) : p.key;
  const fact = seen(fileQuery(source));
  return fact.exists && fact.content !== undefined ? textOf(fact.content) : '';
}

function keysOf(p: Params, seen: Seen): readonly AuthorizedKey[] {
  return keyLines(writtenKeys(p, seen))
    .flatMap((line) => parseKey(line) ?? [])
    .map((key) => ({ ...key, options: p.key_options ?? key.options, comment: p.comment ?? key.comment }));
}

function planKeys(p: Params, fact: Extract<UserFact, { exists: true }>, seen: Seen): Plan {
  const at = filePath(p, fact);
  const old = seen(fileQuery(at));
  if (old.exists && old.type === 'directory') return refuse(`Cannot write "${at}": it is a directory`);
  const before = old.exists && old.content !== undefined ? textOf(old.content) : '';
  const after = editKeys(before, { state: p.state, keys: keysOf(p, seen), exclusive: p.exclusive });
  const changes: Change[] = [];
  // A user that check mode only assumes has no number yet.
  const owned = { owner: p.user, group: fact.gid < 0 ? (fact.groups[0] ?? p.user) : String(fact.gid) };
  const folder = seen(folderQuery(at));
  if (after !== before) {
    const path = posix.dirname(at);
    if (!folder.exists) {
      changes.push({ kind: 'make-directory', path, parents: true, ...(p.manage_dir ? { mode: 0o700, ...owned } : {}) });
    } else if (
      p.manage_dir &&
      // The user could link ~/.ssh to any directory and would then own it.
      folder.type === 'directory' &&
      (folder.mode !== 0o700 || folder.uid !== fact.uid || folder.gid !== fact.gid)
    ) {
      changes.push({ kind: 'set-attributes', path, recursive: false, follow: false, mode: 0o700, ...owned });
    }
    changes.push(
      writeFile(at, contentOf(bytesOf(after)), {
        mode: 0o600,
        ...owned,
        follow: p.follow,
        guard: old.exists
          ? { kind: 'file-hash', path: at, hash: 'sha256', value: hashOf('sha256', bytesOf(before)) }
          : { kind: 'absent', path: at },
      }),
    );
  }
  return planOr(changes, `the keys are ${p.state} already`);
}

function missing(p: Params, context: Context): Plan {
  const reason = `Failed to lookup user ${p.user}`;
  return context.check ? plan([], { unknown: `${reason}; a task before this one may make it` }) : refuse(reason);
}

export default defineModule({
  name: 'authorized_key',
  aliases: ['ansible.posix.authorized_key'],
  summary: 'Adds or removes the public SSH keys with which a user can log in',
  examples: ["authorized_key:\n  user: deploy\n  key: \"{{ lookup('file', 'keys/deploy.pub') }}\"\n  exclusive: true"],
  params,
  returns: z.object({
    user: z.string().meta({ description: 'User whose authorized_keys file is changed' }),
    key: z.string().meta({ description: 'The keys that were given' }),
    keyfile: z.string().optional().meta({ description: 'Path of the file' }),
    exclusive: z.boolean().meta({ description: 'Whether other keys were removed' }),
    state: z.string().meta({
      description: 'With `path`, the state of that file afterwards, "file" or "absent"; otherwise the requested state',
    }),
    path: z.string().nullable().meta({ description: 'The file that was asked for' }),
    key_options: z.string().nullable().meta({ description: 'Options that were asked for' }),
    comment: z.string().nullable().meta({ description: 'The comment that was asked for' }),
    manage_dir: z.boolean().meta({ description: 'Whether the module also managed the directory of the file' }),
    follow: z.boolean().meta({ description: 'Whether symlinks were followed' }),
    validate_certs: z.boolean().meta({ description: 'Whether certificates were verified' }),
  }),
  convergence: () => 'converges',
  observe: (p, seen) => {
    const at = filePath(p, seen.maybe(user(p.user)));
    const source = sourceOf(p);
    return [
      user(p.user),
      fileQuery(at),
      folderQuery(at),
      ...(isUrl(p) ? [urlQuery(p)] : []),
      ...(source === undefined ? [] : [fileQuery(source)]),
    ];
  },
  plan: (p, seen, _inputs, context) => {
    const fact = seen(user(p.user));
    if (!fact.exists) return missing(p, context);
    if (isUrl(p) && seen(urlQuery(p)).status !== 200) return refuse(`Cannot fetch the keys at ${p.key}`);
    const source = sourceOf(p);
    if (source !== undefined && !seen(fileQuery(source)).exists)
      return refuse(`Path to a key file not found: ${source}`);
    if (keysOf(p, seen).length === 0 && !p.exclusive) return refuse('Invalid key specified: there is none');
    return planKeys(p, fact, seen);
  },
  result: (p, seen, _plan, _done, _inputs, { check }) => {
    const at = filePath(p, seen.maybe(user(p.user)));
    const before = seen.maybe(fileQuery(at));
    const isThere = before?.exists === true || (p.state === 'present' && !check);
    return {
      user: p.user,
      key: p.key,
      keyfile: at,
      exclusive: p.exclusive,
      // If `path` is given, Ansible returns the type of the file as `state`.
      state: p.path === undefined ? p.state : isThere ? 'file' : 'absent',
      path: p.path ?? null,
      key_options: p.key_options ?? null,
      comment: p.comment ?? null,
      manage_dir: p.manage_dir,
      follow: p.follow,
      validate_certs: p.validate_certs,
    };
  },
  fuses: true,
});
