import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { allNames } from '../../../src/cli/help/doc.ts';
import { project } from './pages.ts';

const shipped = ['src', 'playbooks', 'vagrant']
  .flatMap((folder) =>
    readdirSync(join(project, folder), { recursive: true, encoding: 'utf8' }).map((name) => join(folder, name)),
  )
  .filter((path) => statSync(join(project, path)).isFile())
  .map((path) => ({ path, text: readFileSync(join(project, path), 'utf8').replaceAll(/https?:\/\/\S+/g, '') }));

const mentions = (pattern: RegExp): readonly { readonly path: string; readonly name: string }[] =>
  shipped.flatMap(({ path, text }) => (text.match(pattern) ?? []).map((name) => ({ path, name })));

describe('The code and the playbooks of the package', () => {
  it('point to no file that only a checkout has', () => {
    expect(mentions(/\w\.md\b|docs\/(guide|reference)|inventory\/example/g)).toEqual([]);
  });

  it('name only pages that "hlb doc" has', () => {
    const pages = new Set([...allNames().values()].flat());
    const named = mentions(/(?<=["`]hlb doc )[a-z][\w.-]*/g);
    expect(named.length).toBeGreaterThan(3);
    expect(named.filter(({ name }) => !pages.has(name))).toEqual([]);
  });
});
