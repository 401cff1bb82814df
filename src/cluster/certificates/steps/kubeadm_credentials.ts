import { z } from 'zod';
import { endpointText } from '../../../core/address.ts';
import { clusterCa } from '../../model/certificate.ts';
import type { Change } from '../../../host/change.ts';
import { quote } from '../../../host/quote.ts';
import { runShell } from '../../../modules/contract/change.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { kubeletCertificate } from '../../../host/kubelet-files.ts';
import { kubeletKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { clusterParam, nodeParam } from '../../model/params.ts';
import { defineStep } from '../../model/step.ts';
import { manifestQueryOf, manifestText, stoppedQueryOf } from '../../control-plane/host/control-plane.ts';
import { kubeadmInput } from '../../kubeadm-config/documents.ts';
import { components } from '../../model/components.ts';
import { hlbDirectory } from '../../kubeadm-config/files.ts';
import { formerNamesQuery, withFormerNames } from '../../kubeadm-config/host/former-names.ts';
import { kubeadmVersion, withKubeadmInput } from '../../kubeadm-config/host/kubeadm-render.ts';
import { ClusterModel, NodeModel } from '../../model/settings/model.ts';
import { configuredEndpoint } from '../../model/settings/topology.ts';
import { kubeletServingFiles, pki, stemOf } from '../credentials.ts';
import {
  credentialsOf,
  credentialsQuery,
  innerFunction,
  superAdminQuery,
  unusableCredentials,
} from '../host/credentials.ts';
import { canReissue, phaseOf } from '../reissue.ts';

const params = z.strictObject({ cluster: clusterParam(ClusterModel), node: nodeParam(NodeModel) });
type Params = z.output<typeof params>;

const keptFolder = `${hlbDirectory}/broken`;

/** Defines `keep FILE...`. The operator may want to see what was wrong with a file, so none is deleted. */
const prelude = `set -e; umask 077; mkdir -p ${keptFolder}
keep() { for one; do [ ! -e "$one" ] || mv -f "$one" ${keptFolder}; done; }`;

/** The kubelet of a control plane uses its own API server, as kubeadm arranges it. */
function kubeconfigScript({ cluster, node }: Params): string {
  const server = node.is_control_plane ? endpointText(node.node_address, cluster.api_port) : cluster.endpoint;
  return `keep ${kubeletKubeconfig}
printf '%s\\n' 'apiVersion: v1' 'kind: Config' 'current-context: kubelet' 'clusters:' '- name: cluster' '  cluster:' \\
"    certificate-authority-data: $(base64 -w0 ${clusterCa})" ${quote(`    server: https://${server}`)} \\
'contexts:' '- name: kubelet' '  context:' '    cluster: cluster' '    user: kubelet' 'users:' '- name: kubelet' '  user:' \\
'    client-certificate: ${kubeletCertificate}' '    client-key: ${kubeletCertificate}' >${kubeletKubeconfig}`;
}

/** A kubelet.conf that names the CA by its path has no copy of it. */
const caScript = `${innerFunction}
f=${kubeletKubeconfig}; ca=$(field certificate-authority-data | base64 -d)
[ -n "$ca" ] || { echo "$f does not contain the CA. Copy ${clusterCa} here from a control plane" >&2; exit 1; }
keep ${clusterCa}; printf '%s\\n' "$ca" >${clusterCa}; chmod 644 ${clusterCa}`;

function scriptFor(p: Params, path: string): string {
  if (path === clusterCa) return caScript;
  if (path === kubeletKubeconfig) return kubeconfigScript(p);
  if (path === `${pki}/sa.pub`) return `keep ${path}; openssl pkey -in ${pki}/sa.key -pubout -out ${path}`;
  // kubelet makes both again when it starts.
  if (kubeletServingFiles.includes(path)) return `keep ${kubeletServingFiles.join(' ')}`;
  const files = path.endsWith('.conf') ? [path] : ['crt', 'key'].map((ending) => `${pki}/${stemOf(path)}.${ending}`);
  return `keep ${files.join(' ')}; phase ${phaseOf(path)}`;
}

function reissuing(p: Params, seen: Seen, paths: readonly string[]): Change {
  const situation = {
    version: seen(kubeadmVersion).stdout.trim(),
    endpoint: configuredEndpoint(p.cluster),
    files: [],
    hasEncryptionFile: false,
  };
  const input = kubeadmInput(withFormerNames(p.cluster, seen), p.node, situation, {
    kubelet: 'common',
    patches: 'patches',
  });
  // The other files are made from the CA.
  const ordered = paths.toSorted((one, other) => Number(other === clusterCa) - Number(one === clusterCa));
  const body = [prelude, ...new Set(ordered.map((path) => scriptFor(p, path)))].join('\n');
  const summary = `make ${paths.join(', ')} again, and keep the old files in ${keptFolder}`;
  if (paths.every((path) => phaseOf(path) === undefined)) return runShell(body, { summary });
  const { script, env } = withKubeadmInput(input, [], body);
  return runShell(script, { env, summary });
}

/** Needs no API server, and nothing from another host. kubelet must restart afterwards. */
export default defineStep({
  name: 'kubeadm_credentials',
  summary: 'Makes the missing and damaged certificates and kubeconfigs of a node again, from its other files',
  params,
  returns: z.object({}),
  convergence: () => 'converges',
  observe: ({ node }) => [
    credentialsQuery,
    ...(node.is_control_plane ? [superAdminQuery, formerNamesQuery] : []),
    kubeadmVersion,
    ...components.flatMap((one) => [manifestQueryOf(one), stoppedQueryOf(one)]),
  ],
  plan: (p, seen) => {
    const files = credentialsOf(seen);
    if (!files.answered) return refuse(`The certificates and keys of the host cannot be checked: ${files.reason}`);
    const manifests = components.flatMap((one) => manifestText(one, seen) ?? []);
    const { missing, damaged, externalKeys } = unusableCredentials(files.value, manifests);
    const unusable = [...missing, ...Object.keys(damaged)];
    const paths = unusable.filter((path) => canReissue([path], [...unusable, ...externalKeys]));
    if (paths.length > 0) return plan([reissuing(p, seen, paths)]);
    return unusable.length === 0
      ? plan([], { why: 'the certificates and kubeconfigs can be used' })
      : refuse(`hlb cannot make ${unusable.join(', ')} again`, { help: 'Put the files back from a copy' });
  },
  result: () => ({}),
});
