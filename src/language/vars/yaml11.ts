import { scalarKind, yamlBool, yamlFloat, yamlInteger } from '../python/yaml/scalar.ts';

/** Interprets a plain scalar by the rules of YAML 1.1, as Ansible does. hlb's parser follows YAML 1.2. */
export function plainValue(text: string): null | boolean | bigint | number | string {
  const kind = scalarKind(text);
  if (kind === 'null') return null;
  if (kind === 'bool') return yamlBool(text);
  if (kind === 'float') return yamlFloat(text);
  // "0x_" has the form of an integer, but no digit.
  return kind === 'int' && !/^[-+]?0[bx]_+$/.test(text) ? yamlInteger(text) : text;
}
