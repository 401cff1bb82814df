import { oneSlipAway } from '../../../../core/near.ts';
import type { Location } from '../../../../core/source.ts';
import type { Variables } from '../../../../language/vars/term.ts';
import { variablesOf } from '../../../../language/vars/variables.ts';
import type { YamlMapping, YamlNode, YamlScalar } from '../../../../language/yaml/node.ts';
import { earlyText } from '../early-text.ts';
import { fieldsOf, refuseKeywords } from '../fields.ts';
import type { Disruption, OwnKeywords } from '../../inherit.ts';
import { keywordsOf } from '../../keywords.ts';
import { ownKeywords } from '../own-keywords.ts';
import { collectionsAround } from '../bridged.ts';
import { findCollectionRole, findRole, reportNoRole } from './role-files.ts';
import { roleKey } from './role-key.ts';
import { readRolling } from '../rolling.ts';
import { readDisrupts } from '../task.ts';
import type { Rolling } from '../../tree.ts';
import { scalarText, wrongType } from '../values.ts';
import { earlyOf, type Where } from '../where.ts';

/** A reference to a role in `roles:`, in dependencies or in an inclusion. */
export interface RoleUse {
  readonly name: string;
  /** The role's collection as `namespace.name`. */
  readonly collection?: string;
  readonly at: Location;
  readonly path: string;
  /** See `Role.key`. */
  readonly key: string;
  readonly params: Variables;
  readonly vars: Variables;
  readonly keywords: OwnKeywords;
  readonly disrupts: readonly Disruption[] | undefined;
  readonly rolling: Rolling | undefined;
}

/**
 * Reads a reference to a role: a name, or a mapping with `role:` and keywords. All other keys are parameters of the
 * role.
 */
export function readRoleUse(where: Where, node: YamlNode): RoleUse | undefined {
  const { loading } = where;
  if (node.kind === 'scalar') {
    const name = earlyText(loading, node, 'A role', earlyOf(where, []));
    return name === undefined ? undefined : named(where, name, node.at);
  }
  if (node.kind === 'sequence')
    return wrongType(loading, node, 'roles', 'the name of a role, or a mapping with "role:"');
  const fields = fieldsOf(node);
  refuseKeywords(loading, fields);
  const nameNode = fields.get('role') ?? fields.get('name');
  if (nameNode === undefined) {
    loading.report.error('playbook/no-role-name', node.at, 'This entry of roles names no role', 'Add "role: ..."');
    return undefined;
  }
  const name = earlyText(
    loading,
    nameNode,
    'role',
    earlyOf(where, []),
    'Use include_role in tasks, which is read when its turn comes',
  );
  const use = name === undefined ? undefined : named(where, name, nameNode.at);
  if (use === undefined) return undefined;
  const { vars, ...keywords } = ownKeywords(loading, fields, 'role', `role ${use.name}`);
  const rolling = fields.get('rolling');
  const params = paramsOf(where, node, use.name);
  return {
    ...use,
    key: roleKey(use.path, { params, vars: vars ?? [], keywords }),
    params,
    vars: vars?.[0] ?? new Map(),
    keywords,
    disrupts: readDisrupts(where, fields),
    rolling: rolling === undefined ? undefined : readRolling(loading, rolling).rolling,
  };
}

/** Returns a reference to a role by its name alone. */
export function named(where: Where, name: string, at: Location): RoleUse | undefined {
  const { loading, baseDir } = where;
  const beside = where.role?.path;
  const full =
    collectionsAround(where)
      .map((collection) => `${collection}.${name}`)
      .find((one) => findCollectionRole(loading, one, baseDir) !== undefined) ?? name;
  const ofCollection = findCollectionRole(loading, full, baseDir);
  const path = ofCollection ?? findRole(loading, name, baseDir, beside);
  if (path === undefined) {
    // Continue with the similar role, so that its mistakes are reported in the same run.
    const meant = reportNoRole(loading, name, at, baseDir, beside);
    return meant === undefined ? undefined : named(where, meant, at);
  }
  return {
    name: ofCollection === undefined ? name : full,
    ...(ofCollection === undefined ? {} : { collection: full.slice(0, full.lastIndexOf('.')) }),
    at,
    path,
    key: roleKey(path, {}),
    params: new Map(),
    vars: new Map(),
    keywords: {},
    disrupts: undefined,
    rolling: undefined,
  };
}

function paramsOf(where: Where, node: YamlMapping, role: string): Variables {
  const keywords = new Set(keywordsOf('role'));
  const entries = node.entries.filter(({ key }) => !keywords.has(scalarText(key)));
  for (const { key } of entries) warnOfSlip(where, key, role);
  const { variables, diagnostics } = variablesOf({ ...node, entries }, 'role-param', `role ${role}`, {
    decrypt: where.loading.options.decrypt,
  });
  where.loading.report.add(diagnostics);
  return variables;
}

/**
 * Warns if a parameter resembles a keyword. Any key is a valid parameter, so a misspelt keyword would otherwise go
 * unnoticed.
 */
function warnOfSlip(where: Where, key: YamlScalar, role: string): void {
  const name = scalarText(key);
  const near = oneSlipAway(name, keywordsOf('role'), 3);
  if (near === undefined) return;
  where.loading.report.warning(
    'playbook/unknown-keyword',
    key.at,
    `"${name}" is not a keyword, so it becomes a parameter of the role "${role}"`,
    `Did you mean "${near}"?`,
  );
}
