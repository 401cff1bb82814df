import { signatureText } from '../../language/expr/runtime/signature.ts';
import { holderName, type Keyword } from '../../project/playbook/keywords.ts';
import type { Page } from './page.ts';

export interface Described {
  readonly name: string;
  readonly aliases?: readonly string[];
  readonly collection?: string;
  readonly summary: string;
  readonly params: Parameters<typeof signatureText>[0];
}

export function definitionRow({ name, aliases = [], collection, summary, params }: Described): readonly string[] {
  const names = [name, ...aliases].map((one) => `\`${one}\``).join(', ');
  const from = collection === undefined || collection === 'ansible.builtin' ? '' : ` (${collection})`;
  return [`${names}${from}`, params.length === 0 ? '' : `\`${signatureText(params)}\``, `${summary}.`];
}

/** Creates the page of a single filter, test, lookup or function. */
export function definitionPage(kind: string, one: Described): Page {
  const [names = '', args = '', summary = ''] = definitionRow(one);
  const head = `${names.replaceAll('`', '')}${args.replaceAll('`', '')}`;
  return { title: `${kind} ${head}`, parts: [{ kind: 'text', text: summary }] };
}

export function keywordRow(keyword: Keyword): readonly string[] {
  const { name, where, type, values, summary } = keyword;
  const takes =
    values === undefined ? type.replace('literal-', 'fixed ') : values.map((one) => `\`${one}\``).join(', ');
  return [`\`${name}\``, where.map(holderName).join(', '), takes, summary];
}

export function keywordPage(keyword: Keyword): Page {
  const [, where = '', takes = '', summary = ''] = keywordRow(keyword);
  return {
    title: `keyword ${keyword.name}`,
    parts: [
      { kind: 'text', text: summary },
      {
        kind: 'table',
        head: [],
        rows: [
          ['allowed in', where],
          ['takes', takes],
        ],
      },
    ],
  };
}
