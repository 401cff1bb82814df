import { z } from 'zod';
import { someOf } from '../../core/some-of.ts';
import type { Refusal } from '../membership/create-or-join.ts';
import { flag, NodeState, text } from '../model/snapshot.ts';

const pki = '/etc/kubernetes/pki';
const ca = `${pki}/ca.crt`;

/** The flags and fields whose files a rotation replaces, with the places where it does so. */
const replaced: readonly (readonly [RegExp, string])[] = [
  [/^(client-ca-file|root-ca-file|cluster-signing-.*cert-file|certificate-authority|clientCAFile)$/, ca],
  [/^cluster-signing-.*key-file$/, `${pki}/ca.key`],
  [/^kubelet-client-certificate$/, `${pki}/apiserver-kubelet-client.crt`],
  [/^tls-cert-file$/, `${pki}/apiserver.crt`],
  [/^client-certificate$/, '/var/lib/kubelet/pki/kubelet-client-current.pem'],
];

/** These verify certificates that a rotation does not renew. */
const ofOtherAuthorities = ['etcd-cafile', 'requestheader-client-ca-file'];

/**
 * Reports whether a component would go on trusting the old CA, or lose its peer in the last round, because of a line of its
 * configuration: `--FLAG=PATH` or `FIELD: PATH`.
 */
export function escapesRotation(setting: string): boolean {
  const [, name = '', path] = /^(?:--)?([\w-]+)(?:=|: )(.*)$/.exec(setting) ?? [];
  if (ofOtherAuthorities.includes(name)) return path === ca;
  return replaced.some(([names, expected]) => names.test(name) && path !== expected);
}

// The three rounds follow https://kubernetes.io/docs/tasks/tls/manual-rotation-of-ca-certificates/

/** Exists on every host from before the first change of a rotation until after the last. The controller manager mounts it. */
export const rotationDirectory = '/etc/kubernetes/pki/hlb-rotation';
/** Written last, so a host that has this file has all that the rounds need. */
export const newCaFile = `${rotationDirectory}/new.crt`;

/**
 * The CAs that a host trusts after each round. The first one signs, because kubeadm and openssl pair the first certificate
 * of ca.crt with ca.key.
 */
export const trustedAfter = { 1: ['old', 'new'], 2: ['new', 'old'], 3: ['new'] } as const;
export type Round = keyof typeof trustedAfter;

/** What the module `cluster_ca` finds on a host. */
export const HostCa = z.object({
  next: text('SHA-256 fingerprint of the new CA; empty if the host takes part in no rotation'),
  done: z.array(z.string()).meta({ description: 'The steps that have ended on the host, such as "node-1"' }),
  has_key: flag('Whether the host has the key of the CA'),
  used_files: z.array(z.string()).meta({
    description: 'The flags and fields by which its API server, controller manager and kubelet name certificates',
  }),
});

export const RotatingHost = z.object({
  node: z.object({
    name: z.string(),
    node_name: z.string(),
    is_node: z.boolean(),
    is_control_plane: z.boolean(),
    runs_balancer: z.boolean(),
  }),
  state: z.object(NodeState.pick({ joined: true, ca: true, moving: true, foreign_balancer: true }).shape),
  found: HostCa,
});
export type RotatingHost = z.output<typeof RotatingHost>;

export interface RotationInput {
  /** The hosts that have answered, in the order of the inventory. */
  readonly hosts: readonly RotatingHost[];
  /** The names of all Nodes of the cluster. */
  readonly nodes: readonly string[];
  /** The hosts of the inventory that run a balancer and are no nodes. */
  readonly balancers: readonly string[];
}

export const Rotation = z.object({
  begins: flag('False if an earlier run has begun the rotation'),
  holder: text('The control plane that has the new CA, or makes it'),
  hosts: z.array(z.string()).meta({ description: 'The hosts that still take part' }),
});
export type Rotation = z.output<typeof Rotation>;

const namesOf = (hosts: readonly RotatingHost[]): string => someOf(hosts.map(({ node }) => node.name));

/** A host that misses a round can never reach the API again. */
function leftOut(members: readonly RotatingHost[], { nodes, balancers }: RotationInput): Refusal | undefined {
  const known = new Set(members.map(({ node }) => (node.is_node ? node.node_name : node.name)));
  const missing = [...nodes, ...balancers].filter((name) => !known.has(name));
  if (missing.length === 0) return undefined;
  return {
    message: `The rotation would leave out ${someOf(missing)}, which could not reach the API afterwards`,
    help: 'Add the hosts to the inventory, switch them on, and run without "--allow host/unreachable". Remove a machine that is gone with "hlb remove NAME --dead"',
  };
}

function withOtherFiles(members: readonly RotatingHost[]): Refusal | undefined {
  const settings = members.flatMap(({ node, found }) =>
    [...new Set(found.used_files)].filter(escapesRotation).map((setting) => `"${setting}" on ${node.name}`),
  );
  if (settings.length === 0) return undefined;
  return {
    message: `Expected the certificates where kubeadm puts them, found ${someOf(settings)}`,
    help: 'The component would keep the old CA, or be cut off in round 3. Give it the files of kubeadm, or rotate this CA by hand',
  };
}

/** What forbids a rotation to begin: which hosts it applies to, what is wrong with them, and what helps. */
const obstacles: readonly (readonly [(host: RotatingHost, ca: string) => boolean, string, string])[] = [
  [
    ({ node, found }) => node.is_control_plane && !found.has_key,
    'Expected /etc/kubernetes/pki/ca.key on every control plane, found none on',
    'hlb cannot replace an external CA. Follow https://kubernetes.io/docs/tasks/tls/manual-rotation-of-ca-certificates/',
  ],
  [
    ({ node, state }, ca) => node.is_node && state.ca.join() !== ca,
    'Expected the same single certificate in /etc/kubernetes/pki/ca.crt on every node, found others on',
    'Finish a rotation that was begun by hand. hlb cannot replace a CA that has a chain',
  ],
  [
    ({ found }) => found.done.length > 0,
    `Expected no ${rotationDirectory}, found what is left of an earlier rotation on`,
    'Its marks would make the host skip rounds. Remove the folder there',
  ],
  [({ state }) => state.moving, 'A move of the endpoint has not ended on', 'Run "hlb play move-endpoint.yml" first'],
  [
    ({ node, state }) => node.runs_balancer && state.foreign_balancer === true,
    'hlb does not manage the balancer of',
    'Run "hlb play migrate-balancers.yml" first',
  ],
];

/** Decides whether a rotation of the CA begins or continues, and on which hosts. */
export function rotationOf(input: RotationInput): Rotation | Refusal {
  const members = input.hosts.filter(({ node, state }) => state.joined || !node.is_node);
  const controlPlanes = members.filter(({ node }) => node.is_control_plane);
  const holder = controlPlanes.find(({ found }) => found.next !== '') ?? controlPlanes[0];
  if (holder === undefined)
    return { message: 'No control plane of this run belongs to a cluster', help: 'Run without --limit' };
  const missing = leftOut(members, input);
  if (missing !== undefined) return missing;

  const { next } = holder.found;
  const strays = members.filter(({ found }) => found.next !== '' && found.next !== next);
  if (strays.length > 0)
    return {
      message: `${holder.node.name} does not know the new CA that ${rotationDirectory} has on ${namesOf(strays)}`,
      help: 'The folder is left from another rotation, as after the restore of a backup. Remove it there',
    };
  for (const [applies, message, help] of next === '' ? obstacles : []) {
    const hosts = members.filter((host) => applies(host, holder.state.ca[0] ?? ''));
    if (hosts.length > 0) return { message: `${message} ${namesOf(hosts)}`, help };
  }
  const otherFiles = next === '' ? withOtherFiles(members) : undefined;
  if (otherFiles !== undefined) return otherFiles;

  // The folders go only after the last round has ended on all hosts. A balancer has no ca.crt to show that.
  const isEnding = holder.found.done.includes('node-3');
  const hasEnded = ({ node, state, found }: RotatingHost): boolean =>
    found.next === '' && (node.is_node ? state.ca.join() === next : isEnding);
  return {
    begins: next === '',
    holder: holder.node.name,
    hosts: members.filter((host) => !hasEnded(host)).map(({ node }) => node.name),
  };
}
