import { z } from 'zod';
import { clusterCa } from '../../ha/certificate.ts';
import { file } from '../../host/ask.ts';
import { runShell } from '../../module/change.ts';
import { defineModule } from '../../module/define.ts';
import { adminKubeconfig } from '../../module/kubernetes.ts';
import { bool, filledText, withDefault } from '../../module/params.ts';
import { plan, refuse } from '../../module/plan.ts';

const params = z.strictObject({
  ttl: withDefault(filledText(), '2h', 'Lifetime of the token, such as "30m"; each run creates a new one'),
  certificate_key: withDefault(
    bool(),
    true,
    'Upload the shared certificates again, for control planes that join; earlier keys then stop working',
  ),
});

const admin = file(adminKubeconfig);

/**
 * Prints the token, the CA hash and the key, one per line. kubeadm prints warnings on stderr and the key on its last
 * line. If the cluster has no quorum, it never ends, so there is a time limit.
 */
function script(ttl: string, key: boolean): string {
  return [
    'set -e',
    `export KUBECONFIG=${adminKubeconfig}`,
    `token=$(kubeadm token create --ttl '${ttl.replaceAll("'", '')}')`,
    `hash=$(openssl x509 -pubkey -noout -in ${clusterCa} | openssl pkey -pubin -outform der | openssl dgst -sha256 -hex | sed 's/^.* //')`,
    `key=${key ? '$(kubeadm init phase upload-certs --upload-certs | tail -n 1)' : ''}`,
    'printf "%s\\n%s\\n%s\\n" "$token" "$hash" "$key"',
  ].join('\n');
}

/** Runs on a control plane and creates a new token each time. */
export default defineModule({
  name: 'kubeadm_token',
  summary: 'Creates a join token, and returns it with the hash of the CA and the key of the uploaded certificates',
  examples: ['kubeadm_token:\n  ttl: 30m'],
  params,
  returns: z.object({
    token: z.string().meta({ description: 'Bootstrap token', secret: true }),
    ca_cert_hash: z.string().meta({ description: 'Such as "sha256:…", which the joining node pins' }),
    certificate_key: z
      .string()
      .meta({ description: 'Key that decrypts the shared certificates; empty if it was not requested', secret: true }),
  }),
  convergence: () => 'always',
  observe: () => [admin],
  plan: (p, seen) => {
    if (!seen(admin).exists) {
      return refuse(`The host has no "${adminKubeconfig}": it is not a control plane`, {
        help: 'Delegate this task to a control plane that is ready',
      });
    }
    return plan([runShell(script(p.ttl, p.certificate_key), { timeoutMs: 60_000, summary: 'kubeadm token create' })]);
  },
  result: (_params, _seen, _plan, done) => {
    const [only] = done;
    // In check mode, what is left out is unknown to later tasks.
    if (only?.status !== 'done') return {};
    const [token = '', hash = '', key = ''] = only.stdout.split('\n');
    if (!/^[a-z0-9]{6}\.[a-z0-9]{16}$/.test(token) || !/^[0-9a-f]{64}$/.test(hash)) {
      return { failed: true, msg: 'kubeadm or openssl gave no token or hash of the expected form' };
    }
    return { token, ca_cert_hash: `sha256:${hash}`, certificate_key: key };
  },
});
