import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type { Cluster } from '../rig/cluster.ts';
import { labGone, noKubernetesReason } from '../rig/lab.ts';
import { selected, skipFor } from '../rig/selection.ts';
import { type Fault, faults, hosts } from './health/faults.ts';
import { labWith } from './new-cluster.ts';
import { exits, hasProject, labName, listHosts, log, makeProject } from './operator.ts';
import { versions } from './story.ts';
import { commandsOf, expectRefusals, linesOf, planned, runAdvised } from './worst-day/advice.ts';

// Breaks a cluster with one control plane in ways that leave it working at first. `hlb plan` must name each cause, and its
// advice must work as printed. With --keep, the lab of an earlier run is used, and stays.
const keeps = process.env['HLB_KEEP_LAB'] !== undefined;

const patiently = (check: () => Promise<unknown>) => vi.waitFor(check, { timeout: 90_000, interval: 1000 });
const mostRounds = 3;

async function followAdvice(): Promise<void> {
  for (let work = await planned(), round = 0; work.length > 0; work = await planned(), round += 1) {
    const [command] = commandsOf(work).filter((one) => one?.startsWith('hlb play '));
    expect({ command, isLast: round === mostRounds }, linesOf(work).join('; ')).toEqual({
      command: expect.any(String),
      isLast: false,
    });
    await runAdvised(command, ['--allow', 'api/downtime']);
  }
}

async function diagnoseAndRepair(cluster: Cluster, fault: Fault): Promise<void> {
  await fault.breaks(cluster);
  const work = await patiently(async () => {
    const found = await planned();
    expect(linesOf(found)[0]).toMatch(fault.cause);
    return found;
  });
  const [command] = commandsOf(work).filter((one) => one !== null);
  expect.soft(command ?? '').toMatch(fault.advice ?? /^$/);
  await expectRefusals(fault.refuses);
  if (fault.byHand !== undefined) await fault.byHand(cluster);
  else if (command?.startsWith('kubectl')) await cluster.ok('cp1', `KUBECONFIG=/etc/kubernetes/admin.conf ${command}`);
  else await runAdvised(command);
  if (command?.startsWith('hlb play')) await followAdvice();
  else await patiently(async () => expect(linesOf(await planned())).toEqual([]));
  await fault.afterwards?.(cluster);
}

describe('hlb plan shows the health of a cluster', skipFor(noKubernetesReason()), () => {
  const { lab } = labWith([hosts]);
  let cluster: Cluster;

  beforeAll(async () => {
    const isKept = keeps && hasProject();
    cluster = await lab(!isKept);
    if (!isKept) makeProject(cluster.lab, versions.newer);
    await listHosts(cluster.lab, hosts);
    await exits(0, 'apply');
  });

  afterAll(async () => {
    if (!keeps) await labGone(labName);
  });

  for (const fault of selected(faults, ({ name }) => name)) {
    it(`and names ${fault.name}`, { meta: { part: fault.name } }, async () => {
      log(`=== ${fault.name}`);
      await diagnoseAndRepair(cluster, fault);
    });
  }
});
