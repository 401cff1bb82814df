import type { Play, Task } from '../tree.ts';
import type { Inside } from './inside.ts';

/** A task that runs a module of Ansible. */
export interface BridgedTask extends Pick<Inside, 'includes' | 'choices'> {
  readonly play: Play;
  readonly task: Task;
  /** True if a task before it may install Python. */
  readonly mayGetPython: boolean;
}

/** The bridged tasks that the checks have met so far. */
export interface BridgedTasks {
  readonly all: BridgedTask[];
  mayGetPython: boolean;
}

const installers = new Set(['apt', 'dnf', 'package', 'command', 'shell', 'raw', 'script']);

/** Notes a task, in the order of the run. */
export function noteBridged(bridged: BridgedTasks, play: Play, task: Task, { includes, choices }: Inside): void {
  const { module, at } = task;
  if (module.bridged !== undefined)
    bridged.all.push({ play, task, includes, choices, mayGetPython: bridged.mayGetPython });
  else if (installers.has(module.name)) bridged.mayGetPython ||= /python/i.test(at.source.text.slice(at.start, at.end));
}
