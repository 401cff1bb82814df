import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ClientKind } from '../clients/report.ts';
import { lostBy, sentBy } from '../clients/verdict.ts';
import { type Figures, Row, rowsFile, shippedPlaybooks } from './record.ts';
import { suites } from './suites.ts';

const outages = [
  [
    'An upgrade restarted the API servers of all control planes within seconds ([talos#14227](https://github.com/siderolabs/talos/issues/14227), [talos#14152](https://github.com/siderolabs/talos/issues/14152)).',
    '`upgrade.yml`',
  ],
  [
    'Kubelets restarted side by side, and the API was away for up to 120 s ([kubeone#3722](https://github.com/kubermatic/kubeone/issues/3722)).',
    '`upgrade.yml`',
  ],
  [
    'A new control plane restarted the API servers of all others ([kubespray#9696](https://github.com/kubernetes-sigs/kubespray/issues/9696)).',
    '`add-control-plane.yml`',
  ],
  [
    'The first control plane of the inventory died, and could not be replaced ([kubespray#7667](https://github.com/kubernetes-sigs/kubespray/issues/7667)).',
    '`replace-control-plane.yml`',
  ],
  [
    'All servers restarted at the same time ([k3s-ansible#562](https://github.com/k3s-io/k3s-ansible/pull/562)).',
    '`configure.yml`',
  ],
  [
    'Balancers still listed nodes that had been replaced, until none of the API servers in a list was alive ([kubermatic#15650](https://github.com/kubermatic/kubermatic/issues/15650)).',
    '`remove-control-plane.yml`',
  ],
];

const table = (head: readonly string[], rows: readonly (readonly string[])[]): string =>
  [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');

const count = (value: number): string => value.toLocaleString('en-US');

const runHead = ['result', 'release', 'commit', 'time'];

function runCells(row: Row | undefined): readonly string[] {
  if (row === undefined) return ['not run', '', '', ''];
  const time = row.seconds === undefined ? '' : `${row.seconds} s`;
  const { failedBefore = 0 } = row;
  const attempts = failedBefore === 0 ? '' : ` after ${failedBefore} failed attempt${failedBefore === 1 ? '' : 's'}`;
  return [`${row.passed ? 'passed' : '**failed**'}${attempts}`, row.release, row.commit, time];
}

function versionsCell(row: Row | undefined): string {
  const kubernetes = row?.kubernetes?.map((version) => version.slice(1)).join(' to ');
  return [kubernetes, row?.runtime].filter(Boolean).join(', ');
}

function clientCell(figures: Figures | undefined): string {
  if (figures === undefined) return '';
  const problems = (['refused', 'cut', 'failed', 'throttled', 'slow', 'missed'] as const)
    .filter((what) => figures[what] > 0)
    .map((what) => `${count(figures[what])} ${what}`);
  return problems.length === 0 ? count(figures.requests) : `${count(figures.requests)}: **${problems.join(', ')}**`;
}

/** Returns the text of docs/track-record.md. */
export function trackRecordPage(playbooks: readonly string[], rows: readonly Row[]): string {
  const kinds = ClientKind.options;
  const rowOf = (name: string): Row | undefined => rows.find((row) => row.name === name);
  const stories = playbooks.map((playbook) => ({ file: `\`${playbook}.yml\``, row: rowOf(`stories:${playbook}`) }));
  const runs = stories.map(({ file, row }) => [file, ...runCells(row), versionsCell(row), row?.does ?? '']);
  const rest = rows.filter(({ name }) => !name.startsWith('stories:')).map((row) => ({ file: row.name, row }));
  const seen = [...stories, ...rest]
    .filter(({ row }) => (row?.clients ?? []).length > 0)
    .map(({ file, row }) => [file, ...kinds.map((kind) => clientCell(row?.clients?.find((one) => one.kind === kind)))]);
  const parts = rows.map(({ name }) => name).filter((name) => !name.startsWith('stories:'));
  const others = suites
    .flatMap(({ name }) => [name, ...parts.filter((part) => part.startsWith(`${name}:`))])
    .map((name) => [name, ...runCells(rowOf(name))]);
  const measured = rows.flatMap((row) => (row.table === undefined ? [] : `\n### ${row.name}\n\n${row.table}\n`));
  return `# Track record

<!-- "npm run test:all" writes this page from track-record.json. Its text is in test/runner/page.ts. -->

The track record belongs to a release: each suite and each playbook must have passed since the last change to the code that it tests.
A row shows the last run, the version that it was made for, and the attempts for that version that failed before it, whether or not a fix followed.

## Every playbook on real Kubernetes

Each row is the last run of one playbook on [lab hosts](guide/lab.md): three control planes and a worker that share one machine.
kubeadm, kubelet, the control plane, etcd, kube-proxy, CoreDNS, containerd and haproxy were real; crictl was a test double.

A run has passed if the playbook did its work, no acknowledged write was lost, and the cluster was healthy afterwards: all nodes and pods ready, pods on all nodes reaching each other, and nothing due in \`hlb plan\`.
It may lose a request only for a reason that its story declares: see [what the clients saw](#what-the-clients-saw).

${table(['playbook', ...runHead, 'Kubernetes', 'what it does in the test'], runs)}

## What the clients saw

[The lab's clients](lab-clients.md) ran on the nodes that stayed up. That page explains each client and each count.
A cell has the number of requests, then the counts that are not zero. The figures come from one run.
On two cores that also do other work, requests are slow, and a few run into their time limit.

${table(['playbook', ...kinds], seen)}

## All suites

The time of a suite leaves out the parts that had already passed.

${table(['suite', ...runHead], others)}
${measured.join('')}
## Outages with other tools

Users of other tools reported these outages. The tables above show the same operation with hlb.

${table(['what happened', 'the same operation with hlb'], outages)}

## Reproduce it

\`\`\`sh
npm ci
npm run test:all -- stories:reboot-nodes   # one playbook
npm run test:all -- --again                # all playbooks and most suites, which takes hours
npm run test:release -- --again            # the other suites, such as Vagrant and the benchmarks
\`\`\`

They need Linux, root and [a source of Kubernetes](guide/lab.md), and replace their rows on this page.
`;
}

interface Count {
  readonly requests: number;
  readonly lost: number;
}

/** Reads the line of a row's table that begins with a label, the requests and the lost ones. */
function countIn(row: Row | undefined, label: string): Count | undefined {
  const [, requests, lost] = new RegExp(`^\\| ${label} \\| (\\d+) \\| (\\d+) \\|`, 'm').exec(row?.table ?? '') ?? [];
  return lost === undefined ? undefined : { requests: Number(requests), lost: Number(lost) };
}

const comparison = (what: string, hlb: Count | undefined, usual?: Count): readonly string[] => [
  what,
  ...(hlb === undefined ? ['no passing run', ''] : [count(hlb.requests), count(hlb.lost)]),
  usual === undefined ? 'not compared' : `${count(usual.lost)} of ${count(usual.requests)}`,
];

/** Fills the README between `<!-- track record -->` and `<!-- end -->` with its table of lost requests. */
export function withFigures(readme: string, rows: readonly Row[]): string {
  const passed = (name: string): Row | undefined => rows.find((row) => row.name === name && row.passed);
  const [demo, servers, clients] = [passed('demo'), passed('never-empty'), passed('stories:upgrade')?.clients];
  const figures = table(
    ['what', 'requests', 'lost with hlb', 'lost the usual way'],
    [
      comparison('the demo: a change of every load balancer', countIn(demo, 'hlb'), countIn(demo, 'the usual way')),
      comparison(
        'the replacement of all API servers (stand-ins) behind five load balancers',
        countIn(servers, 'hlb, static pods'),
        countIn(servers, 'template, pod recreated'),
      ),
      comparison(
        'a minor upgrade of three control planes and a worker',
        clients && { requests: sentBy(clients), lost: lostBy(clients) },
      ),
    ],
  );
  return readme.replace(/(?<=<!-- track record -->\n)[^]*?(?=<!-- end -->)/, `\n${figures}\n\n`);
}

/** Writes the rows, their page, and the figures of the README. */
export function writeRecord(project: string, rows: readonly Row[]): void {
  const readme = join(project, 'README.md');
  writeFileSync(
    join(project, rowsFile),
    `${JSON.stringify(
      rows.map((row) => Row.parse(row)),
      undefined,
      2,
    )}\n`,
  );
  writeFileSync(join(project, 'docs/track-record.md'), trackRecordPage(shippedPlaybooks(project), rows));
  writeFileSync(readme, withFigures(readFileSync(readme, 'utf8'), rows));
}
