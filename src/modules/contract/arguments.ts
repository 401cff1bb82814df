import type { z } from 'zod';
import { perObject } from '../../core/memo.ts';
import type { Data, DataObject } from '../../core/value.ts';
import type { Module } from './define.ts';

/** A module or a guard: anything with named parameters. */
export interface Parameterized {
  readonly params: z.ZodObject;
  readonly ignoresUnknown?: boolean;
}

/** Returns the field that an argument name refers to: the field of that name, or the one that has it as an alias. */
export function parameterName(module: Parameterized, argument: string): string {
  const { shape } = module.params;
  if (Object.hasOwn(shape, argument)) return argument;
  const found = Object.entries(shape).find(([, field]) => aliasesOf(field).includes(argument));
  return found?.[0] ?? argument;
}

/** Returns the aliases of a field (`.meta({ aliases })`). */
export function aliasesOf(field: unknown): readonly string[] {
  const aliases = metaOf(field)?.['aliases'];
  return Array.isArray(aliases) ? aliases.filter((one) => typeof one === 'string') : [];
}

type Meta = Readonly<Record<string, unknown>>;

/** Caches the metadata of fields: zod rebuilds it on every call, and each task reads it several times per field. */
const metas = perObject((field: z.ZodType) => ({ meta: field.meta() }));

/** Returns the `.meta()` of a field. */
export function metaOf(field: unknown): Meta | undefined {
  return isSchema(field) ? metas(field).meta : undefined;
}

/** Returns the names of the fields that are secret, or may be (`.meta({ secret })`). */
export const secretFields = perObject((schema: z.ZodObject): readonly string[] =>
  Object.keys(schema.shape).filter((name) => metaOf(schema.shape[name])?.['secret'] !== undefined),
);

/** Returns the values of the arguments that are secret. `args` are canonical. */
export function secretArguments(
  { params, bridged }: Pick<Module, 'params' | 'bridged'>,
  args: DataObject,
): readonly Data[] {
  const names = secretFields(params).filter((name) => {
    const secret = metaOf(params.shape[name])?.['secret'];
    const conditions = typeof secret === 'object' && secret !== null ? Object.entries(secret) : [];
    return conditions.every(([other, value]) => args[other] === value);
  });
  return [...names.map((name) => args[name] ?? null), ...(bridged?.secretsIn(args) ?? [])];
}

function isSchema(field: unknown): field is z.ZodType {
  return typeof field === 'object' && field !== null && 'meta' in field && typeof field.meta === 'function';
}

/**
 * Renames arguments to their field names, ready for `module.params`. If several names of one field are given, the last
 * alias wins, as in Ansible.
 */
export function canonicalArguments(module: Parameterized, args: DataObject): DataObject {
  if (Object.keys(args).every((name) => Object.hasOwn(module.params.shape, name))) return args;
  const rank = (name: string): number => aliasesOf(module.params.shape[parameterName(module, name)]).indexOf(name);
  const entries = Object.entries(args).sort(([a], [b]) => rank(a) - rank(b));
  return Object.fromEntries(entries.map(([name, value]): [string, Data] => [parameterName(module, name), value]));
}
