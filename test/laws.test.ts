import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parametersOf } from '../src/modules/contract/params-schema.ts';
import { createRegistry } from '../src/modules/contract/registry.ts';
import { builtinModules } from '../src/project/builtin-modules.ts';
import { laws } from '../src/modules/testing/api.ts';
import { stories } from './k8s/stories/all.ts';
import { readLaws } from './rig/laws.ts';
import { project, suiteOf } from './runner/suites.ts';

/** What holds of every module, whoever wrote it, and the cases that it brings. */

const registry = createRegistry(builtinModules);
const golden = join(import.meta.dirname, 'golden', 'modules');

describe('every module', () => {
  it('is called by names that no other has', () => {
    expect(registry.names()).toEqual([...registry.names()].sort());
    for (const module of builtinModules) {
      expect(registry.find(module.name)).toBe(module);
      for (const alias of module.aliases ?? []) expect(registry.find(alias)).toBe(module);
    }
  });

  it('has cases below its own name, and none lie elsewhere', () => {
    expect(readdirSync(golden).sort()).toEqual(registry.names());
  });

  it('has a law on a lab host, or a written reason why not', () => {
    const known = readLaws();
    const named = known.flatMap(({ task }) => Object.keys(task));
    expect([...new Set(named)].sort()).toEqual(registry.names());
  });

  it('leaves its law only to a story, or to a test that CI runs', () => {
    const known = readLaws();
    const isInCi = (path: string): boolean =>
      existsSync(join(project, path)) && ['quick', 'system'].includes(suiteOf(path)?.tier ?? '');
    expect(known.filter(({ elsewhere }) => elsewhere !== undefined && !isInCi(elsewhere))).toEqual([]);
    expect(isInCi('test/lab/lifecycle.test.ts')).toBe(false);
    expect(stories.map(({ playbook }) => playbook)).toEqual(
      expect.arrayContaining(known.flatMap(({ story }) => story ?? [])),
    );
  });

  it('keeps its laws when it has been described and used', () => {
    for (const module of builtinModules) {
      parametersOf(module);
      module.params.safeParse({});
      for (const law of laws(module, { cases: join(golden, module.name) })) law.check();
    }
  });

  for (const module of builtinModules) {
    describe(module.name, () => {
      for (const law of laws(module, { cases: join(golden, module.name) })) it(law.name, law.check);
    });
  }
});
