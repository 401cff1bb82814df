import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { installScript, sharedFolder } from '../../src/lab/kubernetes/preinstalled.ts';
import { run } from '../../src/lab/run.ts';
import { labHosts } from '../../src/lab/shape.ts';
import { requires } from '../rig/selection.ts';

// test/vagrant boots machines, but not those of the default lab or of the official boxes.
describe('the Vagrantfile', requires('vagrant'), () => {
  let dir = '';
  const vagrant = (words: readonly string[], env: Readonly<Record<string, string>> = {}) =>
    run('vagrant', words, {
      env: {
        VAGRANT_CWD: join(import.meta.dirname, '../../vagrant'),
        VAGRANT_HOME: join(dir, 'home'),
        VAGRANT_DOTFILE_PATH: join(dir, 'dot'),
        ...env,
      },
    });

  beforeAll(() => {
    dir = mkdtempSync(join(tmpdir(), 'hlb-vagrant-'));
  });
  afterAll(() => rmSync(dir, { recursive: true, force: true }));

  it('is valid as it stands: three control planes and two workers', async () => {
    const valid = await vagrant(['validate', '--ignore-provider']);
    expect(valid, valid.stderr).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('Vagrantfile validated successfully.'),
    });
    for (const name of ['cp1', 'cp2', 'cp3', 'w1', 'w2']) expect(valid.stdout + valid.stderr).toContain(name);
  });

  it('is valid for another box and for a lab that hlb describes, with real binaries', async () => {
    const lab = join(dir, 'lab.json');
    const hosts = labHosts({ controlPlanes: 1, workers: 0, balancers: 1 }, 0);
    const kubernetes = { folder: dir, at: sharedFolder, script: installScript() };
    writeFileSync(lab, JSON.stringify({ name: 'lab', hosts, kubernetes }));
    const valid = await vagrant(['validate', '--ignore-provider'], { HLB_VAGRANT_LAB: lab, HLB_VAGRANT_BOX: 'ubuntu' });
    expect(valid, valid.stderr).toMatchObject({ code: 0 });
    expect(valid.stdout + valid.stderr).toContain('lb1');
    expect(valid.stdout + valid.stderr).not.toContain('cp2');
  });

  it('installs Kubernetes by a script that any shell reads', async () => {
    expect(await run('sh', ['-n'], { input: installScript() })).toMatchObject({ code: 0, stderr: '' });
  });
});
