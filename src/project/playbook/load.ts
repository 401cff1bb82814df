import type { Diagnostic } from '../../core/diagnostic.ts';
import { readingText } from '../../core/text-file.ts';
import type { BridgedTask } from './check/bridged.ts';
import { checkPlaybooks } from './check/check.ts';
import { createLoading, type LoadOptions } from './loading.ts';
import { readPlaybook } from './read/playbook.ts';
import type { Playbook } from './tree.ts';

export interface LoadedPlaybooks {
  readonly playbooks: readonly Playbook[];
  /** The findings in all files that were read. If one of them is an error, nothing may run. */
  readonly diagnostics: readonly Diagnostic[];
  readonly bridged: readonly BridgedTask[];
}

/** Reads playbooks and everything they import, and runs all checks that are possible before a run. */
export function loadPlaybooks(paths: readonly string[], options: LoadOptions): LoadedPlaybooks {
  const loaded = readingText(() => options.bridge?.together(() => load(paths, options)) ?? load(paths, options));
  return loaded.ok ? loaded.value : { playbooks: [], diagnostics: [loaded.error.diagnostic], bridged: [] };
}

function load(paths: readonly string[], options: LoadOptions): LoadedPlaybooks {
  const texts = new Map<string, string>();
  const readFile = (path: string): string | undefined => {
    const text = options.readFile(path);
    if (text !== undefined) texts.set(path, text);
    return text;
  };
  const loading = createLoading({ ...options, readFile });
  const playbooks = paths.map((path) => readPlaybook(loading, path));
  const bridged = checkPlaybooks(loading, playbooks, texts);
  return { playbooks, diagnostics: loading.report.all(), bridged };
}
