import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fromData, jsonFields, toData, type Value } from '../../src/core/value.ts';
import addHost from '../../src/modules/control/add_host.ts';
import debug from '../../src/modules/control/debug.ts';
import setFact from '../../src/modules/control/set_fact.ts';
import { str } from '../../src/language/python/repr.ts';

const scalar: fc.Arbitrary<Value> = fc.oneof(
  fc.constantFrom<Value>(null, true, false, 2, -0, 1e300, Number.NaN, 2n ** 64n, '', '2', '__proto__'),
  fc.bigInt({ min: -(2n ** 70n), max: 2n ** 70n }),
  fc.double(),
  fc.string({ maxLength: 4 }),
);
const value: fc.Arbitrary<Value> = fc.letrec<{ value: Value }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3, withCrossShrink: true },
    scalar,
    fc.array(tie('value'), { maxLength: 3 }),
    fc
      .array(
        fc.tuple(fc.oneof(fc.string({ maxLength: 2 }), fc.constantFrom<Value>(1n, '1', '10', 1.5, true)), tie('value')),
        {
          maxLength: 3,
        },
      )
      .map((entries) => new Map<Value, Value>(entries)),
  ),
})).value;

const context = { host: 'h1', check: false, diff: false, verbosity: 0, now: 0 };
const seen = Object.assign(
  () => {
    throw new Error('nothing is observed');
  },
  { maybe: () => undefined },
);
const inputs = () => {
  throw new Error('nothing is read');
};

describe('a value', () => {
  it('is the same after it was held as data', () => {
    fc.assert(
      fc.property(value, (one) => {
        expect(fromData(toData(one))).toEqual(one);
      }),
      { numRuns: 3000 },
    );
  });

  it('keeps the order of its keys', () => {
    fc.assert(
      fc.property(value, (one) => {
        expect(str(fromData(toData(one)))).toBe(str(one));
      }),
      { numRuns: 1000 },
    );
  });

  it('is the same after set_fact, add_host and debug had it', () => {
    fc.assert(
      fc.property(value, (one) => {
        const fact = setFact.plan(setFact.params.parse({ x: toData(one) }), seen, inputs, context);
        const host = addHost.plan(addHost.params.parse({ name: 'n', x: toData(one) }), seen, inputs, context);
        const effects = [fact, host].flatMap((plan) => (plan.kind === 'plan' ? plan.effects : []));
        const kept = effects.map((effect) =>
          effect.kind === 'set-facts' ? effect.facts['x'] : effect.kind === 'add-host' ? effect.vars['x'] : undefined,
        );
        expect(kept.map((data) => fromData(data ?? 'absent'))).toEqual([one, one].map((same) => same ?? 'absent'));
        if (one === null) return;
        const shown = debug.result(debug.params.parse({ msg: toData(one) }), seen, fact, [], inputs, context);
        expect(fromData(shown['msg'] ?? 'absent')).toEqual(one);
      }),
      { numRuns: 1000 },
    );
  });

  it('can always be written as JSON', () => {
    fc.assert(
      fc.property(value, (one) => {
        expect(typeof JSON.stringify(jsonFields({ one: toData(one) }))).toBe('string');
      }),
      { numRuns: 500 },
    );
  });
});
