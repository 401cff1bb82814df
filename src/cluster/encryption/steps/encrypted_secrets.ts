import { z } from 'zod';
import { etcdctlFunction } from '../../control-plane/host/etcdctl.ts';
import { command } from '../../../host/ask.ts';
import type { CommandQuery } from '../../../host/observation.ts';
import { quote, quoteAll } from '../../../host/quote.ts';
import { runShell } from '../../../modules/contract/change.ts';
import type { Plan, Seen } from '../../../modules/contract/define.ts';
import { choice, filledText, required } from '../../../modules/contract/params.ts';
import { plan, refuse, staged } from '../../../modules/contract/plan.ts';
import { complaintOf } from '../../objects/kubectl.ts';
import { ownServerParams, ownServerWords } from '../host/own-api-server.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  state: required(
    choice(['rewritten', 'readable']),
    '`rewritten`: writes all Secrets again unless etcd holds all of them encrypted with the key; `readable`: reads 20 of them',
  ),
  key: required(filledText(), 'Name of the key with which the API servers encrypt'),
  ...ownServerParams,
});
type Params = z.output<typeof params>;

const prefix = '/registry/secrets/';
const fromEtcd = `e --command-timeout=60s get --prefix ${prefix}`;

/**
 * Prints the number of all Secrets, and of those with the key. The host counts, so that no Secret leaves it. Both numbers are
 * of one revision: otherwise a new Secret could make up for one that still needs the old key.
 */
function countQuery({ key }: Params): CommandQuery {
  const count = 'index($0, start) == 1 { n++ } /^"Count" : / { print $3, n + 0 }';
  const script = `${etcdctlFunction()}
${fromEtcd} --write-out=fields | awk -v start=${quote(`"Value" : "k8s:enc:secretbox:v1:${key}:`)} ${quote(count)}`;
  return command(['sh', '-c', script], {
    timeoutMs: 150_000,
    answers: [{ code: 0, lines: String.raw`^\d+ \d+$`, least: 1 }],
  });
}

function countOf(p: Params, seen: Seen): { readonly all: number; readonly encrypted: number } {
  const [all = 0, encrypted = 0] = seen(countQuery(p)).stdout.split(' ').map(Number);
  return { all, encrypted };
}

/** If the Secrets were under another prefix, the rotation would remove a key that they still need. */
const noSecrets = refuse(`etcd has no Secret under ${prefix}, so hlb cannot prove that the key is in use`, {
  help: 'If the cluster has none, create one and run the playbook again. With another "etcd-prefix", rotate the key by hand',
});

function rewrite(p: Params, seen: Seen): Plan {
  const { all, encrypted } = countOf(p, seen);
  if (all === 0) return noSecrets;
  if (all === encrypted) return plan([], { why: `all ${all} Secrets are encrypted with the key ${p.key}` });
  const kubectl = (...argv: readonly string[]): string => quoteAll(ownServerWords(p, argv));
  const script = `${kubectl('get', 'secrets', '--all-namespaces', '--output=json')} | ${kubectl('replace', '--filename=-')} >/dev/null`;
  // The API server rejects a Secret that has changed meanwhile. The count decides whether that matters.
  const replace = runShell(script, { allowed: 'any', touches: ['kubernetes'], summary: `rewrite ${all} Secrets` });
  return staged([replace], { observe: () => [countQuery(p)], plan: () => plan([]) });
}

const sampleQuery = command(['sh', '-c', `${etcdctlFunction()}\n${fromEtcd} --keys-only --limit=20`], {
  timeoutMs: 90_000,
  answers: [{ code: 0, lines: `^${prefix}[^/]+/[^/]+$` }],
});

/** Names single Secrets, because a list may come from the cache of the API server, which needs no key. */
function readQueries(p: Params, seen: Seen): readonly CommandQuery[] {
  const paths = (seen.maybe(sampleQuery)?.stdout ?? '').split('\n').filter((line) => line.startsWith(prefix));
  return paths.map((path) => {
    const [namespace = '', name = ''] = path.slice(prefix.length).split('/');
    const argv = ['--request-timeout=20s', `--namespace=${namespace}`, 'get', 'secret', name, '--output=name'];
    return command(ownServerWords(p, argv), { answers: 'any' });
  });
}

function read(p: Params, seen: Seen): Plan {
  if (seen(sampleQuery).stdout.trim() === '') return noSecrets;
  const answers = readQueries(p, seen).map((query) => seen(query));
  const failed = answers.find(({ code, stdout }) => code !== 0 || !stdout.startsWith('secret/'));
  if (failed === undefined) return plan([], { why: `the API server has read ${answers.length} Secrets` });
  return refuse(`The API server cannot read a Secret with the key ${p.key}: ${complaintOf(failed)}`, {
    help: 'If it cannot decrypt the Secret, add the former key from your backup to the encryption configuration',
  });
}

/** Runs on a control plane. If a Secret changes during the rewrite, the task may fail: repeat it with `until`. */
export default defineStep({
  name: 'encrypted_secrets',
  summary:
    'Encrypts all Secrets with the current key by writing them again, or checks that an API server can read them',
  params,
  convergence: (p) => (p.state === 'rewritten' ? 'converges' : 'reads'),
  observe: (p, seen) => (p.state === 'rewritten' ? [countQuery(p)] : [sampleQuery, ...readQueries(p, seen)]),
  plan: (p, seen) => (p.state === 'rewritten' ? rewrite(p, seen) : read(p, seen)),
  result: (p, seen, _plan, [replaced]) => {
    if (replaced?.status !== 'done') return {};
    const { all, encrypted } = countOf(p, seen);
    if (all > 0 && all === encrypted) return {};
    const said = replaced.code === 0 ? [] : [`kubectl reported: ${complaintOf(replaced)}`];
    const found = `Only ${encrypted} of ${all} Secrets are encrypted with the key ${p.key}. Run the playbook again`;
    return { failed: true, msg: [found, ...said].join('\n') };
  },
});
