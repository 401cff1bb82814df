import { existsSync, realpathSync, statSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { z } from 'zod';
import { err, ok, type Result } from '../../core/result.ts';
import { localFiles } from '../../system/files.ts';
import { runProgramNow } from '../../system/run-program.ts';
import type { Cache } from './cache.ts';

/** The operator's ansible-core. */
export interface Installation {
  /** The path of `ansible-doc`. */
  readonly doc: string;
  /** The Python that runs it. */
  readonly python: string;
  /** The folder of the Python package `ansible`. */
  readonly folder: string;
  readonly version: string;
  /** The minor version of the oldest Python 3 that its modules run with. */
  readonly oldestPython: number;
  /** Python's search path. The package `ansible` installs its collections there. */
  readonly searchPath: readonly string[];
}

/** Runs a program of Ansible without the project's ansible.cfg, which may name programs and ask for passwords. */
export function runAnsible(path: string, args: readonly string[], env: NodeJS.ProcessEnv) {
  const { ANSIBLE_CONFIG: _config, ANSIBLE_VAULT_PASSWORD_FILE: _password, ...rest } = env;
  return runProgramNow(path, args, { cwd: '/', env: { ...rest, ANSIBLE_NOCOLOR: '1', ...utf8Locale(env) } });
}

/** Ansible refuses to start in other locales. */
function utf8Locale(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  return process.platform === 'linux' || env['LANG'] === undefined ? { LC_ALL: 'C.UTF-8' } : {};
}

const whereIsAnsible = 'import ansible, sys; print("\\n".join([ansible.__path__[0]] + sys.path))';

/** Finds the ansible-core whose `ansible-doc` is on the PATH. Returns the reason if there is none. */
export function findInstallation(env: NodeJS.ProcessEnv, cache: Cache): Result<Installation, string> {
  const doc = (env['PATH'] ?? '')
    .split(delimiter)
    .flatMap((folder) => (folder === '' ? [] : [resolve(folder, 'ansible-doc')]))
    .find((path) => existsSync(path));
  if (doc === undefined) return err('there is no "ansible-doc" on the PATH');
  // The first line of the program may be `env python3`, or the program may be a shim of pyenv.
  const key = ['python', realpathSync(doc), statSync(doc).mtimeMs, env['PATH'], env['PYENV_VERSION']];
  const known = cache.get(key, z.string().refine(existsSync));
  const python = known === undefined ? pythonOf(doc, env) : ok(known);
  if (!python.ok) return python;
  const found = runAnsible(python.value, ['-c', whereIsAnsible], env);
  const [folder = '', ...searchPath] = found.stdout.split('\n').filter((line) => line !== '');
  const read = (path: string): string => localFiles.readFile(join(folder, path)) ?? '';
  const version = /^__version__ = ['"]([^'"]+)/m.exec(read('release.py'))?.[1];
  if (found.code !== 0 || version === undefined) return err(`${python.value} cannot import ansible-core`);
  if (known === undefined) cache.set(key, python.value);
  const oldestPython = Number(/^_PY_MIN = \(3, (\d+)\)/m.exec(read('module_utils/basic.py'))?.[1] ?? 6);
  return ok({ doc, python: python.value, folder, version, oldestPython, searchPath });
}

function pythonOf(doc: string, env: NodeJS.ProcessEnv): Result<string, string> {
  const { stdout, stderr } = runAnsible(doc, ['--version'], env);
  const python = /^\s*python version = .*\((\/[^()]+)\)\s*$/m.exec(stdout)?.[1];
  if (python !== undefined) return ok(python);
  const said = stderr.trim().split('\n').at(-1) ?? '';
  return err(`"${doc} --version" names no Python, as ansible-core 2.14 and later do${said === '' ? '' : `: ${said}`}`);
}
