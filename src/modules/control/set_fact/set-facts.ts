import { z } from 'zod';
import type { DataObject } from '../../../core/value.ts';
import { json } from '../../contract/params.ts';

const Facts = z.object({ cacheable: z.unknown() }).partial().catchall(json());

/** Returns the parameters of set_fact that are variables. */
export function factsOf(params: unknown): DataObject {
  const { cacheable: _, ...facts } = Facts.parse(params);
  return facts;
}
