import { spawn } from 'node:child_process';
import { mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { z } from 'zod';
import { ansibleCore } from '../rig/ansible-core.ts';

/** What a task came to on a host, as either program tells it. */
export const Step = z.object({
  play: z.string(),
  task: z.string(),
  /** Of the task; consecutive steps with one id are one task on several hosts. */
  id: z.string(),
  action: z.string(),
  kind: z.enum(['task', 'include']),
  host: z.string(),
  outcome: z.enum(['ok', 'changed', 'failed', 'skipped', 'unreachable', 'unknown']),
  ignored: z.boolean(),
  result: z.record(z.string(), z.unknown()),
});
export type Step = z.output<typeof Step>;

const Answer = z.object({
  code: z.number(),
  error: z.string().nullable(),
  steps: z.array(Step),
  recap: z.record(z.string(), z.record(z.string(), z.number())),
});
export type Answer = z.output<typeof Answer>;

export interface Playbook {
  readonly dir: string;
  readonly args: readonly string[];
  readonly log: string;
}

/** Where jobs run in the background leave their results: `~` is one folder to the job and another one to who asks for it. */
function elsewhere(home: string): Readonly<Record<string, string>> {
  return { ANSIBLE_ASYNC_DIR: join(home, '.ansible_async') };
}

/** Nothing of the machine's own settings, and nothing that differs between two machines. */
export const settings = {
  // Where each host includes a file of its own, Ansible takes the files as their hosts' answers come in
  // (StrategyBase._process_pending_results): one worker makes that the order of the hosts, which hlb always has.
  ANSIBLE_FORKS: '1',
  ANSIBLE_PIPELINING: 'true',
  ANSIBLE_PYTHON_INTERPRETER: '/usr/bin/python3',
  ANSIBLE_RETRY_FILES_ENABLED: 'false',
  ANSIBLE_LOCALHOST_WARNING: 'false',
  ANSIBLE_INVENTORY_UNPARSED_WARNING: 'false',
  ANSIBLE_DEPRECATION_WARNINGS: 'false',
  ANSIBLE_NOCOWS: 'true',
  TZ: 'UTC',
};

/** Runs playbooks with ansible-core 2.19 in one process, two at a time, and gives their answers in their order. */
export async function runPlaybooks(playbooks: readonly Playbook[], home: string): Promise<readonly Answer[]> {
  const { python, env } = await ansibleCore();
  mkdirSync(home, { recursive: true });
  const child = spawn(python, [join(import.meta.dirname, 'playbook-driver.py')], {
    cwd: home,
    env: {
      PATH: process.env['PATH'],
      HOME: home,
      ANSIBLE_HOME: join(home, '.ansible'),
      ...elsewhere(home),
      ...settings,
      ...env,
    },
    stdio: ['pipe', 'pipe', 'pipe'],
  });
  child.stdin.end(playbooks.map(({ dir, args, log }, id) => `${JSON.stringify({ id, dir, args, log })}\n`).join(''));
  const [stdout, complaints] = await Promise.all([text(child.stdout), text(child.stderr)]);
  const lines = stdout.split('\n').filter((line) => line !== '');
  if (lines.length < playbooks.length) throw new Error(`The driver of ansible-playbook ended early: ${complaints}`);
  return lines.map((line) => Answer.extend({ id: z.number() }).parse(JSON.parse(line))).toSorted((a, b) => a.id - b.id);
}

/** What Ansible printed, for who looks for the reason of a difference. */
export function logOf({ log }: Playbook): string {
  return readFileSync(log, 'utf8');
}
