import { describe, expect, it } from 'vitest';
import { backupObstacle } from '../../../../src/cluster/backup/advice.ts';
import { coverageWork } from '../../../../src/cluster/backup/coverage.ts';
import { backupFolders } from '../../../../src/cluster/model/backup-places.ts';
import { down, everywhere, found, having, judged, starting } from './judged.ts';
import { inventory } from './states.ts';

const recipient = 'age1ql3z7hjy54pw3hyww5ayyfg7zqgvc7w3j2elw8zmrj2kg5sfn9aqmcac8p';

describe('The settings of backups', () => {
  it('give projects with the same name of a cluster their own folders, and begin a stated path at the inventory', () => {
    expect(backupFolders(undefined, 'prod', '/a')[0]).not.toBe(backupFolders(undefined, 'prod', '/b')[0]);
    expect([backupFolders('saved', 'prod', '/a'), backupFolders('~/saved', 'prod', '/a')]).toEqual([
      ['/a/saved'],
      ['~/saved'],
    ]);
  });

  it('turn on the timer and the encryption at rest, unless the inventory says otherwise or has its own keys', async () => {
    const { cluster } = await inventory({ backup_recipients: [recipient] });
    expect(cluster).toMatchObject({
      backup_hours: 6,
      encrypt_secrets: true,
      defaulted: expect.arrayContaining(['backup_hours']),
    });
    const kubeadm_config = { apiServer: { extraArgs: { 'encryption-provider-config': '/etc/kubernetes/own.yaml' } } };
    expect((await inventory({ kubeadm_config })).cluster).toMatchObject({ backup_hours: 0, encrypt_secrets: false });
  });

  it('forbid a backup without a public key, and one in the default folder of a CI runner', () => {
    const keyed = { backup_recipients: [recipient], defaulted: ['snapshots' as const] };
    expect(backupObstacle({ ...keyed, backup_recipients: [] })).toContain('Run "hlb backup" once in a terminal');
    expect(backupObstacle(keyed, 'true')).toContain('Set "snapshots"');
    expect([backupObstacle(keyed), backupObstacle({ ...keyed, defaulted: [] }, 'true')]).toEqual([
      undefined,
      undefined,
    ]);
  });
});

describe('The plan warns', () => {
  const now = Date.parse('2026-06-10T00:00:00Z') / 1000;
  const timer = [{ file: '/b', age_seconds: 60 }];
  const warnings = (file: string, scheduled = timer.slice(1), settings = {}, plain: string[] = []) =>
    coverageWork({
      cluster: { backup_hook: '', backup_key_copy: 'the safe', backup_recipients: [recipient], ...settings },
      local: { file, plain },
      scheduled,
      now,
    }).map(({ reason }) => reason);
  const recent = 'etcd-20260609T000000Z.tar.gz.age';

  it('until a recent complete backup is outside the control planes', () => {
    expect(warnings('etcd-20260609T000000Z.db')).toEqual([expect.stringContaining('no complete backup')]);
    expect(warnings('etcd-20260601T000000Z.tar.gz.age')).toEqual([
      expect.stringContaining('no backup newer than 9 days'),
    ]);
    expect(warnings('', timer)).toEqual([expect.stringContaining('only on its control planes')]);
    expect([warnings(recent), warnings('', timer, { backup_hook: 'ship' })]).toEqual([[], []]);
  });

  it('until a second key or a copy is known', () => {
    const alone = { backup_key_copy: '', backup_recipients: [recipient, recipient] };
    expect(warnings(recent, [], alone)).toEqual([expect.stringContaining('only one key')]);
    expect(warnings(recent, [], { ...alone, backup_recipients: [recipient, 'age1other'] })).toEqual([]);
  });

  it('of plain snapshots', () =>
    expect(warnings(recent, [], {}, ['/p/etcd-1.db'])).toEqual([expect.stringContaining('/p/etcd-1.db')]));
});

it('A backup does without only those keys that no control plane has', async () => {
  const key = '/etc/kubernetes/pki/ca.key';
  const lacking = having({ external_keys: [key] });
  expect((await judged({ states: everywhere(() => lacking) })).backup.absent).toEqual([key]);
  expect((await judged({ states: { cp1: lacking } })).backup.absent).toEqual([]);
});

describe('An interrupted operation comes first', () => {
  it('as a restore, with its file instead of the newest backup, and without the remedies of a stopped API', async () => {
    const open_operation = { kind: 'restore', file: 'older.age' } as const;
    const states = everywhere((name) => (name.startsWith('cp') ? { ...down, open_operation } : {}));
    const { findings, backup } = await judged({ states, project: { backup: 'newest.age' } });
    expect(backup.file).toBe('older.age');
    expect(new Set(findings.map(({ playbook }) => playbook))).toEqual(new Set(['etcd-restore.yml']));
  });

  it('as a recovery, also when the cluster works again', async () => {
    const states = { cp1: 'unreachable', cp3: { open_operation: { kind: 'recovery', lost: ['cp1'] } } } as const;
    expect((await judged({ states })).findings).toMatchObject([
      { playbook: 'recover-quorum.yml', allow: 'host/lost=cp1' },
    ]);
  });

  it('as a downgrade, which keeps "hlb apply" from upgrading again', async () => {
    const { findings } = await judged({
      states: { cp1: { open_operation: { kind: 'downgrade', version: 'v1.34.0' } } },
    });
    expect(findings[0]).toMatchObject({ kind: 'refused', command: 'hlb upgrade v1.34.0 --allow upgrade/downgrade' });
  });
});

it('A project that has had a cluster is advised a restore of empty hosts, and a new project their bootstrap', async () => {
  const states = everywhere(() => ({
    ...down,
    belongs: false,
    joined: false,
    control_plane: false,
    ca: [],
    endpoint_answers: false,
  }));
  const advice = async (cas: string[]) =>
    (await found({ states, project: { cas } })).filter((one) => one.includes(' cp1 '));
  expect(await advice([])).toEqual([starting('due cp1 bootstrap.yml')]);
  expect(await advice(['a'.repeat(64)])).toEqual([
    starting('broken cp1 restore-cluster.yml: no host belongs to a cluster'),
  ]);
});
