import { describe, expect, it } from 'vitest';
import { stable } from '../../tools/captures/page.ts';
import { failing, passing } from '../../tools/captures/runs.ts';
import { setupHlb } from '../rig/hlb.ts';
import { readPage } from '../unit/docs/pages.ts';

const { fences } = readPage('docs/captures.md');

/** test/unit/report/live-lines.test.ts tests the live lines. */
describe('the captures of the guide', () => {
  it.each([
    ['passes', passing],
    ['fails', failing],
  ])('show what hlb prints of a run that %s', async (_, { files, args }) => {
    const { hlb } = await setupHlb(files);
    const { stdout, stderr } = await hlb(args);
    expect(stderr).toBe('');
    const shown = fences.map(({ text }) => text.trim());
    expect(shown, 'Run "npm run docs:captures"').toContain(`$ hlb ${args.join(' ')}\n${stable(stdout).trimEnd()}`);
  });
});
