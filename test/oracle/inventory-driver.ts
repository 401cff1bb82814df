import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { ansibleCore } from '../rig/ansible-core.ts';

/** What ansible-core 2.19 says of inventories and patterns: of each case one answer a question, in the driver's order. */
export async function askAnsible(cases: unknown, cwd: string): Promise<unknown> {
  const { python, env } = await ansibleCore();
  const child = spawn(python, [join(import.meta.dirname, 'inventory-driver.py')], {
    cwd,
    env: { PATH: process.env['PATH'], HOME: process.env['HOME'], ...env },
    stdio: ['pipe', 'pipe', 'pipe'],
  });
  child.stdin.end(JSON.stringify(cases));
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr)]);
  if (child.exitCode === null) await once(child, 'exit');
  if (child.exitCode !== 0) throw new Error(`The driver of ansible-inventory failed: ${stderr}`);
  return JSON.parse(stdout);
}
