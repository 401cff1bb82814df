import { describe, expect, it } from 'vitest';
import { hostsOf } from '../../../../src/project/inventory/relations.ts';
import { load, told } from './fixture.ts';

const times = (count: number, line: (at: number) => string): string[] =>
  Array.from({ length: count }, (_, at) => line(at));

const problemsOf = async (...lines: string[]): Promise<readonly string[]> =>
  told((await load({ hosts: lines.join('\n') })).diagnostics);

const tooManyEntries = 'The inventory lists hosts and sets variables on them more than 1,000,000 times';

describe('the limits of an inventory', () => {
  it('count the hosts of all lines and files', async () => {
    const { diagnostics } = await load(
      { a: 'a[1:60000]', b: times(100, (at) => `h${at}x[1:60000]`).join('\n') },
      { sources: ['a', 'b'] },
    );
    expect(told(diagnostics)).toEqual(['inventory/too-large 1:1 The inventory has more than 100,000 hosts']);
  });

  it('count a host in each of its groups', async () => {
    expect(await problemsOf(...times(2000, (at) => `[g${at}]\nh[1:20000]`))).toEqual([
      `inventory/too-large 102:1 ${tooManyEntries}`,
    ]);
  });

  it('count a variable on each of its hosts', async () => {
    expect(await problemsOf(`h[1:2000] ${times(2000, (at) => `v${at}=1`).join(' ')}`)).toEqual([
      expect.stringContaining(tooManyEntries),
    ]);
  });

  it.each([
    ['downwards', (at: number) => `[g${at}:children]\ng${at + 1}`],
    ['upwards', (at: number) => `[g${5000 - at}]\n[g${4999 - at}:children]\ng${5000 - at}`],
  ])('refuse a chain of groups that is written %s', async (_, group) => {
    expect(await problemsOf(...times(5000, group), '[g5000]', 'h')).toEqual([
      expect.stringContaining('Groups are nested more than 100 levels deep'),
    ]);
  });

  it('allow a chain of groups of the greatest length', async () => {
    const text = [...times(100, (at) => `[g${at}:children]\ng${at + 1}`), '[g100]', 'h'].join('\n');
    const { inventory, diagnostics } = await load({ hosts: text });
    expect([diagnostics, hostsOf(inventory, 'g0')]).toEqual([[], ['h']]);
  });

  it.each(['[', '(', '{'])('refuse a value with thousands of "%s"', async (bracket) => {
    expect(await problemsOf(`h x=${bracket.repeat(8000)}`)).toEqual([
      'inventory/too-large 1:5 The value is nested more than 200 levels deep',
    ]);
  });

  it.each([
    [`${'h'.repeat(300)}[1:2]`, 'Expected a name with ranges of at most 255 characters, found 305'],
    ['h[9007199254740992:9007199254740994]', 'is too large to count to'],
  ])('refuse a range that is too long: %#', async (line, message) => {
    expect(await problemsOf(line)).toEqual([expect.stringContaining(message)]);
  });
});
