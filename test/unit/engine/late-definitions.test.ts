import { expect, it } from 'vitest';
import { folder, runPlay } from '../../rig/run-play.ts';

const tasks = '[{set_fact: {version: 15}}, {set_fact: {seen: "{{ unit }}"}}, {assert: {that: seen == "db-15"}}]';
const vars = 'unit: "db-{{ version }}"';

it.each([
  ['include_vars', '[{include_vars: late.yml}, {import_tasks: tasks.yml}]'],
  ['include_role', '[{include_role: {name: late}}]'],
])('a task waits for a fact that it reads through a variable of %s', async (_name, entries) => {
  const files = folder({
    'site.yml': `- {hosts: all, gather_facts: false, tasks: ${entries}}`,
    inventory: 'a ansible_connection=local',
    'late.yml': vars,
    'tasks.yml': tasks,
    'roles/late/defaults/main.yml': vars,
    'roles/late/tasks/main.yml': tasks,
  });
  const { outcome, story } = await runPlay(files.dir).finally(files.remove);
  expect(outcome.exitCode, story.join('\n')).toBe(0);
});
