import { posix } from 'node:path';
import { z } from 'zod';
import { directory, file } from '../../host/ask.ts';
import { moving } from '../../host/apply/write-file.ts';
import type { Content } from '../../host/change.ts';
import { contentOf, hashOf } from '../../host/content.ts';
import type { DirectoryQuery, FileQuery } from '../../host/observation.ts';
import { quote, quoteAll, quotePath } from '../../host/quote.ts';
import { writeFile } from '../contract/change.ts';
import {
  attributeFields,
  attributeParams,
  attributeReturns,
  attributesOf,
  identityQueries,
} from '../lib/attributes.ts';
import { type Context, defineModule, type Plan, type Seen } from '../contract/define.ts';
import { targetQuery, temporaryPath, writtenQuery } from '../lib/destination.ts';
import { withFileFlags } from '../lib/file-flags.ts';
import type { Inputs, Need } from '../contract/need.ts';
import { bool, optional, path, pattern, required, text, withDefault } from '../contract/params.ts';
import { refuse } from '../contract/plan.ts';
import { unescape } from '../../language/python/escapes.ts';
import { regexOf } from '../../language/python/regex.ts';
import {
  backupFields,
  checksumFields,
  type FileSpec,
  fileFields,
  planFile,
  planFilled,
  validateWords,
} from '../lib/put-file.ts';

const params = z.strictObject({
  src: required(path(), 'Directory with the fragments'),
  dest: required(path(), 'File to create from the fragments'),
  remote_src: withDefault(bool(), true, 'The fragments are on the host; off: on the controller'),
  delimiter: optional(text(), 'Text between two fragments; may contain escapes such as \\n'),
  regexp: optional(pattern(), "Python's regular expression that the name of a fragment must match"),
  ignore_hidden: withDefault(bool(), false, 'Leave out names that begin with a dot'),
  backup: withDefault(bool(), false, 'Keep the old file beside the new one'),
  validate: optional(text(), 'Command that must accept the new file before it replaces the old one; %s is its path'),
  ...attributeParams,
});

type Params = z.output<typeof params>;

const needOf = (p: Params): Need & { kind: 'tree' } => ({ kind: 'tree', src: p.src });
const listQuery = (p: Params): DirectoryQuery => directory(p.src, { depth: 1 });
const fragmentQuery = (p: Params, name: string): FileQuery =>
  file(posix.join(p.src, name), { follow: true, contentLimit: 16 * 1024 * 1024 });

function isFragment(p: Params): (name: string) => boolean {
  const regex = regexOf(p.regexp ?? '');
  return (name) => !(p.ignore_hidden && name.startsWith('.')) && regex.search(name) !== undefined;
}

function names(p: Params, seen: Seen): readonly string[] {
  const entries = seen.maybe(listQuery(p))?.entries ?? [];
  const files = entries.filter((entry) => entry.file.type === 'file' || entry.file.type === 'link');
  return files
    .map((entry) => entry.path)
    .filter(isFragment(p))
    .sort();
}

/** In bytes. Larger fragments are put together on the host, where no diff and no prediction is possible. */
const mostInMemory = 4 * 1024 * 1024;

function localFragments(p: Params, inputs: Inputs): readonly Content[] {
  const isTaken = isFragment(p);
  return inputs(needOf(p)).files.flatMap((one) =>
    !one.relative.includes('/') && isTaken(one.relative) ? [one.content] : [],
  );
}

function isLarge(p: Params, seen: Seen, inputs: Inputs): boolean {
  if (!p.remote_src)
    return inputs(needOf(p)).isDirectory && localFragments(p, inputs).some(({ kind }) => kind === 'handle');
  const isTaken = isFragment(p);
  const entries = seen.maybe(listQuery(p))?.entries.filter((entry) => isTaken(entry.path)) ?? [];
  return entries.reduce((sum, entry) => sum + entry.file.size, 0) > mostInMemory;
}

function planOnHost(p: Params, seen: Seen, inputs: Inputs, context: Context): Plan {
  const validate = validateWords(p.validate);
  if (typeof validate === 'string') return refuse(validate);
  const sent = (p.remote_src ? [] : localFragments(p, inputs)).map((content, index) =>
    writeFile(temporaryPath(content.sha256, String(index), context), content, {
      mode: 0o600,
      quiet: true,
      temporary: true,
    }),
  );
  const paths = p.remote_src ? names(p, seen).map((name) => posix.join(p.src, name)) : sent.map((one) => one.path);
  // The first fragment that was sent becomes the file, so that it is written only once.
  const [first] = sent;
  const start =
    first === undefined
      ? 'l='
      : `trap ${quote(`rm -f -- ${quoteAll(paths)}`)} EXIT\n${moving(quotePath(first.path))}\nl=$t`;
  const appended = first === undefined ? paths : paths.slice(1);
  const script = `${start}
for f in ${appended.map(quotePath).join(' ')}; do [ -f "$f" ] || continue
[ ! "$l" ] || { [ "$(tail -c 1 <"$l" | od -An -tx1)" = ' 0a' ] || echo; printf %s ${quote(delimiterOf(p))}; } || drop
cat <"$f" || drop; l=$f
done >>"$t"`;
  const fill = { script, summary: `assemble ${p.src} into ${p.dest}`, backup: p.backup, follow: false };
  const spec = { ...fill, path: p.dest, ...(validate === undefined ? {} : { validate }) };
  const planned = planFilled(spec, attributesOf(p), seen(targetQuery(p.dest, false)), seen, context);
  return planned.kind === 'plan' ? { ...planned, changes: [...sent, ...planned.changes] } : planned;
}

/** Returns the contents of the fragments, or a string with the reason why they cannot be read. */
function fragments(p: Params, seen: Seen, inputs: Inputs): readonly Uint8Array[] | string {
  if (p.remote_src) {
    return names(p, seen).flatMap((name) => {
      const fact = seen(fragmentQuery(p, name));
      return fact.exists && fact.content !== undefined ? [fact.content] : [];
    });
  }
  if (!inputs(needOf(p)).isDirectory) return `Source (${p.src}) is not a directory`;
  return localFragments(p, inputs).flatMap((one) => (one.kind === 'bytes' ? [one.bytes] : []));
}

function delimiterOf(p: Params): string {
  if (p.delimiter === undefined || p.delimiter === '') return '';
  const text = unescape(p.delimiter);
  return text.endsWith('\n') ? text : `${text}\n`;
}

/** Joins the fragments. Adds a line feed to a fragment whose last line has none. */
function assembled(p: Params, parts: readonly Uint8Array[]): Uint8Array {
  const delimiter = Buffer.from(delimiterOf(p));
  const lineEnd = 0x0a;
  const pieces = parts.flatMap((part, index) => {
    const before = parts[index - 1];
    if (before === undefined) return [part];
    return [...(before.at(-1) === lineEnd ? [] : [Buffer.of(lineEnd)]), delimiter, part];
  });
  return Buffer.concat(pieces);
}

function specOf(p: Params, parts: readonly Uint8Array[]): FileSpec {
  const attributes = attributesOf(p);
  const { dest, backup, validate } = p;
  return {
    path: dest,
    content: contentOf(assembled(p, parts)),
    attributes,
    backup,
    validate,
    follow: false,
    force: true,
  };
}

const module = defineModule({
  name: 'assemble',
  aliases: ['ansible.builtin.assemble', 'ansible.legacy.assemble'],
  summary: 'Combines the fragments in a directory into one file',
  examples: ['assemble:\n  src: /etc/haproxy/conf.d\n  dest: /etc/haproxy/haproxy.cfg\n  validate: haproxy -c -f %s'],
  params,
  returns: z.object({
    dest: z.string().meta({ description: 'Path of the file' }),
    src: z.string().meta({ description: 'The directory' }),
    checksum: z.string().optional().meta({ description: 'SHA-1 of the file' }),
    md5sum: z.string().optional().meta({ description: 'MD5 of the file' }),
    backup_file: z.string().optional().meta({ description: 'Path of the backup of the old file' }),
    msg: z.string().optional().meta({ description: '`OK`' }),
    ...attributeReturns,
  }),
  convergence: () => 'converges',
  needs: (p) => (p.remote_src ? [] : [needOf(p)]),
  observe: (p, seen, inputs) => [
    targetQuery(p.dest, false),
    ...identityQueries(p),
    ...(p.remote_src ? [listQuery(p)] : []),
    ...(p.remote_src && !isLarge(p, seen, inputs) ? names(p, seen).map((name) => fragmentQuery(p, name)) : []),
  ],
  plan: (p, seen, inputs, context) => {
    if (p.remote_src && !seen(listQuery(p)).exists) return refuse(`Source (${p.src}) does not exist`);
    if (isLarge(p, seen, inputs)) return planOnHost(p, seen, inputs, context);
    const parts = fragments(p, seen, inputs);
    if (typeof parts === 'string') return refuse(parts);
    return planFile(specOf(p, parts), seen(targetQuery(p.dest, false)), seen, context, undefined);
  },
  result: (p, seen, _plan, done, inputs, context) => {
    if (isLarge(p, seen, inputs)) {
      const written = seen.maybe(writtenQuery(p.dest, context));
      const sums = written?.exists === true ? checksumFields(written.hashes) : {};
      const fields = attributeFields(p, written, seen, { type: 'file' });
      return { dest: p.dest, src: p.src, ...sums, ...fields, ...backupFields(done) };
    }
    const parts = fragments(p, seen, inputs);
    const fact = seen.maybe(targetQuery(p.dest, false));
    if (typeof parts === 'string' || fact === undefined) return { dest: p.dest, src: p.src };
    const bytes = assembled(p, parts);
    return {
      dest: p.dest,
      src: p.src,
      checksum: hashOf('sha1', bytes),
      md5sum: hashOf('md5', bytes),
      ...(p.remote_src ? { msg: 'OK' } : {}),
      ...fileFields(specOf(p, parts), fact, seen),
      ...backupFields(done),
    };
  },
  fuses: true,
});

export default withFileFlags(module);
