import { type Moment, momentText } from '../../python/datetime.ts';
import type { Level } from '../../python/level.ts';
import { OMIT } from '../api.ts';
import { visited } from './budget.ts';
import { fail } from './failure.ts';
import { known } from './force.ts';
import { typeName } from './type-name.ts';
import { isDict, isList, isSpecial, type Val } from './value.ts';

/** Returns one level of a value for JSON, without omitted items. */
export function jsonLevel(given: Val): Level<Val> {
  const level = levelFor(given, 'JSON');
  return isSpecial(level) ? momentText(level, 'T') : level;
}

/** Returns one level of a value for YAML, which supports timestamps. */
export function yamlLevel(given: Val): Level<Val> | Moment {
  return levelFor(given, 'YAML');
}

function levelFor(given: Val, format: string): Level<Val> | Moment {
  const value = visited(known(given));
  if (isList(value)) return value.filter((item) => item !== OMIT);
  if (isDict(value)) return new Map([...value].filter(([, item]) => item !== OMIT));
  if (!isSpecial(value) || value.kind === 'moment') return value;
  return fail('type', `A ${typeName(value)} cannot be written as ${format}`);
}
