import { chmodSync, existsSync, mkdirSync, readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { leftOutBy } from '../../../src/modules/contract/tree-filter.ts';
import { filterRule } from '../../../src/modules/files/synchronize/filter-rule.ts';
import { folder, localHosts, runPlay } from '../../rig/run-play.ts';

describe('an exclusion pattern', () => {
  it.each([
    ['*.log', 'a/b.log', true],
    ['*.log', 'a.log/b', false],
    ['sub/', 'x/sub', false],
    ['/sub', 'sub', true],
    ['/sub', 'x/sub', false],
    ['a/b', 'x/a/b', true],
    ['a/b', 'xa/b', false],
    ['a/*', 'a/b/c', false],
    ['a/**', 'a/b/c', true],
    ['a/***', 'a', true],
    ['a/***', 'x/a/b/c', true],
    ['a?c', 'a/c', false],
    ['[a-c]x', 'd/bx', true],
    ['[!a-c]x', 'd/bx', false],
    [String.raw`\*`, '*', true],
    ['a.c', 'abc', false],
  ])('%s and the file %s: %s', (pattern, path, expected) => {
    expect(leftOutBy({ prefix: '', rules: [filterRule(pattern, false)] })(path, false)).toBe(expected);
  });

  it('applies unless an earlier pattern keeps the path', () => {
    const isLeftOut = leftOutBy({ prefix: 'top/', rules: [filterRule('/top/a', true), filterRule('*', false)] });
    expect([isLeftOut('a', false), isLeftOut('b', false)]).toEqual([false, true]);
    expect(leftOutBy({ prefix: '', rules: [filterRule('sub/', false)] })('x/sub', true)).toBe(true);
  });
});

describe('synchronize', () => {
  it('copies times and modes, deletes files that the source does not have, and changes nothing in a second run', async () => {
    const { dir, remove } = folder({
      'site/a': 'A\n',
      'site/sub/b': 'B\n',
      'site/.git/huge': 'not read\n',
      'site.yml': [
        '- hosts: all',
        '  gather_facts: false',
        '  tasks:',
        '    - name: mirror',
        '      delegate_to: localhost',
        '      synchronize: &all { src: site/, dest: "{{ root }}/site", delete: true, rsync_opts: ["--exclude=.git"] }',
        '    - name: again',
        '      synchronize: *all',
        '',
      ].join('\n'),
    });
    onTestFinished(remove);
    const source = join(dir, 'site');
    chmodSync(join(source, 'a'), 0o640);
    chmodSync(join(source, 'sub'), 0o750);
    for (const name of ['a', 'sub/b', 'sub', '.']) utimesSync(join(source, name), 1_500_000_000, 1_500_000_000);
    writeFileSync(join(dir, 'inventory'), localHosts(1, dir));
    const host = join(dir, 'hosts', 'h1', 'site');
    mkdirSync(join(host, 'old', 'deep'), { recursive: true });
    writeFileSync(join(host, '.git'), 'stays');
    const ran = await runPlay(dir);
    expect(ran.story).toEqual(['mirror: h1 changed', 'again: h1 ok']);
    expect(existsSync(join(host, 'old'))).toBe(false);
    expect(readFileSync(join(host, '.git'), 'utf8')).toBe('stays');
    const shown = ['a', 'sub/b', 'sub', '.'].map((name) => {
      const { mode, mtimeMs } = statSync(join(host, name));
      return [name, (mode & 0o777).toString(8), mtimeMs / 1000];
    });
    expect(shown.slice(0, 3)).toEqual([
      ['a', '640', 1_500_000_000],
      ['sub/b', '644', 1_500_000_000],
      ['sub', '750', 1_500_000_000],
    ]);
    expect(shown[3]?.[2]).toBe(1_500_000_000);
  });
});
