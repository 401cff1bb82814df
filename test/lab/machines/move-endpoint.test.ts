import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Cluster, clusterOn } from '../../rig/cluster.ts';
import { ranHlb, setupHlb } from '../../rig/hlb.ts';
import { labFor, noLabReason } from '../../rig/lab.ts';
import { skipFor } from '../../rig/selection.ts';
import { playShipped, shipped } from '../../rig/shipped.ts';
import { unchanged } from '../../rig/unchanged.ts';

const reason = noLabReason();

/** One cluster of test doubles goes through all placements. Each test starts where the one before has ended. */
describe('move-endpoint.yml', skipFor(reason), () => {
  const nodes = ['cp1', 'cp2', 'w1'];
  let cluster: Cluster;
  const given = (settings: object): readonly string[] => ['-e', JSON.stringify(settings)];
  const play = (name: string, settings: object, ...more: readonly string[]) =>
    playShipped(name, cluster.lab.inventory, ...given(settings), ...more);
  const planned = async (settings: object): Promise<string> =>
    (await ranHlb(['plan', '-i', cluster.lab.inventory, ...given(settings)])).stdout;
  const onNodes = (script: string) =>
    Promise.all(nodes.map(async (host) => (await cluster.run(host, script)).stdout.trim()));
  const endpoints = () => onNodes("cd /etc/kubernetes; grep -sho 'https://.*' admin.conf kubelet.conf | head -n 1");
  const apiServers = () => onNodes("crictl ps -q --name '^kube-apiserver$'");

  async function movesTo(settings: object, endpoint: string): Promise<void> {
    const before = await apiServers();
    expect(await planned(settings)).toContain('1. move-endpoint.yml');
    const moved = await play('move-endpoint.yml', settings);
    expect(moved.code, moved.text).toBe(0);
    expect(await endpoints()).toEqual(nodes.map(() => `https://${endpoint}`));
    expect((await cluster.kubectl('get configmap cluster-info -n kube-public -o json')).stdout).toContain(endpoint);
    expect(await apiServers()).toEqual(before);
    const plan = await planned(settings);
    expect(plan).toMatch(/No pending changes|pending, in this order/);
    expect(plan).not.toMatch(/^\d+\. (move-endpoint|restart-control-plane|update-backends)\.yml|[Bb]roken/m);
    expect(await play('move-endpoint.yml', settings)).toMatchObject({ code: 0, changed: 0 });
  }

  beforeAll(async () => {
    const shape = { controlPlanes: 2, workers: 1, balancers: 1 };
    cluster = clusterOn(await labFor('move-endpoint', { shape, fresh: true }));
    await cluster.quicken(0.2);
    const made = await play('bootstrap.yml', { lb_placement: 'static_pod' });
    expect(made.code, made.text).toBe(0);
  }, 600_000);

  afterAll(() => cluster.lab.down(), 120_000);

  const kubeVip = { lb_placement: 'kube_vip', vip_name: 'api.example.test' };
  const external = { lb_placement: 'external' };

  it('refuses to leave out a node, and changes nothing in check mode', async () => {
    const limited = await play('move-endpoint.yml', kubeVip, '--limit', 'control_plane');
    expect(limited).toMatchObject({ code: 3, changed: 0, text: expect.stringContaining('leave out the Nodes w1') });
    const checked = await unchanged(cluster.lab, () => play('move-endpoint.yml', kubeVip, '--check'));
    expect(checked.code, checked.text).toBe(0);
    expect(await planned({ lb_placement: 'static_pod' })).not.toContain('move-endpoint.yml');
  });

  it('keeps the balancers of the nodes while one is in use, and then removes them for kube-vip', async () => {
    // The client speaks TLS, because the balancer closes a connection that has sent nothing for 3 s.
    const client = 'socat -u OPENSSL:127.0.0.1:16443,verify=0,forever OPEN:/dev/null';
    // socat exits with 143 when it is stopped, so without --collect it would remain as a failed unit.
    await cluster.ok('w1', `systemd-run --quiet --collect --unit=user -p Restart=always ${client}`);
    const running = (await setupHlb()).start([
      'play',
      '--view=lines',
      '--yes',
      shipped('move-endpoint.yml'),
      '-i',
      cluster.lab.inventory,
      ...given(kubeVip),
    ]);
    await running.said('Look for connections to the old endpoint  retries on w1');
    expect(await onNodes('crictl ps -q --name haproxy | wc -l')).toEqual(['1', '1', '1']);
    running.child.kill('SIGKILL');
    await running.ended;
    await cluster.ok('w1', 'systemctl stop user');
    await movesTo(kubeVip, 'api.example.test:6443');
    expect(await onNodes('crictl ps -q --name haproxy; ls /etc/kubernetes/haproxy')).toEqual(['', '', '']);
  });

  it('moves to a balancer on a host of its own, and removes kube-vip with its address', async () => {
    await movesTo(external, `${cluster.address('lb1')}:16443`);
    expect(await onNodes('ip -o address | grep -F .250/; crictl ps -q --name kube-vip')).toEqual(['', '', '']);
    const removal = 'name api.example.test in the certificate apiserver: removed';
    expect(await planned(external)).not.toContain(removal);
    expect((await play('move-endpoint.yml', { ...external, drop_old_names: true })).code).toBe(0);
    expect(await planned(external)).toContain(removal);
  });

  it('moves to an endpoint of the operator, once that answers', async () => {
    const endpoint = `${cluster.address('lb1')}:8443`;
    const foreign = { lb_placement: 'none', control_plane_endpoint: endpoint };
    expect(await play('move-endpoint.yml', foreign)).toMatchObject({ code: 3, changed: 0 });
    await cluster.ok(
      'lb1',
      `systemd-run --quiet --unit=own socat TCP-LISTEN:8443,fork TCP:${cluster.address('cp1')}:6443`,
    );
    await movesTo(foreign, endpoint);
  });

  it('moves to services on the nodes although the old endpoint has failed', async () => {
    await cluster.ok('lb1', 'systemctl stop own');
    const moved = await play('move-endpoint.yml', { lb_placement: 'service' });
    expect(moved.code, moved.text).toBe(0);
    expect(await onNodes('systemctl is-active haproxy-apiserver-lb')).toEqual(['active', 'active', 'active']);
    expect(await endpoints()).toEqual(nodes.map(() => 'https://127.0.0.1:16443'));
  });

  it('removes the services for kube-vip', async () => {
    await movesTo(kubeVip, 'api.example.test:6443');
    expect(await onNodes('ss -Hltn sport = :16443; systemctl --failed --no-legend')).toEqual(['', '', '']);
  });
});
