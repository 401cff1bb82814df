import { unreachable } from '../../../core/result.ts';
import { momentText, spanText } from '../../python/datetime.ts';
import type { Level } from '../../python/level.ts';
import { reprOf, type Written } from '../../python/repr.ts';
import { OMIT } from '../api.ts';
import { visited } from './budget.ts';
import { known } from './force.ts';
import { isSpecial, type Special, Tuple, type Val } from './value.ts';

/** Formats a value like Python's `str()`. */
export function toText(given: Val): string {
  if (typeof given === 'string') return given;
  const value = known(given);
  return typeof value === 'string' ? value : repr(value);
}

/** Formats a value like Python's `repr()`. */
export function repr(given: Val): string {
  return reprOf(given, open);
}

function open(given: Val): Level<Val> | Written {
  const value = visited(known(given));
  if (value === OMIT) return { written: '<Omit>' };
  if (isSpecial(value)) return { written: specialRepr(value) };
  if (!(value instanceof Tuple)) return value;
  const inner = value.map(repr).join(', ');
  return { written: value.length === 1 ? `(${inner},)` : `(${inner})` };
}

function specialRepr(value: Special): string {
  switch (value.kind) {
    case 'range':
      return value.step === 1n
        ? `range(${value.start}, ${value.stop})`
        : `range(${value.start}, ${value.stop}, ${value.step})`;
    case 'moment':
      return momentText(value);
    case 'span':
      return spanText(value);
    case 'callable':
      return `<${value.type} ${value.name}>`;
    case 'namespace':
      return `<Namespace ${repr(value.fields)}>`;
    case 'loop':
      return `<LoopContext ${value.index + 1}/${value.items.length}>`;
    case 'cycler':
      return '<Cycler>';
    case 'undefined':
    case 'pending':
    case 'deferred':
    case 'copy':
      return '';
    default:
      return unreachable(value);
  }
}
