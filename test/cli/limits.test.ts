import { describe, expect, it } from 'vitest';
import { lines, setupHlb } from '../rig/hlb.ts';

const play = (...tasks: string[]): string =>
  lines('- hosts: localhost', '  gather_facts: false', '  tasks:', ...tasks.map((task) => `    - ${task}`));

describe('a run', () => {
  it('refuses a loop with too many items before its first item', async () => {
    const { hlb } = await setupHlb({ 'site.yml': play('{debug: {msg: ran}, loop: "{{ range(200000) | list }}"}') });
    const { code, stdout } = await hlb(['play', 'site.yml']);
    expect(code).toBe(2);
    expect(stdout).toContain('Expected a loop of at most 100,000 items, found 200,000');
  });

  it('refuses to register too many lines', async () => {
    const { hlb } = await setupHlb({ 'site.yml': play('{shell: "yes | head -n 10000001", register: all}') });
    const { code, stdout } = await hlb(['play', 'site.yml']);
    expect(code).toBe(2);
    expect(stdout).toContain('"register" holds at most 10,000,000 lines of output');
  });

  it('registers a million empty lines before a text', async () => {
    const { hlb } = await setupHlb({
      'site.yml': play(
        `{shell: "yes '' | head -n 1000000; echo end", register: all}`,
        'debug: {msg: "{{ all.stdout_lines | length }} lines"}',
      ),
    });
    expect((await hlb(['play', 'site.yml'])).stdout).toContain('1000001 lines');
  });

  it('registers every version of a list that grows in a loop', async () => {
    const { hlb } = await setupHlb({
      'site.yml': play(
        `{set_fact: {all: "{{ all | default([]) + [{'n': item, 'o': omit}] }}"}, loop: [1, 2.0], register: set}`,
        `debug: {msg: "is {{ set.results | map(attribute='ansible_facts.all') | list }}"}`,
      ),
    });
    expect((await hlb(['play', 'site.yml'])).stdout).toContain("is [[{'n': 1}], [{'n': 1}, {'n': 2.0}]]");
  });
});

describe('hlb inventory', () => {
  it('refuses the graph of groups that share their children level after level, and lists them', async () => {
    const levels = Array.from({ length: 30 }, (_, at) =>
      ['a', 'b'].flatMap((name) => [`[${name}${at}:children]`, `a${at + 1}`, `b${at + 1}`]),
    );
    const { hlb } = await setupHlb({ hosts: lines(...levels.flat(), '[a30]', 'h', '[b30]', 'h') });
    const { code, stdout, stderr } = await hlb(['inventory', '-i', 'hosts', '--graph']);
    expect([code, stdout]).toEqual([5, '']);
    expect(stderr).toContain('The graph has more than 1,000,000 lines');
    expect((await hlb(['inventory', '-i', 'hosts', '--list'])).code).toBe(0);
  });

  it.each([[['--list']], [['--graph', '--vars']]])('refuses %j of a long text for many hosts', async (options) => {
    const { hlb } = await setupHlb({ hosts: lines('h[1:3000]', '[all:vars]', `text=${'x'.repeat(100_000)}`) });
    const { code, stderr } = await hlb(['inventory', '-i', 'hosts', ...options]);
    expect(code).toBe(5);
    expect(stderr).toContain('The variables of all hosts have more than 268,435,456 characters');
  });
});
