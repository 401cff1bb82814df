import { describe, expect, it } from 'vitest';
import type { OpenedBackup } from '../../../../src/cluster/backup/contents.ts';
import { membershipOf } from '../../../../src/cluster/membership/create-or-join.ts';
import { backupRefusal, judgeRestore } from '../../../../src/cluster/backup/restore.ts';
import type { NodeState } from '../../../../src/cluster/model/snapshot.ts';
import { fresh, healthy, hosts, inventory } from './states.ts';

const restoring = { id: 'a', file: 'first.tar.gz.age' };
const lost = (name: string): NodeState => (name === 'w1' ? { ...healthy(name), endpoint_answers: false } : fresh(name));

async function judged(states: Readonly<Record<string, Partial<NodeState>>>, asked = hosts) {
  const { cluster, node } = await inventory();
  const found = judgeRestore(
    cluster,
    asked.map((name) => ({ node: node(name), state: { ...lost(name), ...states[name] } })),
  );
  return found.ok ? found.value : found.error.message;
}

describe('a restore onto new control planes', () => {
  it('begins on the first one', async () => {
    expect(await judged({})).toEqual({ first: 'cp1', file: '', is_created: false });
  });

  it('is refused while a control plane has a cluster, even a dead one', async () => {
    expect(await judged({ cp3: { belongs: true } })).toContain('found one on cp3');
    expect(await judged({ cp1: { restoring }, cp3: { belongs: true } })).toContain('found one on cp3');
  });

  it('is refused while a worker reaches an API server that the restore has not made', async () => {
    for (const cp1 of [{}, { restoring }])
      expect(await judged({ cp1, w1: { endpoint_answers: true } })).toContain('A control plane still lives');
  });

  it('is refused if a host was not asked, or if the workers use another endpoint', async () => {
    expect(await judged({}, ['cp1', 'w1'])).toContain('found none of cp2, cp3');
    expect(await judged({}, ['cp1', 'cp2', 'cp3'])).toContain('found none of w1');
    expect(await judged({ w1: { endpoint: '192.0.2.99:6443' } })).toContain('192.0.2.99:6443 on w1');
  });

  it('goes on where it has begun, also after the API is back and others have joined', async () => {
    const begun = { restoring, belongs: true, control_plane: true, unfinished: 'init' } as const;
    const w1 = healthy('w1');
    expect(await judged({ cp2: begun, w1 })).toEqual({ first: 'cp2', file: restoring.file, is_created: false });
    expect(await judged({ cp1: healthy('cp1'), cp2: { ...healthy('cp2'), restoring }, w1 })).toMatchObject({
      first: 'cp2',
      is_created: true,
    });
  });

  it('keeps bootstrap.yml from making an empty cluster with the keys of the backup', () => {
    const states = new Map([['cp1', { ...fresh('cp1'), restoring }]]);
    expect(membershipOf({ controlPlanes: ['cp1'], hosts: states, endpoint: '' })).toMatchObject({
      help: 'Run "hlb restore" again',
    });
  });
});

describe('the backup for new control planes', () => {
  const manifest = {
    cluster_name: 'prod',
    host: 'cp1',
    created: '2026-01-02T03:04:05Z',
    kubernetes_version: 'v1.34.9',
    encryption_file: '/etc/kubernetes/enc/config.yaml',
  };
  const backup: OpenedBackup = {
    path: '/b',
    id: 'a',
    endpoint: '127.0.0.1:16443',
    authorities: 1,
    absent: [],
    manifest,
  };

  it.each<[string | undefined, Partial<OpenedBackup>]>([
    [undefined, {}],
    [undefined, { manifest: { ...manifest, encryption_file: '' } }],
    ['has begun with another backup, "first.tar.gz.age"', { id: 'b' }],
    ['The backup lacks /etc/kubernetes/pki/ca.key', { absent: ['/etc/kubernetes/pki/ca.key'] }],
    ['during a rotation of the CA', { authorities: 2 }],
    ['the endpoint 192.0.2.1:6443, and the inventory', { endpoint: '192.0.2.1:6443' }],
    ['Kubernetes v1.33.4, and the inventory', { manifest: { ...manifest, kubernetes_version: 'v1.33.4' } }],
    ['keys in /etc/enc.yaml, and the inventory', { manifest: { ...manifest, encryption_file: '/etc/enc.yaml' } }],
  ])('gets the refusal %s', async (text, differences) => {
    const { cluster } = await inventory();
    const { message } = backupRefusal(cluster, { ...backup, ...differences }, restoring) ?? {};
    expect(message).toEqual(text === undefined ? undefined : expect.stringContaining(text));
  });
});
