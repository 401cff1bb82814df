import { describe, expect, it } from 'vitest';
import { parseYaml } from '../../../../src/language/yaml/parse.ts';

/** "~" stands for a no-break space. */
const found = (text: string): readonly string[] =>
  parseYaml({ path: 'a.yml', text: text.replaceAll('~', '\u00a0') }).diagnostics.map(
    ({ severity, message, at }) => `${severity} at ${at?.start}: ${message}`,
  );

describe('A no-break space', () => {
  it.each([
    'a: 1\nb:~2\nc: 3\n',
    'a: 1\nb:~2\n',
    'a:\n  b:~2\n',
    'a:~\n  b: 2\n',
    '- name:~x\n',
    'a: {b:~2}\n',
    'a:\n  -~x\n',
    'a:\n~~b: 2\n',
  ])('is one error where YAML needs a space: %j', (text) => {
    expect(found(text)).toEqual([`error at ${text.indexOf('~')}: Expected a space, found a no-break space (U+00A0)`]);
  });

  it.each(['a: ~b\n', 'a: b~\n'])('is a warning at an end of a value: %j', (text) => {
    expect(found(text)).toEqual([expect.stringMatching(/^warning.*U\+00A0/)]);
  });

  it('is text anywhere else', () => {
    expect(found('a: Note:~10~kB\nb: "c:~d~"\ne: |\n  f:~g\n  ~h\n# i:~j\n')).toEqual([]);
  });
});
