import type { Dict, List, Params, Pending, Runtime, Val } from './runtime/value.ts';

/** The Ansible collection of a plugin. The plugin can also be used as `collection.name`. */
type Collection = 'ansible.builtin' | 'ansible.utils' | 'community.general';

interface Definition {
  readonly name: string;
  readonly aliases: readonly string[];
  readonly collection: Collection;
  /** One sentence for the reference. */
  readonly summary: string;
  readonly params: Params;
}

/** A filter, used as `value | name(…)`. `params` does not include the value. */
export interface Filter extends Definition {
  /** True if the filter accepts undefined values. Other filters return them unchanged. */
  readonly takesUndefined: boolean;
  /** True if the result depends on files, the environment or the clock of the controller. */
  readonly asksController: boolean;
  readonly run: (value: Val, args: readonly Val[], rt: Runtime) => Val;
}

/** A test, used as `value is name(…)`. */
export interface Test extends Definition {
  readonly takesUndefined: boolean;
  /** True if the result depends on files of the controller. */
  readonly asksController: boolean;
  readonly run: (value: Val, args: readonly Val[], rt: Runtime) => boolean;
}

/** A lookup, used as `lookup('name', …)`. `params` are its named options. */
export interface Lookup extends Definition {
  /** The name of the positional arguments, such as `paths`. */
  readonly terms: string;
  /** True if the result depends on files, commands or the environment of the controller. */
  readonly asksController: boolean;
  readonly run: (terms: List, options: Dict, rt: Runtime) => List | Pending;
}

interface Spec<Run> {
  readonly name: string;
  readonly aliases?: readonly string[];
  readonly collection?: Collection;
  readonly summary: string;
  readonly params?: Params;
  readonly run: Run;
}

export function defineFilter(
  spec: Spec<Filter['run']> & { readonly takesUndefined?: boolean; readonly asksController?: boolean },
): Filter {
  return { ...defaults, takesUndefined: false, asksController: false, ...spec };
}

export function defineTest(
  spec: Spec<Test['run']> & { readonly takesUndefined?: boolean; readonly asksController?: boolean },
): Test {
  return { ...defaults, takesUndefined: false, asksController: false, ...spec };
}

export function defineLookup(
  spec: Spec<Lookup['run']> & { readonly terms: string; readonly asksController?: boolean },
): Lookup {
  return { ...defaults, asksController: false, ...spec };
}

const defaults = { aliases: [], collection: 'ansible.builtin', params: [] } as const;

/** All definitions of one kind, under all their names. */
export interface Registry<T extends Definition> {
  readonly all: readonly T[];
  readonly get: (name: string) => T | undefined;
  /** Short names, for suggestions. */
  readonly names: readonly string[];
}

/** The filters of ansible.utils came from ansible.netcommon, and many plugins of collections from ansible-core. */
const prefixesOf: Readonly<Record<Collection, readonly string[]>> = {
  'ansible.builtin': ['ansible.builtin.', 'ansible.legacy.'],
  'ansible.utils': ['ansible.utils.', 'ansible.netcommon.', 'ansible.builtin.'],
  'community.general': ['community.general.', 'ansible.builtin.'],
};

export function registry<T extends Definition>(all: readonly T[]): Registry<T> {
  const byName = new Map<string, T>();
  for (const one of all)
    for (const name of [one.name, ...one.aliases])
      for (const prefix of ['', ...prefixesOf[one.collection]]) byName.set(prefix + name, one);
  return { all, get: (name) => byName.get(name), names: [...byName.keys()].filter((name) => !name.includes('.')) };
}
