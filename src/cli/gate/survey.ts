import pLimit from 'p-limit';
import { portsToTry } from '../../cluster/etcd/rules.ts';
import { contactOf, judgeCluster, type Judged, readyIn } from '../../cluster/rules/judge.ts';
import type { Finding } from '../../cluster/model/finding.ts';
import { errorText, lastErrorQuery, unitOf } from '../../cluster/survey/host/logs.ts';
import type { Shell } from '../../engine/connection/shell.ts';
import { outputOf } from '../../modules/lib/probe.ts';
import type { AskedHost } from '../../cluster/model/rule.ts';
import { ClusterState, NodeState, unanswered, unaskedCluster } from '../../cluster/model/snapshot.ts';
import { clusterGroups } from '../../cluster/model/settings/topology.ts';
import type { Result } from '../../core/result.ts';
import type { RunContext } from '../../engine/context.ts';
import { createRunContext } from '../../engine/flow/run-context.ts';
import { wait } from '../../host/ask.ts';
import clusterInfo from '../../cluster/survey/steps/cluster_info.ts';
import { endQuery } from '../../cluster/membership/steps/kubeadm_attempt.ts';
import nodeInfo from '../../cluster/survey/steps/node_info.ts';
import type { Play } from '../../project/playbook/tree.ts';
import { ask, askWithin, isUnreachable, questionsOf } from '../read-only/ask.ts';
import { type DescribedHost, describedHosts } from '../read-only/described-hosts.ts';
import { projectStateOf } from './project-state.ts';

/** Lists the hosts of the cluster regardless of `--limit`. They use the connections of the run, and log in as in the play. */
export function surveyedHosts(run: RunContext, play: Play): Promise<Result<readonly DescribedHost[], string>> {
  const { pool, inventory, modelVariables, locks } = run;
  const { limit: _, ...options } = run.options;
  const own = {
    ...createRunContext({ ...options, check: true, emit: () => undefined }),
    pool,
    inventory,
    modelVariables,
    ...(locks && { locks }),
  };
  const { controlPlane, workers, balancers } = clusterGroups;
  const groups = play.operation?.surveys === 'control_plane' ? [controlPlane] : [controlPlane, workers, balancers];
  const hosts = { kind: 'constant', value: groups.filter((name) => inventory.groups.has(name)), at: play.at } as const;
  return describedHosts(own, { ...play, hosts, order: undefined, varsPrompt: [] });
}

/**
 * Reads all hosts at once, then the API and etcd through one contact, and applies the rules. `patience` is the number of
 * seconds that an API server may take to become ready.
 */
export async function survey(hosts: readonly DescribedHost[], forks: number, patience = 10): Promise<Judged> {
  const [first] = hosts;
  if (first === undefined) throw new Error('A survey needs a host');
  const limit = pLimit(forks);
  const asked = await limit.map(hosts, async (host) => ({ ...host, state: await stateOf(host, patience) }));
  const ready = readyIn(asked);
  const contact = contactOf(asked);
  const [api, probed] = await Promise.all([
    apiOf(hosts.find(({ node }) => node.name === contact && ready.includes(contact))),
    limit.map(asked, async (host) => ({ ...host, blocked: await blockedPorts(host, ready) })),
  ]);
  const judged = judgeCluster(first.cluster, probed, api, projectStateOf(first));
  const shells = new Map(hosts.map(({ node, shell }) => [node.name, shell]));
  return { ...judged, findings: await limit.map(judged.findings, (one) => withLog(one, shells.get(one.host))) };
}

/** Logs are read only for a fault, so that a healthy cluster does not pay for them. */
async function withLog({ log, ...finding }: Finding, shell: Shell | undefined): Promise<Finding> {
  if (log === undefined || shell === undefined) return finding;
  const query = lastErrorQuery(log);
  const answer = await ask(shell, { observe: () => [query], read: (seen) => errorText(outputOf(seen, query)) });
  const said = answer.ok ? answer.value : '';
  return said === ''
    ? finding
    : { ...finding, reason: `${finding.reason}. The last error of ${unitOf(log)} is: ${said}` };
}

/** A host that hangs, or never stops answering, must not hold up the survey of the others. */
const limits = { seconds: 120, answerLimit: 16 };

async function stateOf({ cluster, node, shell }: DescribedHost, timeout: number): Promise<AskedHost['state']> {
  if (node.skipped && !node.is_control_plane) return { unreachable: true, msg: 'it is skipped' };
  // First, so that the time of the login does not count as an offset of the clock.
  const login = await shell.session();
  if (!login.ok) {
    const { reason, message, help = 'Correct its login in the inventory' } = login.error;
    const isRejected = reason === 'host-key-mismatch' || reason === 'auth-failed';
    return {
      unreachable: true,
      msg: message,
      logged_in: !isUnreachable(login.error),
      ...(isRejected && { rejected: help }),
    };
  }
  const given = { cluster, node, timeout, gather: ['certificates', 'versions', 'health'] };
  const answer = await askWithin(shell, limits, questionsOf(nodeInfo, given, node.name, shell.clock.now() / 1000));
  const state = answer.ok ? NodeState.safeParse(answer.value).data : undefined;
  return (
    state ?? { unreachable: true, msg: answer.ok ? 'its answers are not valid' : answer.error.message, logged_in: true }
  );
}

/** An interrupted run may have left kubeadm at work, which would change what the survey reads. Returns where it still runs. */
export async function waitForKubeadm(hosts: readonly DescribedHost[], forks: number): Promise<readonly string[]> {
  const query = endQuery({ timeout: 600 });
  const busy = await pLimit(forks).map(hosts, async ({ node, shell }) => {
    const answer = await ask(shell, { observe: () => [query], read: (seen) => seen(query).code !== 0 });
    return answer.ok && answer.value ? [node.name] : [];
  });
  return busy.flat();
}

async function apiOf(contact: DescribedHost | undefined): Promise<ClusterState> {
  if (contact === undefined) return unaskedCluster;
  const { cluster, node, shell } = contact;
  const gather = [
    'version',
    'nodes',
    'etcd',
    'leaders',
    'webhooks',
    'objects',
    'services',
    ...(cluster.external_etcd === null ? ['storage'] : []),
  ];
  const answer = await ask(shell, questionsOf(clusterInfo, { gather }, node.name, shell.clock.now() / 1000));
  if (answer.ok) return ClusterState.parse(answer.value);
  const silent = unanswered(answer.error.message);
  return { version: silent, nodes: silent, etcd: silent };
}

async function blockedPorts({ state, ...host }: DescribedHost & Pick<AskedHost, 'state'>, ready: readonly string[]) {
  const ports = 'unreachable' in state ? [] : portsToTry({ ...host, state, ready });
  const query = ({ address, port }: (typeof ports)[number]) =>
    wait({ kind: 'tcp', host: address, port, open: true, timeoutMs: 3000 }, { timeoutMs: 1000, intervalMs: 500 });
  const answer = await ask(host.shell, {
    observe: () => ports.map(query),
    read: (seen) => ports.filter((one) => !seen(query(one)).met),
  });
  return answer.ok ? answer.value : [];
}
