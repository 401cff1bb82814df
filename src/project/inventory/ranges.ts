import { limits, limitText } from '../../core/limits.ts';
import { err, ok, type Result } from '../../core/result.ts';

/**
 * Returns all names for a pattern such as `db[01:10:3]-[a:c]`, in order. A text without brackets returns itself. The
 * error is one sentence.
 */
export function expandRanges(text: string): Result<readonly string[], string> {
  if (text.includes('[') && text.length > limits.rangeCharacters)
    return err(`Expected a name with ranges of at most ${limits.rangeCharacters} characters, found ${text.length}`);
  let names: readonly string[] = [''];
  let rest = text;
  for (let open = rest.indexOf('['); open !== -1; open = rest.indexOf('[')) {
    const close = rest.indexOf(']', open);
    if (close === -1) return err(`"${text}" has a "[" without its "]"`);
    const parts = expandOne(rest.slice(open + 1, close));
    if (!parts.ok) return parts;
    if (names.length * parts.value.length > limits.hosts)
      return err(`"${text}" stands for more than ${limitText('hosts')} hosts`);
    const head = rest.slice(0, open);
    names = names.flatMap((name) => parts.value.map((part) => name + head + part));
    rest = rest.slice(close + 1);
  }
  return ok(names.map((name) => name + rest));
}

function expandOne(range: string): Result<readonly string[], string> {
  const [first, last, step = '1', ...more] = range.split(':');
  if (first === undefined || last === undefined || more.length > 0) {
    return err(`Expected a range as [begin:end] or [begin:end:step], found "[${range}]"`);
  }
  if (last === '') return err(`The range "[${range}]" has no end`);
  if (!/^[0-9]+$/.test(step) || Number(step) === 0)
    return err(`The step of the range "[${range}]" is not a number above 0`);
  if (/^[A-Za-z]$/.test(first) && /^[A-Za-z]$/.test(last)) return letterRange(first, last, Number(step), range);
  return numberRange(first === '' ? '0' : first, last, Number(step), range);
}

const alphabet = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ'.split('');

function letterRange(first: string, last: string, step: number, range: string): Result<readonly string[], string> {
  const from = alphabet.indexOf(first);
  const to = alphabet.indexOf(last);
  if (from > to) return err(`The range "[${range}]" ends before it begins`);
  return ok(alphabet.slice(from, to + 1).filter((_, index) => index % step === 0));
}

/**
 * Expands a range of numbers and keeps the width given by leading zeros. An end below the start is an error; in Ansible
 * it gives no hosts.
 */
function numberRange(first: string, last: string, step: number, range: string): Result<readonly string[], string> {
  if (!/^[0-9]+$/.test(first) || !/^[0-9]+$/.test(last)) {
    return err(`Expected two numbers or two letters in the range "[${range}]"`);
  }
  const width = first.startsWith('0') && first.length > 1 ? first.length : 0;
  if (width > 0 && last.length !== width) {
    return err(`Both ends of the range "[${range}]" need the same number of digits`);
  }
  const from = Number(first);
  const to = Number(last);
  if (from > to) return err(`The range "[${range}]" ends before it begins`);
  if (!Number.isSafeInteger(to)) return err(`The end of the range "[${range}]" is too large to count to`);
  if ((to - from) / step >= limits.hosts)
    return err(`The range "[${range}]" stands for more than ${limitText('hosts')} hosts`);
  const numbers: string[] = [];
  for (let number = from; number <= to; number += step) numbers.push(String(number).padStart(width, '0'));
  return ok(numbers);
}
