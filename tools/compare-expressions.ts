import { parseArgs } from 'node:util';
import { isMapping } from '../src/core/value.ts';
import { compileExpression } from '../src/language/expr/compile.ts';
import { evaluateExpression } from '../src/language/expr/evaluate.ts';
import { repr } from '../src/language/expr/runtime/text.ts';
import { loadJson } from '../src/language/python/json-load.ts';
import { environment, placeIn } from '../test/rig/expr-environment.ts';
import { createRandom } from '../test/rig/mutation/text.ts';
import { askPython, type Case } from '../test/rig/oracle.ts';
import { randomExpressions, samples } from '../test/rig/random-expressions.ts';

/**
 * `npm run compare -- [--count 2000] [--only truncate] [--seed 7] [--of none,missing]` evaluates random expressions with hlb
 * and with ansible-core, and prints those for which both have a value, but not the same one. `--of` names the inputs of the
 * filters and tests; it then also counts if only one of the two fails. Add what you fix to test/oracle/expressions.
 */
const { values } = parseArgs({
  options: {
    count: { type: 'string', default: '2000' },
    only: { type: 'string', default: '' },
    of: { type: 'string' },
    seed: { type: 'string' },
  },
});
const seed = values.seed === undefined ? Date.now() % 2 ** 31 : Number(values.seed);
const variables = loadJson(samples);
if (!isMapping(variables)) throw new Error('The samples are no mapping');
const next = randomExpressions(variables, new RegExp(values.only), createRandom(seed), values.of?.split(','));
const texts = new Set(Array.from({ length: Number(values.count) }, next));
const cases = [...texts].map(
  (text): Case => ({
    file: '',
    kind: 'expression',
    text,
    variables,
    files: {},
    options: new Map(),
    ordered: true,
    engines: ['ansible'],
  }),
);
const answers = await askPython('ansible', cases);
let differences = 0;
for (const [index, { text }] of cases.entries()) {
  const theirs = answers[index];
  const compiled = compileExpression(text, placeIn(text));
  if (theirs === undefined) continue;
  const ours = compiled.ok
    ? evaluateExpression(compiled.value, environment(variables, { now: Date.now() }))
    : undefined;
  const [ansible, hlb] = [
    'error' in theirs ? undefined : theirs.repr,
    ours?.kind === 'value' ? repr(ours.value) : undefined,
  ];
  if (ansible === hlb || (values.of === undefined && (ansible === undefined || hlb === undefined))) continue;
  differences += 1;
  process.stdout.write(`${text}\n  Ansible  ${ansible ?? 'fails'}\n  hlb      ${hlb ?? 'fails'}\n`);
}
process.stdout.write(`seed ${seed}: ${differences} of ${cases.length} expressions differ\n`);
process.exitCode = differences === 0 ? 0 : 1;
