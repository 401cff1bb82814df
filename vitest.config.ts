import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { suites } from './test/runner/suites.ts';

const quick = {
  testTimeout: 300_000,
  hookTimeout: 300_000,
  // The files share their processes, since loading src takes longer than most tests do.
  isolate: false,
  // So do the commands of test/rig/hlb.ts, unless this variable is 0.
  env: { HLB_TEST_REUSE: process.env['HLB_TEST_REUSE'] ?? '1' },
};
/** Each file gets its own process, whose end releases the locks on its labs. Two labs at once would starve each other. */
const onLabHosts = { testTimeout: 3_600_000, hookTimeout: 1_800_000, fileParallelism: false };

const named = suites.flatMap(({ files }) => files.filter((file) => !file.includes('*')));

/** These files wait a minute or more for real timers. At the end of a run, they would leave the processors idle. */
const waiting = ['unit/cluster/balancer/open-sessions', 'unit/engine/probe', 'ssh/session'];

class WaitingFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const waits = ({ moduleId }: TestSpecification) => waiting.some((name) => moduleId.endsWith(`/${name}.test.ts`));
    return (await super.sort(files)).toSorted((one, other) => Number(waits(other)) - Number(waits(one)));
  }
}

// No test is tried twice: a second try would hide a fault that shows only sometimes.
export default defineConfig({
  test: {
    // Half of the time of the quick suites is spent waiting for other processes.
    maxWorkers: availableParallelism() + 2,
    sequence: { sequencer: WaitingFirst },
    projects: suites.map(({ name, tier, files }) => ({
      test: {
        name,
        include: [...files],
        exclude: named.filter((file) => !files.includes(file)),
        // Without the cache, each suite transforms src again.
        experimental: { fsModuleCache: true },
        ...(tier === 'quick' ? quick : onLabHosts),
      },
    })),
  },
});
