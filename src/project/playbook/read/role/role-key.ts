import type { Location } from '../../../../core/source.ts';
import { type Json, toJson } from '../../../../core/value.ts';
import type { Variables } from '../../../../language/vars/term.ts';
import { byKey, written } from '../../../../language/vars/written.ts';
import type { OwnKeywords } from '../../inherit.ts';

/** Files of a role that replace `main`. */
export interface RoleFrom {
  readonly tasks?: NamedFile | undefined;
  readonly vars?: NamedFile | undefined;
  readonly defaults?: NamedFile | undefined;
  readonly handlers?: NamedFile | undefined;
}
export interface NamedFile {
  readonly name: string;
  readonly at: Location;
}

/**
 * The properties of a role's use that Ansible compares to find duplicates: parameters and variables as written,
 * conditions, tags and files.
 */
export interface RoleSetting {
  readonly params?: Variables;
  readonly vars?: readonly Variables[];
  readonly keywords?: OwnKeywords;
  readonly from?: RoleFrom;
  /** True for include_role and import_role. They are never duplicates of an entry in `roles:`. */
  readonly byTasks?: boolean;
}

/** Computes `Role.key`. */
export function roleKey(path: string, { params, vars = [], keywords = {}, from = {}, byTasks }: RoleSetting): string {
  const files = Object.entries({ ...from }).flatMap(([kind, file]) => (file ? [[kind, file.name] as const] : []));
  const when = (keywords.when ?? []).map(({ text }) => text);
  const all = [
    byTasks === true,
    shown(params === undefined ? [] : [params]),
    shown(vars),
    when,
    keywords.tags ?? [],
    files.sort(byKey),
  ];
  return `${path} ${JSON.stringify(all)}`;
}

function shown(layers: readonly Variables[]): Json {
  const merged = new Map(layers.flatMap((layer) => [...layer]));
  return [...merged].sort(byKey).map(([name, { term }]) => [name, toJson(written(term))]);
}
