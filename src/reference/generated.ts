import type { Command } from 'commander';
import type { CodeEntry } from '../core/diagnostic.ts';
import { schemaText } from './schema/schemas.ts';
import { schemaNames } from './schema/names.ts';
import { commandsPage } from './commands-page.ts';
import { manPage } from './man-page.ts';
import { markdown, type Page } from './page.ts';
import { referencePages } from './pages.ts';

/** Returns the generated files of the repository by path, as `npm run docs` writes them. */
export function generatedFiles(
  program: Command,
  explanations: ReadonlyMap<string, CodeEntry>,
  playbooks: Page,
): ReadonlyMap<string, string> {
  const pages = new Map([...referencePages(explanations), ['commands', commandsPage(program)] as const]).set(
    'playbooks',
    playbooks,
  );
  return new Map([
    ...schemaNames.map((name) => [`schemas/${name}.json`, schemaText(name)] as const),
    ...[...pages].map(([path, page]) => [`docs/reference/${path}.md`, markdown(page)] as const),
    ['man/hlb.1', manPage(program)],
  ]);
}
