import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { transformSync } from 'esbuild';
import { describe, expect, it } from 'vitest';
import { project } from './pages.ts';

/** The words of the last column of the glossary, as whole words, with their plural. "Roll back" and "roll out" are other verbs. */
const [, glossary = ''] = readFileSync(join(project, 'CONTRIBUTING.md'), 'utf8').split('\n## Words\n');
const rejected = [...glossary.matchAll(/^\|.*\| ([^|]+) \|$/gm)]
  .flatMap(([, words = '']) => words.split(', '))
  .filter((word) => /^[a-z ]+$/.test(word) && word !== 'not')
  .map((word) => ({ word, pattern: new RegExp(`\\b${word}s?\\b(?! back| out)`, 'i') }));

function filesBelow(folder: string, ending: string): readonly string[] {
  return readdirSync(join(project, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith(ending))
    .map((name) => join(folder, name));
}

/** Names and strings, one line each, without comments and imports; camelCase is taken apart. */
function wordsOf(file: string): readonly string[] {
  const { code } = transformSync(readFileSync(join(project, file), 'utf8'), { loader: 'ts', legalComments: 'none' });
  const lines = code.split('\n').filter((line) => !/^\s*\/\/|^(import|export) .* from /.test(line));
  return lines.map((line) => line.replace(/([a-z])([A-Z])/g, '$1 $2'));
}

function misuses(file: string, lines: readonly string[]): readonly string[] {
  return lines.flatMap((line) =>
    rejected.filter(({ pattern }) => pattern.test(line)).map(({ word }) => `${file}: "${word}" in ${line.trim()}`),
  );
}

describe('The glossary of CONTRIBUTING.md', () => {
  it('has words to reject', () => expect(rejected.length).toBeGreaterThan(15));

  it('is followed by names and messages', () => {
    expect(filesBelow('src', '.ts').flatMap((file) => misuses(file, wordsOf(file)))).toEqual([]);
  });

  it('is followed by the playbooks', () => {
    const files = [...filesBelow('playbooks', '.yml'), ...filesBelow('playbooks', '.j2')];
    const linesOf = (file: string): string[] =>
      readFileSync(join(project, file), 'utf8').replaceAll('_', ' ').split('\n');
    expect(files.flatMap((file) => misuses(file, linesOf(file)))).toEqual([]);
  });

  it('is followed by the docs', () => {
    const docs = ['README.md', 'ARCHITECTURE.md', 'SECURITY.md', ...filesBelow('docs', '.md')];
    expect(docs.flatMap((file) => misuses(file, readFileSync(join(project, file), 'utf8').split('\n')))).toEqual([]);
  });
});
