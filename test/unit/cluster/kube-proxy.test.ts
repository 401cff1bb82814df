import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { kubeProxyRestarted } from '../../../src/cluster/objects/kube-proxy.ts';

/** Runs the restart on w1 without any time to wait, with a shell function in the place of kubectl. */
function errorOutput(kubectl: string): string {
  const [change] = kubeProxyRestarted(['w1'], 0);
  const { shell } = z.object({ command: z.object({ shell: z.string() }) }).parse(change).command;
  const { status, stderr } = spawnSync('sh', ['-c', `kubectl() { ${kubectl}; }\n${shell}`], { encoding: 'utf8' });
  expect(status).toBe(1);
  return stderr;
}

describe('A restart of kube-proxy that fails', () => {
  it('names the node on which no pod appeared', () => {
    expect(errorOutput(':')).toBe('kube-proxy did not become ready on w1.\n');
  });

  it('ends with the last line that the pod has logged', () => {
    const kubectl = 'case "$*" in *waiting*) echo proxy-a false;; *logs*) echo unknown mode;; esac';
    expect(errorOutput(kubectl)).toBe('kube-proxy did not become ready on w1.\nIt reported: unknown mode\n');
  });
});
