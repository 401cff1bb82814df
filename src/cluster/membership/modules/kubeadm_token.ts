import { z } from 'zod';
import { tokenDescription } from '../../kubeadm-config/documents.ts';
import { clusterCa } from '../../model/certificate.ts';
import { file } from '../../../host/ask.ts';
import { quote } from '../../../host/quote.ts';
import { runShell } from '../../../modules/contract/change.ts';
import { defineModule, type Plan, type Seen } from '../../../modules/contract/define.ts';
import { adminKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { bool, choice, filledText, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { inSystem } from '../../objects/system-namespace.ts';
import { complaintOf, kubectlQuery, kubectlRun } from '../../objects/kubectl.ts';

const params = z.strictObject({
  state: withDefault(
    choice(['present', 'absent', 'compared']),
    'present',
    '`absent` deletes the tokens and uploaded certificates of hlb, also those of earlier runs. `compared` only lists them',
  ),
  ttl: withDefault(filledText(), '2h', 'Lifetime of the token, such as "30m". It is deleted when the run ends'),
  certificate_key: withDefault(
    bool(),
    true,
    'Upload the shared certificates again, for control planes that join; earlier keys then stop working',
  ),
});

const admin = file(adminKubeconfig);

/** kubeadm chooses the description of the token that owns the uploaded certificates, so these two Secrets get a label. */
const label = 'hlb-join';
const ownNames = [`data.description=="${btoa(tokenDescription)}"`, `metadata.labels.${label}=="true"`]
  .map((test) => `{.items[?(@.${test})].metadata.name}`)
  .join(' ');
const ownQuery = kubectlQuery(adminKubeconfig, [...inSystem, 'get', 'secrets', `--output=jsonpath=names: ${ownNames}`]);
const ownSecrets = (seen: Seen): string[] =>
  seen(ownQuery)
    .stdout.split(/\s+/)
    .filter((name) => /^(bootstrap-token-[a-z0-9]{6}|kubeadm-certs)$/.test(name));

function deleting(seen: Seen): Plan {
  if (seen(ownQuery).code !== 0 || !seen(ownQuery).stdout.startsWith('names:'))
    return refuse(`kubectl did not list the join tokens: ${complaintOf(seen(ownQuery))}`);
  const names = ownSecrets(seen);
  if (names.length === 0) return plan([], { why: 'the cluster has no token of hlb' });
  return plan([kubectlRun(adminKubeconfig, [...inSystem, 'delete', 'secrets', '--ignore-not-found', ...names])]);
}

const upload = `key=$(kubeadm init phase upload-certs --upload-certs | tail -n 1)
owner=$(kubectl -n kube-system get secret kubeadm-certs -o 'jsonpath={.metadata.ownerReferences[*].name}')
for name in $owner kubeadm-certs; do kubectl -n kube-system label --overwrite secret "$name" ${label}=true >&2; done`;

/**
 * Prints the token, the CA hash and the key, one per line. kubeadm prints warnings on stderr and the key on its last
 * line. If the cluster has no quorum, it never ends, so there is a time limit.
 */
function script(ttl: string, key: boolean): string {
  return [
    'set -e',
    `export KUBECONFIG=${adminKubeconfig}`,
    `token=$(kubeadm token create --ttl ${quote(ttl)} --description ${quote(tokenDescription)})`,
    `hash=$(openssl x509 -pubkey -noout -in ${clusterCa} | openssl pkey -pubin -outform der | openssl dgst -sha256 -hex | sed 's/^.* //')`,
    key ? upload : 'key=',
    'printf "%s\\n%s\\n%s\\n" "$token" "$hash" "$key"',
  ].join('\n');
}

/** Runs on a control plane and creates a new token each time. */
export default defineModule({
  name: 'kubeadm_token',
  summary:
    'Creates a join token for this run, and returns it with the hash of the CA and the key of the uploaded certificates',
  examples: ['kubeadm_token:\n  ttl: 30m', 'kubeadm_token:\n  state: absent'],
  params,
  returns: z.object({
    token: z.string().meta({ description: 'Bootstrap token', secret: true }),
    ca_cert_hash: z.string().meta({ description: 'Such as "sha256:…", which the joining node pins' }),
    certificate_key: z
      .string()
      .meta({ description: 'Key that decrypts the shared certificates; empty if it was not requested', secret: true }),
    left: z
      .array(z.string())
      .optional()
      .meta({ description: 'With `absent` and `compared`: the Secrets that hlb had left' }),
  }),
  convergence: (p) => (p.state === 'present' ? 'always' : 'converges'),
  observe: (p) => (p.state === 'present' ? [admin] : [admin, ownQuery]),
  plan: (p, seen) => {
    if (p.state === 'compared') return plan([], { why: 'comparing changes nothing' });
    if (!seen(admin).exists) {
      return refuse(`The host has no "${adminKubeconfig}": it is not a control plane`, {
        help: 'Delegate this task to a control plane that is ready',
      });
    }
    if (p.state === 'absent') return deleting(seen);
    return plan([runShell(script(p.ttl, p.certificate_key), { timeoutMs: 60_000, summary: 'kubeadm token create' })]);
  },
  result: (p, seen, _plan, done) => {
    if (p.state !== 'present') return { token: '', ca_cert_hash: '', certificate_key: '', left: ownSecrets(seen) };
    const [only] = done;
    // In check mode, what is left out is unknown to later tasks.
    if (only?.status !== 'done') return {};
    const [token = '', hash = '', key = ''] = only.stdout.split('\n');
    if (!/^[a-z0-9]{6}\.[a-z0-9]{16}$/.test(token) || !/^[0-9a-f]{64}$/.test(hash)) {
      return { failed: true, msg: 'kubeadm or openssl gave no token or hash of the expected form' };
    }
    return { token, ca_cert_hash: `sha256:${hash}`, certificate_key: key };
  },
  interim: ({ state }) => ({
    state: 'join token valid',
    ofCluster: true,
    endsWithRun: true,
    ...(state === 'present' && { end: { state: 'absent' } }),
    isOver: state === 'absent',
  }),
});
