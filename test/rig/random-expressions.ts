import type { Mapping } from '../../src/core/value.ts';
import { filters } from '../../src/language/expr/filters/registry.ts';
import type { Params } from '../../src/language/expr/runtime/value.ts';
import { tests } from '../../src/language/expr/tests/registry.ts';
import { chosen } from './mutation/text.ts';

/** Variables of many kinds, as JSON so that `3.0` stays a float. */
export const samples = `{
  "none": null, "yes": true, "zero": 0, "five": 5, "minus": -3, "half": 2.5, "three": 3.0,
  "empty": "", "words": "Hello World foo-bar_baz", "lines": "a\\n  b\\n\\nc\\t d\\r\\ne", "digits": "42",
  "path": "/etc/x/../a b.conf.j2", "url": "https://u:p@Ex.org:8080/a/b?q=1&r=%20x#f", "letters": "Äé ßx",
  "version": "1.10.2-rc1", "json": "{\\"a\\": [1, 2.0, null, true]}", "yaml": "a: 1\\nb: [x, yes, 010]\\n",
  "address": "192.168.1.5/24", "base64": "aMOkaWhv", "numbers": [3, 1, 2, 1], "names": ["b", "A", "a", "", "B"],
  "mixed": [1, "1", 1.0, true, null], "nested": [[1, 2], [3, [4, [5]]], []], "nothing": [], "blank": {},
  "flat": {"b": 2, "a": 1, "c": null}, "deep": {"x": {"y": [1, 2]}, "k": "v"},
  "users": [{"n": "bob", "g": "x", "age": 30}, {"n": "al", "g": "y", "age": 5, "opt": true}, {"n": "Cy", "g": "x"}],
  "pairs": [{"key": "a", "value": 1}, {"key": "b", "value": 2}]
}`;

const literals =
  `'' 'a' ',' 'x' 'n' 'age' 'key' '%s' '[a-c]' '(o+)' '\\\\1' 'upper' 'int' 'equalto' 0 1 2 3 -1 10 2.5 true false none [] [1,2]
  {'a':9} '>=' '1.2' 'md5' 'utf-8'`.split(/\s+/);

/** Arguments that make sense for parameters with these names. Others get any literal or variable. */
const fitting: Readonly<Record<string, readonly string[]>> = {
  attribute: ["'n'", "'g'", "'age'", "'opt'", "'key'"],
  end: ["''", "'…'"],
  indent: ['2', '4'],
  length: ['3', '5', '10'],
  levels: ['1', 'none'],
  pattern: ["'o'", "'[a-c]+'", "'^(\\\\w)'", "'(?i)HELLO'", "''", "'.*'"],
  regex: ["'o'", "'[a-c]+'", "'^(\\\\w)(.)'"],
  replacement: ["'X'", "'\\\\1'", "''"],
  slices: ['2', '3'],
  version: ["'1.9'", "'1.10.2'", 'version'],
  width: ['5', '10'],
};

/** Filters whose results are random or in no certain order, that ask the controller, or that can take all memory. */
const left = new Set(
  `random random_mac shuffle password_hash strftime fileglob realpath expandvars permutations combinations powerset product
  difference intersect symmetric_difference union`.split(/\s+/),
);

/** Makes expressions such as `users | map(attribute='n')`, the same ones for the same random numbers. */
export function randomExpressions(
  variables: Mapping,
  only: RegExp,
  random: () => number,
  inputs?: readonly string[],
): () => string {
  const pick = (items: readonly string[]): string => chosen(items, random) ?? "''";
  const names = [...variables.keys()].map(String);
  const filtering = filters.all.filter(({ name }) => only.test(name) && !left.has(name));
  const testing = tests.all.filter(({ name }) => only.test(name));
  const argument = (name: string): string => pick(fitting[name] ?? (random() < 0.6 ? literals : names));
  const call = ({ name, params }: { readonly name: string; readonly params: Params }): string => {
    const args: string[] = [];
    let isNamed = false;
    for (const param of params) {
      if (param.kind === 'keywords' || param.kind === 'rest') continue;
      isNamed ||= param.kind === 'optional' && random() < 0.5;
      if (param.kind === 'optional' && random() < 0.4) isNamed = true;
      else args.push(`${isNamed ? `${param.name}=` : ''}${argument(param.name)}`);
    }
    return args.length === 0 ? name : `${name}(${args.join(', ')})`;
  };
  return () => {
    const filter = chosen(filtering, random);
    const test = chosen(testing, random);
    if (filter !== undefined && (test === undefined || random() < 0.8))
      return `${pick(inputs ?? names)} | ${filter.collection}.${call(filter)}`;
    return test === undefined ? pick(names) : `${pick(inputs ?? names)} is ${call(test)}`;
  };
}
