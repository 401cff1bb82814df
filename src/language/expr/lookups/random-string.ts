import { defineLookup } from '../define.ts';
import { asCount, asOption, asTextOrNone } from '../runtime/coerce.ts';
import { fail } from '../runtime/failure.ts';
import { optional } from '../runtime/signature.ts';
import type { Dict, Runtime } from '../runtime/value.ts';
import { digits, lower, punctuation, upper } from './characters.ts';

export const randomString = defineLookup({
  name: 'random_string',
  collection: 'community.general',
  terms: 'none',
  summary: 'Gives a random text, another one each time',
  params: [
    optional('length', 8n),
    ...['upper', 'lower', 'numbers', 'special'].map((name) => optional(name, true)),
    ...['min_numeric', 'min_upper', 'min_lower', 'min_special'].map((name) => optional(name, 0n)),
    optional('override_special'),
    optional('override_all'),
    optional('ignore_similar_chars', false),
    optional('similar_chars', 'il1LoO0'),
    optional('base64', false),
  ],
  run(_, options, rt) {
    const text = shuffled(drawn(options, rt), rt).join('');
    return [asOption(options.get('base64') ?? false) ? Buffer.from(text).toString('base64') : text];
  },
});

function drawn(options: Dict, rt: Runtime): readonly string[] {
  const isOn = (name: string): boolean => asOption(options.get(name) ?? false);
  const text = (name: string): string => asTextOrNone(options.get(name), `The option "${name}"`) ?? '';
  const count = (name: string): number => {
    const given = options.get(name) ?? 0n;
    return asCount(typeof given === 'string' && /^\d+$/.test(given) ? BigInt(given) : given, `The option "${name}"`);
  };
  const draw = (from: string, length: number): readonly string[] => {
    const characters = Array.from(from);
    if (characters.length === 0) return fail('lookup', 'The lookup random_string has no characters to choose from');
    rt.reserve(Math.max(0, length));
    return Array.from({ length }, () => characters[Math.floor(rt.env.random() * characters.length)] ?? '');
  };
  if (text('override_all') !== '') return draw(text('override_all'), count('length'));
  const similar = isOn('ignore_similar_chars') ? text('similar_chars') : '';
  const usable = (all: string): string => all.replace(/./g, (one) => (similar.includes(one) ? '' : one));
  const sets = [
    { option: 'upper', least: count('min_upper'), characters: usable(upper) },
    { option: 'lower', least: count('min_lower'), characters: usable(lower) },
    { option: 'numbers', least: count('min_numeric'), characters: usable(digits) },
    { option: 'special', least: count('min_special'), characters: text('override_special') || usable(punctuation) },
  ];
  const needed = sets.flatMap(({ least, characters }) => (least > 0 ? draw(characters, least) : []));
  const all = sets.map(({ option, characters }) => (isOn(option) ? characters : '')).join('');
  return [...needed, ...draw(all, count('length') - needed.length)];
}

function shuffled(characters: readonly string[], { env }: Runtime): readonly string[] {
  const keyed = characters.map((character) => ({ character, key: env.random() }));
  return keyed.sort((one, other) => one.key - other.key).map(({ character }) => character);
}
