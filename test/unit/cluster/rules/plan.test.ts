import { describe, expect, it } from 'vitest';
import { pendingRestarts, pendingUpgrade } from '../../../../src/cluster/operations/pending.ts';
import { inOrderOfWork } from '../../../../src/cluster/rules/order.ts';
import {
  answered,
  type ClusterState,
  type NodeState,
  unanswered,
  unaskedCluster,
} from '../../../../src/cluster/model/snapshot.ts';
import { planned } from '../planners/rig.ts';
import { down, everywhere, found, judged, starting } from './judged.ts';
import { api, certificates, components, etcd, fresh, healthy, hosts, nodes, versions } from './states.ts';

const external = { vars: { lb_placement: 'external' }, groups: 'balancers: {hosts: {lb: {ansible_host: 192.0.2.99}}}' };

describe('what is broken', () => {
  it('is nothing in a healthy cluster, where nothing is due either', async () => {
    const working = { compare_balancer: true, compare_kube_vip: false };
    expect(await judged({})).toMatchObject({
      findings: [],
      working: { cp1: working, cp2: working, cp3: working, w1: working },
      ready: ['cp1', 'cp2', 'cp3'],
      repairs: {},
    });
  });

  it('lists unreachable workers before unreachable control planes, each with its removal', async () => {
    const states = { cp2: 'unreachable', w1: 'unreachable' } as const;
    expect((await judged({ states, api: { etcd: etcd([1, 2, 3], [2]) } })).findings).toMatchObject([
      {
        playbook: 'remove-worker.yml',
        limit: 'w1',
        allow: 'host/lost=w1',
        reason: expect.stringContaining('host/unreachable=w1'),
      },
      { playbook: 'remove-control-plane.yml', limit: 'cp2', allow: 'host/lost=cp2', kind: 'broken' },
    ]);
  });

  it('offers no removal for an unreachable control plane whose etcd member is healthy', async () => {
    expect(await found({ states: { cp1: 'unreachable' } })).toEqual([starting('broken cp1 -: .*Restore SSH access')]);
  });

  it('skips an unreachable worker that is allowed to be, and says what it needs later', async () => {
    const states = { cp2: 'unreachable', w1: 'unreachable' } as const;
    expect(await found({ vars: { allow: ['host/unreachable=w1'] }, states })).toEqual([
      starting('warning w1 .*hlb apply'),
      starting('broken cp2'),
    ]);
  });

  it('has no playbook for an unreachable host that only runs a balancer', async () => {
    const states = { ...everywhere(() => ({ endpoint: '192.0.2.99:16443' })), lb: 'unreachable' } as const;
    expect(await found({ ...external, states })).toEqual([starting('broken lb -: it cannot be reached: no route')]);
  });

  it('names a wrong clock, and not the certificates that seem to have expired', async () => {
    const cp2 = { ...down, clock_offset: 400 * 86_400, certificates: certificates(-100) };
    expect(await found({ states: { cp2, w1: { clock_offset: -61 }, cp1: { clock_offset: 60 } } })).toEqual([
      starting("broken cp2 -: its clock is 400 days ahead of this machine's"),
      starting("broken w1 -: its clock is 61 s behind this machine's"),
    ]);
  });

  it.each([
    [
      'a restart',
      { states: { cp2: down } },
      'restart-control-plane.yml: its API server is not ready: connection refused',
    ],
    [
      'a renewal',
      { states: { cp2: { ...down, certificates: certificates(-1) } } },
      'renew-certificates.yml: its API server',
    ],
    [
      'a removal',
      { states: { cp2: down }, api: { etcd: etcd([1, 3]) } },
      'remove-control-plane.yml: its member has left',
    ],
    [
      'a restart if etcd is silent',
      { states: { cp2: down }, api: { etcd: unanswered('no') } },
      'restart-control-plane.yml',
    ],
  ])('repairs an API server that is not ready with %s', async (_, one, text) => {
    expect(await found(one)).toEqual([starting(`broken cp2 ${text}`)]);
  });

  it('says nothing of the workers while no API server is ready', async () => {
    const states = { cp1: down, cp2: down, cp3: down, w1: { reboot_required: true } };
    const { findings, working } = await judged({ states, api: unaskedCluster });
    expect(findings.map(({ host }) => host)).toEqual(['cp1', 'cp2', 'cp3']);
    expect(working).toEqual({});
  });

  it('names a kubelet that does not run, before the Node that it would make', async () => {
    const deleted = { nodes: nodes({ w1: null }) };
    expect(await found({ api: deleted })).toEqual([
      starting('broken w1 repair-nodes.yml: The cluster has no node "w1"'),
    ]);
    expect(await found({ api: deleted, states: { w1: { kubelet_healthy: false } } })).toEqual([
      starting('broken w1 repair-nodes.yml: its kubelet does not run'),
    ]);
  });

  it('takes a missing answer neither for a deleted Node nor for a healthy one', async () => {
    expect(await found({ api: { nodes: unanswered('kubectl timed out') } })).toEqual(
      hosts.map((name) => `broken ${name} -: its state cannot be read: kubectl timed out`),
    );
    expect(await found({ states: { cp3: { certificates: unanswered('kubeadm failed') } } })).toEqual([
      'broken cp3 -: its state cannot be read: kubeadm failed',
    ]);
  });

  it('names a component without a manifest', async () => {
    expect(await found({ states: { cp1: { components: components({ manifest: 'absent' }) } } })).toEqual([
      starting('broken cp1 repair-nodes.yml: /etc/kubernetes/manifests has no manifest of kube-apiserver'),
    ]);
  });

  it('advises a new member for an etcd without a manifest, since the others have its data', async () => {
    const cp1 = { api_ready: false, components: components({ name: 'etcd', manifest: 'absent' }) };
    expect(await found({ states: { cp1 } })).toEqual([
      starting('broken cp1 remove-control-plane.yml: /etc/kubernetes/manifests has no manifest of etcd'),
    ]);
  });

  it('names once the members of etcd that the inventory does not have', async () => {
    expect(await found({ api: { etcd: etcd([1, 2, 3, 4]) } })).toEqual([
      starting('broken cp1 -: etcd has a member that is not in the group "control_plane": 192.0.2.4. '),
    ]);
  });
});

describe('what is due', () => {
  it('is bootstrap.yml without a cluster, also if the inventory has a variable "members"', async () => {
    const states = everywhere(fresh);
    expect(await found({ vars: { members: ['alice'] }, states, api: unaskedCluster })).toEqual(
      hosts.map((name) => `due ${name} bootstrap.yml: it does not belong to the cluster yet`),
    );
  });

  it('adds new hosts to a cluster', async () => {
    expect(
      await found({ api: { nodes: nodes({ w1: null }) }, states: { cp1: fresh('cp1'), w1: fresh('w1') } }),
    ).toEqual([starting('due cp1 add-control-plane.yml'), starting('due w1 add-worker.yml')]);
  });

  it('compares the balancer of a host that is no node', async () => {
    const states = { ...everywhere(() => ({ endpoint: '192.0.2.99:16443' })), lb: fresh('lb') };
    expect(await judged({ ...external, states })).toMatchObject({
      findings: [],
      working: { lb: { compare_balancer: true }, w1: { compare_balancer: false } },
    });
  });

  it.each([
    [
      { endpoint: '192.0.2.11:6443', balancer: '' },
      'move-endpoint.yml: it reaches the API at 192.0.2.11:6443, and the inventory says 127.0.0.1:16443',
    ],
    [{ moving: true }, 'move-endpoint.yml: the move to 127.0.0.1:16443 has not ended'],
    [
      { balancer: 'service' },
      'migrate-balancers.yml: its balancer runs as service, and the inventory says static_pod (lb_placement)',
    ],
  ])('moves a node with %o, and does not compare its balancer', async (w1, text) => {
    expect(await found({ states: { w1 } })).toEqual([`due w1 ${text}`]);
    expect((await judged({ states: { w1 } })).working['w1']).toMatchObject({ compare_balancer: false });
  });

  it('offers to end the replacement of a balancer whose stand-in an interrupted run has left', async () => {
    expect(await found({ states: { w1: { stand_in: true } } })).toEqual([
      'due w1 migrate-balancers.yml: the replacement of its balancer has not ended, and a stand-in may serve the node',
    ]);
  });

  it('moves the endpoint to kube-vip, and does not miss kube-vip until then', async () => {
    const vars = { lb_placement: 'kube_vip', vip_address: '192.0.2.100' };
    expect(await found({ vars })).toEqual(hosts.map((name) => starting(`due ${name} move-endpoint.yml`)));
  });

  it('returns to service what a run has left out of it', async () => {
    const vars = { lb_placement: 'kube_vip', vip_address: '192.0.2.100' };
    const states = everywhere((name) => ({ endpoint: '192.0.2.100:6443', kube_vip: name === 'cp1' || name === 'cp3' }));
    const one = { vars, states, api: { nodes: nodes({ w1: { cordoned_by_hlb: true } }) } };
    expect(await found(one)).toEqual([
      'due cp2 return-to-service.yml: kube-vip does not run there',
      'due w1 return-to-service.yml: hlb has left it cordoned',
    ]);
    expect((await judged(one)).working).toMatchObject({
      cp1: { compare_kube_vip: true },
      cp2: { compare_kube_vip: false },
    });
  });

  it('judges the certificates of a control plane in the group "retiring" like those of the others', async () => {
    const groups = 'retiring: {hosts: {cp3: }}';
    expect(await found({ groups })).toEqual([]);
    expect(await found({ groups, states: { cp3: { certificates: certificates(41) } } })).toEqual([
      'due cp3 renew-certificates.yml: certificates expire in 41 days',
    ]);
  });

  it('leaves to the operator certificates that kubeadm cannot renew, and an inventory that is older than the cluster', async () => {
    expect(await found({ states: { cp1: { certificates: certificates(41, { renewable: false }) } } })).toEqual([
      expect.stringMatching(/^optional cp1 -: certificates expire in 41 days, .*: apiserver$/),
    ]);
    const { findings } = await judged({ vars: { kubernetes_version: 'v1.33.0' } });
    const advice = 'set kubernetes_version: v1.34.9 in the inventory';
    expect(findings).toMatchObject(hosts.map((host) => ({ host, kind: 'optional', advice })));
  });

  it('has the order of the playbooks, in which the checks of an operator keep their places', () => {
    const names = ['own.yml', 'upgrade.yml', 'add-worker.yml', 'other.yml', 'add-control-plane.yml', 'configure.yml'];
    const work = [
      { kind: 'broken', playbook: 'restart-control-plane.yml' },
      ...names.map((playbook) => ({ kind: 'due', playbook })),
    ];
    expect(inOrderOfWork(work).map(({ playbook }) => playbook)).toEqual([
      'restart-control-plane.yml',
      'own.yml',
      'add-control-plane.yml',
      'add-worker.yml',
      'other.yml',
      'configure.yml',
      'upgrade.yml',
    ]);
  });
});

describe('hlb plan and the playbook of an operation', () => {
  const playbooks = {
    renew: 'renew-certificates.yml',
    restart: 'restart-control-plane.yml',
    upgrade: 'upgrade.yml',
    reboot: 'reboot-nodes.yml',
  };
  const upgradeOf = (host: string, state: Partial<NodeState>, more: Partial<ClusterState> = {}) =>
    pendingUpgrade('v1.34.9', host, { ...healthy(host), ...state }.versions, { ...api, ...more });
  const renewed = { components: components({ files: [{ path: '/apiserver.crt', changed_at: 2000 }] }) };

  it.each<readonly [string, keyof typeof playbooks, string, Partial<NodeState>, Partial<ClusterState>, boolean]>([
    ['91 days are left', 'renew', 'cp1', { certificates: certificates(91) }, {}, false],
    ['90 days are left', 'renew', 'cp1', { certificates: certificates(90) }, {}, true],
    ['the CA is external', 'renew', 'cp1', { certificates: certificates(9, { renewable: false }) }, {}, false],
    ['all started after their certificates', 'restart', 'cp1', {}, {}, false],
    ['a certificate changed at the start', 'restart', 'cp1', renewed, {}, true],
    ['no container runs', 'restart', 'cp1', { components: components({ started_at: null }) }, {}, true],
    ['the API server runs and is not ready', 'restart', 'cp1', { api_ready: false }, {}, true],
    ['a restart was interrupted', 'restart', 'cp1', { components: components({ manifest: 'stopped' }) }, {}, true],
    ['all versions are the wanted one', 'upgrade', 'cp1', {}, {}, false],
    ['the cluster is older', 'upgrade', 'cp1', {}, { version: answered('v1.34.1') }, true],
    ['a static pod is older', 'upgrade', 'cp1', { versions: versions('v1.34.9', 'v1.34.1') }, {}, true],
    ['the installed kubelet is older', 'upgrade', 'w1', { versions: versions('v1.34.1', null) }, {}, true],
    ['the running kubelet is older', 'upgrade', 'w1', {}, { nodes: nodes({ w1: { version: 'v1.34.1' } }) }, true],
    ['the kubelet is a custom build', 'upgrade', 'w1', {}, { nodes: nodes({ w1: { version: 'v1.34.9+own' } }) }, false],
    ['no package asks for it', 'reboot', 'w1', {}, {}, false],
    ['a package asks for it', 'reboot', 'w1', { reboot_required: true }, {}, true],
  ])('agree where %s (%s)', async (_, operation, host, state, more, due) => {
    const { findings } = await judged({ states: { [host]: state }, api: more });
    expect(findings.some((one) => one.host === host && one.playbook === playbooks[operation])).toBe(due);
    const { visits } = await planned(operation, { hosts, states: { [host]: state }, api: more });
    expect(visits.some((one) => one.host === host && one.due)).toBe(due);
  });

  it('leave the restart to a renewal, which also finishes an interrupted one', async () => {
    expect(await found({ states: { cp1: { ...renewed, certificates: certificates(5) } } })).toEqual([
      starting('due cp1 renew-certificates.yml'),
    ]);
    expect((await planned('renew', { states: { cp1: renewed } })).visits).toMatchObject([{ host: 'cp1', due: true }]);
    expect(pendingRestarts({ ...healthy('cp1'), ...renewed }, false)).toMatchObject({ value: ['kube-apiserver'] });
  });

  it('differ if the operator asks for all', async () => {
    const { visits } = await planned('reboot', { limit: ['w1'], flags: ['reboot_all'] });
    expect(visits).toMatchObject([{ host: 'w1', due: true }]);
    expect(pendingRestarts(healthy('cp1'), true)).toMatchObject({ value: ['etcd', 'kube-apiserver'] });
  });

  it('upgrade the configuration of the cluster with the first control plane only', () => {
    const old = { versions: versions('v1.33.4', 'v1.33.4') };
    const running = nodes({ cp1: { version: 'v1.33.4' } });
    expect(upgradeOf('cp1', old, { version: answered('v1.33.4'), nodes: running })).toMatchObject({
      value: { command: 'apply' },
    });
    expect(upgradeOf('cp1', old)).toMatchObject({
      value: { command: 'node' },
    });
  });

  it('decide nothing without the facts', () => {
    expect(upgradeOf('w1', {}, { nodes: unanswered('timed out') })).toMatchObject({
      error: { code: 'host/unreadable', reason: 'timed out' },
    });
    expect(upgradeOf('w1', {}, { nodes: nodes({ w1: null }) })).toMatchObject({ error: { code: 'node/deleted' } });
    expect(pendingRestarts({ api_ready: true, components: components({ manifest: 'absent' }) }, false)).toMatchObject({
      error: { code: 'manifest/invalid' },
    });
  });
});

describe('a node that is not what the inventory says', () => {
  it.each([
    ['w1', 'add-worker.yml'],
    ['cp2', 'add-control-plane.yml'],
  ])('has one finding if its join has not finished: %s', async (host, playbook) => {
    expect(
      await found({
        api: { nodes: nodes({ [host]: null }) },
        states: { [host]: { joined: false, unfinished: 'join' } },
      }),
    ).toEqual([starting(`due ${host} ${playbook}: "kubeadm join" has begun`)]);
  });

  it('is broken if the inventory states another name', async () => {
    expect(await found({ groups: 'named: {hosts: {w1: {node_name: other}}}' })).toEqual([
      starting('broken w1 -: it claims the Node "w1"'),
    ]);
  });

  it('has drifted if its Node has another address than node_address, but not if only SSH uses another', async () => {
    const moved = { nodes: nodes({ w1: { addresses: ['10.0.2.15'] } }) };
    expect(await found({ api: moved })).toEqual([]);
    expect(await found({ api: moved, groups: 'named: {hosts: {w1: {node_address: 192.0.2.11}}}' })).toEqual([
      starting('drift w1 -: its Node has the address 10.0.2.15, and the inventory says 192.0.2.11'),
    ]);
  });
});
