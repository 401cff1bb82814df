import { perObject } from '../../core/memo.ts';
import type { YamlNode } from './node.ts';

export interface Size {
  readonly values: number;
  readonly characters: number;
  /** The levels below the node: none for a scalar. */
  readonly levels: number;
}

/** Returns the size of a node with its aliases expanded, without expanding them. */
export const sizeOf = perObject((node: YamlNode): Size => {
  if (node.kind === 'scalar') return { values: 1, characters: node.text.length, levels: 0 };
  const children = (node.kind === 'sequence' ? node.items : node.entries.map(({ value }) => value)).map(sizeOf);
  const keys = node.kind === 'sequence' ? 0 : node.entries.reduce((sum, { key }) => sum + key.text.length, 0);
  return {
    values: children.reduce((sum, { values }) => sum + values, 1),
    characters: children.reduce((sum, { characters }) => sum + characters, keys),
    levels: children.reduce((most, { levels }) => Math.max(most, levels + 1), 0),
  };
});
