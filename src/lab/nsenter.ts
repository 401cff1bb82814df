import { type Ran, type RunOptions, run } from './run.ts';

const environment: readonly string[] = [
  'HOME=/root',
  'USER=root',
  'LC_ALL=C.UTF-8',
  'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
];

/**
 * Runs a command inside a host, without sshd and in about 10 ms.
 *
 * A shell inside the host waits for the command, because nsenter itself stops when its child is stopped. A host that
 * shuts down stops all its processes before it kills them, and nothing would continue an nsenter outside. The host's
 * PID namespace would then never end, and a reboot would hang.
 */
export function runInside(leader: number, argv: readonly string[], options: RunOptions = {}): Promise<Ran> {
  const enter = ['--target', String(leader), '--all', '--no-fork'];
  const shell = ['env', '-i', '--chdir=/root', ...environment, 'sh', '-c', '"$@"; exit "$?"', 'sh'];
  return run('nsenter', [...enter, ...shell, ...argv], options);
}
