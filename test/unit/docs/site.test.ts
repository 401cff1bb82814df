import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import config from '../../../docs/.vitepress/config.ts';
import { sidebar } from '../../../docs/.vitepress/sidebar.ts';
import { isThere, pagesBelow, project } from './pages.ts';

/** The groups of the sidebar of these pages, and the links in each. */
function groupsOf(docs: string): ReadonlyMap<string | undefined, readonly (string | undefined)[]> {
  return new Map(sidebar(docs).map(({ text, items }) => [text, items?.map(({ link }) => link) ?? []]));
}

function groupsOfFiles(...files: readonly string[]): ReturnType<typeof groupsOf> {
  const docs = mkdtempSync(join(tmpdir(), 'hlb-site-'));
  try {
    for (const file of files) {
      mkdirSync(dirname(join(docs, file)), { recursive: true });
      writeFileSync(join(docs, file), '# Title\n');
    }
    return groupsOf(docs);
  } finally {
    rmSync(docs, { recursive: true });
  }
}

describe('The site of the docs', () => {
  it('leads from its menus to pages that exist', () => {
    const links = [
      ...config.themeConfig.nav.map(({ link }) => link),
      ...groupsOf(join(project, 'docs')).values(),
    ].flat();
    expect(links.filter((link) => !isThere(`docs${link}.md`))).toEqual([]);
  });

  it('has every guide in its sidebar once', () => {
    const links = [...groupsOf(join(project, 'docs')).values()].flat().filter((link) => link?.startsWith('/guide/'));
    expect(links.map((link) => `docs${link}.md`).sort()).toEqual(pagesBelow('docs/guide'));
  });

  it('shows a guide that its order does not name, and leaves out one that does not exist', () => {
    const groups = groupsOfFiles('guide/secrets.md', 'guide/new.md', 'reference/commands.md');
    expect([...groups]).toEqual([
      ['Playbooks', ['/guide/secrets']],
      ['More', ['/guide/new']],
      ['Reference', ['/reference/commands']],
    ]);
  });
});
