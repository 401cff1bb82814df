import { describe, expect, it } from 'vitest';
import { emptyEnvironment } from '../../../../src/language/expr/session.ts';
import { evaluateTerm } from '../../../../src/language/vars/evaluate.ts';
import { createScope } from '../../../../src/language/vars/scope.ts';
import { variablesOfNode } from '../../../../src/language/vars/variables.ts';
import { parseYaml } from '../../../../src/language/yaml/parse.ts';

/** Evaluates a template with variables in YAML. Returns its value, or the message of its failure. */
function evaluate(template: string, yaml = ''): unknown {
  const { root } = parseYaml({ path: 'vars.yml', text: `${yaml}\nresult: "${template}"` });
  const { variables } = variablesOfNode(root, 'play', 'play');
  const result = variables.get('result');
  if (result === undefined) throw new Error('The variables are no YAML');
  const { answer, now, random } = emptyEnvironment;
  const outcome = evaluateTerm(result.term, createScope({ layers: [variables], answer, now, random }));
  return outcome.kind === 'failed' ? outcome.error.message : outcome.kind === 'value' ? outcome.value : outcome;
}

/** Returns variables from `v0` on, each of which has the next one in the place of every `NEXT`. */
const chain = (value: string, last = 'x', count = 40): string =>
  [
    ...Array.from({ length: count }, (_, at) => `v${at}: ${value.replaceAll('NEXT', `v${at + 1}`)}`),
    `v${count}: ${last}`,
  ].join('\n');

const tooLarge = 'The template and its variables make more than 134,217,728 characters';
const tooLong = 'The template and its variables take more than 10,000,000 steps';

describe('variables that each use the next one twice', () => {
  it.each([
    ['in a text', chain('"{{ NEXT }}{{ NEXT }}"'), tooLarge],
    ['in an expression', chain('"{{ [NEXT, NEXT] }}"'), tooLarge],
    ['in a list', chain('["{{ NEXT }}", "{{ NEXT }}"]'), tooLong],
    ['in a mapping', chain('{a: "{{ NEXT }}", b: "{{ NEXT }}"}'), tooLong],
    ['and fail', chain('"{{ (NEXT | default(1)) + (NEXT | default(1)) + none.a }}"'), tooLong],
  ])('are refused: %s', (_, yaml, message) => {
    expect(evaluate('{{ v0 }}', yaml)).toBe(message);
  });

  it('leave a full budget to the next evaluation', () => {
    expect(evaluate('{{ v0 }}', chain('"{{ [NEXT, NEXT] }}"'))).toBe(tooLarge);
    expect(evaluate('{{ v0 | flatten | length }}', chain('"{{ [NEXT, NEXT] }}"', 'x', 12))).toBe(4096n);
  });
});

it.each(['b64encode', 'to_json', 'regex_escape'])('a text that grows in a chain of %s is refused', (filter) => {
  expect(evaluate(`{{ ['.'] | to_json ${`| ${filter} `.repeat(80)} }}`)).toBe(
    'The template makes more text and items than any file needs',
  );
});

describe('a value that doubles inside one template', () => {
  const doubled =
    '{% set n = namespace(a=1, b=1) %}{% for _ in range(40) %}{% set n.a = [n.a, n.a] %}{% set n.b = [n.b, n.b] %}{% endfor %}';

  it.each([
    ['n.a', tooLarge],
    ['n.a | string | length', tooLarge],
    ['n.a | to_json | length', tooLarge],
    ['n.a | flatten | length', tooLarge],
    ['n.a == n.b', tooLong],
  ])('is refused in %s', (use, message) => {
    expect(evaluate(`${doubled}{{ ${use} }}`)).toBe(message);
  });
});

describe('a template', () => {
  it('counts the steps of all variables that it reads', () => {
    const slow = '"{% for a in range(1000) %}{% for b in range(2000) %}{% endfor %}{% endfor %}{{ NEXT }}"';
    expect(evaluate('{{ v0 }}', chain(slow, 'x', 1))).toBe('x');
    expect(evaluate('{{ v0 }}', chain(slow))).toBe(tooLong);
  });

  it('cannot return a long text many times', () => {
    expect(evaluate("{{ ['x' * 100000] * 20000 }}")).toBe(tooLarge);
  });

  it('cannot return a value that is nested too deep', () => {
    const nested = '{% set n = namespace(a=1) %}{% for _ in range(2500) %}{% set n.a = [n.a] %}{% endfor %}{{ n.a }}';
    expect(evaluate(nested)).toBe('The value is nested more than 200 levels deep');
  });

  it('finds a number in a range without counting through it', () => {
    const numbers = '[-3, 0, 2.5, 3.0, 4, 999999999999, 1000000000002]';
    expect(evaluate(`{{ ${numbers} | select('in', range(0, 10 ** 12, 3)) | list }}`)).toEqual([0n, 3, 999999999999n]);
    expect(evaluate("{{ range(-9, 9) | select('in', range(5, -3, -4)) | list }}")).toEqual([1n, 5n]);
  });
});
