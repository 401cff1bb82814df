import { execFile } from 'node:child_process';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { publint } from 'publint';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readPage } from '../unit/docs/pages.ts';

/** The packed package, unpacked where another project would have it. */

const root = join(import.meta.dirname, '..', '..');
const execute = promisify(execFile);
let dir = '';

beforeAll(async () => {
  if (!existsSync(join(root, 'dist', 'cli', 'main.js'))) throw new Error('Run "npm run build" first');
  dir = mkdtempSync(join(tmpdir(), 'hlb-package-'));
  const packed = await execute('npm', ['pack', '--ignore-scripts', '--pack-destination', dir], { cwd: root });
  const archive = packed.stdout.trim().split('\n').at(-1) ?? '';
  const modules = join(dir, 'node_modules');
  mkdirSync(join(modules, 'hlb'), { recursive: true });
  await execute('tar', ['-xzf', join(dir, archive), '-C', join(modules, 'hlb'), '--strip-components=1']);
  const there = join(root, 'node_modules');
  for (const name of readdirSync(there)) symlinkSync(join(there, name), join(modules, name));
  writeFileSync(join(dir, 'package.json'), '{ "type": "module" }');
});
afterAll(() => rmSync(dir, { recursive: true, force: true }));

async function names(entry: string): Promise<readonly string[]> {
  const script = `console.log(JSON.stringify(Object.keys(await import(${JSON.stringify(entry)})).sort()))`;
  const { stdout } = await execute('node', ['--input-type=module', '-e', script], { cwd: dir });
  return JSON.parse(stdout);
}

/** Returns a folder like that of a release of Node. Its program starts this machine's Node, which is slow to compress. */
async function nodeMirror(): Promise<string> {
  const mirror = mkdtempSync(join(dir, 'mirror-'));
  for (const platform of ['linux-x64', 'darwin-arm64']) {
    const name = `node-v24.0.0-${platform}`;
    mkdirSync(join(mirror, name, 'bin'), { recursive: true });
    writeFileSync(join(mirror, name, 'bin/node'), `#!/bin/sh\nexec '${process.execPath}' "$@"\n`, { mode: 0o755 });
    writeFileSync(join(mirror, name, 'LICENSE'), platform);
    await execute('tar', ['-czf', `${name}.tar.gz`, name], { cwd: mirror });
  }
  await execute('sh', ['-c', 'sha256sum *.tar.gz >SHASUMS256.txt'], { cwd: mirror });
  return mirror;
}

async function release(mirror: string, out: string): Promise<void> {
  const words = ['--out', out, '--node-mirror', `file://${mirror}`, 'linux-x64', 'darwin-arm64'];
  await execute(join(root, 'tools/release.sh'), words);
}

describe('the package', () => {
  it('exports these names and no others', async () => {
    expect(await names('hlb/module')).toEqual([
      'ask',
      'change',
      'contentOf',
      'defineModule',
      'hashOf',
      'outcomeFields',
      'outputReturns',
      'param',
      'plan',
      'quote',
      'quoteAll',
      'refuse',
      'staged',
      'z',
    ]);
    expect(await names('hlb/testing')).toEqual(['Case', 'laws', 'runCase']);
    expect(await names('hlb')).toEqual(['check', 'placeText', 'play']);
    await expect(names('hlb/dist/core/value.js')).rejects.toThrow('ERR_PACKAGE_PATH_NOT_EXPORTED');
  });

  it('has a command that runs', async () => {
    const { stdout } = await execute('node', [join(dir, 'node_modules', 'hlb', 'bin', 'hlb.js'), '--version']);
    expect(stdout).toMatch(/^\d+\.\d+\.\d+/);
  });

  it('brings its playbooks, which run by name beside nothing but an inventory', async () => {
    writeFileSync(join(dir, 'inventory'), '[control_plane]\ncp1\n[workers]\nw1\n');
    const hlb = join(dir, 'node_modules', 'hlb');
    const words = ['play', 'bootstrap.yml', '-i', 'inventory', '--list-tasks'];
    const { stdout, stderr } = await execute('node', [join(hlb, 'bin', 'hlb.js'), ...words], { cwd: dir });
    expect(stderr).toBe('');
    expect(stdout).toContain('Create the cluster');
  });

  it('gives the module of the guide its types, and its laws their cases', async () => {
    const { fences } = readPage('docs/guide/writing-a-module.md');
    const text = (language: string): string => fences.find((fence) => fence.language === language)?.text ?? '';
    const cases = fences.filter(({ kind }) => kind === 'case').map((fence) => fence.text);
    const folder = join(dir, 'modules', 'login_banner');
    mkdirSync(folder, { recursive: true });
    for (const [index, one] of cases.entries()) writeFileSync(join(folder, `case-${index + 1}.yml`), one);
    writeFileSync(join(dir, 'modules', 'login_banner.ts'), text('ts'));
    writeFileSync(
      join(dir, 'modules', 'login_banner.test.js'),
      text('js').replace('./login_banner.ts', './login_banner.js'),
    );
    const options = ['--strict', '--target', 'es2022', '--module', 'nodenext', '--types', 'node'];
    await execute(join(root, 'node_modules', '.bin', 'tsc'), [...options, 'modules/login_banner.ts'], { cwd: dir });
    const { stdout } = await execute('node', ['--test', '--test-reporter=tap', 'modules/login_banner.test.js'], {
      cwd: dir,
    });
    expect(stdout).toContain('# fail 0');
    expect(stdout).toMatch(/# pass 1\d/);
  });

  it('checks and runs playbooks for a program, and passes it the events of --json', async () => {
    const folder = join(dir, 'program');
    mkdirSync(folder, { recursive: true });
    const play = '- hosts: all\n  gather_facts: false\n  tasks:\n    - debug: {msg: "{{ word }}"}\n';
    writeFileSync(join(folder, 'site.yml'), play);
    const program = readPage('docs/guide/writing-a-module.md').fences.find(({ text }) => text.includes("from 'hlb';"));
    writeFileSync(join(folder, 'program.ts'), program?.text ?? '');
    const options = ['--strict', '--target', 'es2022', '--module', 'nodenext', '--types', 'node'];
    await execute(join(root, 'node_modules', '.bin', 'tsc'), [...options, 'program.ts'], { cwd: folder });
    const { stdout } = await execute('node', ['program.js'], { cwd: folder });
    expect(stdout).toBe('site.yml:4:24 Nothing defines the variable "word"\nlocalhost ok\n0\n');
  });

  it('is not released with a Node whose checksum is wrong', async () => {
    const [mirror, out] = [await nodeMirror(), join(dir, 'refused')];
    copyFileSync(join(mirror, 'node-v24.0.0-linux-x64.tar.gz'), join(mirror, 'node-v24.0.0-darwin-arm64.tar.gz'));
    await expect(release(mirror, out)).rejects.toThrow(/Expected the checksum \w+ for .*darwin-arm64/);
    expect(existsSync(out)).toBe(false);
  });

  it('is released with checksums, and in archives that need no Node in PATH', async () => {
    const folder = join(dir, 'release');
    const programs = join(folder, 'bin');
    mkdirSync(programs, { recursive: true });
    await release(await nodeMirror(), folder);
    const sh = async (script: string): Promise<string> =>
      (await execute('sh', ['-ec', script], { cwd: folder })).stdout;
    expect((await sh('sha256sum --check SHA256SUMS')).match(/: OK$/gm)).toHaveLength(4);
    expect(await sh('tar -xzOf hlb-*-darwin-arm64.tar.gz --wildcards "*/node/LICENSE"')).toBe('darwin-arm64');
    await sh('tar -xzf hlb-*-linux-x64.tar.gz; ln -s "$PWD"/hlb-*-linux-x64/hlb bin');
    expect(await sh('find . -name "*.node"'), 'code for only one platform').toBe('');
    for (const name of ['sh', 'cat', 'dirname', 'readlink', 'echo']) symlinkSync(`/bin/${name}`, join(programs, name));
    const words = ['run', 'localhost', '-i', 'localhost,', '-e', 'ansible_connection=local', '-a', 'echo here'];
    const { stdout } = await execute(join(programs, 'hlb'), words, { env: { PATH: programs, HOME: folder } });
    expect(stdout).toContain('here');
  });

  it('is packed as publint would have it', async () => {
    const { messages } = await publint({ pkgDir: root, strict: true });
    expect(messages).toEqual([]);
  });
});
