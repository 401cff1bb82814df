import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Given, sharedByCalls } from '../../src/engine/task/shared-calls.ts';
import type { Context } from '../../src/modules/contract/define.ts';
import { task } from '../unit/project/playbook/harness.ts';

const command = task('- command: /bin/true');
const callWith = (params: unknown, context: Context): Given => ({
  task: command,
  params,
  context,
  inputs: () => {
    throw new Error('The task has no inputs');
  },
});

describe('the work of a module that calls share', () => {
  it('has the same result for each call as if only that call did it', () => {
    const context = fc.record({
      host: fc.constantFrom('h1', 'h2'),
      check: fc.boolean(),
      diff: fc.boolean(),
      verbosity: fc.nat(1),
      now: fc.nat(1),
    });
    const fields = fc.subarray<keyof Context>(['host', 'check', 'diff', 'verbosity', 'now']);
    fc.assert(
      fc.property(fields, fc.array(fc.tuple(fc.nat(1), context), { minLength: 10 }), (used, calls) => {
        const alone = (given: Given) => [given.params, ...used.map((field) => given.context[field])];
        const together = sharedByCalls(alone);
        for (const call of calls.map((one) => callWith(...one))) expect(together(call)).toEqual(alone(call));
      }),
    );
  });

  const on = (host: string): Given => callWith(1, { host, check: false, diff: false, verbosity: 0, now: 0 });

  it('is done once if it uses only the parameters', () => {
    const together = sharedByCalls(({ params }) => [params]);
    expect(together(on('h1'))).toBe(together(on('h2')));
  });

  it('is done for each call if a later stage may use the host', () => {
    const staged = sharedByCalls(
      ({ context }) =>
        () =>
          context.host,
      () => false,
    );
    expect([staged(on('h1')), staged(on('h2'))].map((stage) => stage())).toEqual(['h1', 'h2']);
  });
});
