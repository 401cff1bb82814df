import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { holdsCluster } from '../../../src/modules/lib/backup-archive.ts';

it('a backup refuses the snapshot of an etcd that has begun again without data', () => {
  const folder = mkdtempSync(join(tmpdir(), 'hlb-archive-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const codeWith = (configMap: string): number | null => {
    writeFileSync(join(folder, 'etcd.db'), `\0/registry/configmaps/kube-system/${configMap}\0`);
    return spawnSync('sh', ['-c', holdsCluster('etcd.db')], { cwd: folder }).status;
  };
  expect(['kube-root-ca.crt', 'kubeadm-config'].map(codeWith)).toEqual([1, 0]);
});
