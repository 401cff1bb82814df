import { expect, it } from 'vitest';
import { createPromptTime } from '../../../src/cli/play/prompt-time.ts';

it('deducts the time at the prompts of a run from its duration, but not that of a password before it', async () => {
  let now = 1000;
  const slowAnswer = async (): Promise<string> => {
    now += 300_000;
    return 'y';
  };
  const { ask, deduct } = createPromptTime(slowAnswer, () => now);
  await ask('Password:', false);
  deduct({ type: 'run-start', runId: 'a', at: 0, playbooks: [], check: false });
  expect(await ask('Continue?', true)).toBe('y');
  expect(deduct({ type: 'run-end', at: 0, durationMs: 423_000, hosts: {}, exitCode: 0 })).toMatchObject({
    durationMs: 123_000,
  });
});
