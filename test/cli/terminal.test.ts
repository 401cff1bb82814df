import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { lines, setupHlb } from '../rig/hlb.ts';
import { needs } from '../rig/selection.ts';

const hasScript = spawnSync('script', ['--version']).status === 0;

const site = lines(
  '- name: Work',
  '  hosts: all',
  '  gather_facts: false',
  '  tasks:',
  '    - name: Quick',
  '      command: "true"',
  '    - name: Slow',
  '      command: sleep 2',
  '    - name: Broken',
  '      command: sh -c "echo oops >&2; exit 3"',
);

/** Returns the text that stays on the terminal: without escape sequences and without the live lines. */
function keptLines(stdout: string): readonly string[] {
  return stdout
    .replaceAll(/\u001b\[[0-9;?]*[A-Za-z]/g, '')
    .replaceAll('\r', '')
    .split('\n')
    .filter((line) => !/^[⠋⠙⠹⠸⠼⠴⠦⠧⠇⠏]/.test(line));
}

const full = 'not one of the five disks of this store has more than three percent of its space left';

// util-linux has it; elsewhere there is no way to give a test a terminal.
describe('on a terminal', needs('the program "script"', hasScript), () => {
  it('each task has one line, and a failure is shown whole', async () => {
    const { onTerminal } = await setupHlb({ 'site.yml': site });
    const { code, stdout } = await onTerminal(['play', 'site.yml', '-i', 'h1,h2,h3,', '--connection', 'local']).ended;
    expect(code).toBe(2);
    const kept = keptLines(stdout);
    expect(kept.filter((line) => line.startsWith('● '))).toEqual([
      '● Quick  3 hosts changed',
      '● Slow  3 hosts changed',
    ]);
    expect(kept).toContain('✖ Broken  3 hosts failed');
    expect(kept).toContain('✖ Broken  the same on 3 hosts: h1, h2, h3');
    // At once, and again at the end.
    expect(kept.filter((line) => line === '    oops')).toHaveLength(2);
    expect(kept).toContain('h1, h2, h3 : ok=2  changed=2  failed=1');
    // Each frame wipes the one before it.
    const seconds = Number(/ changed, 3 failed midway, ([\d.]+) s/.exec(stdout)?.[1]);
    const frames = stdout.split('\u001b[G').length;
    expect(frames).toBeGreaterThan(3);
    expect(frames).toBeLessThan(10 * (seconds + 1));
  });

  it.each([
    [
      'a guard that refuses',
      3,
      lines(
        '- hosts: all',
        '  gather_facts: false',
        '  rolling:',
        '    guard:',
        `      - command: {argv: [sh, -c, "echo ${full} >&2; exit 1"], from: all}`,
        '  tasks:',
        '    - command: "true"',
      ),
      ['guard command: refuse: sh -c echo not one of the five disks of this store has', '  more than three percent of'],
    ],
    [
      'a wrong playbook',
      5,
      lines('- hosts: all', '  tasks:', '    - copy:', '        dest: /etc/motd', '        mode: "0999"'),
      [
        'site.yml:5:15 error args/bad-value: "mode" of "copy": expected octal text such',
        '    as "0644" or a symbolic mode such as "u=rw,go=r", found "0999"',
      ],
    ],
    [
      'a task that fails',
      2,
      lines('- hosts: all', '  gather_facts: false', '  tasks:', `    - fail: {msg: "On this host ${full}"}`),
      ['  On this host not one of the five disks of this store has more than three', '  percent of its space left'],
    ],
  ])('at 80 columns, the message of %s is broken between words', async (_, code, playbook, message) => {
    const { onTerminal } = await setupHlb({ 'site.yml': playbook });
    const ran = await onTerminal(['play', 'site.yml', '-i', 'h1,', '--connection', 'local'], 80).ended;
    expect(ran).toMatchObject({ code });
    expect(`\n${keptLines(ran.stdout).join('\n')}`).toContain(`\n${message.join('\n')}`);
  });

  it('a password is asked for and not echoed, while nothing is drawn over the question', async () => {
    const { onTerminal } = await setupHlb({ 'site.yml': site });
    const running = onTerminal(['play', 'site.yml', '-i', 'h1,', '--connection', 'local', '-K', '-t', 'none']);
    await running.said('BECOME password:');
    running.child.stdin?.write('hunter2-hunter2\n');
    const { code, stdout } = await running.ended;
    expect(code).toBe(0);
    expect(stdout).not.toContain('hunter2');
  });
});
