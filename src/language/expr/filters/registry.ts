import { type Filter, registry } from '../define.ts';
import { settle } from '../runtime/force.ts';
import { isList, isUndefined } from '../runtime/value.ts';
import { commentFilters } from './comment.ts';
import { defaultFilters } from './default.ts';
import { dictFilters } from './dict.ts';
import { encodeFilters } from './encode.ts';
import { htmlFilters } from './html.ts';
import { ipFilters } from './ip.ts';
import { jsonFilters } from './json.ts';
import { listFilters } from './list.ts';
import { macFilters } from './mac.ts';
import { numberFilters } from './number.ts';
import { otherFilters } from './other.ts';
import { pathFilters } from './path.ts';
import { randomFilters } from './random.ts';
import { regexFilters } from './regex.ts';
import { selectFilters } from './select.ts';
import { setFilters } from './sets.ts';
import { textFilters } from './text.ts';
import { timeFilters } from './time.ts';
import { yamlFilters } from './yaml.ts';

const copying = new Set([
  'batch',
  'combinations',
  'items2dict',
  'list',
  'path_join',
  'permutations',
  'product',
  'reverse',
  'slice',
  'zip',
  'zip_longest',
]);

const escaping = /^(regex_escape|urlencode|quote|(force)?escape|to_?(nice_)?(json|yaml))$/;

/** These filters replace single characters, and V8 ends the process if a text has some 30 million matches. */
function limitedByText(filter: Filter): Filter {
  if (!escaping.test(filter.name)) return filter;
  const run: Filter['run'] = (value, args, rt) => {
    if (typeof value === 'string') rt.reserve(4 * value.length);
    return filter.run(value, args, rt);
  };
  return { ...filter, run };
}

/**
 * In ansible-core, a filter that copies an undefined item has an undefined result. So `default` applies to
 * `users | map(attribute='x') | list` if one user has no `x`.
 */
function undefinedByItems(filter: Filter): Filter {
  if (!copying.has(filter.name)) return filter;
  const run: Filter['run'] = (value, args, rt) => {
    const items = settle(value);
    return (isList(items) ? items.find(isUndefined) : undefined) ?? filter.run(items, args, rt);
  };
  return { ...filter, run };
}

/** Every filter that templates can use. */
export const filters = registry<Filter>(
  [
    ...defaultFilters,
    ...textFilters,
    ...regexFilters,
    ...commentFilters,
    ...htmlFilters,
    ...listFilters,
    ...selectFilters,
    ...dictFilters,
    ...setFilters,
    ...randomFilters,
    ...numberFilters,
    ...timeFilters,
    ...pathFilters,
    ...encodeFilters,
    ...jsonFilters,
    ...yamlFilters,
    ...ipFilters,
    ...macFilters,
    ...otherFilters,
  ]
    .map(undefinedByItems)
    .map(limitedByText),
);
