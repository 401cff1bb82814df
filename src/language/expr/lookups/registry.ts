import { type Lookup, registry } from '../define.ts';
import { controllerLookups } from './controller.ts';
import { mergeVariables } from './merge-variables.ts';
import { randomString } from './random-string.ts';
import { tableLookups } from './tables.ts';
import { valueLookups } from './value.ts';

/** Every lookup that templates can use. */
export const lookups = registry<Lookup>([
  ...valueLookups,
  mergeVariables,
  randomString,
  ...controllerLookups,
  ...tableLookups,
]);
