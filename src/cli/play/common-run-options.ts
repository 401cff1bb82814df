import type { Redactor } from '../../core/redact.ts';
import type { RunOptions } from '../../engine/options.ts';
import { timeoutFactorOf } from '../../inventory/cluster/read-cluster.ts';
import { createTransport } from '../../transport/transport.ts';
import type { Input } from '../input/load.ts';
import type { Ask } from '../../system/prompt.ts';
import { connectionOf, type ReachOptions } from '../reach-options.ts';
import type { System } from '../../system/system.ts';
import { createController } from './controller.ts';
import { loaderOf } from './loader.ts';
import type { Passwords } from './passwords.ts';

export interface RunBasis {
  readonly runId: string;
  readonly input: Input;
  readonly options: ReachOptions;
  readonly passwords: Passwords;
  readonly system: System;
  readonly redactor: Redactor;
  readonly ask: Ask;
  readonly warn: (message: string) => void;
}

/** Returns what every run needs, whether it changes hosts or only observes them. */
export function commonRunOptions({ runId, input, options, passwords, system, redactor, ask, warn }: RunBasis) {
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
    onSecret: redactor.register,
    hasSecret: redactor.finds,
    forks: options.forks,
  } satisfies Partial<RunOptions>;
}
