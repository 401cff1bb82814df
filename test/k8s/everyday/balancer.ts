import { expect } from 'vitest';
import { measure } from '../../clients/cluster.ts';
import type { Cluster } from '../../rig/cluster.ts';
import { expectNoLoss, linesOf } from '../losses.ts';
import { exits, io, log, set } from '../operator.ts';

const config = '/etc/kubernetes/haproxy/haproxy.cfg';
const changed = { lb_idle_timeout: '4h', lb_connect_timeout: '3s', lb_metrics_port: 8405 };

/** The limit of open files of a container is far below what this needs. */
async function refusesWhatHaproxyRefuses(cluster: Cluster): Promise<void> {
  const served = () => cluster.ok('cp1', 'curl -sS http://127.0.0.1:16444/hlb-config');
  const before = await served();
  const said = await exits(2, 'play update-backends.yml -e lb_max_connections=1000000');
  expect(said).toContain('Cannot raise FD limit');
  expect(said).not.toContain('timed out');
  expect(await served()).toBe(before);
}

async function keepsHandEdits(cluster: Cluster): Promise<void> {
  await cluster.ok('w1', `sed -i 's/timeout client 4h/timeout client 9h/' ${config}`);
  set({ lb_idle_timeout: undefined, lb_connect_timeout: undefined, lb_metrics_port: undefined });
  const plan = await exits(3, 'plan --diff');
  expect(plan).toContain('haproxy lb_idle_timeout: 4h -> 24h on 3 control planes and 1 worker; reloads haproxy');
  expect(plan).toContain('+  timeout connect 2s');
  expect(plan).toContain(`w1: ${config}:15 was changed by hand: timeout client 9h`);
  expect(plan).toContain('lb_idle_timeout: 9h');
  expect(await exits(3, 'play update-backends.yml')).toContain('would erase hand edits');
  expect(await cluster.ok('w1', `cat ${config}`)).toContain('timeout client 9h');
  await exits(0, 'play update-backends.yml --allow drift/balancer');
  expect(await cluster.ok('w1', `cat ${config}`)).toContain('timeout client 24h');
}

export default async function (cluster: Cluster): Promise<void> {
  set(changed);
  const measurement = await measure(cluster.lab, { hosts: ['cp1', 'w1'] }, io, async () => {
    await exits(0, 'apply');
    await refusesWhatHaproxyRefuses(cluster);
  });
  for (const line of linesOf(measurement)) log(line);
  expectNoLoss(measurement);
  for (const host of ['cp1', 'cp2', 'cp3', 'w1']) {
    expect(await cluster.ok(host, `cat ${config}`)).toContain('timeout client 4h');
    const metrics = await cluster.ok('w1', `curl -sS http://${cluster.address(host)}:8405/metrics`);
    expect(metrics).toContain('haproxy_backend_active_servers{proxy="apiservers"} 3');
  }
  await keepsHandEdits(cluster);
}
