import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { kubeletOrderRestored } from '../../../../src/cluster/kubeadm-config/host/kubelet-flag-order.ts';
import { kubeletFlagsIn } from '../../../../src/cluster/kubeadm-config/node.ts';

const fileWith = (words: string): string => `KUBELET_KUBEADM_ARGS="${words}"\n`;

/** Returns kubelet's file, after kubeadm has turned `before` into `after`, and hlb has done its part. */
function restored(before: string, after: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'hlb-flags-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'kubeadm-flags.env');
  writeFileSync(path, after);
  for (const { command } of kubeletOrderRestored(kubeletFlagsIn(before), path))
    if ('shell' in command) execFileSync('/bin/sh', ['-c', command.shell]);
  return readFileSync(path, 'utf8');
}

describe('a repeated flag of kubelet', () => {
  it('has its order again after an upgrade, and what kubeadm has removed stays away', () => {
    const before = fileWith('--pod-infra-container-image=pause --dns=b.* --v=2 --dns=a/%s');
    expect(restored(before, fileWith('--dns=a/%s --dns=b.* --v=2'))).toBe(fileWith('--v=2 --dns=b.* --dns=a/%s'));
    expect(restored(fileWith('--dns=b --dns=a'), fileWith('--dns=a --dns=b'))).toBe(fileWith('--dns=b --dns=a'));
  });

  it.each([
    `# by hand\n${fileWith('--dns=b --v=2 --dns=a')}`,
    fileWith('--dns b --dns=a'),
    "KUBELET_KUBEADM_ARGS='--dns=b --dns=a'\n",
  ])('leaves %j alone, which kubeadm has not written again', (text) => {
    expect(restored(text, text)).toBe(text);
  });

  it('needs no change if it is sorted', () => {
    expect(kubeletOrderRestored(kubeletFlagsIn(fileWith('--v=2 --dns=a --dns=b')))).toEqual([]);
  });
});
