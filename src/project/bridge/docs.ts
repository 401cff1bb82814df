import { existsSync, statSync } from 'node:fs';
import { delimiter, dirname, join, resolve } from 'node:path';
import { z } from 'zod';
import { jsonOf } from '../../core/json-of.ts';
import { addTo } from '../../core/lists-by-key.ts';
import { hashOf } from '../../host/content.ts';
import { localFiles } from '../../system/files.ts';
import type { Cache } from './cache.ts';
import { type Installation, runAnsible } from './installation.ts';
import { collectionRoots, legacy, type Places } from './search.ts';
import type { ModuleSource } from './source.ts';

/** A parameter in the documentation of a module. */
export interface Option {
  readonly type?: string | undefined;
  readonly required?: boolean | undefined;
  readonly default?: unknown;
  readonly aliases?: readonly string[] | undefined;
  /** A mapping describes each choice. */
  readonly choices?: readonly unknown[] | Readonly<Record<string, unknown>> | undefined;
  readonly suboptions?: Options | undefined;
}

/** Empty if the module has no documentation that Ansible can read. */
export type Options = Readonly<Record<string, Option>>;

const Option: z.ZodType<Option> = z
  .object({
    type: z.string().optional(),
    required: z.boolean().optional().catch(undefined),
    default: z.unknown().optional(),
    aliases: z.array(z.string()).optional().catch(undefined),
    choices: z
      .union([z.array(z.unknown()), z.record(z.string(), z.unknown())])
      .optional()
      .catch(undefined),
    suboptions: z.lazy(() => Options.optional().catch(undefined)),
  })
  .catch({});

const Options: z.ZodType<Options> = z.record(z.string(), Option);

const Answer = z.record(z.string(), z.object({ doc: z.object({ options: Options.catch({}) }) }));

/** The parameters of modules, as `ansible-doc --json` describes them. */
export interface Docs {
  /** Returns undefined if Ansible must be asked first. */
  readonly known: (source: ModuleSource) => Options | undefined;
  /** Asks Ansible, which takes a second for each call, however many modules it names. */
  readonly ask: (sources: readonly ModuleSource[]) => void;
}

export function createDocs(installation: Installation, places: Places, env: NodeJS.ProcessEnv, cache: Cache): Docs {
  const asked = new Map<string, Options>();
  const keyOf = (source: ModuleSource): readonly unknown[] => {
    const fragments = join(places.collection(source.collection) ?? installation.folder, 'plugins/doc_fragments');
    const others = [...localFiles.list(fragments).map((name) => join(fragments, name)), ...sidecarsOf(source)];
    const times = others.map((path) => statSync(path, { throwIfNoEntry: false })?.ctimeMs);
    return ['docs', installation.version, hashOf('sha256', source.bytes), times];
  };
  const askTogether = (sources: readonly ModuleSource[], library: string): void => {
    const nameOf = ({ collection, name }: ModuleSource): string => (library === '' ? `${collection}.${name}` : name);
    const args = ['--json', ...(library === '' ? [] : ['--module-path', library]), ...sources.map(nameOf)];
    const roots = collectionRoots(places).filter((root) => existsSync(join(root, 'ansible_collections')));
    const { stdout } = runAnsible(installation.doc, args, { ...env, ANSIBLE_COLLECTIONS_PATH: roots.join(delimiter) });
    const answer = Answer.safeParse(jsonOf(stdout)).data;
    for (const source of sources) {
      // One broken documentation fails the whole call.
      if (answer === undefined && sources.length > 1) askTogether([source], library);
      else {
        const options = answer?.[nameOf(source)]?.doc.options ?? {};
        asked.set(source.path, options);
        // That of a collection may work once another collection is installed.
        if (answer !== undefined || library !== '') cache.set(keyOf(source), options);
      }
    }
  };
  return {
    known: (source) => {
      if (!/^DOCUMENTATION\b/m.test(source.text) && sidecarsOf(source).length === 0) return {};
      return asked.get(source.path) ?? cache.get(keyOf(source), Options);
    },
    ask: (sources) => {
      const byLibrary = new Map<string, ModuleSource[]>();
      for (const one of sources) addTo(byLibrary, one.collection === legacy ? resolve(dirname(one.path)) : '', one);
      for (const [library, some] of byLibrary) askTogether(some, library);
    },
  };
}

/** The documentation may be in a YAML file beside the module. */
function sidecarsOf({ path }: ModuleSource): readonly string[] {
  return ['yml', 'yaml'].map((ending) => `${path.replace(/\.\w+$/, '')}.${ending}`).filter((one) => existsSync(one));
}
