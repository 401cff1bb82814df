import { z } from 'zod';
import { Etcd as EtcdState } from '../../model/snapshot.ts';
import { sameAddress } from '../../../core/address.ts';
import type { JsonObject } from '../../../core/value.ts';
import { type EtcdMember, etcdLookOf, etcdQuery } from '../etcd-status.ts';
import { etcdctlComplaint, etcdctlFunction } from '../../control-plane/host/etcdctl.ts';
import { removalOf, spareMembers, majorityOf } from '../quorum.ts';
import { command } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { parseGoJson } from '../../../host/go-json.ts';
import { runShell } from '../../../modules/contract/change.ts';
import { defineModule, type Plan, type Seen } from '../../../modules/contract/define.ts';
import { bool, choice, filledText, optional, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';

const params = z
  .strictObject({
    member: optional(
      filledText(),
      'Name, peer address or hexadecimal id of a member; only an address or id finds one that has not started yet',
    ),
    state: withDefault(
      choice(['present', 'absent']),
      'present',
      '`absent` removes the member permanently, if the others keep a quorum',
    ),
    leader: optional(bool(), '`false` moves the leadership from the member to another healthy one'),
    successor: optional(filledText(), 'With `leader`: the member that is to lead instead, if it is healthy'),
  })
  .superRefine((p, context) => {
    if (p.member === undefined && (p.state === 'absent' || p.leader !== undefined))
      context.addIssue({ code: 'custom', message: 'Name the member that is meant', path: ['member'] });
    if (p.leader === true) {
      const message = 'Leadership is only ever moved away: name the member that must not lead, with "leader: false"';
      context.addIssue({ code: 'custom', message, path: ['leader'] });
    }
  });
type Params = z.output<typeof params>;

/**
 * Prints the status of this host's member on the first line and of all members on the second. If a member is down,
 * etcdctl fails after it has printed the others.
 */
const statusQuery = command(
  [
    '/bin/sh',
    '-c',
    `${etcdctlFunction()}
e endpoint status -w json || exit
echo
e endpoint status --cluster -w json
exit 0`,
  ],
  { timeoutMs: 15_000, answers: 'any' },
);

const Status = z.array(
  z.looseObject({
    Endpoint: z.string(),
    Status: z.looseObject({ header: z.looseObject({ member_id: z.string() }), leader: z.string().default('0') }),
  }),
);

interface Leadership {
  /** The id of this host's member, in hexadecimal like the ids of the members. */
  readonly own: string;
  /** Undefined during an election. */
  readonly leader: string | undefined;
  /** The client URL of the leader. */
  readonly endpoint: string | undefined;
}

/** Parses the ids as strings, because they have 64 bits and JSON.parse would round them. */
function statusesIn(line: string): z.output<typeof Status> | undefined {
  return Status.safeParse(parseGoJson(line.replace(/:(\d+)(?=[,}])/g, ':"$1"'))).data;
}

const hex = (id: string): string => BigInt(id).toString(16);

function leadershipIn(stdout: string): Leadership | undefined {
  const [first = '', ...rest] = stdout.split('\n').filter((line) => line.startsWith('['));
  const [own] = statusesIn(first) ?? [];
  if (own === undefined) return undefined;
  const { leader } = own.Status;
  const all = rest.flatMap((line) => statusesIn(line) ?? []);
  return {
    own: hex(own.Status.header.member_id),
    leader: leader === '0' ? undefined : hex(leader),
    endpoint: all.find((one) => one.Status.header.member_id === leader)?.Endpoint,
  };
}

interface Etcd extends Leadership {
  readonly members: readonly EtcdMember[];
}

/** Returns the state of etcd, or a string with the reason why it cannot be determined. */
function etcdOf(seen: Seen): Etcd | string {
  const look = etcdLookOf(seen(etcdQuery));
  if (look.kind === 'unknown') return look.reason;
  const status = seen(statusQuery);
  const leadership = status.code === 0 ? leadershipIn(status.stdout) : undefined;
  if (leadership === undefined)
    return status.code === 0 ? 'its status cannot be read' : etcdctlComplaint(status.stderr);
  return { members: look.members, ...leadership };
}

const isMeant =
  (member: string) =>
  ({ id, name, addresses }: EtcdMember): boolean =>
    id === member.toLowerCase() || name === member || addresses.some((address) => sameAddress(address, member));

const titleOf = ({ id, name }: EtcdMember): string => (name === '' ? `${id} (not started)` : name);

/** While members are dead or the machines are busy, a change can take much longer than an answer to a question. */
const patience = '--command-timeout=15s';

/** Sends the request to the leader, because it accepts the request only directly. */
function moveLeadership(from: EtcdMember, { members, endpoint }: Etcd, successor = ''): Change | string {
  const able = members.filter((one) => one.healthy && !one.learner && one.id !== from.id);
  const to = able.find(isMeant(successor)) ?? able[0];
  if (to === undefined) return `no other member is healthy enough to lead instead of ${titleOf(from)}`;
  if (endpoint === undefined) return `the leader ${titleOf(from)} does not answer`;
  return runShell(`${etcdctlFunction(endpoint)}\ne ${patience} move-leader ${to.id}`, {
    summary: `move the leadership of etcd from ${titleOf(from)} to ${titleOf(to)}`,
    timeoutMs: 20_000,
    touches: ['etcd'],
  });
}

function planFor(p: Params, etcd: Etcd): Plan {
  const found = p.member === undefined ? undefined : etcd.members.find(isMeant(p.member));
  if (p.member === undefined || (p.state === 'present' && p.leader === undefined && found !== undefined))
    return plan([], { why: 'etcd was only looked at' });
  if (found === undefined) {
    if (p.state === 'absent') return plan([], { why: `etcd has no member ${p.member}` });
    return refuse(`etcd has no member "${p.member}", but ${etcd.members.map(titleOf).join(', ')}`);
  }
  const leads = etcd.leader === found.id;
  // If the leader is removed without this, requests have to wait for an election.
  const moved =
    leads && (p.leader === false || p.state === 'absent') ? moveLeadership(found, etcd, p.successor) : undefined;
  if (p.state === 'present') {
    if (typeof moved === 'string') return refuse(`The leadership of etcd cannot be moved: ${moved}`);
    return moved === undefined ? plan([], { why: `${titleOf(found)} does not lead etcd` }) : plan([moved]);
  }
  // Compared by id, because a member that has not started has no name.
  const verdict = removalOf(
    etcd.members.map((one) => (one.id === found.id ? { ...one, name: found.id } : one)),
    found.id,
  );
  if (!verdict.safe) {
    return refuse(
      `Removing ${titleOf(found)} from etcd is not safe: ${verdict.message.replaceAll(found.id, titleOf(found))}`,
      {
        help: 'Bring the other members back first, see "hlb status"',
      },
    );
  }
  const remove = runShell(`${etcdctlFunction()}\ne ${patience} member remove ${found.id}`, {
    summary: `remove ${titleOf(found)} from etcd`,
    timeoutMs: 20_000,
    touches: ['etcd'],
  });
  return plan([...(typeof moved === 'object' ? [moved] : []), remove]);
}

function resultOf(p: Params, etcd: Etcd, isDone: boolean): JsonObject {
  const removed = p.state === 'absent' && p.member !== undefined && isDone ? isMeant(p.member) : () => false;
  const members = etcd.members.filter((one) => !removed(one));
  const voters = members.filter((one) => !one.learner);
  const leader = isDone ? undefined : members.find((one) => one.id === etcd.leader);
  return {
    members: members.map((one) => ({
      ...one,
      addresses: [...one.addresses],
      problem: one.problem ?? '',
      leader: one === leader,
    })),
    leader: leader?.name ?? '',
    voting: voters.length,
    healthy: voters.filter((one) => one.healthy).length,
    quorum: majorityOf(voters.length),
    spare: spareMembers(members),
  };
}

/** Asks the etcd member on this host for all members of the cluster. */
export default defineModule({
  name: 'etcd_member',
  summary: 'Lists the members of etcd, moves the leadership away from a member, or removes a member',
  examples: [
    'etcd_member: {}\nregister: etcd\nuntil: etcd.healthy == etcd.voting\nretries: 30',
    'etcd_member:\n  member: 192.0.2.13\n  leader: false',
    'etcd_member:\n  member: 192.0.2.13\n  state: absent\ndelegate_to: cp1',
  ],
  params,
  returns: z.object({
    members: z.array(EtcdState.shape.members.element.extend({ leader: z.boolean() })).meta({
      description: 'The members, each with `id`, `name`, `addresses`, `learner`, `healthy`, `problem` and `leader`',
    }),
    leader: z.string().meta({ description: 'Name of the leader; empty without one, and after a change' }),
    voting: z.int().meta({ description: 'Number of voting members' }),
    healthy: z.int().meta({ description: 'Number of voting members that are healthy' }),
    quorum: z.int().meta({ description: 'Number of healthy members that etcd needs' }),
    spare: z.int().meta({ description: 'Number of members that may be down at the same time' }),
  }),
  convergence: (p) => (p.state === 'absent' || p.leader !== undefined ? 'converges' : 'reads'),
  observe: () => [etcdQuery, statusQuery],
  plan: (p, seen) => {
    const etcd = etcdOf(seen);
    if (typeof etcd !== 'string') return planFor(p, etcd);
    return refuse(`etcd gave no answer here: ${etcd}`, {
      help: 'Run this on a control plane whose etcd is healthy, see "hlb status"',
    });
  },
  result: (p, seen, _plan, done) => {
    const etcd = etcdOf(seen);
    const isDone = done.length > 0 && done.every((one) => one.status === 'done');
    return typeof etcd === 'string' ? {} : resultOf(p, etcd, isDone);
  },
  disrupts: (p, made, seen) => {
    const etcd = etcdOf(seen);
    if (p.state !== 'absent' || made.kind !== 'plan' || made.changes.length === 0 || typeof etcd === 'string')
      return ['nothing'];
    const own = etcd.members.find((one) => one.id === etcd.own);
    return own !== undefined && p.member !== undefined && isMeant(p.member)(own) ? ['etcd', 'api_server'] : ['nothing'];
  },
  mayDisrupt: (p) => (p === undefined || p.state === 'absent' ? ['etcd', 'api_server'] : ['nothing']),
});
