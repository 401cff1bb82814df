import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseYaml } from '../../src/yaml/parse.ts';
import { damaged } from '../rig/fuzz/mutate.ts';

const root = join(import.meta.dirname, '..', '..');
const work = createRequire(import.meta.url)(join(root, 'dist/bundle/work.cjs'));
const bundled: typeof parseYaml = work['dist/yaml/parse.js']().parseYaml;

const texts = [
  ...readdirSync(join(root, 'playbooks'), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.yml'))
    .map((name) => readFileSync(join(root, 'playbooks', name), 'utf8')),
  '\ufeff%YAML 1.2\n---\na: &x {b: [1, "c\n d"], ? e}\n<<: *x\n...\n# end\n--- !unsafe >-\n f\r\n',
  '- "a \t b"\n- "c\rd"\n- "e\\"\\n"\n- "f \r\n g"\n- \'h\'\'\n\n i\'\n- j\n k\n- ""\n- "',
  ...['', '%YAML 1.1\n---\n'].map(
    (start) =>
      `${start}[~, null, Null, NULL, nil, True, FALSE, truth, yes, Off, y, -1, +.5, .inf, .NaN, 0x1f, 0o7, 1e3, e3, 2001-01-01, <<, _1, {a: }]\n`,
  ),
];

function expectTheSame(text: string): void {
  const shown = (parse: typeof parseYaml): string =>
    JSON.stringify(parse({ path: 'text', text }), (key, value: unknown) =>
      key === 'source' ? undefined : typeof value === 'bigint' ? `${value}n` : value,
    );
  expect(shown(bundled)).toBe(shown(parseYaml));
}

describe('the YAML parser as the bundle has edited it', () => {
  it('reads valid texts as the package does', () => texts.forEach(expectTheSame));

  it('finds the same mistakes in damaged texts', () => {
    // Longer texts may be nested so deeply that the stack ends, which happens at another level in each form.
    const isShort = (text: string): boolean => text.length < 1_500;
    fc.assert(fc.property(damaged(texts.filter(isShort)).filter(isShort), expectTheSame), { numRuns: 1_000 });
  });
});
