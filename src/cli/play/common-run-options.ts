import { existsSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { perText } from '../../core/memo.ts';
import type { Controller, Loader, RunOptions } from '../../engine/options.ts';
import { fetchUrl } from '../../system/http/fetch-url.ts';
import { timeoutFactorOf } from '../../project/inventory/cluster/read-cluster.ts';
import { loadRole, loadTasksFile } from '../../project/playbook/load-include.ts';
import { localFiles } from '../../system/files.ts';
import { runProgram } from '../../system/run-program.ts';
import { createTransport } from '../../host/transport/transport.ts';
import { parseYaml } from '../../language/yaml/parse.ts';
import type { Input } from '../input/load.ts';
import type { Ask } from '../../system/prompt.ts';
import { ansibleConfig } from '../input/roles-paths.ts';
import { connectionOf, type ReachOptions } from '../reach-options.ts';
import type { System } from '../../system/system.ts';
import { createPasswords } from './password-file.ts';
import type { Passwords } from './passwords.ts';

export interface RunBasis {
  readonly runId: string;
  readonly input: Input;
  readonly options: ReachOptions;
  readonly passwords: Passwords;
  readonly system: System;
  readonly ask: Ask;
  readonly warn: (message: string) => void;
}

/** Returns what every run needs, whether it changes hosts or only observes them. */
export function commonRunOptions({ runId, input, options, passwords, system, ask, warn }: RunBasis) {
  const { clock, random, env } = system;
  const { registry, guards, readFile, decrypt } = input.loadOptions;
  const timeoutFactor = timeoutFactorOf(input.inventory, input.extraVars);
  const transport = createTransport({
    timeoutFactor,
    clock,
    random,
    runId,
    env,
    onWarning: warn,
    prompt: ({ text, echo }) => ask(text, echo),
  });
  return {
    runId,
    playbooks: input.playbooks,
    inventory: input.inventory,
    extraVars: input.extraVars,
    module: registry.find,
    guard: (name) => guards?.find(name),
    load: loaderOf(input),
    readFile,
    decrypt,
    transport: system.network?.(transport) ?? transport,
    controller: createController(system, ask),
    connection: connectionOf({ ...options, timeout: options.timeout * timeoutFactor }, passwords),
    timeoutFactor,
    clock,
    random,
    onSecret: input.redactor.register,
    hasSecret: input.redactor.finds,
    forks: options.forks,
  } satisfies Partial<RunOptions>;
}

/** Creates the loader for dynamic includes. With `serial` or the strategy `free`, each host may load the same files. */
function loaderOf({ loadOptions }: Input): Loader {
  const options = { ...loadOptions, parse: perText(parseYaml) };
  return {
    tasks: (path, include) => loadTasksFile(path, include, options),
    role: (name, include, from) => loadRole(name, include, options, from),
  };
}

/** Creates the engine's access to this machine. */
function createController(system: System, ask: Ask): Controller {
  const { readFile } = localFiles;
  const config = ansibleConfig({ folder: system.cwd, home: system.home, env: system.env, readFile });
  return {
    env: (name) => system.env[name],
    pipe: (command) => runProgram('/bin/sh', ['-c', command], { cwd: system.cwd }),
    fetchUrl: (request) => fetchUrl(request, system),
    canAsk: system.canAsk,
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
