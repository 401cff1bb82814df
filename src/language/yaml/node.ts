import type { Location } from '../../core/source.ts';

/** A node of a YAML 1.2 tree. Every node has its location in the source. */
export type YamlNode = YamlScalar | YamlSequence | YamlMapping;

export interface YamlScalar {
  readonly kind: 'scalar';
  /** The value in the core schema. Integers are `bigint`. */
  readonly value: null | boolean | bigint | number | string;
  /** The text as written, without quotes: `0644` stays `0644`. */
  readonly text: string;
  readonly style: 'plain' | 'single' | 'double' | 'literal' | 'folded';
  /** The tag, such as `!vault` or `!unsafe`. */
  readonly tag?: string;
  readonly at: Location;
  /**
   * Returns the location of `value.slice(from, to)` in the source. It is exact even with quotes, escapes and block
   * indentation. If it cannot be exact, returns the location of the whole scalar.
   */
  readonly place: (from: number, to: number) => Location;
}

export interface YamlSequence {
  readonly kind: 'sequence';
  readonly items: readonly YamlNode[];
  readonly tag?: string;
  readonly at: Location;
}

export interface YamlMapping {
  readonly kind: 'mapping';
  /**
   * Entries in order, with merge keys (`<<`) applied. Keys are unique: a duplicate is a diagnostic, and the first one
   * is kept.
   */
  readonly entries: readonly YamlEntry[];
  readonly tag?: string;
  readonly at: Location;
}

export interface YamlEntry {
  readonly key: YamlScalar;
  readonly value: YamlNode;
}

export function entryOf(mapping: YamlMapping, key: string): YamlEntry | undefined {
  return mapping.entries.find((entry) => entry.key.text === key);
}
