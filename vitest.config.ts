import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';
import { suites } from './test/runner/suites.ts';

/** The files share their processes: loading src again for each file took longer than most tests do. */
const quick = { testTimeout: 300_000, hookTimeout: 300_000, isolate: false };
/** Each file gets its own process, whose end releases the locks on its labs. Two labs at once would starve each other. */
const onLabHosts = { testTimeout: 3_600_000, hookTimeout: 1_800_000, fileParallelism: false };

const named = suites.flatMap(({ files }) => files.filter((file) => !file.includes('*')));

// No test is tried twice: a second try would hide a fault that shows only sometimes.
export default defineConfig({
  test: {
    // Half of the time of the quick suites is spent waiting for other processes.
    maxWorkers: availableParallelism() + 2,
    projects: suites.map(({ name, tier, files }) => ({
      test: {
        name,
        include: [...files],
        exclude: named.filter((file) => !files.includes(file)),
        ...(tier === 'quick' ? quick : onLabHosts),
      },
    })),
  },
});
