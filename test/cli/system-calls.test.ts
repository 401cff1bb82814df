import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { run } from '../../bench/measure.ts';
import { writePlay } from '../../bench/play.ts';
import { exitCodes } from '../../src/core/exit-codes.ts';
import { needs } from '../rig/selection.ts';

const dir = mkdtempSync(join(tmpdir(), 'hlb-budget-'));
afterAll(() => rmSync(dir, { recursive: true }));

const hasStrace = spawnSync('strace', ['true']).status === 0;

/** Writes a play that reads the controller's files in all the ways that the play of the benchmark does not. */
function writeReadingPlay(play: string): void {
  for (const folder of ['vars', 'tree/below']) mkdirSync(join(play, folder), { recursive: true });
  for (const file of ['vars/one.yml', 'tree/below/file']) writeFileSync(join(play, file), 'a: 1\n');
  writeFileSync(join(play, 'large'), Buffer.alloc(100_000));
  writeFileSync(join(play, 'outer.j2'), '{% include "vars/one.yml" %} {{ inventory_hostname }}');
  const lookups = [
    "'file', 'vars/one.yml'",
    "'template', 'outer.j2'",
    "'first_found', ['none', 'large']",
    "'fileglob', 'l*'",
  ];
  const tasks = [
    ...lookups.map((words) => ({ debug: { msg: `{{ lookup(${words}) }}` } })),
    { include_vars: 'one.yml' },
    { include_vars: { dir: 'vars' } },
    { copy: { src: 'tree/', dest: '/opt/tree' } },
    { copy: { src: 'large', dest: '/opt/large' } },
    { template: { src: 'outer.j2', dest: '/opt/outer' } },
  ];
  const plays = [{ hosts: 'all', gather_facts: false, vars_files: ['vars/one.yml'], tasks }];
  writeFileSync(join(play, 'bench.yml'), JSON.stringify(plays));
}

describe('the system calls of a play', needs('strace', hasStrace), () => {
  it.for([
    [
      'files and templates',
      (play: string) => writePlay(play, { root: '/opt/bench', withUser: false, name: 'node_name' }),
    ],
    ['lookups, folders and files of variables', writeReadingPlay],
  ] as const)('for its %s are as many for 12 hosts as for 3', async ([, write]) => {
    const play = mkdtempSync(join(dir, 'play-'));
    write(play);
    const callsFor = async (count: number): Promise<number> => {
      const [inventory, trace] = [join(dir, 'closed'), join(dir, 'trace')];
      // All tasks are prepared before hlb learns that nothing listens on this port.
      writeFileSync(inventory, `host[1:${count}] ansible_host=127.0.0.1 ansible_port=1\n`);
      const hlb = [process.execPath, 'bin/hlb.js', 'play', join(play, 'bench.yml'), '-i', inventory, '--check'];
      await run(['strace', '-f', '-e', 'trace=%file', '-o', trace, ...hlb], { allowed: [exitCodes.unreachable] });
      return readFileSync(trace, 'utf8').split(play).length;
    };
    const few = await callsFor(3);
    expect(few).toBeGreaterThan(20);
    expect(await callsFor(12)).toBe(few);
  });
});
