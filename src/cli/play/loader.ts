import { perText } from '../../core/memo.ts';
import type { Loader } from '../../engine/options.ts';
import { loadRole, loadTasksFile } from '../../playbook/load-include.ts';
import { parseYaml } from '../../yaml/parse.ts';
import type { Input } from '../input/load.ts';

/** Creates the loader for dynamic includes. With `serial` or the strategy `free`, each host may load the same files. */
export function loaderOf({ loadOptions }: Input): Loader {
  const options = { ...loadOptions, parse: perText(parseYaml) };
  return {
    tasks: (path, include) => loadTasksFile(path, include, options),
    role: (name, include, from) => loadRole(name, include, options, from),
  };
}
