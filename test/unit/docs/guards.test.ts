import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import { builtinGuards } from '../../../src/cluster/guards/registry.ts';

describe.each(builtinGuards.map((guard) => [guard.name, guard] as const))('the guard %s', (name, guard) => {
  it('has examples that it takes', () => {
    const example = z.union([z.literal(name), z.strictObject({ [name]: z.record(z.string(), z.unknown()) })]);
    expect(guard.examples.length).toBeGreaterThan(0);
    for (const text of guard.examples) {
      const written = example.parse(parse(text));
      const args = typeof written === 'string' ? {} : written[name];
      expect(guard.params.safeParse(args).error?.issues ?? []).toEqual([]);
    }
  });

  it('has a summary that is one line', () => {
    expect(guard.summary).toMatch(/^[A-Z][^\n]+[^.]$/);
  });
});
