import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import { z } from 'zod';
import { bytesOf, textOf } from '../../core/bytes.ts';
import { command, file } from '../../host/ask.ts';
import type { Attributes, Change, ChangeOutcome } from '../../host/change.ts';
import { contentOf } from '../../host/content.ts';
import type { CommandQuery, FileFact, FileQuery } from '../../host/observation.ts';
import { quote, quoteAll } from '../../host/quote.ts';
import { run, runShell, writeFile } from '../contract/change.ts';
import { defineModule, type Plan, type Seen } from '../contract/define.ts';
import { bool, choice, int, optional, path, required, text, withDefault } from '../contract/params.ts';
import { plan, refuse } from '../contract/plan.ts';
import {
  attributeParams,
  attributesOf,
  differingAttributes,
  identityProblem,
  identityQueries,
  isEmpty,
  newAttributes,
} from '../lib/attributes.ts';
import { setAttributes } from '../lib/put-file.ts';

const defaultSizes = { rsa: 4096, dsa: 1024, ecdsa: 256, ed25519: 256 } as const;

const params = z
  .strictObject({
    path: required(path(), 'File of the private key; the public key is beside it, with the ending `.pub`'),
    state: withDefault(choice(['present', 'absent']), 'present', 'Whether the two files must be there'),
    type: withDefault(choice(['rsa', 'dsa', 'ecdsa', 'ed25519']), 'rsa', 'Algorithm'),
    size: optional(int({ min: 1 }), 'Bits; 4096 for rsa, 1024 for dsa, 256 for ecdsa when left out'),
    comment: optional(text(), 'Comment of the key'),
    passphrase: optional(
      text().refine((given) => given === '', {
        error: 'A passphrase is not supported; run ssh-keygen with the command module',
      }),
      'Accepted if it is empty',
      { secret: true },
    ),
    force: withDefault(bool(), false, 'Always make a new key'),
    regenerate: withDefault(
      choice(['never', 'fail', 'partial_idempotence', 'full_idempotence', 'always']),
      'partial_idempotence',
      'When an existing key is replaced: never; never, and fail if it has another type or size; if it has another type or size; also if it cannot be read; always',
    ),
    ...attributeParams,
  })
  .superRefine((p, context) => {
    const problem = p.size === undefined ? undefined : sizeProblem(p.type, p.size);
    if (problem !== undefined) context.addIssue({ code: 'custom', message: problem, path: ['size'] });
  });

type Params = z.output<typeof params>;

function sizeProblem(type: string, size: number): string | undefined {
  if (type === 'rsa' && size < 1024) return 'Expected at least 1024 bits for rsa';
  if (type === 'dsa' && size !== 1024) return 'Expected 1024 bits for dsa';
  return type === 'ecdsa' && ![256, 384, 521].includes(size) ? 'Expected 256, 384 or 521 bits for ecdsa' : undefined;
}

/** The size of an ed25519 key is fixed, and a requested one is ignored. */
const sizeOf = (p: Params): number => (p.type === 'ed25519' ? undefined : p.size) ?? defaultSizes[p.type];

const privateQuery = (p: Params): FileQuery => file(p.path, { follow: true });
const publicQuery = (p: Params): FileQuery => file(`${p.path}.pub`, { follow: true, contentLimit: 64 * 1024 });

const notInstalled = 127;

/** Asks for the public key that belongs to the private one. */
function matchingQuery(p: Params): CommandQuery {
  return command(['ssh-keygen', '-y', '-P', '', '-f', p.path], {
    answers: [{ code: 0, lines: String.raw`^[a-z]\S+ \S+` }, { code: 1 }, { code: 255 }, { code: notInstalled }],
    about: `file:${posix.dirname(p.path)}`,
  });
}

interface PublicKey {
  /** Such as `ssh-rsa`. */
  readonly algorithm: string;
  readonly data: string;
  readonly comment: string;
}

function parsePublicKey(line: string): PublicKey | undefined {
  const [, algorithm = '', data = '', comment = ''] = /^((?:ssh|ecdsa)-\S+) (\S+)(?: (.*))?$/m.exec(line) ?? [];
  return algorithm === '' ? undefined : { algorithm, data, comment };
}

const written = ({ algorithm, data, comment }: PublicKey): string => `${algorithm} ${data} ${comment}`.trim();

function typeOf({ algorithm }: PublicKey): string {
  if (algorithm === 'ssh-dss') return 'dsa';
  return algorithm.replace(/^ssh-/, '').replace(/^ecdsa-.*$/, 'ecdsa');
}

/** Counts the bits of a key: those of the modulus of rsa, and of the prime of dsa. */
function bitsOf(key: PublicKey): number {
  const [, curve] = /nistp(\d+)$/.exec(key.algorithm) ?? [];
  if (curve !== undefined) return Number(curve);
  if (key.algorithm === 'ssh-ed25519') return defaultSizes.ed25519;
  const fields = fieldsOf(Buffer.from(key.data, 'base64'));
  const number = fields[key.algorithm === 'ssh-rsa' ? 2 : 1] ?? Buffer.alloc(0);
  return number.length === 0 ? 0 : BigInt(`0x${number.toString('hex')}`).toString(2).length;
}

/** Splits the data of a key into its fields, each of which begins with its length (RFC 4253, section 6.6). */
function fieldsOf(data: Buffer): readonly Buffer[] {
  const fields: Buffer[] = [];
  for (let at = 0; at + 4 <= data.length; ) {
    const end = at + 4 + data.readUInt32BE(at);
    fields.push(data.subarray(at + 4, end));
    at = end;
  }
  return fields;
}

/** Returns the key on the host; undefined if there is none, or if it is protected or damaged. */
function currentKey(p: Params, seen: Seen): PublicKey | undefined {
  const found = seen(matchingQuery(p));
  return seen(privateQuery(p)).exists && found.code === 0 ? parsePublicKey(found.stdout) : undefined;
}

/** Makes the key in a directory beside its place, so that an interrupted run leaves the old key. Prints the public key. */
function makeKey(p: Params): Change {
  const bits = p.type === 'ed25519' ? [] : ['-b', String(sizeOf(p))];
  const keygen = quoteAll(['ssh-keygen', '-q', '-t', p.type, ...bits, '-C', p.comment ?? '', '-N', '']);
  const [own, open] = [quote(p.path), quote(`${p.path}.pub`)];
  const script = `umask 022
d=$(mktemp -d ${quote(`${p.path}.XXXXXX`)}) || exit
${keygen} -f "$d/key" && mv -f -- "$d/key" ${own} && mv -f -- "$d/key.pub" ${open}
code=$?
rm -rf -- "$d"
[ $code = 0 ] && cat -- ${open}`;
  return runShell(script, { touches: [`file:${posix.dirname(p.path)}`], summary: `ssh-keygen for ${p.path}` });
}

/** Returns the attributes of a new file: those that are requested, and otherwise those of the file that it replaces. */
function attributesAfter(p: Params, fact: FileFact, fresh: number): Attributes {
  const kept = fact.exists ? { mode: fact.mode, owner: fact.owner, group: fact.group } : {};
  return { ...kept, ...newAttributes(attributesOf(p), fact.exists ? fact.mode : fresh, false) };
}

function restorePublicKey(p: Params, key: PublicKey): Change {
  // This also changes the comment in the private key.
  if (p.comment !== undefined) {
    return run(['ssh-keygen', '-q', '-c', '-P', '', '-C', p.comment, '-f', p.path], {
      touches: [`file:${posix.dirname(p.path)}`],
    });
  }
  return writeFile(`${p.path}.pub`, contentOf(bytesOf(`${written(key)}\n`)), { follow: true });
}

function planKey(p: Params, seen: Seen): Plan {
  const files = [
    { path: p.path, fact: seen(privateQuery(p)), fresh: 0o600 },
    { path: `${p.path}.pub`, fact: seen(publicQuery(p)), fresh: 0o644 },
  ] as const;
  const [own, open] = files;
  if (p.state === 'absent') {
    const there = files.filter(({ fact }) => fact.exists);
    if (there.length === 0) return plan([], { why: 'nothing is there' });
    return plan(there.map(({ path: at }) => ({ kind: 'remove', path: at, recursive: false })));
  }
  if (own.fact.exists && own.fact.type === 'directory')
    return refuse(`${p.path} is a directory. Please specify a path to a file.`);
  if (!own.fact.exists && own.fact.parentMissing)
    return refuse(`The directory ${posix.dirname(p.path)} does not exist or the file is not a directory`);
  if (seen(matchingQuery(p)).code === notInstalled) return refuse('Cannot find the OpenSSH binary in the PATH');
  const problem = identityProblem(attributesOf(p), seen);
  if (problem !== undefined) return refuse(problem);

  const regenerate = p.force ? 'always' : p.regenerate;
  const key = currentKey(p, seen);
  if (own.fact.exists && key === undefined && !['full_idempotence', 'always'].includes(regenerate)) {
    const help = 'To replace it, set "regenerate" to "full_idempotence"';
    return refuse(`Cannot read the key "${p.path}": it is protected with a passphrase or damaged`, { help });
  }
  const fits = key !== undefined && typeOf(key) === p.type && bitsOf(key) === sizeOf(p);
  if (key !== undefined && !fits && regenerate === 'fail') {
    const help = 'To replace it, set "regenerate" to "partial_idempotence"';
    return refuse(`The key "${p.path}" is ${typeOf(key)} with ${bitsOf(key)} bits`, { help });
  }
  if (key === undefined || regenerate === 'always' || (!fits && regenerate !== 'never')) {
    const attributes = files.map(({ path: at, fact, fresh }) => ({ at, wanted: attributesAfter(p, fact, fresh) }));
    const set = attributes.flatMap(({ at, wanted }) => (isEmpty(wanted) ? [] : [setAttributes(at, wanted, true)]));
    return plan([makeKey(p), ...set]);
  }
  const content = open.fact.exists && open.fact.content !== undefined ? textOf(open.fact.content) : '';
  const there = parsePublicKey(content);
  const isRight = there?.data === key.data && (p.comment === undefined || there.comment === p.comment);
  const set = files.flatMap(({ path: at, fact }) => {
    const differing = fact.exists
      ? differingAttributes(attributesOf(p), fact)
      : newAttributes(attributesOf(p), 0o644, false);
    return isEmpty(differing) ? [] : [setAttributes(at, differing, true)];
  });
  return isRight && set.length === 0
    ? plan([], { why: 'the key is as asked' })
    : plan([...(isRight ? [] : [restorePublicKey(p, key)]), ...set]);
}

function keyAfter(p: Params, seen: Seen, done: readonly ChangeOutcome[]): PublicKey | undefined {
  const made = done.flatMap((one) => (one.status === 'done' ? (parsePublicKey(one.stdout) ?? []) : [])).at(-1);
  if (made !== undefined || seen.maybe(matchingQuery(p)) === undefined) return made;
  const key = currentKey(p, seen);
  return key === undefined || p.comment === undefined ? key : { ...key, comment: p.comment };
}

export default defineModule({
  name: 'openssh_keypair',
  aliases: ['community.crypto.openssh_keypair'],
  summary: 'Creates or removes an SSH key pair',
  examples: ['openssh_keypair:\n  path: /etc/ssh/ssh_host_rsa_key\n  type: rsa\n  size: 4096'],
  params,
  returns: z.object({
    size: z.int().meta({ description: 'Bits of the key' }),
    type: z.string().meta({ description: 'Algorithm of the key' }),
    filename: z.string().meta({ description: 'File of the private key' }),
    fingerprint: z.string().optional().meta({ description: 'Fingerprint, such as `SHA256:…`' }),
    public_key: z.string().optional().meta({ description: 'The public key' }),
    comment: z.string().optional().meta({ description: 'Comment of the key' }),
  }),
  convergence: (p) => (p.state === 'present' && (p.force || p.regenerate === 'always') ? 'always' : 'converges'),
  observe: (p) => [privateQuery(p), publicQuery(p), matchingQuery(p), ...identityQueries(attributesOf(p))],
  plan: (p, seen) => planKey(p, seen),
  result: (p, seen, _plan, done) => {
    const key = keyAfter(p, seen, done);
    const common = { size: sizeOf(p), type: p.type, filename: p.path };
    if (key === undefined) return common;
    const hash = createHash('sha256').update(Buffer.from(key.data, 'base64')).digest('base64').replace(/=+$/, '');
    return { ...common, fingerprint: `SHA256:${hash}`, public_key: written(key), comment: key.comment };
  },
  fuses: true,
});
