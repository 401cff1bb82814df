import { X509Certificate } from 'node:crypto';
import type { RuleNode } from '../../cluster/rules/rule.ts';
import { command, hostname } from '../../host/ask.ts';
import { nodeNameWord } from '../../host/crictl.ts';
import type { Seen } from '../../module/define.ts';
import type { Effect } from '../../module/effect.ts';
import { kubeletCertificate } from '../../module/kubeadm-progress.ts';

/** The file of the certificate also contains kubelet's key, which stays on the host. */
const nameQuery = command(
  [
    '/bin/sh',
    '-c',
    `echo name=${nodeNameWord}\n[ ! -e ${kubeletCertificate} ] || sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/p' ${kubeletCertificate}`,
  ],
  { answers: [{ code: 0, says: String.raw`^name=\S` }] },
);

export const nodeNameQueries = [nameQuery, hostname()];

/** Returns the client certificate of kubelet; undefined if it has none. */
export function kubeletCertificateOf(seen: Seen): X509Certificate | undefined {
  try {
    return new X509Certificate(seen(nameQuery).stdout);
  } catch {
    return undefined;
  }
}

/** Returns the name under which the kubelet of a host acts: that of its certificate, of its flags, or of the host. */
export function nodeNameOf(seen: Seen): string {
  const { stdout } = seen(nameQuery);
  const certified = /^CN=system:node:(.+)$/m.exec(kubeletCertificateOf(seen)?.subject ?? '')?.[1];
  return (certified ?? /^name=(\S+)$/m.exec(stdout)?.[1] ?? seen(hostname()).current).toLowerCase();
}

export type NamedNode = Pick<RuleNode, 'name' | 'node_name' | 'stated'>;

/** Sets `node_name` in the inventory of this run, from which `hlb_node` is computed again. A stated name stays. */
export function adopting(node: NamedNode, name: string): readonly Effect[] {
  if (name === node.node_name || node.stated.includes('node_name')) return [];
  return [{ kind: 'add-host', name: node.name, groups: [], vars: { node_name: name } }];
}
