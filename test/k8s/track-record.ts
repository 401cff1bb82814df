import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { ClientKind, ClientTotal } from '../../src/lab/clients/report.ts';

const Figures = ClientTotal.omit({ examples: true });
/** What the clients of one kind saw on all nodes together. */
export type Figures = z.infer<typeof Figures>;

const Row = z.object({
  playbook: z.string(),
  does: z.string(),
  passed: z.boolean(),
  commit: z.string(),
  /** Two versions for an upgrade. */
  kubernetes: z.array(z.string()),
  runtime: z.string().optional(),
  seconds: z.number().optional(),
  clients: z.array(Figures),
});
/** The last run of one story. One that fails early lacks some values. */
export type Row = z.infer<typeof Row>;

export const shippedPlaybooks = (project: string): readonly string[] =>
  readdirSync(join(project, 'playbooks'))
    .filter((name) => name.endsWith('.yml'))
    .toSorted();

export const readRows = (file: string): readonly Row[] => z.array(Row).parse(JSON.parse(readFileSync(file, 'utf8')));

/** Replaces the rows of these playbooks in a file, and keeps the others. */
export function saveRows(file: string, rows: readonly Row[]): void {
  const byPlaybook = new Map([...(existsSync(file) ? readRows(file) : []), ...rows].map((row) => [row.playbook, row]));
  const sorted = [...byPlaybook.values()].toSorted((one, other) => (one.playbook < other.playbook ? -1 : 1));
  writeFileSync(file, `${JSON.stringify(sorted, undefined, 2)}\n`);
}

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

function runCells(row: Row | undefined): readonly string[] {
  if (row === undefined) return ['not run', '', '', '', ''];
  const kubernetes = row.kubernetes.map((version) => version.slice(1)).join(' to ');
  const versions = [kubernetes, row.runtime ?? ''].filter((text) => text !== '').join(', ');
  const time = row.seconds === undefined ? '' : `${row.seconds} s`;
  return [row.passed ? 'passed' : '**failed**', row.does, time, versions, row.commit];
}

function clientCell(figures: Figures | undefined): string {
  if (figures === undefined) return '';
  const count = (value: number): string => value.toLocaleString('en-US');
  const problems = (['refused', 'cut', 'failed', 'throttled', 'slow', 'missed'] as const)
    .filter((what) => figures[what] > 0)
    .map((what) => `${count(figures[what])} ${what}`);
  return problems.length === 0 ? count(figures.requests) : `${count(figures.requests)}: **${problems.join(', ')}**`;
}

/** Returns the text of docs/track-record.md. */
export function trackRecordPage(playbooks: readonly string[], rows: readonly Row[]): string {
  const kinds = ClientKind.options;
  const rowOf = (playbook: string): Row | undefined => rows.find((row) => row.playbook === playbook);
  const runs = playbooks.map((playbook) => [`\`${playbook}\``, ...runCells(rowOf(playbook))]);
  const seen = rows
    .filter((row) => row.clients.length > 0)
    .map((row) => [
      `\`${row.playbook}\``,
      ...kinds.map((kind) => clientCell(row.clients.find((figures) => figures.kind === kind))),
    ]);
  return `# Every playbook on real Kubernetes

<!-- "npm run test:k8s" writes this page from track-record.json. Its text is in test/k8s/track-record.ts. -->

Each row is the last run of one playbook on [lab hosts](guide/lab.md): three control planes and a worker that share one machine.
kubeadm, kubelet, the control plane, etcd, kube-proxy, CoreDNS, containerd and haproxy were real; crictl was a test double.

A run has passed if the playbook did its work, no acknowledged write was lost, and the cluster was healthy afterwards: all nodes and pods ready, pods on all nodes reaching each other, and nothing due in \`hlb plan\`.
It does not mean that no request was lost: see [what the clients saw](#what-the-clients-saw).
A "+" marks a commit with uncommitted changes.

${table(['playbook', 'result', 'what it does in the test', 'time', 'Kubernetes', 'commit'], runs)}

## What the clients saw

[The lab's clients](guide/lab-clients.md) ran on the nodes that stayed up. That page explains each client and each count.
A cell has the number of requests, then the counts that are not zero. The figures come from one run.
On two cores that also do other work, requests are slow, and a few run into their time limit.

${table(['playbook', ...kinds], seen)}

## Outages with other tools

Users of other tools reported these outages. The tables above show the same operation with hlb.

${table(['what happened', 'the same operation with hlb'], outages)}

## Reproduce it

\`\`\`sh
npm ci
npm run test:k8s                   # every playbook, 60 to 90 minutes on two cores
npm run test:k8s -- reboot-nodes   # one playbook
\`\`\`

Both need Linux, root and [a source of Kubernetes](guide/lab.md), and replace their rows on this page.
`;
}
