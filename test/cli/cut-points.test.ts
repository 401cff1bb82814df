import { describe, expect, it } from 'vitest';
import { batchesOf, hostsWithStepsLeft } from '../rig/journals.ts';
import { archiveOf, readCuts } from '../rig/simulation/cuts.ts';
import { dryRunAt } from '../rig/simulation/replay-cuts.ts';

// A cut lies between two changes, and components stop and start within one. So no component is stopped at a cut: the next run
// would wait for that change to end. A drained server or a cordoned node does remain, and the dry run has no journal that would
// end it. The laws therefore hold without exception, even for an operator on another machine.

describe.each(['restart-control-plane', 'upgrade'])('the recorded cut points of %s.yml', (playbook) => {
  it('lie before, within and after the visits', () => {
    const { journal, cuts } = readCuts(archiveOf(playbook));
    const visited = new Set(batchesOf(journal).flat()).size;
    const counts = cuts.map(({ records }) => hostsWithStepsLeft(journal, records).length);
    expect(visited).toBeGreaterThanOrEqual(3);
    expect([counts[0], counts.includes(1), counts.at(-1)]).toEqual([visited, true, 0]);
  });

  it('admit the same command, which visits the hosts with steps left and no finished one', async () => {
    const recorded = readCuts(archiveOf(playbook));
    for (const { name, records, tape } of recorded.cuts) {
      const { isAdmitted, visits, text } = await dryRunAt(recorded, tape);
      expect
        .soft({ isAdmitted, visits }, `${name}\n${text}`)
        .toEqual({ isAdmitted: true, visits: hostsWithStepsLeft(recorded.journal, records) });
    }
  });
});
