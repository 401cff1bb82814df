import { z } from 'zod';
import { sameAddress } from '../../core/address.ts';
import { someOf } from '../../core/some-of.ts';
import { clustersByCa } from '../model/certificate.ts';
import { majorityOf } from './quorum.ts';
import { answer, flag, text, type Unreachable } from '../model/snapshot.ts';
import type { Refusal } from '../membership/create-or-join.ts';

/** What the module `etcd_data` finds on a control plane. */
export const EtcdData = z.object({
  revision: answer(z.int(), 'The newest revision that the member has applied; 0 without data'),
  damaged: flag('Whether its data is shown to be damaged, so that the member cannot start'),
  written_at: text('Time of about its last write, such as 2026-01-02T03:04:05Z; empty if unknown'),
  cluster_id: text('Id of the cluster of etcd; empty if the member does not answer'),
  quorum: flag('Whether the member has a leader'),
  members: z.array(z.string()).meta({ description: 'Addresses of all members; empty without a quorum' }),
  ca: z.array(z.string()).meta({ description: "SHA-256 fingerprints of the cluster's CA on the host" }),
});
export type EtcdData = z.output<typeof EtcdData>;

export interface RecoveryInput {
  /** All control planes of the inventory. Those without an entry in `states` were not asked. */
  readonly controlPlanes: readonly { readonly name: string; readonly address: string }[];
  readonly states: ReadonlyMap<string, EtcdData | Unreachable>;
  /** The control planes that the operator confirms to be off. */
  readonly lost: readonly string[];
  /** The operator's choice; empty to let the rule choose. */
  readonly survivor: string;
}

const names = (description: string) => z.array(z.string()).meta({ description });

export const Recovery = z.object({
  survivor: text('The control plane whose data stays'),
  rebuilds: flag('False if its etcd has a quorum, as after an interrupted recovery'),
  fenced: names('The other control planes that answer, and will be stopped and reset'),
  lost: names('The control planes that do not answer'),
  lines: names('What will happen, and which writes can be lost'),
});

interface Reached extends EtcdData {
  readonly name: string;
  readonly address: string;
}

const revisionOf = ({ revision }: EtcdData): number => (revision.answered ? revision.value : 0);
const namesOf = (hosts: readonly { readonly name: string }[]): string => someOf(hosts.map(({ name }) => name));

function dataText(host: Reached): string {
  if (host.damaged && !host.revision.answered) return `the data of ${host.name} is damaged`;
  if (!host.revision.answered) return `the data of ${host.name} cannot be read (${host.revision.reason})`;
  if (host.revision.value === 0) return `${host.name} has no data`;
  const time = host.written_at === '' ? '' : `, written at about ${host.written_at}`;
  return `${host.name} has revision ${host.revision.value}${time}`;
}

const allData = (hosts: readonly Reached[]): string => hosts.map(dataText).join('; ');

/** Chooses whose database is restored. Unlike `--force-new-cluster`, a restore raises the revision and rejects old members. */
export function recoveryOf(input: RecoveryInput): z.output<typeof Recovery> | Refusal {
  const reached = input.controlPlanes.flatMap((host): readonly Reached[] => {
    const state = input.states.get(host.name);
    return state === undefined || 'unreachable' in state ? [] : [{ ...host, ...state }];
  });
  const silent = input.controlPlanes.filter(({ name }) => !reached.some((one) => one.name === name));
  const survivor = inputRefusal(input, reached) ?? chosen(input, reached);
  if ('message' in survivor) return survivor;
  const isMember = ({ address }: { readonly address: string }): boolean =>
    survivor.members.some((one) => sameAddress(one, address));
  if (survivor.quorum && (survivor.members.length === 0 || silent.some(isMember))) {
    return {
      message: `etcd has a quorum on ${survivor.name}, so it must not be rebuilt`,
      help: 'See "hlb plan". To remove a machine that is gone, run "hlb remove NAME --dead"',
    };
  }
  if (silent.some(({ name }) => !input.lost.includes(name))) {
    return {
      message: `hlb cannot reach ${namesOf(silent)} to stop etcd there, and members that come back can form a second cluster (${allData(reached)})`,
      help: `Bring back what you can, which loses no write. Otherwise make sure that each of them stays off until it is reinstalled, and confirm that with "--allow host/lost=${silent.map(({ name }) => name).join(',')}"`,
    };
  }
  const isOfOtherEtcd = ({ cluster_id }: Reached): boolean => cluster_id !== '' && cluster_id !== survivor.cluster_id;
  const fenced = reached.filter((host) => host !== survivor && (!isMember(host) || isOfOtherEtcd(host)));
  return {
    survivor: survivor.name,
    rebuilds: !survivor.quorum,
    fenced: fenced.map(({ name }) => name),
    lost: silent.map(({ name }) => name),
    lines: [
      `Found: ${allData(reached)}.`,
      ...(survivor.quorum ? [`etcd has a quorum on ${survivor.name}, and keeps its data.`] : rebuildLines(survivor)),
      ...(fenced.length === 0
        ? []
        : [`hlb stops and resets ${namesOf(fenced)}, with all pods there. The data of etcd stays in another folder.`]),
      ...(silent.length === 0 ? [] : [`${namesOf(silent)} must stay off until reinstalled.`]),
    ],
  };
}

const rebuildLines = (survivor: Reached): readonly string[] => [
  `etcd is rebuilt from ${survivor.name}, which keeps a copy of its data. Every write up to revision ${revisionOf(survivor)} stays.`,
  `Later writes that only other members have applied are lost. If ${survivor.name} worked until the quorum was lost, these are at most the writes of the last moment. If it had failed or was cut off before, they are all writes since then.`,
];

function inputRefusal(input: RecoveryInput, reached: readonly Reached[]): Refusal | undefined {
  const unknown = input.lost.filter((name) => !input.controlPlanes.some((one) => one.name === name));
  if (unknown.length > 0) {
    return {
      message: `host/lost names ${someOf(unknown)}, expected only hosts of the group "control_plane"`,
      help: 'Leave the lost machines in the inventory until the recovery has ended',
    };
  }
  const [first, second] = clustersByCa(reached.map(({ name, ca }) => [name, ca]));
  if (first === undefined || second === undefined) return undefined;
  return {
    message: `${someOf(first)} and ${someOf(second)} belong to different clusters: their certificate authorities differ`,
    help: 'Take the hosts of the other cluster out of the inventory',
  };
}

function chosen(input: RecoveryInput, reached: readonly Reached[]): Reached | Refusal {
  const candidates = reached
    .filter((host) => revisionOf(host) > 0)
    .toSorted(
      (one, other) =>
        revisionOf(other) - revisionOf(one) ||
        Number(other.quorum) - Number(one.quorum) ||
        Number(one.damaged) - Number(other.damaged),
    );
  const [newest] = candidates;
  if (newest === undefined) {
    return {
      message: `No control plane has data to recover from: ${allData(reached) || 'none answers'}`,
      help: 'Bring one back, or restore a backup; see "hlb restore --help"',
    };
  }
  const working = candidates.filter(({ quorum }) => quorum);
  if (input.survivor === '') {
    const reason = whyAsk(input, reached, candidates);
    if (reason === undefined) return newest;
    return {
      message: `${reason}: ${allData(reached)}`,
      help: `See "hlb plan" for a repair that loses nothing. To keep the data of one host and reset the others, name it, such as "-e survivor=${newest.name}"`,
    };
  }
  const named = candidates.find(({ name }) => name === input.survivor);
  if (named === undefined) {
    return {
      message: `"survivor" is ${input.survivor}, expected a control plane with readable data: ${allData(reached)}`,
      help: `Name one of ${namesOf(candidates)}`,
    };
  }
  const better = working.filter((host) => revisionOf(host) >= revisionOf(named));
  if (named.quorum || better.length === 0) return named;
  return {
    message: `etcd has a quorum and no older data on ${namesOf(better)}, so it must not be rebuilt from ${named.name}`,
    help: 'See "hlb plan"',
  };
}

/** Returns why the newest data may be the wrong choice, so that the operator must name the survivor. */
function whyAsk(
  { controlPlanes }: RecoveryInput,
  reached: readonly Reached[],
  /** The newest first. */
  candidates: readonly Reached[],
): string | undefined {
  const working = candidates.filter(({ quorum }) => quorum);
  if (new Set(working.map(({ cluster_id }) => cluster_id)).size > 1)
    return `${namesOf(working)} run more than one cluster of etcd, and each has a quorum`;
  if (candidates[0]?.quorum === true) return undefined;
  if (working.length > 0) return `etcd has a quorum on ${namesOf(working)}, but another host has newer data`;
  if (reached.some(({ revision, damaged }) => !revision.answered && !damaged))
    return 'Data that cannot be read may be the newest';
  const intact = candidates.filter(({ damaged }) => !damaged);
  if (intact.length > 1 && intact.length >= majorityOf(controlPlanes.length))
    return `${namesOf(intact)} have their data, and would have a quorum if their etcd ran`;
  return undefined;
}
