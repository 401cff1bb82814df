import { describe, expect, it } from 'vitest';
import { authorityFiles, BackupCluster, backupPaths, judgeBackup, type Owner } from '../../../src/cluster/backup.ts';
import { certificateFingerprints } from '../../../src/ha/certificate.ts';

const pem = (body: string): string => `-----BEGIN CERTIFICATE-----\n${btoa(body)}\n-----END CERTIFICATE-----`;
const [own, other] = [certificateFingerprints(pem('own')), certificateFingerprints(pem('other'))];
const manifest = {
  cluster_name: 'prod',
  host: 'cp1',
  created: '2026-01-02T03:04:05Z',
  kubernetes_version: 'v1.34.3',
  etcd_image: 'registry.k8s.io/etcd:3.6.5-0',
  encryption_file: '/etc/enc.yaml',
};
const names = ['manifest.json', 'etcd.db', 'files/etc/enc.yaml', ...authorityFiles.map((path) => `files${path}`)];
const listing = [JSON.stringify({ format: 1, ...manifest }), pem('own'), ...names.map((name) => `./${name}: OK`)].join(
  '\n',
);

function judged(text: string, owner: Partial<Owner> = {}) {
  const found = judgeBackup(text, { cluster_name: 'prod', ca: { w1: own }, ...owner });
  return found.ok ? found.value : found.error;
}

describe('an unpacked backup', () => {
  it('is accepted if it is complete and has the CA of the nodes, whatever the cluster is called now', () => {
    expect(judged(listing, { cluster_name: 'renamed', ca: { cp4: [], w1: own } })).toEqual(manifest);
  });

  it.each(names)('is incomplete without %s, also if the list of checksums lacks it', (name) => {
    for (const line of ['', `./${name}: FAILED open or read`])
      expect(judged(listing.replace(`./${name}: OK`, line))).toBe(`is incomplete: it lacks ${name}`);
  });

  it('is refused if any other file is damaged or missing', () => {
    expect(judged(`${listing}\n./files/a.yaml: FAILED`)).toBe('is damaged: the checksum of files/a.yaml is wrong');
    expect(judged(`${listing}\n./files/a.yaml: FAILED open or read`)).toBe('is incomplete: it lacks files/a.yaml');
  });

  it('is refused if one host has another CA', () => {
    expect(judged(listing, { ca: { cp4: other, w1: own } })).toContain('certificate authority is not that of cp4');
  });

  it('must have the name of the cluster if no host has a CA', () => {
    expect(judged(listing, { ca: { cp4: [] } })).toEqual(manifest);
    expect(judged(listing, { ca: { cp4: [] }, cluster_name: 'test' })).toContain('belongs to the cluster "prod"');
  });

  it('is refused without a manifest, and in a later format', () => {
    expect(judged('')).toContain('is no backup of hlb');
    expect(judged('{"format": 2}')).toContain('use a newer hlb');
  });
});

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
