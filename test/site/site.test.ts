import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { type BrowserPage, inBrowser, noBrowserReason } from '../rig/browser.ts';
import { skipFor } from '../rig/selection.ts';
import { pagesBelow, project } from '../unit/docs/pages.ts';

/** What an operator types into the search, and the page of the first hit, with its section where that matters. */
const searches = {
  upgrade: 'guide/upgrading',
  backup: 'guide/backups',
  'air-gapped': 'guide/offline',
  troubleshooting: 'guide/troubleshooting',
  'add node': 'guide/membership',
  'certificate expired': 'guide/troubleshooting',
  upgrading: 'guide/upgrading',
  airgap: 'guide/offline',
  'how do I back up etcd': 'guide/backups',
  'two control planes down': 'guide/disaster-recovery#two-of-three-control-planes-are-down-or-dead',
  'two of three control planes dead': 'guide/disaster-recovery#two-of-three-control-planes-are-down-or-dead',
  lb_health_port: 'reference/settings',
  lineinfile: 'reference/modules/lineinfile',
};

const types: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
};

// "vitepress preview" would listen on all addresses.
const server = createServer(({ url = '' }, response) => {
  const { pathname } = new URL(url, 'http://127.0.0.1');
  readFile(join(project, 'dist/site', pathname)).then(
    (content) => response.setHeader('content-type', types[extname(pathname)] ?? 'text/plain').end(content),
    () => response.writeHead(404).end(),
  );
});

const until = ({ evaluate }: BrowserPage, condition: string): Promise<void> =>
  expect.poll(() => evaluate(`Boolean(${condition})`), { timeout: 120_000, message: condition }).toBe(true);

/** Opens a page on the screen of a laptop, and waits until its scripts run. */
async function open(page: BrowserPage, path: string): Promise<void> {
  const { port } = z.object({ port: z.number() }).parse(server.address());
  await page.send('Emulation.setDeviceMetricsOverride', {
    width: 1400,
    height: 800,
    deviceScaleFactor: 1,
    mobile: false,
  });
  await page.send('Page.navigate', { url: `http://127.0.0.1:${port}${path}` });
  await until(
    page,
    `location.pathname === '${path}' && document.readyState === 'complete' && document.querySelector('#app').__vue_app__`,
  );
}

describe('The site in Chromium', skipFor(noBrowserReason), () => {
  beforeAll(async () => {
    await promisify(execFile)('npm', ['run', 'docs:site'], {
      cwd: project,
      env: { ...process.env, NODE_ENV: 'production' },
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
  });
  afterAll(() => void server.close());

  it('finds the right page first', () =>
    inBrowser('data:text/html,', async (page) => {
      await open(page, '/index.html');
      await page.evaluate(`document.querySelector('#local-search button').click()`);
      await until(page, `document.activeElement.id === 'localsearch-input'`);
      const first = `document.querySelector('a.result')?.getAttribute('href')`;
      for (const [text, expected] of Object.entries(searches)) {
        await page.send('Input.insertText', { text });
        await until(page, first);
        const found = String(await page.evaluate(first)).replace('.html', '');
        expect.soft(expected.includes('#') ? found : found.split('#')[0], text).toBe(`/${expected}`);
        await page.evaluate(`document.querySelector('.clear-button').click()`);
        await until(page, `!${first}`);
      }
    }));

  it('shows the whole sidebar, every column of each table, and every picture', () =>
    inBrowser('data:text/html,', async (page) => {
      const countOf = (selector: string, condition: string): Promise<unknown> =>
        page.evaluate(`[...document.querySelectorAll('${selector}')].filter((one) => ${condition}).length`);
      for (const path of [...pagesBelow('docs/guide'), 'docs/reference/settings.md', 'docs/reference/commands.md']) {
        await open(page, path.replace(/^docs(.*)md$/, '$1html'));
        await until(page, `document.querySelector('.VPSidebarItem.is-active').checkVisibility()`);
        const found = {
          linksBelowScreen: await countOf('.VPSidebarItem', 'one.getBoundingClientRect().bottom > innerHeight'),
          cutTables: await countOf('.vp-doc table', 'one.scrollWidth > one.clientWidth + 1'),
          brokenPictures: await countOf('.vp-doc img', 'one.naturalWidth === 0'),
        };
        expect.soft(found, path).toEqual({ linksBelowScreen: 0, cutTables: 0, brokenPictures: 0 });
      }
    }));
});
