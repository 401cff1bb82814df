import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { holdsCluster } from '../../../../src/cluster/backup/host/backup-archive.ts';

it('a backup refuses a snapshot without its checksum, and that of an etcd that has begun again without data', () => {
  const folder = mkdtempSync(join(tmpdir(), 'hlb-archive-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const codeWith = (configMap: string, checksumBytes = 32): number | null => {
    const data = Buffer.from(`\0/registry/configmaps/kube-system/${configMap}\0`);
    const checksum = createHash('sha256').update(data).digest().subarray(0, checksumBytes);
    writeFileSync(join(folder, 'etcd.db'), Buffer.concat([data, checksum]));
    return spawnSync('sh', ['-c', holdsCluster('etcd.db')], { cwd: folder }).status;
  };
  expect([codeWith('kubeadm-config'), codeWith('kube-root-ca.crt'), codeWith('kubeadm-config', 0)]).toEqual([0, 1, 1]);
});
