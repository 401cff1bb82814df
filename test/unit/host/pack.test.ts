import { execFileSync, spawnSync } from 'node:child_process';
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeEach, describe, expect, it } from 'vitest';
import { compileChange } from '../../../src/host/apply.ts';
import { lookScript, type Packing } from '../../../src/host/pack-script.ts';
import { type Look, lookAt } from '../../../src/modules/files/archive/sources.ts';
import { lacking, requires } from '../../rig/selection.ts';

/** These tests use the programs of this machine, and need GNU's tar and zip. */

const home = mkdtempSync(join(tmpdir(), 'hlb-pack-'));
afterAll(() => rmSync(home, { recursive: true, force: true }));

const at = (name: string): string => join(home, 'case', name);
function put(name: string, text: string): void {
  mkdirSync(dirname(at(name)), { recursive: true });
  writeFileSync(at(name), text);
}

const packing = (rest: Partial<Packing> = {}): Packing => ({
  format: 'gz',
  root: at('/'),
  files: [],
  directories: ['app'],
  alone: false,
  leaveOut: [],
  archive: at('out.tgz'),
  ...rest,
});

interface Ran {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs a script. Programs in `bin` come before those of the machine. */
function run(script: string): Ran {
  const env = { ...process.env, PATH: `${at('bin')}:${process.env['PATH'] ?? ''}` };
  const { status, stdout, stderr } = spawnSync('/bin/sh', ['-c', script], { encoding: 'utf8', env });
  return { code: status ?? 137, stdout, stderr };
}

const look = (of: Packing, removes = false): Look => lookAt(run(lookScript(of, existsSync(of.archive), removes)));
const pack = (of: Packing, removes = false): Ran =>
  run(compileChange({ kind: 'pack', packing: of, removes, mode: 0o600 }).step.script);

function broken(name: string, text: string): void {
  put(`bin/${name}`, `#!/bin/sh\n${text}\n`);
  chmodSync(at(`bin/${name}`), 0o755);
}

beforeEach(() => {
  rmSync(at('.'), { recursive: true, force: true });
  put('app/a', 'A');
  put('app/-x', 'X');
  put('app/sub dir/b.log', 'B');
  put('app/sub dir/c', 'C');
  symlinkSync('a', at('app/link'));
});

describe('an archive', requires('tar'), () => {
  it.for(['gz', 'bz2', 'xz', 'tar', 'zip'] as const)('of the format %s is made once', (format, { skip }) => {
    const program = format === 'gz' ? 'gzip' : format === 'bz2' ? 'bzip2' : format;
    skip(lacking([program]).length > 0, `it needs ${program}`);
    const of = packing({ format, archive: at(`out.${format}`), leaveOut: ['*.log'] });
    expect(look(of)).toMatchObject({ state: 'new' });
    expect(look(of).names.toSorted()).toEqual(['app/-x', 'app/a', 'app/link', 'app/sub dir', 'app/sub dir/c']);
    const packed = pack(of);
    expect(packed).toMatchObject({ code: 0, stdout: `${statSync(of.archive).size}\n` });
    expect(statSync(of.archive).mode & 0o777).toBe(0o600);
    expect(look(of).state).toBe('same');
    put('app/sub dir/c', 'D');
    expect(look(of).state).toBe('differs');
  });

  it('inside of its sources does not contain itself', () => {
    const of = packing({ archive: at('app/kept/out.tgz') });
    mkdirSync(at('app/kept'));
    expect(pack(of).code).toBe(0);
    expect(look(of).state).toBe('same');
    expect(execFileSync('tar', ['-tf', of.archive], { encoding: 'utf8' })).not.toContain('kept');
  });

  it('removes its sources only when it is complete, and only those that it contains', () => {
    const of = packing({ leaveOut: ['*.log'] });
    broken('gzip', 'head -c 20; exit 1');
    expect(pack(of, true)).toMatchObject({ code: 1 });
    expect(readdirSync(at('app')).length).toBe(4);
    rmSync(at('bin/gzip'));
    expect(pack(of, true).code).toBe(0);
    expect(readdirSync(at('app'), { recursive: true })).toEqual(['sub dir', 'sub dir/b.log']);
    expect(look(of, true).state).toBe('emptied');
    expect(execFileSync('tar', ['-xOf', of.archive, 'app/a'], { encoding: 'utf8' })).toBe('A');
  });

  it.each([
    ['find', 'echo ./app/a; exit 1'],
    ['sort', 'head -n 1; exit 2'],
    ['tar', 'case $1 in --version) echo GNU;; *) head -c 10 /dev/zero; exit 2;; esac'],
    ['tar', 'case $1 in --version) echo GNU;; *) kill -9 $$;; esac'],
    ['gzip', 'head -c 10; kill -9 $$'],
  ])('stays as it was if %s breaks within the pipe: %s', (name, text) => {
    put('out.tgz', 'old');
    broken(name, text);
    expect(pack(packing()).code).not.toBe(0);
    expect(readFileSync(at('out.tgz'), 'utf8')).toBe('old');
    expect(readdirSync(at('.')).toSorted()).toEqual(['app', 'bin', 'out.tgz']);
  });

  it('is not compared if a program fails', () => {
    expect(pack(packing()).code).toBe(0);
    for (const name of ['find', 'sort', 'tar', 'sha256sum', 'gzip']) {
      broken(name, 'kill -9 $$');
      expect([name, look(packing()).state]).toEqual([name, 'failed']);
      rmSync(at(`bin/${name}`));
    }
    put('out.tgz', 'no archive');
    expect(look(packing()).state).toBe('differs');
  });

  it('is not created for a single file, which is only compressed', () => {
    const of = packing({ root: at('app/'), files: ['a'], directories: [], alone: true, archive: at('app/a.gz') });
    expect(pack(of).code).toBe(0);
    expect(execFileSync('gzip', ['-dc', of.archive], { encoding: 'utf8' })).toBe('A');
    expect(look(of)).toMatchObject({ state: 'same', names: ['a'] });
  });
});
