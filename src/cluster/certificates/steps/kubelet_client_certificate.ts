import { z } from 'zod';
import { clusterCa } from '../../model/certificate.ts';
import { file } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { quote } from '../../../host/quote.ts';
import { runShell } from '../../../modules/contract/change.ts';
import { kubeletCertificate } from '../../../host/kubelet-files.ts';
import { caKeyQuery, kubeletKubeconfigQuery } from '../../../modules/contract/kubeadm-progress.ts';
import { kubeletKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { choice, filledText, required, text, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  state: required(
    choice(['requested', 'signed', 'installed']),
    '`requested` makes a key on the node, and returns the request. `signed`, on a control plane, returns the certificate for that request. `installed` gives it to the kubelet of the node, which must be restarted',
  ),
  node_name: required(filledText(), 'Name of the Node'),
  pem: withDefault(text(), '', 'For `signed` and `installed`: what the step before has returned'),
});
type Params = z.output<typeof params>;

const directory = '/var/lib/kubelet/pki';
const key = `${directory}/hlb-next.key`;

const scripts: Readonly<Record<Params['state'], (name: string) => string>> = {
  requested: (name) => `mkdir -p ${directory}
openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout ${key} -subj ${quote(`/O=system:nodes/CN=system:node:${name}`)}`,
  // The node has written the request, and could ask for the rights of an administrator in it.
  signed: (name) => `t=$(mktemp -d); trap 'rm -rf "$t"' EXIT
cat >"$t/request"
subject=$(openssl req -in "$t/request" -noout -subject -nameopt RFC2253)
[ "$subject" = ${quote(`subject=CN=system:node:${name},O=system:nodes`)} ] || { echo "The request is not that of the node: $subject" >&2; exit 1; }
printf '%s\\n' basicConstraints=critical,CA:FALSE keyUsage=critical,digitalSignature extendedKeyUsage=clientAuth >"$t/usage"
openssl x509 -req -in "$t/request" -CA ${clusterCa} -CAkey ${caKeyQuery.path} -set_serial "0x$(openssl rand -hex 16)" -days 365 -extfile "$t/usage"`,
  // kubelet keeps its certificates in this way. kubeadm before 1.17 left the first one in the kubeconfig.
  installed: () => `pem=${directory}/kubelet-client-$(date +%Y-%m-%d-%H-%M-%S).pem
cat - ${key} >$pem
openssl verify -no_check_time -CAfile ${clusterCa} $pem >&2 || { rm $pem; exit 1; }
ln -sf $pem ${kubeletCertificate}
sed -i -E 's#(client-(certificate|key))-data: .*#\\1: ${kubeletCertificate}#' ${kubeletKubeconfig}
rm ${key}`,
};

const summaries = { requested: 'make a key', signed: 'sign a certificate', installed: 'install the certificate' };

const changeOf = (p: Params): Change =>
  runShell(`set -e; umask 077\n${scripts[p.state](p.node_name)}`, {
    summary: `${summaries[p.state]} for the kubelet of ${p.node_name}`,
    ...(p.state === 'requested' ? {} : { stdin: `${p.pem.trim()}\n` }),
    timeoutMs: 60_000,
  });

const needed = ({ state }: Params) =>
  ({ requested: kubeletKubeconfigQuery, signed: caKeyQuery, installed: file(key) })[state];

const helps = {
  requested: 'Run this on a node that has joined',
  signed: 'Delegate this task to a control plane. With an external CA, have that sign the certificate',
  installed: 'Run the state "requested" first',
};

/** Needs no API server, so it also works after all nodes were off. The key never leaves the node. */
export default defineStep({
  name: 'kubelet_client_certificate',
  summary: "Replaces the client certificate of a kubelet that cannot renew it, signed with the cluster's CA",
  params,
  returns: z.object({ pem: z.string().meta({ description: 'The request or the certificate; empty for `installed`' }) }),
  convergence: () => 'always',
  observe: (p) => [needed(p)],
  plan: (p, seen) =>
    seen(needed(p)).exists
      ? plan([changeOf(p)])
      : refuse(`Expected ${needed(p).path}, found none`, { help: helps[p.state] }),
  // In check mode, what is left out is unknown to later tasks.
  result: (_p, _seen, _plan, [done]) => (done?.status === 'done' ? { pem: done.stdout } : {}),
});
