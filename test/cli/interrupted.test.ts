import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { lines, setupHlb } from '../rig/hlb.ts';

const inventory = lines('[all]', 'w1 ansible_connection=local', 'w2 ansible_connection=local');

/** The file is written and notifies the handler; then the play waits for the file "go". */
const playbook = lines(
  '- hosts: all',
  '  gather_facts: false',
  '  tasks:',
  '    - name: Write the configuration',
  '      copy: {dest: "{{ playbook_dir }}/{{ inventory_hostname }}.conf", content: new}',
  '      notify: Restart the service',
  '    - name: Something slow',
  '      shell: echo waiting; until test -e {{ playbook_dir }}/go || ! test -d {{ playbook_dir }}; do sleep 0.1; done',
  '      changed_when: false',
  '      register: slow',
  '    - name: Use it',
  '      debug: {var: slow.rc}',
  '  handlers:',
  '    - name: Restart the service',
  '      shell: echo {{ inventory_hostname }} >> {{ playbook_dir }}/restarted',
);

describe('a run that was killed', () => {
  it('leaves its handlers to the next run, which names them first and runs them once', async () => {
    const rig = await setupHlb({ 'site.yml': playbook, hosts: inventory });
    const args = ['play', 'site.yml', '-i', 'hosts', '--view', 'lines'];
    const first = rig.start(args);
    await expect
      .poll(() => ['w1', 'w2'].every((name) => existsSync(join(rig.dir, `${name}.conf`))), { timeout: 60_000 })
      .toBe(true);
    first.child.kill('SIGKILL');
    await first.ended;
    await rig.write('go', '');

    const check = await rig.hlb([...args, '--check']);
    expect(check.stdout + check.stderr).toContain('handler "Restart the service" on w1, w2');
    const second = await rig.hlb(args);
    expect(second.stdout + second.stderr).toContain('handler "Restart the service" on w1, w2');
    expect(second.code).toBe(0);
    expect((await rig.read('restarted')).split('\n').sort()).toEqual(['', 'w1', 'w2']);

    const third = await rig.hlb(args);
    expect(third.stdout + third.stderr).not.toContain('never run');
    expect((await rig.read('restarted')).split('\n')).toHaveLength(3);
    expect(readdirSync(join(rig.dir, '.local/state/hlb/runs'))).toHaveLength(3);
  });

  it('leaves the handlers of a host that failed to the next run as well', async () => {
    const failing = playbook.replace('until test -e', 'test -e');
    const rig = await setupHlb({ 'site.yml': failing.replace('; do sleep 0.1; done', ''), hosts: inventory });
    const args = ['play', 'site.yml', '-i', 'hosts', '--view', 'lines'];
    expect((await rig.hlb(args)).code).toBe(2);
    await rig.write('go', '');
    const second = await rig.hlb(args);
    expect(second.stdout + second.stderr).toContain('handler "Restart the service" on w1, w2');
    expect((await rig.read('restarted')).split('\n').sort()).toEqual(['', 'w1', 'w2']);
  });
});

describe('after a hundred runs of another playbook', () => {
  const args = ['play', 'site.yml', '-i', 'hosts', '--view', 'lines'];
  const files = { 'other.yml': '- {hosts: w1, gather_facts: false, tasks: []}', hosts: inventory };
  const failing = playbook.replace(/until test -e (.*?\/go).*/, 'test -e $1');
  type Rig = Awaited<ReturnType<typeof setupHlb>>;

  /** Runs the other playbook twice, with copies of the first journal in between. Returns the number of journals. */
  async function runOthers(rig: Rig): Promise<number> {
    const runs = join(rig.dir, '.local/state/hlb/runs');
    const runOther = () => rig.hlb(['play', 'other.yml', '-i', 'hosts']);
    await runOther();
    const latest = join(runs, readdirSync(runs).sort().at(-1) ?? '');
    for (let copy = 0; copy < 100; copy++) cpSync(latest, `${latest}-${copy}`, { recursive: true });
    await runOther();
    return readdirSync(runs).length;
  }

  async function interrupt(rig: Rig, signal: NodeJS.Signals): Promise<void> {
    const run = rig.start(args);
    await expect.poll(() => existsSync(join(rig.dir, 'w1.conf')), { timeout: 60_000 }).toBe(true);
    run.child.kill(signal);
    await setTimeout(1000);
    await rig.write('go', '');
    await run.ended;
  }

  it('the handlers that a failed run left still run', async () => {
    const rig = await setupHlb({ ...files, 'site.yml': failing });
    expect((await rig.hlb(args)).code).toBe(2);
    expect(await runOthers(rig)).toBe(101);
    await rig.write('go', '');
    await rig.hlb(args);
    expect((await rig.read('restarted')).split('\n').sort()).toEqual(['', 'w1', 'w2']);
  });

  it('a run that was stopped can still be continued', async () => {
    const rig = await setupHlb({ ...files, 'site.yml': playbook });
    await interrupt(rig, 'SIGINT');
    await runOthers(rig);
    expect(await rig.hlb([...args, '--resume'])).toMatchObject({ code: 0 });
  });

  it('the handlers that a killed run left do not run a second time', async () => {
    const rig = await setupHlb({ ...files, 'site.yml': playbook });
    await interrupt(rig, 'SIGKILL');
    await rig.hlb(args);
    const restarted = await rig.read('restarted');
    const journals = await runOthers(rig);
    await rig.hlb(args);
    expect(await rig.read('restarted')).toBe(restarted);
    expect(journals).toBe(100);
  });

  it('they do not either if the journal of the killed run cannot be removed', async () => {
    const rig = await setupHlb({ ...files, 'site.yml': playbook });
    await interrupt(rig, 'SIGKILL');
    const runs = join(rig.dir, '.local/state/hlb/runs');
    const events = join(runs, readdirSync(runs)[0] ?? '', 'events.ndjson.gz');
    rmSync(events, { force: true });
    mkdirSync(events);
    await rig.hlb(args);
    const restarted = await rig.read('restarted');
    await runOthers(rig);
    await rig.hlb(args);
    expect(await rig.read('restarted')).toBe(restarted);
  });
});

describe('a handler', () => {
  const args = ['play', 'site.yml', '-i', 'hosts', '--view', 'lines'];

  it('is not mistaken for that of another play with the same name', async () => {
    const plays = lines(
      '- hosts: w1',
      '  gather_facts: false',
      '  tasks: [{debug: {msg: first}}]',
      '  handlers: [{name: restart, shell: "echo first >> {{ playbook_dir }}/restarted"}]',
      '- hosts: w1',
      '  gather_facts: false',
      '  tasks:',
      '    - copy: {dest: "{{ playbook_dir }}/conf", content: new}',
      '      notify: restart',
      '    - command: test -e {{ playbook_dir }}/go',
      '  handlers: [{name: restart, shell: "echo second >> {{ playbook_dir }}/restarted"}]',
    );
    const rig = await setupHlb({ 'site.yml': plays, hosts: inventory });
    expect((await rig.hlb(args)).code).toBe(2);
    await rig.write('go', '');
    expect(await rig.hlb(args)).toMatchObject({ code: 0 });
    expect(await rig.read('restarted')).toBe('second\n');
  });

  it('is not lost if Ctrl-C interrupts a group of tasks that were sent together', async () => {
    const rig = await setupHlb({ 'site.yml': playbook, hosts: inventory });
    const first = rig.start(args);
    await expect
      .poll(() => ['w1', 'w2'].every((name) => existsSync(join(rig.dir, `${name}.conf`))), { timeout: 60_000 })
      .toBe(true);
    first.child.kill('SIGINT');
    await first.said('Press Ctrl-C again');
    await rig.write('go', '');
    expect((await first.ended).code).toBe(130);
    expect(await rig.hlb(args)).toMatchObject({ code: 0 });
    expect((await rig.read('restarted')).split('\n').sort()).toEqual(['', 'w1', 'w2']);
  });

  it('is not lost if one item of a loop changed something and the next one failed', async () => {
    const loop = lines(
      '- hosts: w1',
      '  gather_facts: false',
      '  tasks:',
      '    - copy: {dest: "{{ playbook_dir }}/{{ item }}", content: new}',
      '      loop: [conf, missing/conf]',
      '      notify: Restart the service',
      '  handlers:',
      '    - name: Restart the service',
      '      shell: echo restart >> {{ playbook_dir }}/restarted',
    );
    const rig = await setupHlb({ 'site.yml': loop, hosts: inventory });
    expect((await rig.hlb(args)).code).toBe(2);
    // The second item is now in place as well, so that the task has nothing to change.
    await rig.write('missing/conf', 'new');
    expect(await rig.hlb(args)).toMatchObject({ code: 0 });
    expect(await rig.read('restarted')).toBe('restart\n');
  });
});

/** A module that stops a service and starts it again. The file "down" exists while the service is stopped. */
const outage = `import { ask, change, contentOf, defineModule, param, plan, z } from 'hlb/module';
const params = z.strictObject({
  path: param.required(param.path(), 'The file'),
  state: param.required(param.choice(['down', 'up']), 'The state'),
});
export default defineModule({
  name: 'outage',
  summary: 'Takes a service down and up',
  examples: ['outage:\\n  path: /tmp/down\\n  state: up'],
  params,
  returns: z.object({}),
  convergence: () => 'converges',
  observe: (p) => [ask.file(p.path)],
  plan: (p, seen) => {
    const isDown = seen(ask.file(p.path)).exists;
    if (isDown === (p.state === 'down')) return plan([]);
    return plan([isDown ? { kind: 'remove', path: p.path, recursive: false } : change.writeFile(p.path, contentOf(''), {})]);
  },
  result: () => ({}),
  interim: ({ path, state }) => ({
    state: 'service down',
    ...(state === 'down' ? { end: { path, state: 'up' } } : {}),
    isOver: state === 'up',
  }),
});
`;

const maintenance = lines(
  '- hosts: w1',
  '  gather_facts: false',
  '  tasks:',
  '    - outage: {path: "{{ playbook_dir }}/down", state: down}',
  '    - shell: touch {{ playbook_dir }}/began; until test -e {{ playbook_dir }}/go || ! test -d {{ playbook_dir }}; do sleep 0.1; done',
  '      changed_when: false',
  '    - outage: {path: "{{ playbook_dir }}/down", state: up}',
);

describe('an interim state', () => {
  const args = ['play', 'site.yml', '-i', 'hosts', '--view', 'lines'];
  const interrupt = async (signal: NodeJS.Signals) => {
    const rig = await setupHlb({ 'site.yml': maintenance, hosts: inventory, 'modules/outage.mjs': outage });
    const first = rig.start(args);
    await expect.poll(() => existsSync(join(rig.dir, 'began')), { timeout: 60_000 }).toBe(true);
    expect(existsSync(join(rig.dir, 'down'))).toBe(true);
    first.child.kill(signal);
    if (signal !== 'SIGKILL') {
      await first.said('Press Ctrl-C again');
      await rig.write('go', '');
    }
    return { rig, first: await first.ended };
  };

  it.each(['SIGINT', 'SIGTERM', 'SIGHUP'] as const)('is ended by the run itself after %s', async (signal) => {
    const { rig, first } = await interrupt(signal);
    expect(first.code).toBe(130);
    expect(first.stdout + first.stderr).toContain('Ending what was interrupted: service down (w1)');
    expect(existsSync(join(rig.dir, 'down'))).toBe(false);
    const next = await rig.hlb(args);
    expect(next.code).toBe(0);
    expect(next.stdout + next.stderr).not.toContain('service down');
  });

  it('is ended by the run itself when its terminal is closed', async () => {
    const rig = await setupHlb({ 'site.yml': maintenance, hosts: inventory, 'modules/outage.mjs': outage });
    const terminal = rig.onTerminal(args);
    await expect.poll(() => existsSync(join(rig.dir, 'began')), { timeout: 60_000 }).toBe(true);
    terminal.child.kill('SIGKILL');
    await terminal.ended;
    await rig.write('go', '');
    await expect.poll(() => journals(rig.dir), { timeout: 60_000 }).toContain('"exitCode":130');
    expect(existsSync(join(rig.dir, 'down'))).toBe(false);
  });

  it('is ended by the next run even if another run began before the kill', async () => {
    const rig = await setupHlb({ 'site.yml': maintenance, hosts: inventory, 'modules/outage.mjs': outage });
    const first = rig.start(args);
    await expect.poll(() => existsSync(join(rig.dir, 'began')), { timeout: 60_000 }).toBe(true);
    const beside = await rig.hlb([...args, '--limit', 'w2']);
    expect(beside.stdout + beside.stderr).toContain('is still going on');
    first.child.kill('SIGKILL');
    await first.ended;
    const next = await rig.hlb([...args, '--limit', 'w2']);
    expect(next.stdout + next.stderr).toContain('It left, and this run ends first: service down (w1)');
    expect(existsSync(join(rig.dir, 'down'))).toBe(false);
  });

  it('is left to the next run by a second Ctrl-C, which stops the running step', async () => {
    const rig = await setupHlb({ 'site.yml': maintenance, hosts: inventory, 'modules/outage.mjs': outage });
    const first = rig.start(args);
    await expect.poll(() => existsSync(join(rig.dir, 'began')), { timeout: 60_000 }).toBe(true);
    first.child.kill('SIGINT');
    await first.said('Press Ctrl-C again to stop them');
    first.child.kill('SIGINT');
    expect((await first.ended).code).toBe(130);
    expect(existsSync(join(rig.dir, 'down'))).toBe(true);
    await rig.write('go', '');
    const next = await rig.hlb(args);
    expect(next).toMatchObject({ code: 0 });
    expect(next.stdout + next.stderr).toContain('It left, and this run ends first: service down (w1)');
  });

  it('is ended by the next run after a kill, before its first task', async () => {
    const { rig } = await interrupt('SIGKILL');
    expect(existsSync(join(rig.dir, 'down'))).toBe(true);
    await rig.write(
      'site.yml',
      lines(
        '- hosts: w2',
        '  gather_facts: false',
        '  tasks: [{stat: {path: "{{ playbook_dir }}/down"}, register: down}, {assert: {that: not down.stat.exists}}]',
      ),
    );
    const next = await rig.hlb([...args, '--limit', 'w2']);
    expect(next).toMatchObject({ code: 0 });
    expect(next.stdout + next.stderr).toContain('It left, and this run ends first: service down (w1)');
  });
});

/** The commands of this playbook cannot be observed on the host. The task `slow` waits for the file "go". */
const commands = lines(
  '- hosts: all',
  '  gather_facts: false',
  '  tasks:',
  '    - name: Write the configuration',
  '      copy: {dest: "{{ playbook_dir }}/{{ inventory_hostname }}.conf", content: new}',
  '      register: conf',
  '    - name: Add a line',
  '      shell: echo {{ inventory_hostname }} >> {{ playbook_dir }}/lines; echo secret-4711',
  '      register: added',
  '    - name: Something slow',
  '      shell: echo {{ added.rc }}; until test -e {{ playbook_dir }}/go || ! test -d {{ playbook_dir }}; do sleep 0.1; done',
  '      changed_when: false',
  '      register: slow',
  '    - name: Only where the configuration changed',
  '      shell: echo {{ slow.rc }} {{ added.stdout }} >> {{ playbook_dir }}/after',
  '      when: conf is changed and added is changed',
);

async function killedAtTheSlowTask(playbook: string) {
  const rig = await setupHlb({ 'site.yml': playbook, hosts: inventory });
  const args = ['play', 'site.yml', '-i', 'hosts', '--view', 'lines'];
  const first = rig.start(args);
  await expect
    .poll(() => (existsSync(join(rig.dir, 'lines')) ? readFileSync(join(rig.dir, 'lines'), 'utf8') : ''), {
      timeout: 60_000,
    })
    .toHaveLength(6);
  // The slow task needs the result of this one, so that the journal has that when it begins.
  await expect
    .poll(() => journals(rig.dir).match(/"kind":"intent"[^\n]*tasks\/2"/g) ?? [], { timeout: 60_000 })
    .toHaveLength(2);
  first.child.kill('SIGKILL');
  await first.ended;
  return { rig, args };
}

function journals(dir: string): string {
  const runs = join(dir, '.local/state/hlb/runs');
  return readdirSync(runs)
    .map((run) => readFileSync(join(runs, run, 'journal.ndjson'), 'utf8'))
    .join('');
}

describe('--resume', () => {
  it('runs no command twice, and passes its earlier result to later tasks', async () => {
    const { rig, args } = await killedAtTheSlowTask(commands);
    await rig.write('go', '');
    const second = await rig.hlb([...args, '--resume']);
    expect(second).toMatchObject({ code: 0 });
    expect((await rig.read('lines')).split('\n').sort()).toEqual(['', 'w1', 'w2']);
    expect(await rig.read('after')).toBe('0 secret-4711\n0 secret-4711\n');
    expect(journals(rig.dir)).not.toContain('4711\\n');
    const third = await rig.hlb([...args, '--resume']);
    expect(third.code).toBe(5);
    expect(third.stderr).toContain('cli/nothing-to-resume');
  });

  it('does not repeat a command with run_once that another host ran', async () => {
    const once = lines(
      '- hosts: all',
      '  gather_facts: false',
      '  tasks:',
      '    - shell: test {{ inventory_hostname }} = w2 || test -e {{ playbook_dir }}/go',
      '      changed_when: false',
      '    - shell: echo migrated >> {{ playbook_dir }}/log',
      '      run_once: true',
      '    - shell: test -e {{ playbook_dir }}/go',
      '      changed_when: false',
    );
    const rig = await setupHlb({ 'site.yml': once, hosts: inventory });
    const args = ['play', 'site.yml', '-i', 'hosts', '--view', 'lines'];
    expect((await rig.hlb(args)).code).toBe(2);
    await rig.write('go', '');
    expect(await rig.hlb([...args, '--resume'])).toMatchObject({ code: 0 });
    expect(await rig.read('log')).toBe('migrated\n');
  });

  it('continues a run of the hosts that had failed, with the same --limit @failed', async () => {
    const failing = lines(
      '- hosts: all',
      '  gather_facts: false',
      '  tasks:',
      '    - shell: test {{ inventory_hostname }} = w1 || test -e {{ playbook_dir }}/fixed',
      '      changed_when: false',
      '    - shell: touch {{ playbook_dir }}/began; until test -e {{ playbook_dir }}/go || ! test -d {{ playbook_dir }}; do sleep 0.1; done',
      '      changed_when: false',
      '      when: inventory_hostname == "w2"',
    );
    const rig = await setupHlb({ 'site.yml': failing, hosts: inventory });
    const args = ['play', 'site.yml', '-i', 'hosts', '--view', 'lines'];
    expect((await rig.hlb(args)).code).toBe(2);
    await rig.write('fixed', '');
    const killed = rig.start([...args, '--limit', '@failed']);
    await expect.poll(() => existsSync(join(rig.dir, 'began')), { timeout: 60_000 }).toBe(true);
    killed.child.kill('SIGKILL');
    await killed.ended;
    await rig.write('go', '');
    const next = await rig.hlb([...args, '--limit', '@failed', '--resume']);
    expect(next).toMatchObject({ code: 0 });
    expect(next.stdout).not.toContain('w1');
  });

  it('continues a run that continued another', async () => {
    const { rig, args } = await killedAtTheSlowTask(commands);
    const second = rig.start([...args, '--resume']);
    await expect.poll(() => journals(rig.dir).match(/"kind":"run"/g) ?? [], { timeout: 60_000 }).toHaveLength(2);
    second.child.kill('SIGKILL');
    await second.ended;
    await rig.write('go', '');
    expect(await rig.hlb([...args, '--resume'])).toMatchObject({ code: 0 });
    expect((await rig.read('lines')).split('\n').sort()).toEqual(['', 'w1', 'w2']);
  });

  it('lists the files and options that have changed, and continues only with --resume-anyway', async () => {
    const { rig, args } = await killedAtTheSlowTask(commands);
    await rig.write('go', '');
    await rig.write('site.yml', `${commands}\n`);
    const refused = await rig.hlb([...args, '--resume', '-e', 'more=1']);
    expect(refused.code).toBe(5);
    expect(refused.stderr).toMatch(/cli\/resume-changed.*: -e, .*site\.yml/);
    expect(await rig.hlb([...args, '--resume-anyway', '-e', 'more=1'])).toMatchObject({ code: 0 });
    expect((await rig.read('lines')).split('\n').sort()).toEqual(['', 'w1', 'w2']);
  });

  it('asks once for all hosts before it repeats a command that was interrupted', async () => {
    const { rig, args } = await killedAtTheSlowTask(commands.replace('      changed_when: false\n', ''));
    await rig.write('go', '');
    const refused = await rig.hlb([...args, '--resume']);
    expect(refused.code).toBe(5);
    expect(refused.stderr).toMatch(/cli\/resume-uncertain.* w1, w2, .*"Something slow" \(site\.yml:10/);
    expect(refused.stderr.match(/cli\/resume-uncertain/g)).toHaveLength(1);
    expect(await rig.hlb([...args, '--resume-anyway'])).toMatchObject({ code: 0 });
  });

  it('refuses to continue a run that is still active, or one whose journal is damaged in the middle', async () => {
    const rig = await setupHlb({ 'site.yml': playbook, hosts: inventory });
    const args = ['play', 'site.yml', '-i', 'hosts', '--view', 'lines'];
    const first = rig.start(args);
    await expect.poll(() => existsSync(join(rig.dir, 'w1.conf')), { timeout: 60_000 }).toBe(true);
    expect((await rig.hlb([...args, '--resume'])).stderr).toContain('cli/run-goes-on');
    first.child.kill('SIGKILL');
    await first.ended;
    const runs = join(rig.dir, '.local/state/hlb/runs');
    const [run = ''] = readdirSync(runs);
    const path = join(runs, run, 'journal.ndjson');
    writeFileSync(path, readFileSync(path, 'utf8').replace('"kind":"intent"', '"kind":"intend"'));
    expect((await rig.hlb([...args, '--resume'])).stderr).toMatch(/cli\/journal-damaged.*journal\.ndjson:2/);
  });
});

describe('hlb runs', () => {
  it('lists, shows and prunes runs, and --limit @failed selects the hosts that failed', async () => {
    const failing = lines(
      '- hosts: all',
      '  gather_facts: false',
      '  tasks:',
      '    - command: test {{ inventory_hostname }} = w1',
    );
    const rig = await setupHlb({ 'site.yml': failing, hosts: inventory });
    const args = ['play', 'site.yml', '-i', 'hosts', '--view', 'lines'];
    expect((await rig.hlb([...args, '--limit', '@failed'])).stderr).toContain('cli/no-failed-hosts');
    expect((await rig.hlb(args)).code).toBe(2);
    expect((await rig.hlb(['runs', 'list'])).stdout).toMatch(/^run .*\n\S+ .* failed .* hlb play site\.yml .*\n$/);
    expect((await rig.hlb(['runs', 'show'])).stdout).toMatch(/^failed +w2$/m);
    expect((await rig.hlb(['runs', 'show', 'x'])).stderr).toContain('cli/unknown-run');
    const listed = await rig.hlb([...args, '--limit', '@failed', '--list-hosts']);
    expect(listed.stdout).toContain('w2');
    expect(listed.stdout).not.toContain('w1');
    await rig.write('.local/state/hlb/runs/.DS_Store', '');
    expect((await rig.hlb(['runs', 'prune', '--keep', '0'])).stdout).toBe('Removed 1 journal\n');
    expect((await rig.hlb(['runs', 'list'])).stdout).toBe('No run has left a journal\n');
  });
});
