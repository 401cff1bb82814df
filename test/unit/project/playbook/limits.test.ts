import { describe, expect, it } from 'vitest';
import { gatherInventory } from './inventory.ts';
import { load } from './harness.ts';

const debug = '- debug: {msg: hi}\n';
const playOf = (task: string): string => `- {hosts: all, tasks: [${task}]}\n`;

/** Returns `count` files that each name the next one, and a last one. */
function chain(count: number, path: (at: number) => string, text: (next: number) => string, last: string) {
  const files = Array.from({ length: count }, (_, at) => [path(at), text(at + 1)] as const);
  return Object.fromEntries([...files, [path(count), last] as const]);
}

const tasks = (count: number, text: (next: number) => string, last = debug) =>
  chain(count, (at) => `${at}.yml`, text, last);
const roles = (count: number, text: (next: number) => string) =>
  chain(count, (at) => `roles/r${at}/meta/main.yml`, text, 'dependencies: []');

const errorsOf = (text: string, files: Readonly<Record<string, string>> = {}): readonly string[] =>
  load(text, { files, inventory: gatherInventory(['web']) })
    .diagnostics.filter(({ severity }) => severity === 'error')
    .map(({ code, message }) => `${code}: ${message}`);

describe('files that use the next one twice', () => {
  it.each([
    ['import_tasks', playOf('import_tasks: 0.yml'), tasks(30, (next) => `- import_tasks: ${next}.yml\n`.repeat(2))],
    ['include_tasks', playOf('include_tasks: 0.yml'), tasks(30, (next) => `- include_tasks: ${next}.yml\n`.repeat(2))],
    [
      'handlers',
      '- {hosts: all, handlers: [import_tasks: 0.yml]}',
      tasks(30, (next) => `- import_tasks: ${next}.yml\n`.repeat(2)),
    ],
    [
      'import_playbook',
      '- import_playbook: 0.yml',
      tasks(30, (next) => `- import_playbook: ${next}.yml\n`.repeat(2), playOf('ping:')),
    ],
    ['dependencies', '- {hosts: all, roles: [r0]}', roles(30, (next) => `dependencies: [r${next}, r${next}]`)],
  ])('are refused: %s', (_, text, files) => {
    expect(errorsOf(text, files)).toEqual([
      'playbook/too-large: The playbook expands to more than 50,000 plays, roles and tasks',
    ]);
  });
});

describe('a long chain', () => {
  const tooDeep = 'Imports, roles and blocks are nested more than 200 levels deep';

  it.each([
    ['imports', playOf('import_tasks: 0.yml'), tasks(3000, (next) => `- import_tasks: ${next}.yml`), tooDeep],
    ['roles', '- {hosts: all, roles: [r0]}', roles(3000, (next) => `dependencies: [r${next}]`), tooDeep],
    [
      'includes',
      playOf('include_tasks: 0.yml'),
      tasks(3000, (next) => `- include_tasks: ${next}.yml`),
      'Includes are nested more than 200 levels deep',
    ],
  ])('of %s is refused', (_, text, files, message) => {
    expect(errorsOf(text, files)).toEqual([expect.stringContaining(message)]);
  });

  it('of includes inside many blocks does not overflow the stack', () => {
    const inBlocks = (next: number): string =>
      `${'[{block: '.repeat(90)}[include_tasks: ${next}.yml]${'}]'.repeat(90)}`;
    expect(errorsOf(playOf('include_tasks: 0.yml'), tasks(190, inBlocks))).toEqual([]);
  });

  it('of variables is refused, and one of the greatest length is not', () => {
    const reading = (count: number): string => {
      const vars = Array.from({ length: count }, (_, at) => `v${at}: "{{ v${at + 1} }}"`);
      return `- {hosts: all, vars: {${vars.join(', ')}, v${count}: 1}, tasks: [debug: {msg: "{{ v0 }}"}]}`;
    };
    expect(errorsOf(reading(3000))).toEqual(['vars/too-deep: Variables are nested more than 100 deep at "v100"']);
    expect(errorsOf(reading(100))).toEqual([]);
  });
});
