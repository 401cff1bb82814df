import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { isJsonObject } from '../../src/core/value.ts';
import { builtinModules } from '../../src/project/builtin-modules.ts';
import { readCases } from '../../src/modules/testing/read-cases.ts';
import { said } from '../unit/project/playbook/harness.ts';

const golden = join(import.meta.dirname, '../golden/modules');

/** Returns the problems of the arguments of a task. Files that it names do not exist. */
const wrongWith = (name: string, params: object): readonly string[] =>
  said(JSON.stringify([{ hosts: 'all', tasks: [{ [name]: params }] }])).filter((line) => / args\//.test(line));

describe('Correct arguments', () => {
  it('are still accepted if any of them contains a template', () => {
    const complaints = builtinModules.flatMap(({ name }) =>
      readCases(join(golden, name)).flatMap(({ name: what, data: { params } }) => {
        if (!isJsonObject(params) || wrongWith(name, params).length > 0) return [];
        return Object.keys(params).flatMap((computed) =>
          wrongWith(name, { ...params, [computed]: "{{ lookup('env', 'WHAT') }}" }).map(
            (line) => `${name}, ${what}, ${computed}: ${line}`,
          ),
        );
      }),
    );
    expect(complaints).toEqual([]);
  });
});
