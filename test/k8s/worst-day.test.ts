import { randomUUID } from 'node:crypto';
import { afterAll, describe, expect, it, vi } from 'vitest';
import type { Cluster } from '../rig/cluster.ts';
import { labGone, noKubernetesReason } from '../rig/lab.ts';
import { selected, skipFor } from '../rig/selection.ts';
import { expectEtcd } from './final-state.ts';
import { labWith } from './new-cluster.ts';
import { kubectl } from './objects.ts';
import { hasProject, labName, log, logFile } from './operator.ts';
import { standard, versions } from './story.ts';
import {
  commandsOf,
  expectCauses,
  expectRefusals,
  linesOf,
  planned,
  runAdvised,
  status,
  type Work,
} from './worst-day/advice.ts';
import { type Fault, faults } from './worst-day/faults.ts';

// Breaks one real cluster in many ways, and repairs it each time with the commands that `hlb plan` prints.
// With --keep, the lab of an earlier run or of the stories is used, and stays.
const keeps = process.env['HLB_KEEP_LAB'] !== undefined;

const reason = noKubernetesReason();
process.stderr.write(`hlb's output: ${logFile}\n`);

const mostRounds = 5;

/** Runs the printed playbooks until nothing is due. Returns what was done. */
async function followAdvice(cluster: Cluster, fault: Fault, first: Work): Promise<readonly string[]> {
  const done: string[] = [];
  for (let work = first, round = 0; work.length > 0; work = await planned(), round += 1) {
    expect(round, `still due after ${done.join('; ')}: ${linesOf(work).join('; ')}`).toBeLessThan(mostRounds);
    const commands = commandsOf(work).flatMap((command) => (command?.startsWith('hlb play ') === true ? command : []));
    if (commands.length === 0 && fault.shell !== undefined) {
      for (const command of commandsOf(work)) {
        await cluster.ok(fault.shell, `export KUBECONFIG=/etc/kubernetes/admin.conf\n${command}`);
        done.push(`${command}`);
      }
    } else if (commands.length === 0) {
      if (fault.byHand === undefined || done.includes('by hand'))
        throw new Error(`Expected a playbook, found none for: ${linesOf(work).join('; ')}`);
      await fault.byHand(cluster);
      done.push('by hand');
    }
    for (const command of commands) {
      await runAdvised(command, command.includes('recover-quorum') ? fault.decides : []);
      done.push(command);
    }
  }
  return done;
}

/** Writes a Secret, which is encrypted in etcd. Returns a check that every API server has it and accepts writes. */
async function lastWrite(cluster: Cluster): Promise<() => Promise<void>> {
  const name = `before-${randomUUID()}`;
  await kubectl(cluster, 'cp1', `create secret generic ${name} --from-literal=word=${name}`);
  return async () => {
    for (const host of standard.control) {
      const own = `--server=https://${cluster.address(host)}:6443`;
      expect(atob(await kubectl(cluster, host, `${own} get secret ${name} --output=jsonpath={.data.word}`)), host).toBe(
        name,
      );
    }
    await kubectl(cluster, 'cp1', `delete secret ${name}`);
  };
}

describe('hlb names the cause, and its advice works', skipFor(reason), () => {
  // The stories that may use the kept lab need a spare host.
  const { lab, newCluster } = labWith([{ ...standard, control: [...standard.control, 'cp4'] }]);
  const table = ['| fault | what was done | time |', '| --- | --- | --- |'];
  let made: Promise<Cluster> | undefined;
  /** Whether the last fault has ended with a check that needs no repetition. */
  let isHealthy = false;

  afterAll(async () => {
    process.stdout.write(`${table.join('\n')}\n`);
    if (!keeps) await labGone(labName);
  });

  for (const fault of selected(faults, ({ name }) => name)) {
    it(`after ${fault.name}`, { meta: { part: fault.name } }, async () => {
      made ??= keeps && hasProject() ? lab(false) : newCluster(standard, versions.newer);
      const cluster = await made;
      if (!isHealthy)
        await vi.waitFor(async () => expect(linesOf(await planned()), 'before the fault').toEqual([]), {
          timeout: 60_000,
        });
      isHealthy = false;
      log(`=== ${fault.name}`);
      const expectData = await lastWrite(cluster);
      await fault.breaks(cluster);
      await expectRefusals(fault.refuses);

      const began = Date.now();
      const done = await followAdvice(cluster, fault, await expectCauses(fault.causes));
      expect(done, 'the repairs').not.toEqual([]);
      table.push(`| ${fault.name} | ${done.join('; ')} | ${Math.round((Date.now() - began) / 1000)} s |`);
      log(`=== ${table.at(-1)}`);

      expect(await status()).toEqual({ works: true, broken: [] });
      await expectEtcd(cluster, standard);
      await expectData();
      await fault.afterwards?.(cluster);
      isHealthy = fault.afterwards === undefined;
    });
  }
});
