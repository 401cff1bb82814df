import { expect } from 'vitest';
import { readEvents } from '../../src/engine/runs/read-events.ts';
import { readLaws } from '../rig/laws.ts';
import { runs, runsOf } from './operator.ts';

/** Returns the modules that have succeeded on a host in a run. */
async function modulesOf(runId: string): Promise<readonly string[]> {
  const events = await readEvents(runs.eventsOf(runId));
  const succeeded = new Set(
    events.flatMap((one) => (one.type === 'host-result' && ['ok', 'changed'].includes(one.outcome) ? one.taskId : [])),
  );
  return events.flatMap((one) => (one.type === 'task-start' && succeeded.has(one.taskId) ? one.module : []));
}

/** Runs a story, and expects that it applies each module that test/lab/laws.yml leaves to it. */
export async function expectModulesOf(playbook: string, work: () => Promise<void>): Promise<void> {
  const applied = (await Promise.all((await runsOf(work)).map(modulesOf))).flat();
  const left = readLaws().flatMap(({ story, task }) => (story === playbook ? Object.keys(task) : []));
  expect
    .soft(
      left.filter((name) => !applied.includes(name)),
      'the modules of laws.yml that did not run',
    )
    .toEqual([]);
}
