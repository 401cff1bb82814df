import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { clusterOn, giveNetwork } from '../test/rig/cluster.ts';
import { labFor } from '../test/rig/lab.ts';
import { type Command, createRuns, idlePlaybooks, mostRoundTrips, type Outcome } from '../test/rig/simulation/runs.ts';
import { run } from './measure.ts';

/** The doubles can be any version. */
const nextVersion = 'v1.35.1';

/**
 * `npm run bench:rollouts` runs the shipped playbooks on a lab of test doubles, and then on simulated hosts that answer as
 * the lab did. It prints the tables for docs/benchmarks.md. Needs root.
 */
const { values } = parseArgs({
  options: {
    lab: { type: 'string', default: '4,8,12' },
    nodes: { type: 'string', default: '50,500,5000' },
    /** `idle` or `work` measures only the runs with nothing to do, or only the others. */
    part: { type: 'string' },
    /** A pattern for the names of the playbooks. */
    only: { type: 'string', default: '' },
    /** Keeps the lab, the recordings and the figures. The next run with this option measures only what is missing. */
    keep: { type: 'boolean', default: false },
    /** A folder for CPU profiles of the measured processes, in Node's format. */
    'cpu-prof': { type: 'string' },
  },
});
const numbers = (text: string): readonly number[] => text.split(',').filter(Boolean).map(Number);
const [labSizes, sizes] = [numbers(values.lab), numbers(values.nodes)];
const flags = values['cpu-prof'] === undefined ? [] : ['--cpu-prof', `--cpu-prof-dir=${values['cpu-prof']}`];

const dir = resolve('node_modules/.cache/hlb-rollouts');
const figuresFile = join(dir, 'figures.json');
const isKept = values.keep && existsSync(figuresFile);
const figures: Record<string, Outcome> = isKept ? JSON.parse(readFileSync(figuresFile, 'utf8')) : {};
if (!isKept) rmSync(dir, { recursive: true, force: true });
mkdirSync(dir, { recursive: true });

const lab = await labFor('rollouts', {
  shape: { controlPlanes: 3, workers: Math.max(...labSizes) - 3 },
  fresh: !isKept,
});
const runs = createRuns(lab.inventory, dir, flags);

/** Measures a command on each size of the lab and of the simulation. */
async function measure(command: Command, ofLab: readonly number[]): Promise<readonly Outcome[]> {
  const outcomes: Outcome[] = [];
  const all = [
    ...ofLab.map((n) => ['onLab', n] as const),
    ...[...ofLab, ...sizes].map((n) => ['simulated', n] as const),
  ];
  for (const [where, nodes] of all) {
    const key = `${command.join(' ')}, ${nodes} nodes, ${where}`;
    const outcome = figures[key] ?? (await runs[where](command, nodes));
    figures[key] = outcome;
    writeFileSync(figuresFile, JSON.stringify(figures, null, 1));
    process.stderr.write(`${key}: ${JSON.stringify(outcome)}\n`);
    outcomes.push(outcome);
  }
  return outcomes;
}

const text = (count: number): string => Math.round(count).toLocaleString('en');
const trips = (outcomes: readonly Outcome[]): string => outcomes.map(({ roundTrips }) => text(roundTrips)).join(', ');
const isChosen = ([playbook]: Command): boolean => new RegExp(values.only).test(playbook);

function printTable(head: readonly string[], rows: readonly (readonly string[])[]): void {
  process.stdout.write(`${[head, head.map(() => '---'), ...rows].map((row) => `| ${row.join(' | ')} |\n`).join('')}\n`);
}

async function measureIdle(): Promise<void> {
  const rows: string[][] = [];
  for (const command of idlePlaybooks.map((playbook): Command => [playbook]).filter(isChosen)) {
    const outcomes = [...(await measure(command, labSizes))];
    const [onLab, same] = [outcomes.splice(0, labSizes.length), outcomes.splice(0, labSizes.length)];
    rows.push([command[0], trips(onLab), trips(same), ...outcomes.map((one) => trips([one]))]);
  }
  const limits = labSizes.map(mostRoundTrips).join(', ');
  printTable(
    ['playbook', `lab of ${labSizes.join(', ')}`, 'the same, simulated', ...sizes.map(text)],
    [...rows, ['11n + 40', limits, limits, ...sizes.map(mostRoundTrips).map(text)]],
  );
}

async function measureWork(): Promise<void> {
  // The doubles take their version from this file, so the tasks of "before_node" stand for the packages.
  const install = join(dir, 'install.yml');
  const task = { copy: { dest: '/etc/hlb-lab/version', content: `${nextVersion}\n` } };
  writeFileSync(install, JSON.stringify([task]));
  writeFileSync(
    join(dir, 'upgrade.yml'),
    JSON.stringify({
      kubernetes_version: nextVersion,
      before_node: install,
      snapshots: dir,
      backup_recipients: ['age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p'],
    }),
  );
  const commands: readonly (readonly [Command, readonly number[]])[] = [
    [['reboot-nodes.yml', '-e', 'reboot_all=true'], labSizes],
    // A lab can be upgraded only once.
    [['upgrade.yml', '-e', `@${join(dir, 'upgrade.yml')}`], [4]],
  ];
  const rows: string[][] = [];
  for (const [command, ofLab] of commands.filter(([one]) => isChosen(one))) {
    const all = [
      ...ofLab.map((n) => [n, 'lab'] as const),
      ...[...ofLab, ...sizes].map((n) => [n, 'simulated'] as const),
    ];
    for (const [at, { roundTrips, cpuMs, memoryMiB }] of (await measure(command, ofLab)).entries()) {
      const [nodes = 0, where = ''] = all[at] ?? [];
      const perNode = [(roundTrips / nodes).toFixed(1), `${text(cpuMs / nodes)} ms`];
      rows.push([command[0], `${text(nodes)}, ${where}`, text(roundTrips), ...perNode, `${text(memoryMiB)} MiB`]);
    }
  }
  printTable(['playbook', 'nodes', 'round trips', 'per node', 'processor time per node', 'memory'], rows);
}

try {
  if (!isKept) {
    const cluster = clusterOn(lab);
    await cluster.quicken(0.1);
    await giveNetwork(cluster);
    await run([process.execPath, 'bin/hlb.js', 'play', 'bootstrap.yml', '-i', lab.inventory]);
    writeFileSync(figuresFile, '{}');
  }
  if (values.part !== 'work') await measureIdle();
  if (values.part !== 'idle') await measureWork();
} finally {
  if (!values.keep) await lab.down();
}
