import { expect, it } from 'vitest';
import { parseYaml } from '../../../../src/language/yaml/parse.ts';

const messagesOf = (text: string): readonly string[] =>
  parseYaml({ path: 'vars.yml', text }).diagnostics.map(({ message }) => message);

it.each([
  ['a text', 'x'.repeat(100_000)],
  ['a key', `{? ${'x'.repeat(100_000)} : 1}`],
])('refuses many aliases of %s of 100 kB', (_, value) => {
  const aliases = (count: number): string => `a: &a ${value}\nb: [${'*a, '.repeat(count)}]`;
  expect(messagesOf(aliases(100))).toEqual([]);
  expect(messagesOf(aliases(20_000))).toEqual(['Aliases unfold to more than 16,777,216 characters']);
});

it('counts the levels that an alias adds', () => {
  const nested = (inner: string): string => `${'['.repeat(150)}${inner}${']'.repeat(150)}`;
  expect(messagesOf(`a: &a ${nested('1')}\nb: ${nested('*a')}`)).toEqual(['Values are nested deeper than 200 levels']);
});
