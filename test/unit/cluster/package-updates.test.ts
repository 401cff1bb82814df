import { describe, expect, it } from 'vitest';
import packageUpdates from '../../../src/cluster/machine/steps/package_updates.ts';
import { Case, runCase } from '../../../src/modules/testing/case.ts';

/** Returns the command that updates the index, and the plan that follows its exit code. */
function refreshed(program: string, allow: readonly string[]) {
  const host = [
    { ask: { kind: 'file', path: `/usr/bin/${program}` }, fact: { exists: true } },
    { ask: { kind: 'file' }, fact: { exists: false } },
    { ask: { kind: 'command', about: 'reboot' }, fact: { stdout: 'not-required\n' } },
    { ask: { kind: 'command' }, fact: { stdout: '' } },
  ];
  const done = [{ code: 1, stderr: 'Failed to fetch https://gone.example/\n' }];
  const params = { update_cache: true, cluster: {}, node: { allow } };
  return runCase(packageUpdates, Case.parse({ params, host, done, later: [{}] }));
}

describe.each(['apt-get', 'dnf'])('a repository that %s cannot reach', (program) => {
  it('stops the patch, and the error names it and the override', () => {
    expect(refreshed(program, []).later?.[0]?.plan).toMatchObject({
      kind: 'refuse',
      reason: expect.stringContaining('https://gone.example/'),
      help: expect.stringContaining('--allow packages/unreachable-repository'),
    });
  });

  it('is a warning if that is allowed', () => {
    const { later, result } = refreshed(program, ['packages/unreachable-repository']);
    expect(later?.[0]?.plan.kind).toBe('plan');
    expect(result).toMatchObject({ warnings: [expect.stringContaining('https://gone.example/')] });
  });
});

it('dnf skips no repository unless that is allowed', () => {
  const wordsOf = (allow: readonly string[]): string => String(refreshed('dnf', allow).changes?.[0]?.['argv']);
  expect(wordsOf([])).toMatch(/^(?!.*=1).*skip_if_unavailable=0/);
  expect(wordsOf(['packages/unreachable-repository'])).toContain('skip_if_unavailable=1');
});
