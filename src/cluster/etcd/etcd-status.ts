import { hostOf, sameAddress } from '../../core/address.ts';
import { command } from '../../host/ask.ts';
import { type Facts, factOf, problemOf } from '../../host/facts.ts';
import type { CommandFact, CommandQuery } from '../../host/observation.ts';
import type { Server } from '../balancer/haproxy/config.ts';
import { etcdctlComplaint, etcdctlFunction } from '../control-plane/host/etcdctl.ts';
import { asMemberList, externalMembersScript, usesExternalEtcd } from './external-etcd.ts';
import type { Member } from './quorum.ts';

/** One member, as etcd lists it. */
export interface EtcdMember extends Member {
  /**
   * The id for `member remove`: hexadecimal without padding. A string, because a JavaScript number cannot represent all
   * ids.
   */
  readonly id: string;
  /** The hosts of the member's peer URLs. */
  readonly addresses: readonly string[];
  /** The reason from etcd why the member is not healthy. */
  readonly problem?: string;
}

export type EtcdStatus =
  | { readonly kind: 'members'; readonly members: readonly EtcdMember[] }
  | { readonly kind: 'unknown'; readonly reason: string };

/** An empty line separates the members from their health. */
const script = `if ${usesExternalEtcd}; then
${externalMembersScript}
fi
${etcdctlFunction()}
m=$(e member list) || exit
printf '%s\\n\\n' "$m"
e endpoint health --cluster 2>&1
exit 0`;

/**
 * Asks the etcd of this control plane for the members and their health. A single query, because etcd answers slowly
 * without a quorum.
 */
export const etcdQuery: CommandQuery = command(['/bin/sh', '-c', script], {
  timeoutMs: 20_000,
  answers: 'any',
});

/** Returns the state of etcd; undefined if the host was not asked. */
export function etcdStatus(facts: Facts): EtcdStatus | undefined {
  const problem = problemOf(facts, etcdQuery);
  if (problem !== undefined) return { kind: 'unknown', reason: problem.message };
  const fact = factOf(facts, etcdQuery);
  return fact === undefined ? undefined : etcdLookOf(fact);
}

/** Decodes the answer to `etcdQuery`. */
export function etcdLookOf(fact: CommandFact): EtcdStatus {
  if (fact.code !== 0) return { kind: 'unknown', reason: etcdctlComplaint(fact.stderr) };
  const [list = '', ...health] = fact.stdout.split('\n\n');
  const members = parseMembers(asMemberList(list), health.join('\n'));
  return members.length > 0 ? { kind: 'members', members } : { kind: 'unknown', reason: 'etcdctl lists no member' };
}

/**
 * Parses the plain output of `member list` and `endpoint health --cluster`, including `rpc not supported for learner`.
 */
export function parseMembers(list: string, health: string): readonly EtcdMember[] {
  const healths = healthsOf(health);
  return list.split('\n').flatMap((line): readonly EtcdMember[] => {
    const [id = '', status, name = '', peers = '', clients = '', learner] = line.split(', ');
    if (!/^[0-9a-f]{1,16}$/.test(id) || status === undefined) return [];
    const reported = clients.split(',').flatMap((url) => healths.get(url) ?? []);
    const problem = reported.find((one) => one !== '') ?? (status === 'started' ? undefined : 'not started yet');
    return [
      {
        id,
        name,
        learner: learner === 'true',
        healthy: reported.includes(''),
        addresses: peers.split(',').flatMap((url) => (URL.canParse(url) ? hostOf(new URL(url)) : [])),
        ...(problem === undefined ? {} : { problem }),
      },
    ];
  });
}

/** Returns the problem of each endpoint; an empty string if it is healthy. */
function healthsOf(text: string): ReadonlyMap<string, string> {
  return new Map(
    text.split('\n').flatMap((line): readonly (readonly [string, string])[] => {
      const [, url = '', state, detail = ''] = /^(\S+) is (healthy|unhealthy): (.*)$/.exec(line) ?? [];
      if (state === undefined) return [];
      return [[url, state === 'healthy' ? '' : detail.replace(/^failed to commit proposal: /, '')]];
    }),
  );
}

/** Reports whether a member runs on one of the addresses. */
export function isMemberAt(member: Pick<EtcdMember, 'addresses'>, addresses: readonly string[]): boolean {
  return member.addresses.some((own) => addresses.some((address) => sameAddress(own, address)));
}

/**
 * Renames members to the names of their API servers in the inventory. kubeadm names members after the node, whose name
 * may differ.
 */
export function memberNames(members: readonly EtcdMember[], apiServers: readonly Server[]): readonly EtcdMember[] {
  return members.map((member) => {
    const server = apiServers.find((one) => isMemberAt(member, [one.address]));
    return member.name === '' || server === undefined ? member : { ...member, name: server.name };
  });
}
