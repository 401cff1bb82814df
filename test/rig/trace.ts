import { basename } from 'node:path';
import { batchesOf, type Records } from './journals.ts';

/** Changes that the same code makes in one run and not in the next. */
const accidental = [
  // These depend on what the host has cached.
  /^apt-get update$/,
  /^pull /,
  // This depends on the member that etcd has elected.
  /^move the leadership of etcd /,
  // These depend on where the scheduler has put the pods, and on how fast their replacements start.
  /^(evict|delete|start the replacement of) \S+\/\S+$/,
  /^give \S+ back to its ReplicaSet$/,
  /^write the ConfigMap hlb-drain/,
];

const hostName = String.raw`(?:cp|w|lb)\d+`;

/**
 * Parts of a change that depend on the earlier stories. An undone upgrade leaves the newer cri-tools, and a control plane that
 * has joined lacks super-admin.conf, whose name the journal cuts off.
 */
const inherited = / cri-tools=\S+|, super-admin\.(conf| \.\.\.)/g;

function normalized(change: string): string {
  return change
    .replaceAll(inherited, '')
    .replaceAll(/\b[\d,]+ bytes(, )?/g, '')
    .replaceAll(' ()', '')
    .replaceAll(/\(\d+ steps?, undone as a whole if one fails\)/g, '(transaction)')
    .replaceAll(/\b\d{8}T\d{6}(Z|-[\da-f]{6})?|\b1\d{9}\b/g, 'TIME')
    .replaceAll(/\b[\da-f]{12,}\b/g, 'HASH')
    .replaceAll(/\b(?!127\.)\d{1,3}(\.\d{1,3}){3}\b/g, 'ADDRESS')
    .replaceAll(/SIGUSR2 to \d+/g, 'SIGUSR2 to PID')
    .replaceAll(/-([\da-z]{8,10}-)?[b-df-hj-np-tv-xz24-9]{5}(?![\w.-])/g, '-POD')
    .replaceAll(new RegExp(`\\b${hostName}(, ${hostName})+\\b`, 'g'), (list) => list.split(', ').sort().join(', '));
}

type Intent = Extract<Records[number], { kind: 'intent' }>;

/** The items of a parallel loop reach the journal in any order. */
function inOrderOfItems(intents: readonly Intent[]): readonly Intent[] {
  const loops: Intent[][] = [];
  for (const intent of intents) {
    const last = loops.at(-1);
    if (last !== undefined && last[0]?.tasks[0]?.id === intent.tasks[0]?.id) last.push(intent);
    else loops.push([intent]);
  }
  const itemOf = ({ tasks }: Intent): number => tasks[0]?.item ?? -1;
  return loops.flatMap((loop) => loop.toSorted((one, other) => itemOf(one) - itemOf(other)));
}

function changesByHost(records: Records): readonly string[] {
  const intents = records.filter((one) => one.kind === 'intent');
  return [...new Set(intents.map(({ host }) => host))].sort().flatMap((host) => {
    const changes = inOrderOfItems(intents.filter((one) => one.host === host))
      .flatMap((one) => one.changes)
      .filter((change) => !accidental.some((pattern) => pattern.test(change)));
    return changes.length === 0 ? [] : [`  ${host}`, ...changes.map((change) => `    ${normalized(change)}`)];
  });
}

/** Returns the hosts of the batch in which a run was killed; undefined if the run has ended. */
const killedIn = (records: Records): readonly string[] | undefined =>
  records.at(-1)?.kind === 'end' ? undefined : (batchesOf(records).at(-1) ?? []);

/**
 * Returns the records that do not depend on the moment of a kill. A killed run counts up to its last batch, and the run that
 * continues it from the first batch of other hosts.
 */
function exactPart(records: Records, interrupted: readonly string[] | undefined): Records {
  const isNewBatch = (one: Records[number]): boolean =>
    one.kind === 'batch' && !one.hosts.some((host) => interrupted?.includes(host));
  const from = interrupted === undefined ? 0 : records.findIndex(isNewBatch);
  const to = killedIn(records) === undefined ? records.length : records.findLastIndex(({ kind }) => kind === 'batch');
  return from < 0 || to < 0 ? [] : records.slice(from, to);
}

/** Lists the changes of runs by run and host, in a form that is the same whenever the same code tells the same story. */
export function traceOf(journals: readonly Records[]): string {
  const runs = journals.map((records, at) => {
    const [first, last] = [records[0], records.at(-1)];
    const playbooks = first?.kind === 'run' ? first.playbooks.map((path) => basename(path)) : [];
    const earlier = journals[at - 1];
    const interrupted = earlier && killedIn(earlier);
    const exact = exactPart(records, interrupted);
    const batches = batchesOf(exact).map((hosts) => hosts.join(' '));
    const end = last?.kind === 'end' ? `exit code ${last.exitCode}` : 'killed, up to its last batch';
    return [
      `${playbooks.join(' ')}: ${end}${interrupted === undefined ? '' : ', after the interrupted batch'}`,
      ...(batches.length === 0 ? [] : [`  batches: ${batches.join(', ')}`]),
      ...changesByHost(exact),
    ];
  });
  return runs.map((lines) => `${lines.join('\n')}\n`).join('\n');
}
