import type { YamlNode } from '../../../../language/yaml/node.ts';
import { resolvePath } from '../../../../core/project-files.ts';
import { collectionsIn } from '../bridged.ts';
import { checkNames, fieldsOf } from '../fields.ts';
import type { Loading } from '../../loading.ts';
import { firstFile, roleFile } from './role-files.ts';
import { isNothing } from '../text.ts';
import { literalBoolean, wrongType } from '../values.ts';

export interface RoleMeta {
  readonly allowDuplicates: boolean;
  /** Dependencies as written. They have the same form as entries of `roles:`. */
  readonly dependencies: readonly YamlNode[];
  /** Argument specifications by entry point. `undefined` if the role has none. */
  readonly argumentSpecs: YamlNode | undefined;
  readonly varsSchema: YamlNode | undefined;
  readonly collections?: readonly string[];
}

const known = [
  'allow_duplicates',
  'argument_specs',
  'cloud_platforms',
  'collections',
  'dependencies',
  'galaxy_info',
  'galaxy_tags',
  'standalone',
];

/** Reads meta/main.yml, meta/argument_specs.yml and meta/vars_schema.yml. */
export function readRoleMeta(loading: Loading, path: string): RoleMeta {
  const file = roleFile(loading, path, 'meta', undefined);
  const root = file === undefined ? undefined : loading.yaml(file)?.root;
  const specs = specsOf(loading, path);
  const varsSchema = metaFile(loading, path, 'vars_schema');
  if (root === undefined || isNothing(root)) {
    return { allowDuplicates: false, dependencies: [], argumentSpecs: specs, varsSchema };
  }
  if (root.kind !== 'mapping') {
    wrongType(loading, root, 'meta/main.yml', 'a mapping');
    return { allowDuplicates: false, dependencies: [], argumentSpecs: specs, varsSchema };
  }
  const fields = checkNames(loading, fieldsOf(root), 'meta/main.yml', known);
  const duplicates = fields.get('allow_duplicates');
  return {
    allowDuplicates:
      duplicates === undefined ? false : (literalBoolean(loading, duplicates, 'allow_duplicates') ?? false),
    dependencies: dependenciesOf(loading, fields.get('dependencies')),
    argumentSpecs: specs ?? fields.get('argument_specs'),
    varsSchema,
    collections: collectionsIn(fields),
  };
}

function dependenciesOf(loading: Loading, node: YamlNode | undefined): readonly YamlNode[] {
  if (node === undefined || isNothing(node)) return [];
  if (node.kind === 'sequence') return node.items;
  wrongType(loading, node, 'dependencies', 'a list of roles');
  return [];
}

function specsOf(loading: Loading, path: string): YamlNode | undefined {
  const root = metaFile(loading, path, 'argument_specs');
  return root?.kind === 'mapping' ? fieldsOf(root).get('argument_specs') : undefined;
}

function metaFile(loading: Loading, path: string, name: string): YamlNode | undefined {
  const file = firstFile(
    loading,
    ['yml', 'yaml', 'json'].map((extension) => resolvePath(path, `meta/${name}.${extension}`)),
  );
  return file === undefined ? undefined : loading.yaml(file)?.root;
}
