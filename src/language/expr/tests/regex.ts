import { defineTest, type Test } from '../define.ts';
import { oneOf } from '../filters/list.ts';
import { patternOf } from '../runtime/pattern.ts';
import { optional } from '../runtime/signature.ts';
import { toText } from '../runtime/text.ts';

const base = [optional('pattern', ''), optional('ignorecase', false), optional('multiline', false)];

export const regexTests: readonly Test[] = [
  matching('match', 'Whether a pattern matches at the beginning', 'match'),
  matching('search', 'Whether a pattern matches somewhere', 'search'),
  defineTest({
    name: 'regex',
    summary: 'Whether a pattern matches, somewhere unless match_type says otherwise',
    params: [...base, optional('match_type', 'search')],
    run(value, [pattern, ignoreCase, multiline, type], rt) {
      const regex = patternOf(pattern, rt, { ignoreCase, multiline });
      const mode = oneOf(type, ['search', 'match', 'fullmatch'], 'The argument "match_type"');
      return regex[mode === 'fullmatch' ? 'fullMatch' : mode](toText(value)) !== undefined;
    },
  }),
];

function matching(name: string, summary: string, mode: 'match' | 'search'): Test {
  return defineTest({
    name,
    summary,
    params: base,
    run(value, [pattern, ignoreCase, multiline], rt) {
      const regex = patternOf(pattern, rt, { ignoreCase, multiline });
      return regex[mode](toText(value)) !== undefined;
    },
  });
}
