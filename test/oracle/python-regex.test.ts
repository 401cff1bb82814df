import { execFileSync, spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { compileRegex, regexOf, replacementOf } from '../../src/language/python/regex.ts';
import { needs } from '../rig/selection.ts';

/** Python's own `re` on the same patterns and texts finds the same first match with the same groups. */

const hasPython = spawnSync('python3', ['--version']).status === 0;

const program = `
import json, random, re, sys, warnings
warnings.simplefilter('ignore')
random.seed(int(sys.argv[1]))
atoms = ['a', 'b', '1', r'\\d', r'\\w', r'\\s', r'\\D', r'\\W', r'\\S', '.', '^', '$', '[ab]', '[^a]', '[]a]', r'[a\\]-]', r'[\\w-]', '[a-c1]',
  r'\\.', r'\\-', r'\\_', r'\\ ', '(a)', '(?:b|c)', '(?P<n>a)', '(?P<n>a)(?P=n)', r'(b)\\1', r'\\b', r'\\A', r'\\Z', '{', '}', ']', '-', '/', 'é', r'\\t', ' ', '#',
  '=', '"', '(?=a)', '(?!b)', '(?<=a)', '(?<!b)', r'\\x41', r'\\n', r'[^\\s]', r'[\\]]', '[&&]', '[a--]', '(?#note)', '(?s:.)', '(?m:^)', '(?i:B)', '(?>a|ab)', '(a)?(?(1)b|1)', '|', r'[\\x00-/]', r'\\101']
quantifiers = ['', '', '', '', '*', '+', '?', '{2}', '{,2}', '{1,}', '*?', '??', '+?']
texts = ['', 'a', 'ab', 'a b', 'abc123', 'aa\\n', 'a\\nb', '\\n', 'é', 'a-b_c', '{a}', 'x]', '#a=b "q"', 'A1', 'aab bb1\\n', 'a&&b', ' 1 ', 'ba\\n\\nab', '١ x', 'a\\u2028b', 'a\\rb']
flags = ['', '', '', '', '(?m)', '(?s)', '(?i)', '(?im)', '(?a)', '(?x)']
cases = []
while len(cases) < 1500:
    pattern = random.choice(flags) + ''.join(random.choice(atoms) + random.choice(quantifiers) for _ in range(random.randint(1, 4)))
    try:
        compiled = re.compile(pattern)
    except Exception:
        continue
    found = []
    for text in texts:
        match = compiled.search(text)
        found.append(None if match is None else [match.group(0), match.start(), list(match.groups())])
    cases.append([pattern, found])
replacements = []
for template in [r'\\1', r'\\g<1>-\\g<n>', r'\\g<0>', r'a\\nb', r'\\\\1', r'\\2x', r'\\g<0>\\g<2>', '$1 $& \\\\t']:
    replacements.append([template, re.search(r'(?P<n>a)(b)?', 'xa').expand(template)])
print(json.dumps({'texts': texts, 'cases': cases, 'replacements': replacements}))
`;

interface Answers {
  readonly texts: readonly string[];
  readonly cases: readonly (readonly [
    string,
    readonly (readonly [string, number, readonly (string | null)[]] | null)[],
  ])[];
  readonly replacements: readonly (readonly [string, string])[];
}

describe(`Python's expressions`, needs('python3', hasPython), () => {
  const answers: Answers = hasPython
    ? JSON.parse(execFileSync('python3', ['-c', program, '20'], { encoding: 'utf8', maxBuffer: 64 * 1024 * 1024 }))
    : { texts: [], cases: [], replacements: [] };

  it('match what Python matches, on 1,500 patterns and 21 texts', () => {
    const wrong: unknown[] = [];
    for (const [pattern, expected] of answers.cases) {
      const regex = compileRegex(pattern);
      if (!regex.ok) {
        wrong.push([pattern, regex.error]);
        continue;
      }
      for (const [index, text] of answers.texts.entries()) {
        const match = regex.value.search(text);
        const groups = Array.from({ length: regex.value.groups }, (_, at) => match?.group(at + 1) ?? null);
        const got = match === undefined ? null : [match.group(0), codePoints(text, match.start), groups];
        if (JSON.stringify(got) !== JSON.stringify(expected[index])) wrong.push([pattern, text, got, expected[index]]);
      }
    }
    expect(wrong).toEqual([]);
  });

  it('take flags in their middle for the whole pattern, as Python did before 3.11, or refuse them as it does now', () => {
    const found = (pattern: string, text: string): string | undefined => regexOf(pattern).search(text)?.group(0);
    expect(found('^(?i)umask', 'UMASK 022')).toBe('UMASK');
    expect(found('a|(?i)b', 'A')).toBe('A');
    expect(found('((?m)^b$|c)', 'a\nb')).toBe('b');
    expect(compileRegex('^(?i)umask', { flagsFirst: true })).toMatchObject({ ok: false, error: { at: 1 } });
  });

  it('are replaced as Python replaces them', () => {
    const regex = regexOf('(?P<n>a)(b)?');
    for (const [template, expected] of answers.replacements) {
      const match = regex.search('xa');
      expect(match && replacementOf(template, regex)(match), template).toBe(expected);
    }
  });
});

function codePoints(text: string, index: number): number {
  return Array.from(text.slice(0, index)).length;
}
