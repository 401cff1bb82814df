import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import config from '../../../docs/.vitepress/config.ts';
import { isThere, pagesBelow, project } from './pages.ts';

const read = (path: string): string => readFileSync(join(project, path), 'utf8');
const guides = pagesBelow('docs/guide');

describe('The site of the docs', () => {
  const { nav, sidebar } = config.themeConfig;

  it('leads from its menu to pages that exist', () => {
    expect(nav.filter(({ link }) => !isThere(`docs${link}.md`))).toEqual([]);
  });

  it('has every guide and every list of the reference in its sidebar once', () => {
    const listed = sidebar.flatMap(({ items = [] }) => items.map(({ link }) => `docs${link}.md`));
    const inFolder = (path: string): boolean => /^docs\/(guide|reference)\/[^/]+$/.test(path);
    expect(listed.filter(inFolder).sort()).toEqual(pagesBelow('docs').filter(inFolder));
  });

  it.each(readdirSync(join(project, 'docs/diagrams')).filter((name) => name.endsWith('.dot')))(
    'shows a current picture of %s',
    (name) => {
      const picture = `diagrams/${name.replace(/dot$/, 'svg')}`;
      const checksum = createHash('sha256')
        .update(read(`docs/diagrams/${name}`))
        .digest('hex');
      expect(read(`docs/${picture}`).includes(checksum), 'Run "npm run docs:diagrams"').toBe(true);
      expect(guides.some((path) => read(path).includes(picture))).toBe(true);
    },
  );
});

describe('The guides', () => {
  it('are at most 30, with at most 30,000 words', () => {
    expect(guides.length).toBeLessThanOrEqual(30);
    expect(guides.map(read).join('').split(/\s+/).length).toBeLessThanOrEqual(30_000);
  });

  it('begin with the command for the main case', () => {
    expect(guides.filter((path) => !/^# .*\n\n```sh\n/.test(read(path)))).toEqual([]);
  });

  it('name no inventory that a project of "hlb init" lacks', () => {
    expect(guides.filter((path) => /-i inventory(?!\/lab|\.yml)|example\.yml/.test(read(path)))).toEqual([]);
  });
});
