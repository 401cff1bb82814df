import { z } from 'zod';
import type { Setting } from '../../cluster/model/settings/setting.ts';
import { settings, topics } from '../../cluster/model/settings/all.ts';
import { type JsonSchema, parametersOf } from '../../modules/contract/params-schema.ts';
import type { Page } from './page.ts';

export function settingsPage(): Page {
  const all = [...settings.values()];
  return {
    title: 'Settings',
    parts: [
      {
        kind: 'text',
        text: [
          'Set them in the inventory, `group_vars` or `host_vars`. The next run reverts a value given only with `-e`.',
          'A setting has one value in the whole cluster, unless it is marked "per host".',
          'Mappings merge over all their definitions, and `null` removes a key.',
        ].join('\n'),
      },
      ...Object.entries(topics).flatMap(([topic, { ofCluster = {}, ofHost = {} }]): Page['parts'] => [
        { kind: 'heading', text: topic },
        ...all
          .filter(({ name }) => name in ofCluster || name in ofHost)
          .flatMap((one): Page['parts'] => [{ kind: 'subheading', text: one.name }, ...settingPage(one).parts]),
      ]),
    ],
  };
}

export function settingPage(setting: Setting): Page {
  const { name, description, perHost, computedDefault, schema, change, refused } = setting;
  const facts = [
    `- Type: ${typeText(setting)}${perHost ? '; per host' : ''}`,
    `- Default: ${computedDefault ?? `\`${JSON.stringify(schema.parse(undefined))}\``}`,
    `- If changed on a running cluster: ${refused === true ? 'Refused. ' : ''}${change}`,
  ];
  return {
    title: `setting ${name}`,
    parts: [
      { kind: 'text', text: description },
      { kind: 'text', text: facts.join('\n') },
    ],
  };
}

const asParameter = ({ schema }: Setting) => parametersOf({ params: z.object({ value: schema }) })[0];

function typeText(setting: Setting): string {
  const { type = '', schema = {} } = asParameter(setting) ?? {};
  // The fields of Kubernetes' configurations are too many to list.
  return schema['type'] === 'object' && schema['additionalProperties'] !== false ? 'mapping' : type;
}

/**
 * Returns the schema from which an editor completes a setting. It rejects nothing: the value may be a template, or a variable of
 * the same name in a playbook that has nothing to do with a cluster.
 */
export function settingSchema(setting: Setting): JsonSchema {
  return {
    description: `${setting.description} ${setting.change}`,
    anyOf: [asParameter(setting)?.schema ?? {}, {}],
  };
}
