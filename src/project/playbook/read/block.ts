import type { YamlMapping } from '../../../language/yaml/node.ts';
import { checkKeys, type Fields, fieldsOf, refuseKeywords } from './fields.ts';
import { ownKeywords } from './own-keywords.ts';
import { readRolling } from './rolling.ts';
import { insideOf, nameOf, originOf } from './task.ts';
import type { Block, Entry } from '../tree.ts';
import type { Readers, Where } from './where.ts';

/** Reads a block. Its entries inherit its keywords. */
export function readBlock(where: Where, node: YamlMapping, read: Readers): readonly Entry[] {
  const { loading } = where;
  const written = fieldsOf(node);
  refuseKeywords(loading, written);
  const fields = checkKeys(loading, written, 'block', ['debugger']);
  const name = nameOf(where, fields);
  const inside = insideOfBlock(where, fields);
  if (fields.get('block') === undefined) {
    const [first] = fields.entries.values();
    loading.report.error(
      'playbook/no-block',
      first?.key.at ?? node.at,
      'rescue and always belong to a block, and this has none',
      'Add "block:" with the tasks that they are for',
    );
  }
  const list = (key: 'block' | 'rescue' | 'always'): readonly Entry[] =>
    read.entries({ ...inside, id: `${where.id}/${key}` }, fields.get(key), key);
  const rolling = fields.get('rolling');
  const block: Block = {
    kind: 'block',
    id: where.id,
    at: node.at,
    ...(name === undefined ? {} : { name }),
    entries: list('block'),
    rescue: list('rescue'),
    always: list('always'),
    ...(rolling === undefined ? {} : readRolling(loading, rolling)),
  };
  return [block];
}

/** Returns the context for the entries of a block. */
export function insideOfBlock(where: Where, fields: Fields): Where {
  return insideOf(where, fields, ownKeywords(where.loading, fields, 'block', originOf('block', nameOf(where, fields))));
}
