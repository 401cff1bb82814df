import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { setupHlb } from '../rig/hlb.ts';

it.each([
  ['assert: {that: "1 > 2"}', false],
  ['fail: {}', false],
  ['assert: {that: "item > 1"}, loop: [1, 2]', false],
  ['validate_argument_spec: {argument_spec: {size: {required: true}}}', false],
  ['fail: {}, ignore_errors: true', true],
])('after a task with "%s", the changes that would share its round trip are made: %s', async (check, goesOn) => {
  const touch = (name: string): string => `{copy: {dest: "{{ playbook_dir }}/${name}", content: ""}}`;
  const { hlb, dir } = await setupHlb({
    'site.yml': `- {hosts: localhost, gather_facts: false, tasks: [${touch('before')}, {${check}}, ${touch('after')}]}\n`,
  });
  const { code } = await hlb(['play', 'site.yml']);
  expect([code, existsSync(join(dir, 'before')), existsSync(join(dir, 'after'))]).toEqual([
    goesOn ? 0 : 2,
    true,
    goesOn,
  ]);
});
