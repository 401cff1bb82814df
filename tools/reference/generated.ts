import type { Command } from 'commander';
import type { CodeEntry } from '../../src/core/diagnostic.ts';
import { schemaText } from '../../src/cli/reference/schema/schemas.ts';
import { schemaNames } from '../../src/cli/reference/schema/names.ts';
import { commandsPage } from './commands-page.ts';
import { manPage } from './man-page.ts';
import type { Page, Part } from '../../src/cli/reference/page.ts';
import { referencePages } from './listings.ts';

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

function markdown({ title, parts }: Page): string {
  return `${[`# ${title}`, ...parts.map(partMarkdown)].join('\n\n')}\n`;
}

function partMarkdown(part: Part): string {
  switch (part.kind) {
    case 'heading':
      return `## ${part.text}`;
    case 'subheading':
      return `### ${part.text}`;
    case 'text':
      return part.text;
    case 'code':
      return `\`\`\`${part.language}\n${part.text.trimEnd()}\n\`\`\``;
    case 'table':
      return [part.head, part.head.map(() => '---'), ...part.rows]
        .map((cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`)
        .join('\n');
  }
}
