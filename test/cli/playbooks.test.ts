import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import { setupHlb } from '../rig/hlb.ts';

const shipped = join(import.meta.dirname, '..', '..', 'playbooks');
const names = readdirSync(shipped).filter((name) => name.endsWith('.yml'));
const inventory = 'control_plane: {hosts: {cp1: {}}}\nworkers: {hosts: {w1: {}}}\n';

const Mapping = z.record(z.string(), z.unknown());

/** The plays, blocks and tasks in a YAML value that run on the controller. */
function onController(value: unknown): readonly z.output<typeof Mapping>[] {
  if (Array.isArray(value)) return value.flatMap(onController);
  const { data } = Mapping.safeParse(value);
  if (data === undefined) return [];
  const named = [data['delegate_to'], data['hosts']].some((host) =>
    /localhost|127\.0\.0\.1/.test(JSON.stringify([host])),
  );
  return named || data['connection'] === 'local' || 'local_action' in data ? [data] : onController(Object.values(data));
}

describe('the playbooks that come with hlb', () => {
  it('are listed, each with what it does', async () => {
    const { code, stdout } = await (await setupHlb()).hlb(['playbooks']);
    expect(code).toBe(0);
    const lines = stdout.match(/(?<=^ {2}).*/gm) ?? [];
    expect(
      lines
        .map((line) => line.replace(/ .*/, ''))
        .concat('doctor.yml', 'due.yml')
        .toSorted(),
    ).toEqual(names.toSorted());
    for (const line of lines) expect(line).toMatch(/^\S+ {2,}[A-Z].*\.$/);
  });

  it('run by name where there is no such file', async () => {
    const rig = await setupHlb({ inventory });
    const { code, stdout, stderr } = await rig.hlb(['play', 'bootstrap.yml', '-i', 'inventory', '--list-hosts']);
    expect({ code, stderr }).toEqual({
      code: 0,
      stderr: '',
    });
    expect(stdout).toContain('cp1');
  });

  it('stand after a file of that name', async () => {
    const rig = await setupHlb({ inventory, 'bootstrap.yml': '- name: Mine\n  hosts: w1\n  tasks: []\n' });
    const { stdout, stderr } = await rig.hlb(['play', 'bootstrap.yml', '-i', 'inventory', '--list-hosts']);
    expect(stderr).toBe('');
    expect(stdout).toContain('Mine');
  });

  it.each(names.filter((name) => name !== 'due.yml'))(
    '%s is without a mistake, also as a copy with the roles that it needs',
    async (name) => {
      const rig = await setupHlb({ inventory });
      const copied = await rig.hlb(['playbooks', 'copy', name]);
      expect(copied).toMatchObject({ code: 0, stderr: '' });
      const checked = await rig.hlb(['check', name, '-i', 'inventory']);
      expect(checked, checked.stdout).toMatchObject({ code: 0, stderr: '' });
      expect(checked.stdout).toMatch(/^No mistakes/);
      const again = await rig.hlb(['playbooks', 'copy', name]);
      expect(again).toMatchObject({ code: 5, stdout: '' });
      expect(again.stderr).toContain(`"${name}" already exists, and nothing was copied`);
    },
  );

  it('run no task on the controller, which may lack sudo and the tools of Linux', () => {
    const found = readdirSync(shipped, { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.yml'))
      .flatMap((name) => onController(parse(readFileSync(join(shipped, name), 'utf8'))));
    expect(found).toEqual([]);
  });

  const here = 'all: {vars: {ansible_connection: local, node_address: 127.0.0.1}}\n';

  it('create no cluster whose Nodes would share a name, or whose API servers have no address', async () => {
    const rig = await setupHlb({ inventory: here + inventory });
    const named = await rig.hlb(['play', 'bootstrap.yml', '-i', 'inventory', '--check', '-e', 'node_name=one']);
    expect(named.stderr).toContain('cp1, w1: these hosts would share the Node "one"');
    const nowhere = await rig.hlb([
      'play',
      'bootstrap.yml',
      '-i',
      'inventory',
      '--check',
      '-e',
      'node_address={{inventory_hostname}}',
    ]);
    expect(nowhere.stdout).toContain('Set "node_address" of each control plane in the inventory');
  });

  it('have no other names', async () => {
    const { code, stderr } = await (await setupHlb()).hlb(['playbooks', 'copy', 'bootstrp.yml']);
    expect(code).toBe(5);
    expect(stderr).toContain('hlb has no playbook "bootstrp.yml"');
    expect(stderr).toContain('Did you mean "bootstrap.yml"?');
  });
});
