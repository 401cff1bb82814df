import { passwordHash, saltSizeOf } from '../../python/password-hash.ts';
import { generator } from '../filters/random.ts';
import { asCount, asText } from '../runtime/coerce.ts';
import { fail, NeedsAnswer } from '../runtime/failure.ts';
import { known } from '../runtime/force.ts';
import { toText } from '../runtime/text.ts';
import { type Dict, isList, type Runtime, type Val } from '../runtime/value.ts';
import { missing } from './answers.ts';
import { digits, lower, punctuation, upper } from './characters.ts';

const names = ['length', 'encrypt', 'chars', 'ident', 'seed'];

/**
 * Character sets for the words in `chars`, named as in Python's module `string`. Any other word stands for its own
 * characters.
 */
const sets: ReadonlyMap<string, string> = new Map([
  ['ascii_letters', lower + upper],
  ['ascii_lowercase', lower],
  ['ascii_uppercase', upper],
  ['digits', digits],
  ['hexdigits', `${digits}abcdefABCDEF`],
  ['octdigits', '01234567'],
  ['punctuation', punctuation],
]);

/**
 * Implements Ansible's `password`: returns the password in a file on the controller and creates the file if it is
 * missing.
 */
export function passwordOf(term: Val, given: Dict, rt: Runtime): string {
  const { path, options } = parse(asText(term, 'The path of a password'));
  const of = (name: string): Val => options.get(name) ?? known(given.get(name) ?? null);
  const length = of('length') === null ? 20 : asCount(lengthOf(of('length')), 'The length');
  const alphabet = alphabetOf(of('chars'));
  const seed = of('seed');
  const encrypt = of('encrypt') === null ? undefined : toText(of('encrypt'));
  const draw = seed === null ? undefined : generator(toText(seed), rt);
  const initial =
    draw === undefined
      ? undefined
      : Array.from({ length }, () => alphabet[Number(draw.below(BigInt(alphabet.length)))] ?? '').join('');
  const answer = rt.ask({
    kind: 'password',
    path,
    length,
    alphabet,
    ...(initial === undefined ? {} : { initial }),
    ...(encrypt === undefined ? {} : { saltSize: saltSizeOf(encrypt) }),
  });
  if (answer.kind === 'pending') throw new NeedsAnswer();
  if (answer.kind !== 'text') return missing(answer, path);
  if (encrypt === undefined) return answer.text;
  const ident = of('ident') === null ? undefined : toText(of('ident'));
  const rest = { saltSize: undefined, rounds: undefined, ident, random: rt.env.random, spend: rt.spend };
  return passwordHash(answer.text, { type: encrypt, salt: answer.salt, ...rest });
}

/** Splits a term into the path and the options after it: `creds/pw length=15 chars=digits`. */
function parse(text: string): { readonly path: string; readonly options: ReadonlyMap<string, Val> } {
  const [first = '', ...words] = text.split(' ');
  const path = [first];
  const options = new Map<string, Val>();
  for (const word of words) {
    const [, name, value] = /^(\w+)=(.*)$/.exec(word) ?? [];
    if (name === undefined && options.size > 0)
      return fail('lookup', `"${word}" follows the parameters of the lookup password`);
    if (name === undefined) path.push(word);
    else if (!names.includes(name)) return fail('lookup', `The lookup password has no parameter "${name}"`);
    else options.set(name, (value ?? '').replace(/^(['"])(.*)\1$/, '$2'));
  }
  return { path: path.join(' '), options };
}

function lengthOf(value: Val): Val {
  return typeof value === 'string' && /^\d+$/.test(value) ? BigInt(value) : value;
}

function alphabetOf(given: Val): string {
  const words =
    given === null ? ['ascii_letters', 'digits', '.,:-_'] : isList(given) ? given.map(toText) : split(toText(given));
  const all = words.map((word) => sets.get(word) ?? word).join('');
  const usable = all.replaceAll('"', '').replaceAll("'", '');
  return usable === '' ? fail('lookup', 'The lookup password has no characters to choose from') : usable;
}

/** Splits `chars` at commas. Two commas stand for a literal comma. */
function split(chars: string): readonly string[] {
  const words = chars.replaceAll(',,', ',').split(',');
  return [...(chars.includes(',,') ? [','] : []), ...words.filter((word) => word !== '')];
}
