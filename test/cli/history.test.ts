import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { type HlbRig, lines, setupHlb } from '../rig/hlb.ts';

/** This machine as a control plane whose API is down. */
const hosts = lines(
  '[control_plane]',
  'cp1 node_address=127.0.0.1 api_port=1',
  '[all:vars]',
  'ansible_connection=local',
  'cluster_name=shop',
);

const operation = (...tasks: readonly string[]): string =>
  lines(
    '- operation: {danger: safe, despite: [all], surveys: control_plane}',
    '- hosts: control_plane',
    '  gather_facts: false',
    '  vars:',
    `    secret: "{{ lookup('password', 'made') }}"`,
    '  tasks:',
    ...tasks.map((task) => `    - ${task}`),
  );

const setup = (...tasks: readonly string[]): Promise<HlbRig> =>
  setupHlb({ hosts, 'hlb.yml': 'inventory: hosts\n', made: 'abcDEF123456\n', 'op.yml': operation(...tasks) });

const note = '{name: Write the note, copy: {dest: "{{ playbook_dir }}/note", content: hello}}';

async function lastId({ hlb }: HlbRig): Promise<string> {
  return /^run +(\S+)$/m.exec((await hlb(['runs', 'show', '--local'])).stdout)?.[1] ?? 'none';
}

/** Runs `hlb runs` as another controller with an empty home. */
function elsewhere({ dir, hlb }: HlbRig, ...args: readonly string[]) {
  mkdirSync(join(dir, 'other'), { recursive: true });
  return hlb(['runs', ...args], { HOME: join(dir, 'other') });
}

describe('the history of a cluster', () => {
  it('tells another controller who did what, from which commit, and no secret', async () => {
    const rig = await setup(note, '{name: Check it, shell: "echo {{ secret }} is wrong | tr w W >&2; exit 1"}');
    const git = (...args: readonly string[]): string =>
      execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.org', ...args], {
        cwd: rig.dir,
      }).toString();
    git('init', '--quiet', '--initial-branch=main');
    git('commit', '--quiet', '--allow-empty', '--no-gpg-sign', '--message=first');
    const ran = await rig.hlb(['play', 'op.yml', '--allow', 'api/downtime'], { GITHUB_ACTOR: 'ann' });
    expect(ran.code, ran.stdout + ran.stderr).toBe(2);
    const id = await lastId(rig);

    const { stdout } = await elsewhere(rig, 'show', id);
    expect(stdout).toMatch(/^state +failed\nstarted .* by ann as \S+ on /m);
    expect(stdout).toContain(`commit       ${git('rev-parse', 'HEAD').trim()} on main, with uncommitted changes\n`);
    expect(stdout).toContain('allowed      api/downtime\n');
    expect(stdout).toMatch(/^changed +2 times on 1 host\n +cp1: Write the note\n +write \S+\/note /m);
    expect(stdout).toMatch(/^errors +cp1: Check it\n.*\n +\*{8} is Wrong$/m);
    expect((await elsewhere(rig, '--json')).stdout).not.toContain('abcDEF123456');
    const row = new RegExp(
      `^${id} .* failed +ann as .* shop +\\w{8}-dirty +hlb play op.yml --allow api/downtime$`,
      'm',
    );
    expect((await elsewhere(rig)).stdout).toMatch(row);
    expect((await elsewhere(rig, 'list', '--local')).stdout).toBe('No run has left a journal\n');
  });

  it('has a run while it works, and after it was killed', async () => {
    const wait = 'touch {{ playbook_dir }}/begun; until ! test -d {{ playbook_dir }}; do sleep 0.1; done';
    const rig = await setup(`shell: "${wait}"`);
    const run = rig.start(['play', 'op.yml']);
    await expect.poll(() => existsSync(join(rig.dir, 'begun')), { timeout: 60_000 }).toBe(true);
    const id = await lastId(rig);
    const shown = async (): Promise<string> => (await elsewhere(rig, 'show', id)).stdout;
    await expect.poll(shown, { timeout: 60_000 }).toMatch(/^state +running$/m);
    run.child.kill('SIGKILL');
    await expect.poll(shown, { timeout: 60_000 }).toMatch(/^state +interrupted$.*^last began +cp1: run touch /ms);
  });

  it('leaves out an operation that has changed nothing', async () => {
    const rig = await setup('{command: "true", changed_when: false}');
    expect((await rig.hlb(['play', 'op.yml'])).code).toBe(0);
    expect((await elsewhere(rig, 'show', await lastId(rig))).stderr).toContain('cli/unknown-run');
  });

  it('is missed with a warning if no control plane answers', async () => {
    const rig = await setupHlb({ hosts: lines('[control_plane]', 'cp1 ansible_host=127.0.0.1 ansible_port=1') });
    const none = await rig.hlb(['runs', 'list', '-i', 'hosts']);
    expect(none).toMatchObject({ code: 4, stdout: '' });
    expect(none.stderr).toContain('Cannot read the history on cp1: ');
    await rig.hlb(['run', 'localhost', '-a', 'echo hello']);
    const own = await rig.hlb(['runs', 'list', '-i', 'hosts']);
    expect(own.stdout).toMatch(/ ok .* hlb run localhost -m command -a 'echo hello'\n$/);
    expect(own.stderr).toContain('Only the runs of this user on this machine are listed');
  });
});
