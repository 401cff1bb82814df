import { join } from 'node:path';
import { expect } from 'vitest';
import { z } from 'zod';
import type { Cluster } from './cluster.ts';
import { type HlbRig, ranHlb } from './hlb.ts';

/** The path of a playbook that comes with hlb. */
export const shipped = (file: string): string => join(import.meta.dirname, '..', '..', 'playbooks', file);

/** The settings with which a lab on doubles saves its backups in a folder. Nobody has the private key. */
export const savingIn = (folder: string): string =>
  `snapshots=${folder} backup_hours=0 backup_recipients=age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p`;

export interface Recap {
  readonly code: number | null;
  /** The number of tasks that changed something, and of those that failed or did not reach the host, over all hosts. */
  readonly changed: number;
  readonly failed: number;
  readonly text: string;
}

/** Runs a playbook on an inventory, in the folder of a rig if one is given. */
export async function play(
  path: string,
  inventory: string,
  args: readonly string[] = [],
  rig: Pick<HlbRig, 'hlb'> = { hlb: ranHlb },
): Promise<Recap> {
  const { code, stdout, stderr } = await rig.hlb(['play', path, '-i', inventory, '--view', 'lines', '--yes', ...args]);
  const sum = (what: string): number =>
    [...stdout.matchAll(new RegExp(`\\b${what}=(\\d+)`, 'g'))].reduce((total, match) => total + Number(match[1]), 0);
  return { code, changed: sum('changed'), failed: sum('failed') + sum('unreachable'), text: `${stdout}\n${stderr}` };
}

/** The same with a playbook that comes with hlb. */
export const playShipped = (file: string, inventory: string, ...args: readonly string[]): Promise<Recap> =>
  play(shipped(file), inventory, args);

/** Expects that a run has succeeded, and has not merely found nothing to do. */
export function expectChanges({ code, changed, text }: Recap): void {
  expect({ code, hasChanged: changed > 0 }, text).toEqual({ code: 0, hasChanged: true });
}

/** Files that may exist on a host only during a run. */
const left = `ls -d /var/lib/hlb/job.* /var/lib/hlb/shell.* /var/lib/hlb/mark.* /etc/systemd/system/kubelet.service.d/20-standalone.conf 2>/dev/null
find /etc /var/lib/kubelet -xdev -name '*.hlb-*'
test ! -S /run/haproxy-apiserver-lb/admin.sock || echo 'show servers state' | socat - /run/haproxy-apiserver-lb/admin.sock | awk '$6 != 2 && $4 ~ /./ && NR > 2 { print "not up:", $4 }'`;

const Status = z.object({ broken: z.array(z.object({ hosts: z.array(z.object({ code: z.string() })) })) });

/**
 * Expects that nothing of interrupted runs is left on these hosts, that no node is cordoned, and that `hlb status` finds
 * nothing wrong but the faults with the codes in `known`.
 */
export async function expectSettled(
  cluster: Cluster,
  inventory: string,
  hosts: readonly string[],
  known: readonly string[] = [],
): Promise<void> {
  // hlb does not wait for its shells, which end a moment later.
  for (const host of hosts)
    await expect.poll(() => cluster.ok(host, left), { timeout: 20_000, message: host }).toBe('');
  expect((await cluster.kubectl('get nodes', hosts[0])).stdout).not.toContain('SchedulingDisabled');
  const { code, stdout } = await ranHlb(['status', '-i', inventory, '--json']);
  const faults = Status.parse(JSON.parse(stdout)).broken.flatMap((work) => work.hosts.map((one) => one.code));
  expect({ code, faults }, stdout).toEqual({ code: known.length === 0 ? 0 : 3, faults: known });
}
