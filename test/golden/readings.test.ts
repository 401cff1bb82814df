import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { runCase } from '../../src/modules/testing/api.ts';
import { hold } from '../../src/modules/testing/hold.ts';
import { readCases } from '../../src/modules/testing/read-cases.ts';
import { casesOf, readings } from '../rig/readings.ts';

it('every folder of cases belongs to a reading', () => {
  expect(readdirSync(join(import.meta.dirname, 'readings')).sort()).toEqual(readings.map(({ name }) => name));
});

for (const reading of readings)
  for (const { name, data } of readCases(casesOf(reading)))
    it(`the reading "${reading.name}" ${name}`, () => hold(runCase(reading, data), data));
