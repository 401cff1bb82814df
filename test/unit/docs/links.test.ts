import { dirname, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { exitCodes } from '../../../src/core/exit-codes.ts';
import { anchors, isThere, type Page, pages, pagesBelow, readPage } from './pages.ts';

function linksOf({ prose }: Page): readonly string[] {
  return [...prose.matchAll(/\]\(([^)\s]+)\)/g)].map(([, target = '']) => target);
}

function brokenLinksOf(page: Page): readonly string[] {
  return linksOf(page).filter((link) => {
    if (/^https?:/.test(link)) return false;
    const [path = '', anchor] = link.split('#');
    const target = path === '' ? page.path : join(dirname(page.path), path);
    if (!isThere(target)) return true;
    return anchor !== undefined && !anchors(readPage(target)).includes(anchor);
  });
}

describe('Pages', () => {
  for (const page of pages) {
    it(`${page.path} links to what is there`, () => {
      expect(brokenLinksOf(page)).toEqual([]);
    });

    it(`${page.path} is short, in plain American English without contractions`, () => {
      const text = page.prose.replaceAll(/`[^`\n]*`/g, '');
      expect(text.match(/\b\w+(n't|'re|'ll|'ve)\b|\b(it|that|there|what|let)'s\b/gi) ?? []).toEqual([]);
      expect(text.match(/\b(colour|behaviour|neighbour|favour|licence)\w*/gi) ?? []).toEqual([]);
      const sentences = text.split('\n').filter((line) => /[a-z)][.!?] [A-Z]/.test(line) && !line.startsWith('|'));
      expect(
        sentences.filter((line) => !line.startsWith('- ')),
        'one sentence a line',
      ).toEqual([]);
      const written = page.prose.replace(/<!-- track record[^]*?<!-- end -->\n/g, '');
      expect(written.split('\n').length).toBeLessThanOrEqual(140);
    });
  }

  it('the reference has no broken links', () => {
    const reference = pagesBelow('docs/reference').map(readPage);
    expect(reference.flatMap((page) => brokenLinksOf(page).map((link) => `${page.path}: ${link}`))).toEqual([]);
  });

  it('every guide is linked from the index', () => {
    const guides = pages.filter(({ path }) => path.startsWith('docs/guide/'));
    const links = linksOf(readPage('docs/index.md')).map((link) => `docs/${link}`);
    expect(guides.map(({ path }) => path).filter((path) => !links.includes(path))).toEqual([]);
  });

  it('every exit code is documented', () => {
    const { prose } = readPage('docs/reference/exit-codes.md');
    const listed = [...prose.matchAll(/^\| (\d+) \|/gm)].map(([, code]) => Number(code));
    expect(listed).toEqual(Object.values(exitCodes).toSorted((a, b) => a - b));
  });
});
