import { describe, expect, it } from 'vitest';
import { BackupCluster, backupPaths } from '../../../src/cluster/backup/contents.ts';

describe('the files of a backup', () => {
  it('are those that the components read, without their logs', () => {
    const volume = (hostPath: string, more: object) => ({ name: 'v', hostPath, mountPath: `/in${hostPath}`, ...more });
    const apiServer = {
      extraArgs: { 'audit-policy-file': '/in/srv/audit/policy.yaml', 'audit-log-path': '/in/srv/audit/log' },
      extraVolumes: [
        volume('/srv/audit', { pathType: 'Directory' }),
        volume('/srv/oidc', { readOnly: true }),
        volume('/srv/tokens.csv', { pathType: 'File' }),
      ],
    };
    expect(backupPaths(BackupCluster.parse({ cluster_name: 'prod', kubeadm_config: { apiServer } }))).toEqual([
      '/etc/kubernetes',
      '/srv/oidc',
      '/srv/tokens.csv',
      '/srv/audit/policy.yaml',
    ]);
  });
});
