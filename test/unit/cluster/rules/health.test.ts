import { describe, expect, it } from 'vitest';
import { isReturning } from '../../../../src/cluster/operations/gate.ts';
import { answered, type NodeHealth, unanswered, unaskedCluster } from '../../../../src/cluster/model/snapshot.ts';
import { type Case, down, everywhere, found, having, judged, starting } from './judged.ts';
import { certificates, components, etcd, fresh, nodes } from './states.ts';

const mebibyte = 2 ** 20;
const storage = (size: number, used: number, hasAlarm = false) =>
  answered({
    quota: 2048 * mebibyte,
    revision: 9,
    no_space: hasAlarm,
    clusters: 1,
    members: [{ address: '192.0.2.1', size: size * mebibyte, used: used * mebibyte }],
  });

const now = 1_000_000;
const leaders = (secondsAgo: number) =>
  answered({ now, leases: [{ name: 'kube-scheduler', renewed_at: now - secondsAgo * 1000, seconds: 15 }] });
const silentDns = { dns: { server: '10.96.0.10', answers: false } };
const notReady = (message: string, silent = false) => ({ ready: false, problem: { message, silent } });
const noNetwork = notReady('container runtime network not ready: NetworkReady=false reason:NetworkPluginNotReady');

describe('a host with a fault and all that follows from it', () => {
  const effects: readonly (readonly [Partial<NodeHealth>, string])[] = [
    [{ full_disk: { path: '/var', free_mb: 0 } }, '-: its disk is full: /var has 0 MB free'],
    [{ containerd_stopped: true }, 'repair-nodes.yml: its containerd does not run'],
    [{ kubelet_expired: '2026-01-02' }, 'repair-nodes.yml: the certificate of its kubelet has expired on 2026-01-02'],
    [{}, 'repair-nodes.yml: its kubelet does not run'],
  ];
  it.each(effects.map(([, text], at) => [text, at] as const))('has one finding: %s', async (text, at) => {
    const health = Object.assign({ balancer_stopped: true, ...silentDns }, ...effects.slice(at).map(([one]) => one));
    const cp1 = { ...down, kubelet_healthy: false, components: unanswered('no crictl'), ...having(health) };
    const api = { nodes: nodes({ cp1: notReady('', true) }), etcd: etcd([1, 2, 3], [1]), leaders: leaders(600) };
    expect(await found({ states: { cp1 }, api })).toEqual([starting(`broken cp1 ${text}`)]);
  });

  it('is not blamed on the other hosts if the API was asked through its dead balancer', async () => {
    const one = { states: { cp1: having({ balancer_stopped: true }) }, api: { nodes: unanswered('refused') } };
    expect(await found(one)).toEqual(['broken cp1 repair-nodes.yml: its balancer does not run']);
    expect((await judged(one)).repairs).toEqual({ cp1: ['balancer'] });
  });

  it('is not blamed on the other hosts if a balancer has sent one question to its expired API server', async () => {
    const one = { states: { cp1: { ...down, certificates: certificates(-1) } }, api: { version: unanswered('x509') } };
    expect(await found(one)).toEqual([starting('broken cp1 renew-certificates.yml')]);
  });

  it('has no dead balancer because the inventory names another port', async () => {
    const states = everywhere(() => having({ balancer_stopped: true }));
    expect(await found({ vars: { lb_port: 17_443 }, states })).not.toContainEqual(starting('broken'));
  });

  it.each<readonly [Partial<NodeHealth>, string]>([
    [{ damaged_manifests: ['kube-apiserver'] }, 'repair-nodes.yml: .*kube-apiserver.yaml is not the YAML of a pod'],
    [{ crashes: { 'kube-apiserver': 'Error: unknown flag: --x' } }, 'repair-nodes.yml: kube-apiserver rejects a flag'],
    [{ damaged_manifests: ['etcd'] }, 'remove-control-plane.yml: .*etcd.yaml is not the YAML of a pod'],
    [{ crashes: { etcd: 'discovery failed: walpb: crc mismatch' } }, 'remove-control-plane.yml: the data of its etcd'],
    [{ crashes: { etcd: 'cannot fetch cluster info from peer urls' } }, 'remove-control-plane.yml: the data of its'],
    [{ crashes: { etcd: 'failed to open WAL: permission denied' } }, '-: .*permission denied.*hlb has no repair'],
    [
      { crashes: { etcd: 'bind: address already in use' } },
      '-: .*etcd has ended with: bind.*no repair.*kubelet starts etcd again',
    ],
    [{ crashes: { 'kube-apiserver': 'open audit.yaml: no such file' } }, '-: .*audit.yaml.*hlb has no repair'],
    [{ crashes: { 'kube-apiserver': 'context deadline exceeded' } }, 'restart-control-plane.yml: .*deadline'],
    [{ crashes: { etcd: 'write db: no space left on device' } }, 'restart-control-plane.yml: .*no space left'],
    [{ etcd_problem: 'Connection refused' }, 'restart-control-plane.yml: .*its etcd does not serve: Connection'],
    [{ etcd_problem: '{"health":"false","reason":"ALARM CORRUPT"}' }, '-: etcd has the alarm CORRUPT'],
  ])('says why its API server is down: %o', async (health, text) => {
    expect(await found({ states: { cp1: { ...down, ...having(health) } } })).toEqual([starting(`broken cp1 ${text}`)]);
  });

  it('says that a component does not run, and not that a certificate has changed', async () => {
    expect(await found({ states: { cp1: { components: components({ started_at: null }) } } })).toEqual([
      'due cp1 restart-control-plane.yml: kube-apiserver does not run',
    ]);
  });

  it('names the control plane of another cluster', async () => {
    expect(await found({ states: { cp1: { ca: ['bb'] } } })).toEqual([starting('broken cp1 -: it belongs to another')]);
  });

  it('does not advise the removal of a dead control plane that has been removed', async () => {
    const api = { etcd: etcd([2, 3]), nodes: nodes({ cp1: null }) };
    expect(await found({ states: { cp1: 'unreachable' }, api })).toEqual([
      starting('broken cp1 -: .* take it out of the inventory'),
    ]);
  });
});

describe('without a ready API server', () => {
  const waiting = { ...down, endpoint_answers: false, ...having({ etcd_problem: 'RAFT NO LEADER' }) };
  const without = (states: Case['states']): Case => ({
    api: unaskedCluster,
    states: { cp3: waiting, w1: { endpoint_answers: false }, ...states },
  });

  it('names the lost quorum, and advises no removal, which would be refused', async () => {
    expect(await found(without({ cp1: 'unreachable', cp2: 'unreachable' }))).toEqual([
      'broken cp1 -: it cannot be reached: no route',
      'broken cp2 -: it cannot be reached: no route',
      starting('broken cp3 \\S+: etcd has lost its quorum: it needs 2 of 3 members, and only cp3'),
    ]);
    expect((await judged(without({ cp1: 'unreachable', cp2: 'unreachable' }))).findings.at(-1)).toMatchObject({
      playbook: 'recover-quorum.yml',
      allow: 'host/lost=cp1,cp2',
    });
  });

  it('counts a reinstalled machine and damaged data as lost, and lets no host join', async () => {
    const cp2 = { ...waiting, ...having({ crashes: { etcd: 'panic: assertion failed' } }) };
    expect(await found(without({ cp1: fresh('cp1'), cp2 }))).toEqual([
      starting('broken cp2 -: the data of its etcd is damaged'),
      starting('broken cp3 \\S+: etcd has lost its quorum'),
    ]);
  });

  it('takes the cluster for down, unless a control plane that hlb cannot reach may serve', async () => {
    const isDown = async (states: Case['states']) => (await judged(without({ cp2: waiting, ...states }))).is_down;
    expect(await isDown({ cp1: waiting, w1: { endpoint_answers: true } })).toBe(true);
    expect(await isDown({ cp1: 'unreachable' })).toBe(true);
    expect(await isDown({ cp1: 'unreachable', w1: { endpoint_answers: true } })).toBe(false);
  });

  it('an operation then waits for DNS, which it does not after a run on a working cluster', async () => {
    const outage = await judged(without({ cp1: waiting, cp2: waiting }));
    const { findings } = await judged({ states: everywhere(() => having(silentDns)) });
    expect(isReturning(outage, findings)).toBe(true);
    expect(isReturning(outage, [])).toBe(false);
    expect(isReturning(await judged({}), findings)).toBe(false);
  });

  it('advises the recovery again if it has stopped the survivor, and has then failed', async () => {
    const damaged = { ...waiting, ...having({ crashes: { etcd: 'panic: assertion failed' } }) };
    const stopped = components({ name: 'etcd', manifest: 'stopped', started_at: null });
    const cp3 = { ...down, endpoint_answers: false, control_plane: false, components: stopped };
    const { findings } = await judged(without({ cp1: damaged, cp2: damaged, cp3 }));
    expect(findings.at(-1)).toMatchObject({ host: 'cp3', playbook: 'recover-quorum.yml' });
  });

  it.each<readonly [NonNullable<Case['project']>, object]>([
    [{ backup: 'a.db' }, { playbook: 'etcd-restore.yml', vars: { snapshot: 'a.db' }, allow: 'backup/unverified' }],
    [
      { backup: 'a.age', hasIdentity: true },
      { playbook: 'etcd-restore.yml', vars: { snapshot: 'a.age' } },
    ],
    [{ backup: 'a.age' }, { advice: expect.stringContaining('hlb restore a.age --identity FILE') }],
    [{}, { advice: expect.stringContaining('hlb restore FILE') }],
  ])('advises the restore that %j permits if all data is damaged', async (project, remedy) => {
    const damaged = { ...waiting, ...having({ crashes: { etcd: 'panic: assertion failed' } }) };
    const { findings } = await judged({ ...without({ cp1: damaged, cp2: damaged, cp3: damaged }), project });
    const rest = {
      host: 'cp3',
      kind: 'broken',
      code: 'etcd/no-quorum',
      reason: starting('no member of etcd has data'),
    };
    expect(findings.at(-1)).toEqual({ ...rest, ...remedy });
  });

  it('names only the repair that brings the quorum back', async () => {
    expect(await found(without({ cp1: 'unreachable', cp2: { ...waiting, kubelet_healthy: false } }))).toEqual([
      starting('broken cp1 -: it cannot be reached'),
      starting('broken cp2 repair-nodes.yml: its kubelet does not run'),
    ]);
  });

  it('believes a member that serves, although the inventory has two more', async () => {
    const states = { cp1: fresh('cp1'), cp2: fresh('cp2'), cp3: { ...down, ...having({}) } };
    expect(await found(without(states))).toContainEqual(starting('broken cp3 restart-control-plane.yml'));
  });

  it('renews the certificates of all control planes', async () => {
    const expired = { ...waiting, certificates: certificates(-1) };
    const { findings } = await judged(without({ cp1: expired, cp2: expired, cp3: expired }));
    expect(findings.map(({ playbook }) => playbook)).toEqual(Array(3).fill('renew-certificates.yml'));
  });

  it('makes no new cluster beside the workers of a lost one', async () => {
    expect(await found(without({ cp1: fresh('cp1'), cp2: fresh('cp2'), cp3: fresh('cp3') }))).toEqual(
      ['cp1', 'cp2', 'cp3'].map((name) => starting(`broken ${name} restore-cluster.yml: all control planes are lost`)),
    );
  });

  it('advises to bring silent control planes back before a restore', async () => {
    expect(await found(without({ cp1: fresh('cp1'), cp2: 'unreachable', cp3: 'unreachable' }))).toContainEqual(
      starting('broken cp1 restore-cluster.yml: no control plane with the data of etcd answers. Bring them back'),
    );
  });

  it('advises neither a restore nor a new cluster while the workers use a control plane outside the inventory', async () => {
    expect(await found(without({ cp1: fresh('cp1'), cp2: fresh('cp2'), cp3: fresh('cp3'), w1: {} }))).toEqual(
      Array(3).fill(starting('broken cp. -: the workers use a control plane that the inventory lacks')),
    );
  });

  it('lists only the unfinished restore, also when the API is back', async () => {
    const states = { cp1: { restoring: { id: 'a', file: 'b.tar.gz.age' } }, cp2: fresh('cp2') };
    expect(await found({ states })).toEqual([
      starting('broken cp1 restore-cluster.yml: .* b.tar.gz.age has not finished'),
    ]);
  });

  it('advises no restore while a worker reaches the API', async () => {
    const states = { cp1: 'unreachable', cp2: 'unreachable', cp3: 'unreachable', w1: {} } as const;
    expect(await found(without(states))).toEqual(Array(3).fill(starting('broken cp. -: it cannot be reached')));
  });
});

describe('etcd', () => {
  it('with the alarm NOSPACE is the one finding, whatever has stopped because of it', async () => {
    const states = everywhere(() => ({ components: components({ started_at: null }), ...having(silentDns) }));
    const api = {
      storage: storage(2050, 300, true),
      etcd: etcd([1, 2, 3], [1, 2, 3]),
      nodes: nodes({ w1: notReady('', true) }),
      leaders: leaders(600),
    };
    expect(await found({ states, api })).toEqual([
      starting('broken cp1 defragment-etcd.yml: etcd has the alarm NOSPACE'),
    ]);
  });

  it.each<readonly [NonNullable<Case['states']>, string | undefined]>([
    [{}, undefined],
    [{ cp1: 'unreachable' }, 'api/downtime'],
    [{ cp1: down }, 'api/downtime'],
    [{ w1: having({ endpoint_silent: true }) }, 'api/downtime'],
  ])('with the alarm NOSPACE is defragmented without guards if they would refuse: %#', async (states, allow) => {
    const [first] = (await judged({ states, api: { storage: storage(2050, 300, true) } })).findings;
    expect([first?.playbook, first?.allow]).toEqual(['defragment-etcd.yml', allow]);
  });

  const leaderless = { ...down, ...having({ etcd_problem: 'RAFT NO LEADER' }) };
  it.each<readonly [string, Case]>([
    ['serve', { api: { etcd: etcd([1]) } }],
    ['wait for a quorum', { states: { cp2: 'unreachable', cp3: leaderless }, api: { etcd: etcd([1]) } }],
    ['are down', { states: { cp2: down, cp3: down }, api: { etcd: etcd([1]), version: unanswered('Forbidden') } }],
    ['are listed as members', { api: { storage: answered({ ...storage(9, 9).value, clusters: 2 }) } }],
  ])('that has split advises no removal of the other hosts, which %s', async (_, one) => {
    expect(await found(one)).toEqual([starting('broken cp1 recover-quorum.yml: .* more than one cluster of etcd')]);
  });

  it('has not split if kubelet restarts the member of a control plane whose removal was interrupted', async () => {
    const states = { cp3: { ...leaderless, control_plane: false } };
    expect(await found({ states, api: { etcd: etcd([1, 2]) } })).toEqual([
      starting('broken cp3 remove-control-plane.yml: its member has left etcd'),
    ]);
  });

  it.each([
    [150, 60, []],
    [400, 201, []],
    [400, 200, ['due cp1 defragment-etcd.yml: etcd is fragmented']],
    [1630, 1400, []],
    [1700, 1400, ['due cp1 defragment-etcd.yml: etcd is near its quota']],
    [1700, 1650, ['optional cp1 -: etcd uses 1650 MiB of its quota of 2048 MiB']],
  ])('of %i MiB that uses %i has %j', async (size, used, texts) => {
    expect(await found({ api: { storage: storage(size, used) } })).toEqual(texts.map(starting));
  });

  it('is not taken for healthy if it gives no answer', async () => {
    expect(await found({ api: { storage: unanswered('timed out') } })).toEqual([
      'broken cp1 -: the state of etcd cannot be read: timed out',
    ]);
  });

  it('that is external works without one member, and not without two', async () => {
    const vars = { kubeadm_config: { etcd: { external: { endpoints: ['https://192.0.2.50:2379'] } } } };
    expect(await found({ vars, api: { etcd: etcd([5, 6, 7], [5]) } })).toEqual([
      starting('optional cp1 -: the member cp5'),
    ]);
    expect(await found({ vars, api: { etcd: etcd([5, 6, 7], [5, 6]) } })).toEqual([
      starting('broken cp1 -: etcd has only 1 healthy of 3'),
    ]);
  });
});

describe('a Node that is not ready', () => {
  it.each([
    [{}, noNetwork, 'broken cp1 bootstrap.yml: .* no pod network'],
    [{ network_plugin: 'none' }, noNetwork, 'broken cp1 -: .* no pod network'],
    [
      { network_plugin: 'none', kubeadm_config: { dns: { disabled: true } } },
      noNetwork,
      'warning cp1 -: .* no pod network',
    ],
    [{}, notReady('PLEG is not healthy'), 'broken cp1 -: its Node is not ready: PLEG'],
    [{}, notReady('Kubelet stopped posting node status.', true), 'broken cp1 repair-nodes.yml'],
  ])('with %j and %j is %s', async (vars, cp1, text) => {
    expect(await found({ vars, api: { nodes: nodes({ cp1 }) } })).toEqual([starting(text)]);
  });

  it('is the cause of a DNS server that does not answer', async () => {
    const states = everywhere(() => having(silentDns));
    expect(await found({ states, api: { nodes: nodes({ w1: noNetwork }) } })).toEqual([starting('broken w1')]);
  });
});

describe('the address of kube-vip', () => {
  it('is broken on two control planes, and sound on one', async () => {
    const holder = having({ holds_vip: true });
    expect(await found({ states: { cp1: holder } })).toEqual([]);
    expect(await found({ states: { cp1: holder, cp3: holder } })).toEqual(
      Array(2).fill(starting('broken cp. .*the address of kube-vip is on cp1, cp3')),
    );
  });
});

describe('a rotation of the CA that has not ended', () => {
  it('is all that is due, and no setting is compared meanwhile', async () => {
    const states = everywhere(() => ({ rotates_ca: true, reboot_required: true }));
    expect(await found({ states })).toEqual(Array(4).fill(starting('due \\S+ rotate-ca.yml')));
    expect(await judged({ states })).toHaveProperty('working', {});
  });
});

describe('the services of the cluster', () => {
  it('have no leader after the time of a lease and an election', async () => {
    expect(await found({ api: { leaders: leaders(60) } })).toEqual([]);
    expect(await found({ api: { leaders: leaders(61) } })).toEqual([
      'broken cp1 restart-control-plane.yml: kube-scheduler has had no leader for 61 s',
    ]);
  });

  it('may have an old lease just after a start, and with a clock that is behind', async () => {
    const started = answered([
      { name: 'kube-scheduler', manifest: 'present' as const, started_at: now - 9000, files: [] },
    ]);
    expect(await found({ api: { leaders: leaders(600) }, states: { cp2: { components: started } } })).toEqual([]);
    expect(await found({ api: { leaders: leaders(70) }, states: { cp2: { clock_offset: -50 } } })).toEqual([]);
  });

  it('are broken if DNS answers no node, and warn of a single one', async () => {
    expect(await found({ states: everywhere(() => having(silentDns)) })).toEqual(
      Array(4).fill(starting('broken \\S+ -: the DNS server 10.96.0.10 does not resolve')),
    );
    expect(await found({ states: { cp1: having({}), w1: having(silentDns) } })).toEqual([starting('warning w1')]);
  });
});
