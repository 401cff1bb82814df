import { unreachable } from '../../core/result.ts';
import type { Value } from '../../core/value.ts';
import type { YamlNode, YamlScalar } from './node.ts';

/**
 * Converts a tree to a plain value, without tags and locations. All uses of an alias share the same value. `read` returns
 * the value of a scalar.
 */
export function toValue(node: YamlNode, read: (scalar: YamlScalar) => Value = ({ value }) => value): Value {
  switch (node.kind) {
    case 'scalar':
      return read(node);
    case 'sequence':
      return node.items.map((item) => toValue(item, read));
    case 'mapping':
      return new Map(node.entries.map(({ key, value }) => [key.value, toValue(value, read)]));
    default:
      return unreachable(node);
  }
}
