import { z } from 'zod';
import { answersAt } from '../../../host/condition.ts';
import { certificateInput } from '../../kubeadm-config/documents.ts';
import { fieldsOf, recordIn, recordText } from '../../kubeadm-config/fields.ts';
import { nameEntries, recordPath } from '../../kubeadm-config/node.ts';
import { ClusterModel, NodeModel } from '../../model/settings/model.ts';
import { endpointText, hostOfEndpoint, plainAddress } from '../../../core/address.ts';
import { certificateNames, clusterCa } from '../../model/certificate.ts';
import { file } from '../../../host/ask.ts';
import type { Change, WaitUntil } from '../../../host/change.ts';
import { contentOf, fileText } from '../../../host/content.ts';
import { removePath, runShell, writeFile } from '../../../modules/contract/change.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { clusterParam, nodeParam } from '../../model/params.ts';
import { flagIn, manifestQueryOf } from '../../control-plane/host/control-plane.ts';
import { kubeadmVersion, withKubeadmInput } from '../../kubeadm-config/host/kubeadm-render.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({ cluster: clusterParam(ClusterModel), node: nodeParam(NodeModel) });
type Params = z.output<typeof params>;

const pki = '/etc/kubernetes/pki';
/** On the file system of the certificates, so that a rename replaces them. */
const next = `${pki}/.hlb-next`;
const certificate = file(`${pki}/apiserver.crt`, { follow: true, contentLimit: 256 * 1024 });
const caKey = file(`${pki}/ca.key`, { follow: true });
const manifest = manifestQueryOf('kube-apiserver');
const record = file(recordPath('kube-apiserver'), { contentLimit: 256 * 1024 });

const textOf = (query: typeof certificate, seen: Seen): string => fileText(seen(query)) ?? '';

const presentNames = (seen: Seen): readonly string[] => certificateNames(textOf(certificate, seen)).map(plainAddress);

function wantedNames({ cluster }: Params): readonly string[] {
  const shared = cluster.lb_placement === 'kube_vip' ? [cluster.vip_address] : [];
  return [...new Set([hostOfEndpoint(cluster.endpoint), ...shared].map(plainAddress))];
}

const missingNames = (p: Params, seen: Seen): readonly string[] =>
  wantedNames(p).filter((name) => !presentNames(seen).includes(name));

/** A name that the record lacks would count as a hand edit after the next move. */
function recording(p: Params, seen: Seen): readonly Change[] {
  const recorded = recordIn(textOf(record, seen));
  if (recorded === undefined) return [];
  const all = new Map([...recorded, ...fieldsOf(nameEntries(p, 'apiserver', wantedNames(p)))]);
  return all.size === recorded.size
    ? []
    : [writeFile(record.path, contentOf(recordText(all)), { mode: 0o600, quiet: true })];
}

function issuing({ cluster, node }: Params, seen: Seen, names: readonly string[]): Change {
  const input = certificateInput(cluster, node, {
    version: seen(kubeadmVersion).stdout.trim(),
    directory: next,
    names,
  });
  // The time of the file tells hlb plan whether the API server must restart, and this change needs no restart.
  const body = `set -e; rm -rf ${next}; mkdir -p ${next}/old; ln -s ../ca.crt ../ca.key ${next}
phase certs apiserver >/dev/null
cp -p ${pki}/apiserver.crt ${pki}/apiserver.key ${next}/old
chmod 644 ${next}/apiserver.crt; touch -r ${pki}/apiserver.crt ${next}/apiserver.crt`;
  const { script, env } = withKubeadmInput(input, [], body);
  return runShell(script, { env, summary: 'kubeadm init phase certs apiserver' });
}

const installing = (from: string, summary: string): Change =>
  runShell(`mv -f ${from}/apiserver.key ${from}/apiserver.crt ${pki}`, { summary });

/** It sees the change of the files at once, and also reads them every minute. */
function served({ cluster, node }: Params, name: string): WaitUntil {
  const url = `https://${endpointText(node.node_address, cluster.api_port)}/livez`;
  return {
    kind: 'wait-until',
    until: answersAt(url, { statuses: [200, 401], verifyTls: true, caFile: clusterCa, serverName: name }),
    timeoutMs: 90_000,
    intervalMs: 500,
    summary: `wait until the API server presents a certificate for ${name}`,
  };
}

/**
 * The API server loads its serving certificate again when the files change, and keeps its connections.
 * https://github.com/kubernetes/apiserver/blob/v0.34.0/pkg/server/dynamiccertificates/dynamic_serving_content.go
 */
export default defineStep({
  name: 'apiserver_names',
  summary: "Adds the endpoint of the inventory to an API server's certificate, without a restart and keeping all names",
  params,
  convergence: () => 'converges',
  observe: () => [certificate, caKey, manifest, record, kubeadmVersion, file(next)],
  plan: (p, seen) => {
    const [present, missing] = [presentNames(seen), missingNames(p, seen)];
    const used = flagIn(textOf(manifest, seen), 'tls-cert-file') ?? certificate.path;
    if (used !== certificate.path)
      return plan([], { why: `the API server has the certificate ${used}, which belongs to the operator` });
    if (present.length === 0) return refuse(`Expected a certificate with names in ${certificate.path}, found none`);
    // An interrupted run has left the old key there.
    if (missing.length === 0 && seen(file(next)).exists) return plan([...recording(p, seen), removePath(next)]);
    if (missing.length === 0) return plan([], { why: 'the certificate has the name of the endpoint' });
    if (!seen(caKey).exists)
      return refuse(
        `${certificate.path} lacks ${missing.join(', ')}, and the host has no ${caKey.path} to sign another`,
        {
          help: `Let your CA issue one for ${[...present, ...missing].join(', ')}. The API server loads it without a restart`,
        },
      );
    if (seen(kubeadmVersion).code !== 0) return refuse('Expected kubeadm on a control plane, found none');
    return plan([
      issuing(p, seen, [...present, ...missing]),
      {
        kind: 'transaction',
        summary: `add ${missing.join(', ')} to the certificate of the API server`,
        do: [installing(next, 'install the new certificate')],
        verify: missing.map((name) => served(p, name)),
        undo: [installing(`${next}/old`, 'restore the old certificate')],
      },
      ...recording(p, seen),
      { ...removePath(next), quiet: true },
    ]);
  },
});
