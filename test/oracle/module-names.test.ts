import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import { ansibleCore } from '../rig/ansible-core.ts';
import { ansibleAnswers } from '../rig/recordings.ts';
import { load, registry } from '../unit/project/playbook/harness.ts';

const Routes = z.looseObject({ plugin_routing: z.looseObject({ modules: z.record(z.string(), z.unknown()) }) });

/** The modules of ansible-core, and those that were its own before they moved to collections. */
async function modulesOfAnsible(): Promise<string[]> {
  const { env } = await ansibleCore();
  const core = join(env['PYTHONPATH'] ?? '', 'ansible');
  const routes = Routes.parse(parse(readFileSync(join(core, 'config', 'ansible_builtin_runtime.yml'), 'utf8')));
  const own = readdirSync(join(core, 'modules')).filter((file) => /^[a-z].*\.py$/.test(file));
  return [...own.map((file) => file.slice(0, -3)), ...Object.keys(routes.plugin_routing.modules)].toSorted();
}

const all = 'all modules';
const answerTo = await ansibleAnswers({
  name: 'module-names',
  cases: [all],
  question: (title) => ({ title, input: title }),
  Answer: z.array(z.string()),
  ask: async () => [await modulesOfAnsible()],
});

it('a module of Ansible that hlb does not have is reported as unknown, not as misspelt', (test) => {
  const lacking = answerTo(all, test).filter((name) => registry.find(name) === undefined && !/[^a-z0-9_]/.test(name));
  expect(lacking.length).toBeGreaterThan(3000);
  const inclusions = /^(include|import)/;
  const tasks = lacking.filter((name) => !inclusions.test(name)).map((name) => ({ [name]: { state: 'x', key: 'y' } }));
  const { diagnostics } = load(JSON.stringify([{ hosts: 'all', tasks }]));
  const taken = diagnostics.filter(({ code, help }) => code !== 'playbook/unknown-module' || help?.startsWith('Did'));
  expect(taken.map(({ message, help }) => `${message} ${help}`)).toEqual([]);
});
