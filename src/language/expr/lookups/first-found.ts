import { asOption, asText } from '../runtime/coerce.ts';
import { fail } from '../runtime/failure.ts';
import { known } from '../runtime/force.ts';
import {
  type Dict,
  isDict,
  isList,
  type List,
  PENDING,
  type Pending,
  type Runtime,
  type Val,
} from '../runtime/value.ts';

/**
 * Implements Ansible's `first_found`. Terms are names, or dicts with `files` and `paths`, of which every combination is
 * tried.
 */
export function firstFound(terms: List, options: Dict, rt: Runtime): List | Pending {
  const { candidates, skip } = gather(terms, options);
  for (const path of candidates) {
    const answer = rt.ask({ kind: 'file', path });
    if (answer.kind === 'pending') return PENDING;
    if (answer.kind === 'text') return [answer.path ?? path];
  }
  if (skip) return [];
  return fail(
    'lookup',
    `None of these files was found: ${candidates.map((path) => `"${path}"`).join(', ')}`,
    'Give skip=true where that is fine',
  );
}

interface Search {
  readonly candidates: readonly string[];
  readonly skip: boolean;
}

/** Collects the candidates. As in Ansible, the options of a dict also apply to the terms after it. */
function gather(terms: List, options: Dict): Search {
  let current = options;
  const of = (term: Val): readonly string[] => {
    const value = known(term);
    if (isList(value)) return value.flatMap(of);
    if (isDict(value)) current = value;
    const files = words(isDict(value) ? (value.get('files') ?? []) : value, /[,;]/);
    const folders = words(current.get('paths') ?? [], /[,:;]/);
    if (folders.length === 0) return files;
    return folders.flatMap((folder) => files.map((file) => `${folder.replace(/\/+$/, '')}/${file}`));
  };
  const candidates = of(terms.length > 0 ? terms : (options.get('files') ?? []));
  return { candidates, skip: asOption(current.get('skip') ?? false) };
}

function words(given: Val, separator: RegExp): string[] {
  const value = known(given);
  const list = isList(value) ? value : [value];
  return list.flatMap((one) => asText(one, 'Each file and path').split(separator));
}
