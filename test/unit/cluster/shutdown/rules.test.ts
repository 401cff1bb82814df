import { describe, expect, it } from 'vitest';
import { poweredOffAt, powerLine } from '../../../../src/cluster/shutdown/power-log.ts';
import { type Case, having, judged } from '../rules/judged.ts';
import { hosts } from '../rules/states.ts';
import { marked, stopped } from './states.ts';

const codes = async (one: Case) => (await judged(one)).findings.map(({ host, code }) => `${host} ${code}`);
const shutDown = ['cp1', 'cp2', 'cp3'].map((host) => `${host} cluster/shut-down`);
const allStopped = { cp1: stopped, cp2: stopped, cp3: stopped };
const off = Object.fromEntries(hosts.map((name) => [name, 'unreachable']));
const project = { poweredOffAt: '2026-01-01T00:00:00Z' };

describe('the survey of a cluster that is shut down', () => {
  it('reports the shutdown instead of its effects, such as a lost quorum or a late worker', async () => {
    expect(await codes({ states: { ...allStopped, w1: 'unreachable' } })).toEqual(shutDown);
    expect(await codes({ states: { cp1: marked, w1: { kubelet_healthy: false } } })).toEqual(shutDown.slice(0, 1));
  });

  it('puts the faults that a start cannot end before it', async () => {
    const states = {
      ...allStopped,
      cp2: { ...stopped, clock_offset: -86_400 },
      w1: having({ kubelet_expired: '2026-01-01' }),
    };
    expect(await codes({ states })).toEqual(['cp2 host/clock', 'w1 kubelet/expired', ...shutDown]);
  });

  it('knows from the controller why no control plane answers', async () => {
    expect(await codes({ states: off, project })).toEqual(shutDown);
    expect(await codes({ states: off })).toContain('cp1 host/unreachable');
  });

  it('ignores that note once a control plane answers', async () => {
    expect(await codes({ states: { cp1: 'unreachable' }, project })).not.toContain('cp1 cluster/shut-down');
  });
});

it('the power log has a shutdown until a start follows it', () => {
  const log = powerLine('off', 0) + powerLine('on', 60) + powerLine('off', 120);
  expect([log, log + powerLine('on', 180), ''].map(poweredOffAt)).toEqual([
    '1970-01-01T00:02:00Z',
    undefined,
    undefined,
  ]);
});
