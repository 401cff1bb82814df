import type { YamlScalar } from './node.ts';

const standardPrefix = 'tag:yaml.org,2002:';

/** The supported tags: those of Ansible, and the standard ones for types of the core schema. */
export const allTags: readonly string[] = [
  '!vault',
  '!vault-encrypted',
  '!unsafe',
  ...['str', 'int', 'float', 'bool', 'null', 'map', 'seq'].map((name) => `!!${name}`),
];

/**
 * Returns the short form of a tag, such as `!!str` for `tag:yaml.org,2002:str`. Returns `undefined` for a bare `!`,
 * which has no meaning.
 */
export function shortTag(tag: string | undefined): string | undefined {
  if (tag === undefined || tag === '!') return undefined;
  return tag.startsWith(standardPrefix) ? `!!${tag.slice(standardPrefix.length)}` : tag;
}

/** Returns true if a scalar has the type that its tag requires. */
export function fitsTag(tag: string, value: YamlScalar['value']): boolean {
  switch (tag) {
    case '!!int':
      return typeof value === 'bigint';
    case '!!float':
      return typeof value === 'number' || typeof value === 'bigint';
    case '!!bool':
      return typeof value === 'boolean';
    case '!!null':
      return value === null;
    default:
      return tag !== '!!map' && tag !== '!!seq';
  }
}
