import { isJsonObject } from '../../../core/value.ts';
import { type JsonSchema } from '../../../modules/contract/params-schema.ts';
import { builtinModules } from '../../../project/builtin-modules.ts';
import { handlersSchema, playbookSchema, tasksSchema } from '../../../project/playbook/schema/playbook.ts';
import type { schemaNames } from './names.ts';
import { inventorySchema, variablesSchema } from './inventory.ts';

/** All JSON Schemas of hlb, by the kind of file that they describe. */
export const schemas = {
  playbook: () => playbookSchema(builtinModules),
  tasks: () => tasksSchema(builtinModules),
  handlers: () => handlersSchema(builtinModules),
  inventory: inventorySchema,
  vars: variablesSchema,
} as const satisfies Readonly<Record<SchemaName, () => JsonSchema>>;

export type SchemaName = (typeof schemaNames)[number];

/** Formats a schema with one line per definition, so that a change of one module changes one line. */
export function schemaText(name: SchemaName): string {
  return `${objectText(schemas[name]())}\n`;
}

function objectText(schema: JsonSchema): string {
  const lines = Object.entries(schema).map(([key, value]) => {
    const text = key === 'definitions' && isJsonObject(value) ? objectText(value) : JSON.stringify(value);
    return `${JSON.stringify(key)}: ${text}`;
  });
  return `{\n${lines.join(',\n')}\n}`;
}
