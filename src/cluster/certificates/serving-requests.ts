import { isIP } from 'node:net';
import { hostOfEndpoint, isLoopback, plainAddress } from '../../core/address.ts';
import { isServiceAddress } from '../kubeadm-config/node.ts';
import type { ClusterModel, NodeModel } from '../model/settings/model.ts';

/** https://kubernetes.io/docs/reference/access-authn-authz/certificate-signing-requests/#kubernetes-signers */
export const servingSigner = 'kubernetes.io/kubelet-serving';

/** A CertificateSigningRequest that is neither approved nor denied. */
export interface PendingRequest {
  readonly signer: string;
  /** The user and the groups are set by the API server, so the requester cannot choose them. */
  readonly user: string;
  readonly groups: readonly string[];
  readonly usages: readonly string[];
  /** Undefined if the request holds anything but a subject, DNS names and IP addresses. */
  readonly content: RequestContent | undefined;
}

export interface RequestContent {
  /** The parts of the subject, such as `O=system:nodes`. */
  readonly subject: readonly string[];
  readonly dnsNames: readonly string[];
  readonly addresses: readonly string[];
}

type NodeSettings = Pick<NodeModel, 'node_name' | 'node_address' | 'node_ips' | 'kubelet_config' | 'is_control_plane'>;
type Api = Pick<ClusterModel, 'endpoint' | 'vip_address' | 'service_subnet'>;

export const userOf = (node: Pick<NodeSettings, 'node_name'>): string => `system:node:${node.node_name}`;

export const requestsCertificate = (node: Pick<NodeSettings, 'kubelet_config'>): boolean =>
  node.kubelet_config['serverTLSBootstrap'] === true;

/** kubelet adds "key encipherment" only for an RSA key. */
const neededUsages = ['digital signature', 'server auth'];
const allowedUsages = [...neededUsages, 'key encipherment'];

const listed = (words: readonly string[]): string => JSON.stringify(words);

/**
 * Returns why a request must stay pending; undefined if it matches the node of the inventory that made it.
 * A kubelet reports its own addresses, so without this check one node could get a certificate for another.
 */
export function requestProblem(request: PendingRequest, nodes: readonly NodeSettings[], api: Api): string | undefined {
  const { signer, user, groups, usages, content } = request;
  const node = nodes.find((one) => userOf(one) === user);
  if (signer !== servingSigner) return `its signer is ${signer}, not ${servingSigner}`;
  if (node === undefined) return `its user ${JSON.stringify(user)} is not a node of the inventory`;
  if (!groups.includes('system:nodes')) return `its user ${user} is not in the group system:nodes`;
  if (!requestsCertificate(node)) return `"kubelet_config" of ${node.node_name} does not set serverTLSBootstrap`;
  if (neededUsages.some((one) => !usages.includes(one)) || usages.some((one) => !allowedUsages.includes(one)))
    return `its usages are ${listed(usages)}, not ${listed(neededUsages)}`;
  if (content === undefined) return 'it does not consist of a subject and a list of DNS names and IP addresses';
  const subject = [`CN=${user}`, 'O=system:nodes'];
  if (listed(content.subject.toSorted()) !== listed(subject))
    return `its subject is ${listed(content.subject)}, not ${listed(subject)}`;
  const foreign = foreignNames(content, node);
  if (foreign.length === 0) return node.is_control_plane ? undefined : takenAddress(content, node, nodes, api);
  return `it names ${foreign.join(', ')}, which "node_name", "node_address" and "node_ips" of ${node.node_name} do not`;
}

const namesOf = (node: NodeSettings): readonly string[] =>
  [node.node_name, node.node_address, ...node.node_ips.split(',')].map((one) => plainAddress(one.trim()));

/** "hlb adopt" takes a worker's addresses from its Node. With a certificate for one of these, it could pose as an API server. */
function takenAddress(
  { addresses }: RequestContent,
  node: NodeSettings,
  nodes: readonly NodeSettings[],
  api: Api,
): string | undefined {
  const ofApi = [hostOfEndpoint(api.endpoint), api.vip_address].map(plainAddress);
  const others = [...ofApi, ...nodes.filter((one) => one !== node).flatMap(namesOf)];
  const taken = addresses
    .map(plainAddress)
    .find((one) => others.includes(one) || isLoopback(one) || isServiceAddress(api, one));
  return taken && `it names ${taken}, which belongs to the API or to a different node`;
}

function foreignNames({ dnsNames, addresses }: RequestContent, node: NodeSettings): readonly string[] {
  const own = namesOf(node);
  return [
    ...dnsNames.filter((name) => isIP(name) !== 0 || !own.includes(name.toLowerCase())),
    ...addresses.map(plainAddress).filter((address) => isIP(address) === 0 || !own.includes(address)),
  ];
}
