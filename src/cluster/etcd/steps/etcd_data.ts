import { z } from 'zod';
import { components } from '../../model/components.ts';
import { EtcdData } from '../survivor.ts';
import { answered, unanswered } from '../../model/snapshot.ts';
import { caText, certificateFingerprints, clusterCaQuery } from '../../model/certificate.ts';
import { parseMembers } from '../etcd-status.ts';
import { etcdctlFunction } from '../../control-plane/host/etcdctl.ts';
import { attempt, command, file } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { parseGoJson } from '../../../host/go-json.ts';
import { quote, quoteAll } from '../../../host/quote.ts';
import { runShell } from '../../../modules/contract/change.ts';
import type { Context, Seen } from '../../../modules/contract/define.ts';
import { choice, withDefault } from '../../../modules/contract/params.ts';
import { plan } from '../../../modules/contract/plan.ts';
import { manifestQueryOf, stoppedQueryOf, stopping } from '../../control-plane/host/control-plane.ts';
import {
  databaseIn,
  dataInPod,
  dataOnHost,
  etcdutlFunction,
  keptPath,
  keptPrefix,
  type Member,
  memberOf,
  statusIn,
} from '../host/etcd-files.ts';
import { complaintOf } from '../../objects/kubectl.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  state: withDefault(
    choice(['inspected', 'fenced']),
    'inspected',
    '`inspected` only reports. `fenced` stops kubelet and the control plane, and moves its manifests and the data of etcd into another folder, so that not even a reboot starts the member again',
  ),
});

/** The read waits for an election, so the status after it has a leader if there is a quorum. */
const runningQuery = attempt(
  command(
    [
      '/bin/sh',
      '-c',
      `${etcdctlFunction()}
! e --command-timeout=8s get health >/dev/null || e member list
e endpoint status -w json || exit
echo
e get /registry/leases/kube-system/kube-controller-manager --consistency=s -w json
exit 0`,
    ],
    { answers: 'any' },
  ),
);

/**
 * A member that starts without a quorum answers no client, and locks its database, so etcdutl reads a copy. Nothing is
 * written to it meanwhile.
 */
function diskQuery({ image, data }: Member) {
  const script = `d=$(mktemp -d /var/tmp/hlb-etcd.XXXXXX) || exit
trap 'rm -rf -- "$d"' EXIT
${etcdutlFunction(image, ['/var/tmp'])}
cp -- ${quote(databaseIn(data))} "$d/db" && u snapshot status "$d/db" -w json`;
  return attempt(command(['/bin/sh', '-c', script], { timeoutMs: 600_000, answers: 'any' }));
}

const Endpoints = z.array(
  z.object({
    Status: z.object({
      header: z.object({ cluster_id: z.string(), revision: z.coerce.number() }),
      leader: z.string().default('0'),
    }),
  }),
);
const Range = z.object({ kvs: z.array(z.object({ value: z.string() })) });

/**
 * The leading controller manager renews its Lease every two seconds. In protobuf, `renewTime` is field 4, and begins with its
 * seconds. https://github.com/kubernetes/api/blob/v0.34.0/coordination/v1/generated.proto
 */
function renewalIn(json: string): string {
  const lease = Buffer.from(Range.safeParse(parseGoJson(json)).data?.kvs[0]?.value ?? '', 'base64');
  const times = [...lease.toString('hex').matchAll(/220[6-9a-c]08((?:[89a-f].){4}0[6-9a-f])/g)].map(([, digits = '']) =>
    Buffer.from(digits, 'hex').reduceRight((sum, byte) => sum * 128 + (byte % 128), 0),
  );
  return times.length === 0 ? '' : new Date(Math.max(...times) * 1000).toISOString().replace('.000', '');
}

/** Returns what the member says; undefined if it does not answer. */
function runningOf(seen: Seen): Omit<EtcdData, 'ca' | 'damaged'> | undefined {
  const found = seen(runningQuery);
  if (!found.answered) return undefined;
  const lineWith = (start: string): string => found.fact.stdout.split('\n').find((one) => one.startsWith(start)) ?? '';
  // The ids have 64 bits, and JSON.parse would round them.
  const [own] = Endpoints.safeParse(parseGoJson(lineWith('[').replace(/":(\d+)(?=[,}])/g, '":"$1"'))).data ?? [];
  if (own === undefined) return undefined;
  const members = parseMembers(found.fact.stdout, '').flatMap(({ addresses }) => addresses);
  return {
    revision: answered(own.Status.header.revision),
    written_at: renewalIn(lineWith('{')),
    cluster_id: own.Status.header.cluster_id,
    quorum: own.Status.leader !== '0' || members.length > 0,
    members,
  };
}

const manifests = components.flatMap((one) => [manifestQueryOf(one), stoppedQueryOf(one)]);
/** A damaged manifest must not prevent fencing. That only moves data, so it can try the path in the container. */
const dataOf = (seen: Seen): string => dataOnHost(seen) ?? dataInPod(seen);
const memberQuery = (seen: Seen) => file(`${dataOf(seen)}/member`);

/** ls fails if the pattern matches nothing. */
const keptQuery = (seen: Seen) =>
  attempt(command(['/bin/sh', '-c', `ls -d -- ${quote(keptPrefix(dataOf(seen)))}*`], { answers: 'any' }));

/** A restore must not fail for lack of these times, which only guard against a wrong clock. */
function replacedAt(seen: Seen): readonly number[] {
  const found = seen(keptQuery(seen));
  return [...(found.answered ? found.fact.stdout : '').matchAll(/\.before-(\d{10})$/gm)].map(([, at]) => Number(at));
}

function revisionOnDisk(seen: Seen): EtcdData['revision'] {
  if (dataOnHost(seen) === undefined) return unanswered('the manifest of etcd is damaged');
  if (!seen(memberQuery(seen)).exists) return answered(0);
  const member = memberOf(seen);
  if (member === undefined) return unanswered('the host has no manifest of etcd');
  const found = seen(diskQuery(member));
  if (!found.answered) return unanswered(found.reason);
  const status = statusIn(found.fact.stdout);
  return status === undefined ? unanswered(complaintOf(found.fact)) : answered(status.revision);
}

/** How the library of etcd's database rejects a file. A failure to copy it or to run the check says nothing about the data. */
const corruption = /^panic: |integrity check failed|invalid database|checksum error/m;

function isDamagedOnDisk(seen: Seen): boolean {
  const member = memberOf(seen);
  const found = member && seen.maybe(diskQuery(member));
  return found?.answered === true && corruption.test(found.fact.stderr);
}

/** What could start the member again. The manifests come first: without its data, etcd would begin an empty cluster. */
const remainQueries = (seen: Seen) => [...manifests, memberQuery(seen)];
const remainsOf = (seen: Seen) => remainQueries(seen).filter((one) => seen(one).exists);

const keptOf = (seen: Seen, context: Context): string => keptPath(dataOf(seen), context);

/** One script on the host, so that a lost connection leaves no stopped member that could be started again. */
function fencing(seen: Seen, context: Context): Change {
  const kept = keptOf(seen, context);
  const paths = remainQueries(seen).map(({ path }) => path);
  const move = `umask 077
mkdir -p -- ${quote(kept)} || exit
for f in ${quoteAll(paths)}; do [ ! -e "$f" ] || mv -- "$f" ${quote(kept)}/"$(basename "$f" | sed 's/^.hlb-stopped-//')" || exit; done`;
  return {
    kind: 'transaction',
    summary: `stop the control plane, and move the data of etcd to ${kept}`,
    do: [
      { kind: 'systemctl', verb: 'stop', unit: 'kubelet.service', scope: 'system' },
      ...stopping(components, 300),
      runShell(move, { timeoutMs: 600_000, summary: `move the manifests and the data of etcd to ${kept}` }),
    ],
    verify: [],
    undo: [],
  };
}

/** Needs neither a quorum nor a running etcd, and never deletes data. */
export default defineStep({
  name: 'etcd_data',
  summary: "Reports how new the data of this host's etcd member is, or stops the member for good",
  params,
  returns: z.object({
    ...EtcdData.partial().shape,
    replaced_at: z.array(z.int()).readonly().optional().meta({
      description:
        'When restores and recoveries have replaced the data, by the folders that they have left, in seconds since the epoch',
    }),
    kept: z.string().optional().meta({ description: 'With `fenced`: the folder with the data and the manifests' }),
  }),
  farReaching: true,
  convergence: (p) => (p.state === 'inspected' ? 'reads' : 'converges'),
  observe: (p, seen) => {
    const first = p.state === 'fenced' ? manifests : [...manifests, clusterCaQuery, runningQuery];
    if (first.some((one) => seen.maybe(one) === undefined)) return first;
    const member = memberOf(seen);
    const readsDisk = p.state === 'inspected' && member !== undefined && runningOf(seen) === undefined;
    const kept = p.state === 'inspected' ? [keptQuery(seen)] : [];
    return [...first, memberQuery(seen), ...kept, ...(readsDisk ? [diskQuery(member)] : [])];
  },
  plan: (p, seen, _inputs, context) => {
    if (p.state === 'inspected') return plan([], { why: 'the data was only read' });
    if (remainsOf(seen).length === 0) return plan([], { why: 'the host has no control plane' });
    return plan([fencing(seen, context)]);
  },
  result: (p, seen, _plan, _done, _inputs, context) => {
    if (p.state === 'fenced') return remainsOf(seen).length === 0 ? {} : { kept: keptOf(seen, context) };
    const silent = { written_at: '', cluster_id: '', quorum: false, members: [] };
    return {
      ...(runningOf(seen) ?? { ...silent, revision: revisionOnDisk(seen) }),
      damaged: isDamagedOnDisk(seen),
      replaced_at: replacedAt(seen),
      ca: [...certificateFingerprints(caText(seen(clusterCaQuery)))],
    };
  },
  disrupts: (_, made) => (made.kind === 'plan' && made.changes.length > 0 ? ['node'] : ['nothing']),
  mayDisrupt: (p) => (p?.state === 'inspected' ? ['nothing'] : ['node']),
});
