import { type Fault, traitsOf } from '../model/finding-codes.ts';
import type { NodeModel } from '../model/settings/model.ts';
import type { Operation } from '../model/operation.ts';
import { type Finding, obstacle, type Work } from '../model/finding.ts';
import { removedRefusal } from '../kubelet/rules.ts';
import { judgeMembership } from '../membership/rules.ts';
import type { Judged } from '../rules/judge.ts';
import type { RuleCluster } from '../model/rule.ts';
import { hasHealthyMember } from '../machine/host-down.ts';
import { clockObstacle } from '../machine/wrong-clock.ts';

/** An operation with the hosts of `--limit`, which are undefined for all hosts. */
export interface Request {
  readonly operation: Operation;
  readonly hosts: ReadonlySet<string> | undefined;
}

/** Reports whether a list in the form of `despite` includes a code. */
export function covers(list: readonly string[], code = ''): boolean {
  const names = ['all', code, code.split('/')[0]];
  return names.some((name) => list.includes(`${name}`)) && !names.some((name) => list.includes(`!${name}`));
}

const isBroken = ({ kind }: Finding): boolean => kind === 'broken';

export const repairs = ({ operation, hosts }: Request, { host, playbook, code }: Finding): boolean =>
  hosts?.has(host) !== false && (playbook === operation.name || covers(operation.repairs, code));

/** The faults of a host leave with it, unless it belongs to a different cluster, whose data the reset would delete. */
const removes = ({ operation, hosts }: Request, { host, code = '' }: Finding): boolean =>
  operation.removes !== undefined &&
  hosts?.has(host) === true &&
  !traitsOf(code).isOfCluster &&
  code !== 'host/other-cluster';

/** Reports whether an operation depends on what a fault has broken. */
function dependsOn({ name, joins, removes: removed }: Operation, code = ''): boolean {
  const scope = traitsOf(code).blocksOnly;
  if (scope === 'joins') return joins !== undefined;
  if (scope === 'restarts') return joins === undefined && removed === undefined;
  return scope === undefined || (scope === 'upgrades' && name === 'upgrade.yml');
}

/**
 * Returns the faults that block an operation. The survey lists causes before their effects, so a repair waits only for the
 * faults before its own. The remedy of the first fault is therefore always admitted.
 */
export function blockingFaults(request: Request, findings: readonly Finding[]): readonly Finding[] {
  const { despite, stops } = request.operation;
  const tolerates = (code = ''): boolean =>
    covers(stops !== undefined && traitsOf(code).isLeftByStop ? [...despite, code] : despite, code);
  const broken = findings.filter(isBroken);
  const own = broken.findIndex((one) => repairs(request, one));
  return broken
    .slice(0, own === -1 ? undefined : own)
    .filter(({ code }) => dependsOn(request.operation, code))
    .filter((one) => one.code === 'host/kubespray' || !(tolerates(one.code) || removes(request, one)));
}

/** Returns the findings that show that an operation has not succeeded: its own work, and the faults that it has caused. */
export function unfinished(
  request: Request,
  before: Pick<Judged, 'findings' | 'working'>,
  after: readonly Finding[],
): readonly Finding[] {
  const keyOf = ({ host, code }: Finding): string => `${host} ${code}`;
  const known = new Set(before.findings.filter(isBroken).map(keyOf));
  return after.filter((one) => {
    if (removes(request, one)) return false;
    // With a "renew_within" beyond their lifetime, even new certificates are due.
    if (!isBroken(one)) return one.kind === 'due' && one.code !== 'certificates/expiring' && repairs(request, one);
    if (covers(request.operation.repairs, one.code) && repairs(request, one)) return true;
    if (known.has(keyOf(one))) return repairs(request, one);
    // A drain may interrupt the only pod of an APIService, and a restore may bring back the Node of a host that has left.
    if (one.code === 'node/unknown' || ['upgrades', 'nothing'].includes(traitsOf(one.code).blocksOnly ?? ''))
      return false;
    // A fault hides the other faults of its host, and those of DNS and leaders, so these may be old.
    if (known.size > 0 && (!(one.host in before.working) || covers(['pods', 'api/no-leader'], one.code))) return false;
    // With "network_plugin: none", the operator installs the network afterwards.
    return one.code !== 'pods/no-network' || one.playbook !== undefined;
  });
}

/** These end by themselves after an outage, when kubelets, the scheduler and pods have found the API again. */
const effectsOfOutage = ['node/not-ready', 'api/no-leader', 'pods/no-service', 'pods/no-dns'] satisfies Fault[];

/** Reports whether a cluster is still returning from an outage. An operation waits for that, but does not fail for it. */
export const isReturning = (before: Pick<Judged, 'is_down'>, after: readonly Finding[]): boolean =>
  before.is_down && after.some((one) => isBroken(one) && covers(effectsOfOutage, one.code));

/** Returns why the cluster does not meet what a playbook declares that it needs. */
export function unmetNeed(
  { operation, hosts: limit }: Request,
  cluster: RuleCluster,
  nodes: readonly NodeModel[],
  { hosts, api, findings, reinstalled, reversible }: Judged,
): Work | undefined {
  const { name, joins, needsOneCa } = operation;
  if (reversible !== undefined && operation.danger !== 'read-only' && !operation.duringUpgrade)
    return obstacle(
      'upgrade/open',
      `${name} cannot run during the reversible upgrade to ${reversible.to}`,
      'Run "hlb upgrade --finish" or "hlb upgrade --undo" first',
    );
  const alive = nodes.find((node) => node.allow.includes('host/lost') && hasHealthyMember({ node, api }));
  if (alive !== undefined && operation.removes === 'control_plane')
    return obstacle(
      'node/not-lost',
      `${alive.name} is not dead: its etcd member is healthy`,
      'Switch the machine off first, or remove it over SSH, without --dead or "--allow host/lost"',
    );
  const asked = nodes.flatMap((node) => {
    const { state } = hosts[node.name] ?? {};
    return state && node.is_node && (node.is_control_plane || limit?.has(node.name) !== false) ? { node, state } : [];
  });
  const controlPlanes = asked.filter(({ node }) => node.is_control_plane);
  const isRemedy = findings.some((one) => isBroken(one) && one.playbook === name);
  // kubeadm writes only one CA into a kubeconfig, and gives the controller manager a file with both, which that rejects.
  if (needsOneCa && !isRemedy && controlPlanes.some(({ state }) => state.rotates_ca))
    return obstacle(
      'certificates/rotating',
      'The rotation of the CA has not ended, and kubeadm cannot work with two CAs',
      'Run "hlb rotate ca" first',
    );
  // kubeadm signs with the clock of its host. One finding can hide the next, so this reads the states.
  const signing = joins !== undefined || operation.despite.includes('!host/clock') ? asked : [];
  const clocks = signing.flatMap(({ node, state }) =>
    node.retiring ? [] : (clockObstacle(cluster, node.name, state.clock_offset) ?? []),
  );
  if (clocks.length > 0) return obstacle('host/clock', clocks.join('\n'));
  if (joins === undefined) return undefined;
  const takesPart = (node: NodeModel): boolean =>
    limit?.has(node.name) !== false &&
    !node.retiring &&
    (!node.skipped || (node.is_control_plane && joins !== 'workers'));
  const silent = nodes.find((node) => takesPart(node) && hosts[node.name]?.unreachable);
  if (silent !== undefined)
    return obstacle(
      'host/unreachable',
      `${silent.name} does not answer: ${hosts[silent.name]?.msg}`,
      'Bring it back, or remove it first',
    );
  const membership = judgeMembership(cluster, asked);
  if (membership.kind === 'refused') return obstacle('node/cannot-join', membership.message, membership.help);
  if (membership.kind === 'new' && joins !== 'all')
    return obstacle(
      'node/cannot-join',
      'There is no cluster yet, or its "kubeadm init" has not finished: run "hlb play bootstrap.yml"',
    );
  const isNew = controlPlanes.some(({ node, state }) => !state.joined && limit?.has(node.name) !== false);
  if (joins !== 'workers' && cluster.external_etcd !== null && isNew)
    return obstacle(
      'node/cannot-join',
      'hlb cannot set up a control plane, because this cluster has an external etcd',
      'Join it with kubeadm',
    );
  const removed = removedRefusal(
    asked.filter(
      ({ node }) => takesPart(node) && ['all', node.is_control_plane ? 'control_plane' : 'workers'].includes(joins),
    ),
  );
  if (removed !== undefined) return obstacle('node/removed', removed.message, removed.help);
  const claiming = reinstalled.find((host) => limit?.has(host) !== false);
  if (claiming === undefined || joins === 'control_plane') return undefined;
  return obstacle(
    'node/reinstalled',
    `${claiming} claims not to have joined, but its Node exists`,
    `If you have reinstalled it, add "--allow node/reinstalled=${claiming}". Otherwise it may be compromised: switch it off, and remove it`,
  );
}
