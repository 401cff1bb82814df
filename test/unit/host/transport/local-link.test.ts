import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { openLocalLink } from '../../../../src/host/transport/local-link.ts';

it('A local command starts in the working directory, also after the process has changed it', async () => {
  const before = process.cwd();
  onTestFinished(() => process.chdir(before));
  for (const folder of ['/usr', '/dev']) {
    process.chdir(folder);
    const pipe = await (await openLocalLink('localhost')).exec('pwd');
    expect(pipe.ok && (await text(pipe.value.stdout))).toBe(`${folder}\n`);
  }
});
