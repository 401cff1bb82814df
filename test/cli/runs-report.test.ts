import { readdirSync, readFileSync, statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { type HlbRig, lines, setupHlb } from '../rig/hlb.ts';

const hosts = lines('[all]', 'w1 ansible_connection=local', 'w2 ansible_connection=local');
const args = ['play', 'site.yml', '-i', 'hosts', '--view', 'lines'];

/** The variable `secret` is registered as a secret; the contents of the file "token" are not. */
const failing = lines(
  '- name: Web servers',
  '  hosts: all',
  '  gather_facts: false',
  '  vars:',
  `    secret: "{{ lookup('password', 'made length=12') }}"`,
  '  tasks:',
  '    - name: Greet',
  '      debug: {msg: "{{ inventory_hostname }} has {{ secret }}"}',
  '    - name: Look at the token',
  '      command: cat {{ playbook_dir }}/token',
  '    - name: Check the configuration',
  '      shell: echo "{{ secret }} is wrong" >&2; test {{ inventory_hostname }} = w1',
);

/** The path of the event log of the only run. */
function eventLog({ dir }: HlbRig): string {
  const runs = join(dir, '.local/state/hlb/runs');
  const [run = ''] = readdirSync(runs);
  return join(runs, run, 'events.ndjson.gz');
}

describe('hlb runs report', () => {
  it('writes the page that --report wrote during the run, without a secret', async () => {
    const rig = await setupHlb({ 'site.yml': failing, hosts, made: 'abcDEF123456\n', token: 'unmarked-4711\n' });
    expect((await rig.hlb([...args, '--report', 'run.html'])).code).toBe(2);
    const shown = await rig.hlb(['runs', 'show']);
    const [, id = ''] = /^report +hlb runs report (\S+)$/m.exec(shown.stdout) ?? [];
    expect(await rig.hlb(['runs', 'report', id])).toMatchObject({ code: 0, stdout: `Wrote run-${id}.html\n` });
    const page = await rig.read(`run-${id}.html`);
    expect(page).toBe(await rig.read('run.html'));
    for (const part of ['site.yml: failed', 'Greet', 'w1 has ********', 'Check the configuration', 'site.yml:11:7'])
      expect(page).toContain(part);
    expect(page).not.toContain('abcDEF123456');
    const kept = gunzipSync(readFileSync(eventLog(rig))).toString();
    expect(kept).not.toMatch(/abcDEF123456|unmarked-4711/);

    // As after a power failure: only the journal has the end of the run.
    truncateSync(eventLog(rig), statSync(eventLog(rig)).size - 12);
    const torn = await rig.hlb(['runs', 'report', '--output', '-']);
    expect(torn.stdout).toContain('<h1 class="verdict bad">site.yml: failed</h1>');
    expect(torn.stdout).toContain('The last events of this run are lost');
  });

  it('shows that a killed run did not end, and where it stopped', async () => {
    const slow = lines(
      '- hosts: all',
      '  gather_facts: false',
      '  tasks:',
      '    - name: First',
      '      command: echo first',
      '      register: first',
      '    - name: Something slow',
      '      shell: echo {{ first.stdout }}; until ! test -d {{ playbook_dir }}; do sleep 0.1; done',
    );
    const rig = await setupHlb({ 'site.yml': slow, hosts });
    const report = async (): Promise<string> => (await rig.hlb(['runs', 'report', '-o', '-'])).stdout;
    const run = rig.start(args);
    await expect
      .poll(report, { timeout: 60_000 })
      .toMatch(/may have begun.*w1: run echo first; until.*w2: run echo first; until/s);
    expect(await report()).toContain('site.yml: has not ended yet');
    run.child.kill('SIGKILL');
    await run.ended;
    const page = await report();
    expect(page).toContain('<h1 class="verdict bad">site.yml: did not end</h1>');
    expect(page).toMatch(/<li><strong>Something slow<\/strong> on w1, w2 <span class="faint">site\.yml:7:7</);
    expect(page).toMatch(/<summary>.*<strong>First<\/strong>/);
  });

  it('has stored the events that lead to a change before the change begins', async () => {
    const copying = lines(
      '- hosts: w1',
      '  gather_facts: false',
      '  tasks:',
      '    - name: First',
      '      command: echo first',
      '      register: first',
      '    - name: Copy the event log',
      '      shell: cd {{ playbook_dir }}; cp .local/state/hlb/runs/*/events.ndjson.gz {{ first.stdout }}.gz',
    );
    const rig = await setupHlb({ 'site.yml': copying, hosts });
    expect((await rig.hlb(args)).code).toBe(0);
    expect(gunzipSync(readFileSync(join(rig.dir, 'first.gz'))).toString()).toContain('"name":"Copy the event log"');
  });
});
