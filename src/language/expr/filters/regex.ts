import { compileReplacement, type Match, type Regex } from '../../python/regex.ts';
import { defineFilter } from '../define.ts';
import { asCount, asText } from '../runtime/coerce.ts';
import { fail } from '../runtime/failure.ts';
import { patternOf } from '../runtime/pattern.ts';
import { keywords, optional, required, rest } from '../runtime/signature.ts';
import { toText } from '../runtime/text.ts';
import { isDict, isList, type Params, tuple, type Val } from '../runtime/value.ts';

const flagParams: Params = [optional('multiline', false), optional('ignorecase', false)];

export const regexFilters = [
  defineFilter({
    name: 'regex_replace',
    summary: 'Replaces what matches a pattern; \\1 and \\g<name> stand for groups',
    params: [
      optional('pattern', ''),
      optional('replacement', ''),
      optional('ignorecase', false),
      optional('multiline', false),
      optional('count', 0n),
      optional('mandatory_count', 0n),
    ],
    run(value, [pattern, replacement, ignoreCase, multiline, count, mandatory], rt) {
      const regex = patternOf(pattern, rt, { ignoreCase, multiline });
      const replaced = compileReplacement(asText(replacement, 'The replacement'), regex);
      if (!replaced.ok) return fail('value', replaced.error.message);
      const { text, times } = regex.replace(toText(value), replaced.value, asCount(count, 'The count'));
      rt.reserve(text.length);
      const wanted = asCount(mandatory ?? 0n, 'The mandatory count');
      return wanted !== 0 && wanted !== times
        ? fail('value', `The pattern should match ${wanted} times, but matches ${times} times`)
        : text;
    },
  }),
  defineFilter({
    name: 'regex_search',
    summary: 'Gives the first match of a pattern, or the groups that are asked for, or none',
    params: [required('regex'), rest('groups'), keywords('options')],
    run(value, [pattern, groups, options], rt) {
      const named = isDict(options) ? options : new Map<Val, Val>();
      for (const name of named.keys())
        if (name !== 'ignorecase' && name !== 'multiline')
          fail(
            'type',
            `The filter "regex_search" has no argument "${toText(name)}"`,
            'Its named arguments are ignorecase and multiline',
          );
      const regex = patternOf(pattern, rt, { ignoreCase: named.get('ignorecase'), multiline: named.get('multiline') });
      const match = regex.search(toText(value));
      if (match === undefined) return null;
      const wanted = isList(groups) ? groups : [];
      return wanted.length === 0
        ? (match.group(0) ?? null)
        : wanted.map((group) => groupOf(match, regex, asText(group, 'Each group')));
    },
  }),
  defineFilter({
    name: 'regex_findall',
    summary: 'Gives every match of a pattern, or its groups where it has some',
    params: [required('regex'), ...flagParams],
    run(value, [pattern, multiline, ignoreCase], rt) {
      const regex = patternOf(pattern, rt, { ignoreCase, multiline });
      const found: Val[] = [];
      for (const match of regex.findAll(toText(value))) {
        rt.spend(1);
        const groups = Array.from({ length: regex.groups }, (_, at) => match.group(at + 1) ?? '');
        found.push(groups.length > 1 ? tuple(groups) : (groups[0] ?? match.group(0) ?? ''));
      }
      return found;
    },
  }),
  defineFilter({
    name: 'regex_escape',
    summary: 'Escapes what has a meaning in patterns',
    params: [optional('re_type', 'python')],
    run(value, [type]) {
      switch (toText(type ?? null)) {
        case 'python':
          return toText(value).replaceAll(/[-()[\]{}?*+|^$\\.&~# \t\n\r\v\f]/g, String.raw`\$&`);
        case 'posix_basic':
          return toText(value).replaceAll(/[\].[^$*\\]/g, String.raw`\$&`);
        default:
          return fail('value', 'The argument "re_type" must be "python" or "posix_basic"');
      }
    },
  }),
];

/** Returns the group of a match that is given as `\1` or `\g<name>`. */
function groupOf(match: Match, regex: Regex, text: string): Val {
  const [, name, number] =
    /^\\(?:g<(\S+)>|(\d+))/.exec(text) ?? fail('value', `"${text}" names no group`, 'Write "\\1" or "\\g<name>"');
  const index = name === undefined ? Number(number) : /^\d+$/.test(name) ? Number(name) : regex.names.get(name);
  if (index === undefined || index > regex.groups)
    return fail('value', `The pattern has no group "${name ?? number ?? ''}"`);
  return match.group(index) ?? null;
}
