import { settings } from '../../../cluster/model/settings/all.ts';
import type { JsonObject } from '../../../core/value.ts';
import { type ConnectionVariable, connectionVariables } from '../../../engine/connection/connection-variables.ts';
import type { JsonSchema } from '../../../modules/contract/params-schema.ts';
import { draft } from '../../../project/playbook/schema/playbook.ts';
import { settingSchema } from '../settings-page.ts';

/** Returns the JSON Schema of a YAML inventory. */
export function inventorySchema(): JsonSchema {
  const group: JsonSchema = { $ref: '#/definitions/group' };
  const section = (description: string, member: JsonSchema): JsonSchema => ({
    description,
    type: ['object', 'string', 'null'],
    additionalProperties: member,
  });
  return {
    $schema: draft,
    title: 'An inventory of hlb',
    type: ['object', 'null'],
    // A file with the key `plugin` configures an inventory plugin of Ansible, which is not supported.
    properties: { plugin: { not: {} } },
    additionalProperties: group,
    definitions: {
      group: {
        type: ['object', 'string', 'null'],
        properties: {
          hosts: section('Names of hosts, each with its variables or nothing', { $ref: '#/definitions/variables' }),
          children: section('Groups that belong to this one', group),
          vars: { description: 'Variables of every host of the group', $ref: '#/definitions/variables' },
        },
        additionalProperties: false,
      },
      variables: variables(),
    },
  };
}

/** Returns the JSON Schema of a file of variables, such as those in group_vars. */
export function variablesSchema(): JsonSchema {
  return { $schema: draft, title: 'Variables of hlb', ...variables() };
}

function variables(): JsonSchema {
  const ofCluster = Object.fromEntries([...settings].map(([name, setting]) => [name, settingSchema(setting)]));
  return { type: ['object', 'null'], properties: { ...connectionProperties(), ...ofCluster } };
}

function connectionProperties(): JsonObject {
  const all: readonly ConnectionVariable[] = Object.values(connectionVariables);
  return Object.fromEntries(
    all.flatMap(({ names, summary }) => {
      const [first, ...others] = names;
      return [
        [first, { description: summary }],
        ...others.map((name) => [name, { description: `The same as ${first}` }]),
      ];
    }),
  );
}
