import { z } from 'zod';
import { command } from '../../host/ask.ts';
import type { Change } from '../../host/change.ts';
import { curl, curlOption, gnuWget } from '../../host/curl.ts';
import type { CommandQuery } from '../../host/observation.ts';
import { quote, quoteAll } from '../../host/quote.ts';
import { runShell } from '../contract/change.ts';
import { defineModule, type Seen } from '../contract/define.ts';
import { bool, choice, optional, path, text, withDefault } from '../contract/params.ts';
import { plan, refuse } from '../contract/plan.ts';

const params = z
  .strictObject({
    id: optional(
      text().refine((id) => /^(0x)?[0-9A-Fa-f]{8,40}$/.test(id), {
        error: 'Expected a key id of 8 to 40 hexadecimal digits',
      }),
      'Id or fingerprint of the key',
    ),
    data: optional(text(), 'The armored key'),
    file: optional(path(), 'File on the host with the key'),
    url: optional(text(), 'URL of the key, fetched by the host'),
    keyserver: optional(text(), 'Key server that has the key of this `id`'),
    keyring: optional(path(), 'File in /etc/apt/trusted.gpg.d that stores the key'),
    state: withDefault(choice(['absent', 'present']), 'present', 'Whether apt trusts the key'),
    validate_certs: withDefault(bool(), true, 'Verify the certificate of the server'),
  })
  .superRefine((p, context) => {
    const issue = (message: string, field: string): void =>
      context.addIssue({ code: 'custom', message, path: [field] });
    const sources = [p.data, p.file, p.url, p.keyserver].filter((one) => one !== undefined).length;
    if (sources > 1) issue('Only one of "data", "file", "keyserver" and "url" can be given', 'url');
    if (p.state === 'present' && sources === 0)
      issue('One of "data", "file", "keyserver" and "url" is required', 'url');
    if (p.state === 'absent' && p.id === undefined && sources === 0)
      issue('One of "id", "data", "file" and "url" is required with state "absent"', 'id');
    if (p.keyserver !== undefined && p.id === undefined) issue('"id" is required with "keyserver"', 'id');
  });

type Params = z.output<typeof params>;

const ring = (p: Params): readonly string[] => (p.keyring === undefined ? [] : ['--keyring', p.keyring]);
const listWords = (p: Params): readonly string[] => [
  'apt-key',
  ...ring(p),
  'adv',
  '--batch',
  '--with-colons',
  '--list-public-keys',
];
const listQuery = (p: Params): CommandQuery =>
  command(listWords(p), {
    env: { APT_KEY_DONT_WARN_ON_DANGEROUS_USAGE: '1' },
    // apt-key itself prints the line "Executing: …" before those of gpg.
    answers: [{ code: 0, lines: '^([a-z]{3}:|Executing: )' }, { code: 127 }],
  });

const shortId = (id: string): string => id.replace(/^0x/, '').toUpperCase();

function isTrusted(p: Params, seen: Seen): boolean {
  const { stdout } = seen(listQuery(p));
  const fingerprints = [...stdout.matchAll(/^fpr:(?:[^:]*:){8}([0-9A-F]+):/gm)].map((match) => match[1] ?? '');
  return fingerprints.some((one) => one.endsWith(shortId(p.id ?? '')));
}

/**
 * Compares the trusted keys before and after, because without an id this is the only way to find out whether the key is
 * new.
 */
function changeScript(p: Params): string {
  const apt = quoteAll(['apt-key', ...ring(p)]);
  const list = `${quoteAll(listWords(p))} 2>/dev/null | grep '^fpr:' | sort`;
  const insecure = p.validate_certs ? ['', ''] : ['-k ', '--no-check-certificate '];
  const url = p.url ?? '';
  const byCurl = curl([curlOption('url', url)], `-fsSL ${insecure[0]}-o "$k"`);
  // As in Ansible, the first key of a file is the one to remove.
  const remove = (key: string): string =>
    `{ i=$(gpg --batch --with-colons --show-keys ${key} | sed -n 's/^fpr:*\\([0-9A-F]*\\):.*/\\1/p' | head -n 1)
if [ -z "$i" ]; then echo 'Found no key there' >&2; false; else case $b in *"$i"*) ${apt} del "$i";; esac; fi; }`;
  const use = (key: string): string => (p.state === 'absent' ? remove(key) : `${apt} add ${key}`);
  const fetched = `k=$(mktemp) || exit
if command -v curl >/dev/null 2>&1; then ${byCurl}; else ${gnuWget(url, [], `-q ${insecure[1]}-O "$k"`)}; fi &&
${use('"$k"')}; c=$?; rm -f "$k"; [ $c -eq 0 ] || exit $c`;
  const change =
    p.url !== undefined
      ? fetched
      : p.keyserver !== undefined
        ? `${apt} ${quoteAll(['adv', '--no-tty', '--keyserver', p.keyserver, '--recv', shortId(p.id ?? '')])} || exit`
        : `${use(quote(p.file ?? '-'))} || exit`;
  return `export APT_KEY_DONT_WARN_ON_DANGEROUS_USAGE=1
b=$(${list})
${change}
[ "$b" != "$(${list})" ] || echo hlb-same-keys`;
}

/** Uses the deprecated apt-key, which Debian is about to remove. */
const touches = ['file:/etc/apt'];

export default defineModule({
  name: 'apt_key',
  aliases: ['ansible.builtin.apt_key', 'ansible.legacy.apt_key'],
  summary: 'Adds or removes a signing key of apt, with apt-key',
  examples: [
    'apt_key:\n  url: https://download.docker.com/linux/debian/gpg\n  id: 9DC858229FC7DD38854AE2D88D81803C0EBFCD88\n  keyring: /etc/apt/trusted.gpg.d/docker.gpg',
  ],
  params,
  returns: z.object({ id: z.string().nullable().meta({ description: 'The id that was given' }) }),
  convergence: (p) => (p.id === undefined ? 'always' : 'converges'),
  observe: (p) => [listQuery(p)],
  plan: (p, seen) => {
    if (seen(listQuery(p)).code === 127) {
      return refuse('apt-key is not there on this host', {
        help: 'Put the key into /etc/apt/keyrings with get_url, and name it in signed-by of the source',
      });
    }
    const there = p.id !== undefined && isTrusted(p, seen);
    if (p.state === 'absent' && p.id !== undefined) {
      if (!there) return plan([], { why: 'there is no such key' });
      const words = ['apt-key', ...ring(p), 'del', shortId(p.id)];
      return plan([runShell(quoteAll(words), { touches, summary: `apt-key del ${shortId(p.id)}` })]);
    }
    if (there) return plan([], { why: 'apt trusts the key' });
    const stdin = p.data === undefined ? {} : { stdin: p.data };
    const isRemoved = p.state === 'absent';
    const change: Change = runShell(changeScript(p), {
      ...stdin,
      touches,
      summary: isRemoved ? 'apt-key del' : 'apt-key add',
    });
    const unknown = `without an id, the key is not known before it is ${isRemoved ? 'removed' : 'added'}`;
    return plan([change], p.id === undefined ? { unknown } : {});
  },
  result: (p, _seen, _plan, done) => {
    const [outcome] = done;
    const isSame = outcome?.status === 'done' && /^hlb-same-keys$/m.test(outcome.stdout);
    return { id: p.id ?? null, ...(isSame ? { changed: false } : {}) };
  },
});
