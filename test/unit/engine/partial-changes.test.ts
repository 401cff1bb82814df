import { afterEach, describe, expect, it } from 'vitest';
import { painter } from '../../../src/core/paint.ts';
import { createPhaseLog } from '../../../src/report/phases.ts';
import { createRecap } from '../../../src/report/recap.ts';
import { changeCounts } from '../../../src/report/recap-text.ts';
import { createPlays, tasks } from '../../rig/plays.ts';
import { counts, runEnd } from '../report/events.ts';

const { play, cleanUp } = createPlays();
afterEach(cleanUp);

const halfway = 'shell: touch {{ root }}/a; exit 1';

describe('a task that fails', () => {
  it.each([
    [1, 'in its command', `- ${halfway}`],
    [1, 'in a block with a rescue', `- block:\n    - ${halfway}\n  rescue:\n    - ping:`],
    [1, 'after an item has changed', '- copy: {content: a, dest: "{{ root }}/{{ item }}"}\n  loop: [a, no/b]'],
    [1, 'by its failed_when', '- copy: {content: a, dest: "{{ root }}/a"}\n  failed_when: true'],
    [1, 'before a task that was sent with it', `- ${halfway}\n- command: "true"`],
    [0, 'in a command that only reads', '- command: "false"\n  changed_when: false'],
    [0, 'in a validation', '- copy: {content: a, dest: "{{ root }}/a", validate: "false %s"}'],
    [0, 'without a change', '- fail:'],
  ])('counts as %d partial change %s, and leaves the count of Ansible', async (expected, _name, yaml) => {
    const { events, outcome } = await play(tasks(yaml));
    expect(events.filter((one) => one.type === 'host-result' && one.partial)).toHaveLength(expected);
    expect(events.find((one) => one.type === 'run-end')?.partialChanges ?? 0).toBe(expected);
    expect(outcome.hosts['h1']?.changed).toBe(0);
  });

  it('is not counted twice if its error is ignored', async () => {
    const { events, outcome } = await play(tasks(`- ${halfway}\n  ignore_errors: true`));
    expect(outcome.hosts['h1']?.changed).toBe(1);
    expect(events.find((one) => one.type === 'run-end')).not.toHaveProperty('partialChanges');
  });
});

describe('the closing line', () => {
  const end = (changed: number, code: number) => ({ ...runEnd({ w1: counts({ changed }) }, code), partialChanges: 1 });

  it.each([
    [0, 2, 'Stopped after 1 change, which failed midway.'],
    [2, 2, 'Stopped after 3 changes, of which 1 failed midway.'],
    [0, 3, 'Stopped after 1 change, which failed midway.'],
  ])('of an operation with %d changes and the exit code %d counts a partial change', (changed, code, line) => {
    expect(createPhaseLog({ paint: painter(false) }).lines(end(changed, code))).toContain(line);
  });

  it('of a playbook names it beside the count of Ansible', () => {
    expect(changeCounts(createRecap().recap(end(0, 2)))).toBe('0 changed, 1 failed midway');
  });
});
