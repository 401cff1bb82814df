import { existsSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import type { Controller } from '../../engine/options.ts';
import { localFiles } from '../../system/files.ts';
import type { Ask } from '../../system/prompt.ts';
import { ansibleConfig } from '../input/roles-paths.ts';
import { runProgram } from '../../system/run-program.ts';
import type { System } from '../../system/system.ts';
import { fetchUrl } from '../../http/fetch-url.ts';
import { createPasswords } from './password-file.ts';

/** Creates the engine's access to this machine. */
export function createController(system: System, ask: Ask): Controller {
  const { readFile } = localFiles;
  const config = ansibleConfig({ folder: system.cwd, home: system.home, env: system.env, readFile });
  return {
    env: (name) => system.env[name],
    pipe: (command) => runProgram('/bin/sh', ['-c', command], { cwd: system.cwd }),
    fetchUrl: (request) => fetchUrl(request, system),
    prompt: ask,
    workingDirectory: system.cwd,
    home: system.home,
    ...(config === undefined ? {} : { ansibleConfig: resolve(system.cwd, config.path) }),
    password: createPasswords(),
    python: () => {
      const folders = (system.env['PATH'] ?? '').split(delimiter).filter((folder) => folder !== '');
      return folders.map((folder) => join(folder, 'python3')).find((path) => existsSync(path)) ?? '/usr/bin/python3';
    },
  };
}
