import { describe, expect, it } from 'vitest';
import { median } from './measure.ts';
import { measure, startBench, table } from './thirty-tasks.ts';
import { noLabReason } from '../test/rig/lab.ts';
import { skipFor } from '../test/rig/selection.ts';

const reason = noLabReason();

describe('the 30-task play on 8 hosts', skipFor(reason), () => {
  it('takes about as long as one "ssh host sh < script" per host', { timeout: 600_000 }, async ({ task }) => {
    await using bench = await startBench();
    const { near } = bench;
    const rounds = Number(process.env['HLB_BENCH_ROUNDS'] ?? 3);
    await bench.hlb(near);
    const tools = [
      { name: 'ssh host sh < script', run: () => bench.baseline(near) },
      { name: 'hlb', run: () => bench.hlb(near) },
    ];
    const times = await measure(bench, tools, rounds);
    process.stderr.write(table(times));
    task.meta.evidence = { table: table(times).trim() };
    const [baseline, hlb] = times.map(({ cold, warm }) => ({ cold: median(cold), warm: median(warm) }));
    if (baseline === undefined || hlb === undefined) throw new Error('No times');
    // The goals are 1.3 and 0.9. The limits are twice that: the hosts share two cores with hlb and ssh, so a busy machine
    // increases the ratios.
    expect(hlb.cold / baseline.cold).toBeLessThan(2.6);
    expect(hlb.warm / baseline.cold).toBeLessThan(1.8);
  });
});
