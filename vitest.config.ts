import { defineConfig } from 'vitest/config';

/** Tests on lab hosts that compare times. They run alone (test/all.mjs). */
const measured = ['test/lab/never-empty.test.ts', 'test/lab/speed.test.ts'];
/**
 * Tests that break and change a running cluster of doubles. They take long, so `npm test` does not
 * run them: use `npm run test:lifecycle` and `npm run test:faults`.
 */
const lifecycle = [
  'test/lab/lifecycle.test.ts',
  'test/lab/membership.test.ts',
  'test/lab/killed.test.ts',
  'test/lab/faults.test.ts',
];
/** Machines as operators have them, with real packages and real Kubernetes: `npm run test:machines`. */
const machines = ['test/lab/machines/**/*.test.ts'];
/** Each file gets its own process, whose end releases the locks on its labs. */
const onLabHosts = { testTimeout: 300_000, hookTimeout: 600_000, fileParallelism: false, retry: 1, isolate: true };
/** A second try would hide a fault that shows only sometimes. A story may have to build the lab's images first. */
const onKubernetes = { ...onLabHosts, testTimeout: 3_600_000, retry: 0 };

/**
 * Each kind of test is a project, so that `vitest run --project unit` is fast. Tests that start real programs are retried
 * once: they sometimes time out on two cores shared with eight hosts, while a bug fails both times. Unit and property
 * tests are not: a second try draws other inputs, and would hide the counterexample.
 *
 * The files of a project share their processes: loading src again for each file took longer than most tests do.
 */
const project = (name: string, include: string[], rest: object = {}) => ({
  test: { name, include, testTimeout: 60_000, hookTimeout: 120_000, isolate: false, ...rest },
});

export default defineConfig({
  test: {
    maxWorkers: 2,
    projects: [
      project('unit', ['test/*.test.ts', 'test/unit/**/*.test.ts', 'test/golden/**/*.test.ts']),
      project('property', ['test/property/**/*.test.ts'], { testTimeout: 300_000 }),
      project('oracle', ['test/oracle/**/*.test.ts'], { testTimeout: 120_000, hookTimeout: 300_000 }),
      project('ssh', ['test/ssh/**/*.test.ts'], { testTimeout: 120_000, retry: 1 }),
      project('cli', ['test/cli/**/*.test.ts'], { testTimeout: 120_000, retry: 1 }),
      project('lab', ['test/lab/**/*.test.ts'], { ...onLabHosts, exclude: [...measured, ...lifecycle, ...machines] }),
      project('machines', machines, { ...onLabHosts, testTimeout: 900_000, hookTimeout: 900_000, retry: 0 }),
      project('measured', measured, onLabHosts),
      project('k8s', ['test/k8s/stories.test.ts'], onKubernetes),
      project('guide', ['test/k8s/stranger.test.ts', 'test/k8s/recipes.test.ts'], onKubernetes),
      project('adoption', ['test/k8s/adopt.test.ts', 'test/k8s/kinds.test.ts'], onKubernetes),
      project('worst-day', ['test/k8s/worst-day.test.ts'], onKubernetes),
      project('lifecycle', lifecycle, { ...onLabHosts, testTimeout: 3_600_000, retry: 0 }),
    ],
  },
});
