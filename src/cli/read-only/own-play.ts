import { loadPlaybooks } from '../../project/playbook/load.ts';
import type { Input } from '../input/load.ts';

/**
 * Adds a play to the input, so that a command resolves hosts and variables like any play. `name` replaces the file name.
 * Such a play reads few variables, and the operator gives those of the playbooks: no warning says that nothing reads them.
 */
export function withOwnPlay(input: Input, name: string, text: string): Input {
  const { readFile } = input.loadOptions;
  const { playbooks, diagnostics } = loadPlaybooks([name], {
    ...input.loadOptions,
    readFile: (path) => (path === name ? text : readFile(path)),
  });
  const own = diagnostics.filter(({ code }) => code !== 'playbook/unread-variable');
  return { ...input, playbooks, diagnostics: [...input.diagnostics, ...own] };
}
