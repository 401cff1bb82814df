import { afterEach, describe, expect, it } from 'vitest';
import { painter } from '../../../src/core/paint.ts';
import { createExitCode } from '../../../src/engine/flow/exit-code.ts';
import { createPhaseLog } from '../../../src/report/phases.ts';
import { createRecap } from '../../../src/report/recap.ts';
import { changeCounts } from '../../../src/report/recap-text.ts';
import { createPlays, tasks } from '../../rig/plays.ts';
import { counts, runEnd } from '../report/events.ts';

const { play, cleanUp } = createPlays();
afterEach(cleanUp);

const halfway = 'shell: touch {{ root }}/a; exit 1';
const invalid = 'copy: {content: a, dest: "{{ root }}/a", validate: "false %s"}';
/** The name is too long for a file system, which shows only when the folder is made. */
const unwritable = `file: {path: "{{ root }}/a/${'b'.repeat(300)}", state: directory}`;
const secondTime = 'shell: {cmd: "touch {{ root }}/a; exit 1", creates: "{{ root }}/a"}';

describe('a task that fails', () => {
  it.each([
    [1, 'in its command', `- ${halfway}`],
    [1, 'in a block with a rescue', `- block:\n    - ${halfway}\n  rescue:\n    - ping:`],
    [1, 'after an item has changed', '- copy: {content: a, dest: "{{ root }}/{{ item }}"}\n  loop: [a, no/b]'],
    [1, 'by its failed_when', '- copy: {content: a, dest: "{{ root }}/a"}\n  failed_when: true'],
    [1, 'before a task that was sent with it', `- ${halfway}\n- command: "true"`],
    [1, 'behind failed_when: false', `- ${unwritable}\n  failed_when: false`],
    [1, 'in one item behind failed_when: false', `- ${unwritable}\n  failed_when: false\n  loop: [a]`],
    [1, 'in an attempt before one without a change', `- ${secondTime}\n  retries: 1\n  delay: 0`],
    [0, 'in a validation behind failed_when: false', `- ${invalid}\n  failed_when: false`],
    [0, 'and is no change by its changed_when', `- ${halfway}\n  failed_when: false\n  changed_when: 1 > 2`],
    [0, 'in a command that only reads', '- command: "false"\n  changed_when: false'],
    [0, 'in a validation', `- ${invalid}`],
    [0, 'without a change', '- fail:'],
  ])('counts as %d partial change %s, and leaves the count of Ansible', async (expected, _name, yaml) => {
    const { events, outcome } = await play(tasks(yaml));
    expect(events.filter((one) => one.type === 'host-result' && one.partial)).toHaveLength(expected);
    expect(events.find((one) => one.type === 'run-end')?.partialChanges ?? 0).toBe(expected);
    expect(outcome.hosts['h1']?.changed).toBe(0);
  });

  it('is a change for the exit code of an operation, although failed_when hides it', async () => {
    const { events } = await play(tasks(`- ${unwritable}\n  failed_when: false\n- fail:`));
    const decided = createExitCode({ signal: new AbortController().signal, pending: false, isOperation: true });
    for (const event of events) decided.note(event);
    expect(decided.of({ states: new Map([['h1', { stopped: { kind: 'failed', failure: {} } }]]) }, undefined)).toBe(2);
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
