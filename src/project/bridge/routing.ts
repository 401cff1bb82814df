import { parseDocument } from 'yaml';
import { z } from 'zod';
import { hashOf } from '../../host/content.ts';
import { localFiles } from '../../system/files.ts';
import type { Cache } from './cache.ts';

const Route = z.object({
  redirect: z.string().optional(),
  action_plugin: z.string().optional(),
  tombstone: z.object({ warning_text: z.string().optional() }).optional(),
});

const Routes = z.record(z.string(), Route.catch({})).catch({});

const Member = z.union([
  z.string(),
  z.object({ metadata: z.object({ extend_group: z.union([z.string(), z.array(z.string())]) }) }),
]);

const noRoutes = { modules: {}, action: {}, module_utils: {} };

/**
 * The meta/runtime.yml of a collection:
 * https://docs.ansible.com/ansible/latest/dev_guide/developing_collections_structure.html#meta-directory-and-runtime-yml
 */
const Routing = z.object({
  plugin_routing: z.object({ modules: Routes, action: Routes, module_utils: Routes }).catch(noRoutes),
  action_groups: z.record(z.string(), z.array(Member).catch([])).catch({}),
});

export type Routing = z.output<typeof Routing>;

/** Reads a runtime.yml. Parsing that of ansible-core takes a second, so the result is cached. */
export function readRouting(path: string, cache: Cache): Routing {
  const text = localFiles.readFile(path) ?? '';
  const key = ['routing', hashOf('sha256', text)];
  const known = cache.get(key, Routing);
  if (known !== undefined) return known;
  const document = parseDocument(text, { uniqueKeys: false, merge: true });
  const read = Routing.safeParse(document.errors.length > 0 ? {} : document.toJS({ maxAliasCount: -1 }));
  const routing = read.data ?? Routing.parse({});
  cache.set(key, routing);
  return routing;
}

/**
 * Returns the names by which `module_defaults` reaches a module through groups: those of its collection, and the short
 * ones of ansible-core that extend them, such as `group/docker`.
 */
export function groupsOf(collection: string, module: string, own: Routing, core: Routing): readonly string[] {
  const direct = Object.entries(own.action_groups)
    .filter(([, members]) => members.includes(module) || members.includes(`${collection}.${module}`))
    .map(([group]) => `${collection}.${group}`);
  const extending = ({ action_groups }: Routing, prefix: string): readonly string[] =>
    Object.entries(action_groups).flatMap(([group, members]) => {
      const extended = members.flatMap((member) => (typeof member === 'string' ? [] : member.metadata.extend_group));
      return extended.some((one) => direct.includes(one) || direct.includes(prefix + one)) ? [prefix + group] : [];
    });
  return [...extending(core, ''), ...extending(own, `${collection}.`), ...direct].map((group) => `group/${group}`);
}
