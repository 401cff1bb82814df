import { defineFilter, type Filter } from '../define.ts';
import { fail } from '../runtime/failure.ts';
import { known } from '../runtime/force.ts';
import { optional } from '../runtime/signature.ts';
import { toText } from '../runtime/text.ts';
import type { Val } from '../runtime/value.ts';
import { oneOf } from './list.ts';

/** Six, three, two or one group of digits, which may lack their leading zeros. */
const notation = /^(\w{1,2}([:-])(\w{1,2}\2){4}\w{1,2}|\w{1,4}([:.-])\w{1,4}\4\w{1,4}|\w{5,6}[:-]\w{5,6}|\w{11,12})$/;

/** Returns the twelve digits of a MAC address. */
function digitsOf(text: string): string | undefined {
  if (!notation.test(text) || /[^\da-f:.-]/i.test(text)) return undefined;
  const groups = text.toLowerCase().split(/[:.-]/);
  return groups.map((group) => group.padStart(12 / groups.length, '0')).join('');
}

const linux = (digits: string): string => digits.replace(/..(?!$)/g, '$&:');
const win = (digits: string): string => linux(digits).replaceAll(':', '-').toUpperCase();
const pgsql = (digits: string): string => digits.replace(/.{6}/, '$&:');

const formats: Readonly<Record<string, (digits: string) => Val>> = {
  bare: (digits) => digits.toUpperCase(),
  cisco: (digits) => digits.replace(/.{4}(?!$)/g, '$&.'),
  eui48: win,
  int: (digits) => BigInt(`0x${digits}`),
  linux,
  pgsql,
  postgresql: pgsql,
  psql: pgsql,
  unix: (digits) => linux(digits).replace(/\b0/g, ''),
  win,
};

export const macFilters: readonly Filter[] = [
  defineFilter({
    name: 'hwaddr',
    aliases: ['macaddr'],
    collection: 'ansible.utils',
    summary: 'Gives a MAC address of 48 bits in the notation that a query names, or null for anything else',
    params: [optional('query', '')],
    run(value, [query]) {
      const asked = oneOf(query, ['', 'bool', ...Object.keys(formats)], 'The query');
      const text = known(value) === null ? '' : toText(value);
      const digits = digitsOf(text);
      const format = formats[asked];
      if (format === undefined) return digits === undefined ? null : asked === 'bool' || text;
      return digits === undefined ? fail('value', `"${text}" is not a MAC address`) : format(digits);
    },
  }),
];
