import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { machineCgroups } from '../../src/lab/cgroups.ts';
import { reinstall } from '../rig/cluster.ts';
import { type Ran, ranHlb } from '../rig/hlb.ts';
import { labFor, noLabReason, type TestLab } from '../rig/lab.ts';
import { losesNone } from '../rig/lose-none.ts';
import { detectionMs } from '../rig/losses.ts';
import { skipFor } from '../rig/selection.ts';
import { shipped } from '../rig/shipped.ts';
import { createRuns, idlePlaybooks, mostRoundTrips } from '../rig/simulation/runs.ts';

const reason = noLabReason();

/** Other values for settings, by what `bootstrap.yml` does with them. */
const refused = {
  lb_port: '17443',
  lb_placement: 'service',
  api_port: '7443',
  kubernetes_version: 'v1.35.1',
  // Not the one that the lab gives its hosts.
  cgroup_driver: machineCgroups().version === 1 ? 'systemd' : 'cgroupfs',
};
const refusedAlone = { lb_image: 'docker.io/library/haproxy:none' };
const fixed = {
  pod_subnet: '10.99.0.0/16',
  service_subnet: '10.98.0.0/16',
  kubeadm_config: '{networking: {dnsDomain: example.org}}',
};
const unread = {
  allow: '[host/unreachable=w9, api/unproven]',
  clock_seconds: '90',
  node_ips: '10.97.0.1',
  kube_proxy: 'false',
  kube_proxy_config: '{mode: nftables}',
  kubeadm_skip_phases: '[]',
  ignore_preflight_errors: '[Swap]',
  kubernetes_packages: 'true',
  vip_address: '198.18.255.250',
  vip_name: 'api.example',
  vip_interface: 'eth9',
  cluster_name: 'other',
  snapshots: '/nowhere',
  encryption_file: '/etc/kubernetes/other/config.yaml',
};
const given = (values: Readonly<Record<string, string>>): readonly string[] => [
  '-e',
  JSON.stringify(Object.fromEntries(Object.entries(values).map(([name, value]) => [name, parse(value)]))),
];

describe('bootstrap.yml on a running cluster', skipFor(reason), () => {
  let lab: TestLab;
  const play = (name: string, ...more: readonly string[]): Promise<Ran> =>
    ranHlb(['play', '--yes', shipped(name), '-i', lab.inventory, '--view', 'lines', ...more]);
  const ok = async (host: string, script: string): Promise<string> => {
    const { code, stdout, stderr } = await lab.sh(host, script);
    expect(code, `${host}: ${script}\n${stdout}\n${stderr}`).toBe(0);
    return stdout.trim();
  };

  beforeAll(async () => {
    lab = await labFor('running-cluster', { shape: { controlPlanes: 3, workers: 1 }, fresh: true });
    const made = await play('bootstrap.yml');
    expect(made.code, made.stdout + made.stderr).toBe(0);
    return () => lab.down();
  });

  it('leaves the other playbooks nothing to do, in at most 11n + 40 round trips, also on 60 simulated nodes', async () => {
    const dir = mkdtempSync(join(tmpdir(), 'hlb-simulation-'));
    onTestFinished(() => rmSync(dir, { recursive: true }));
    const runs = createRuns(lab.inventory, dir);
    for (const playbook of idlePlaybooks)
      expect((await runs.onLab([playbook], 4)).roundTrips, playbook).toBeLessThanOrEqual(mostRoundTrips(4));
    for (const playbook of ['configure.yml', 'due.yml', 'reboot-nodes.yml', 'upgrade.yml'])
      expect((await runs.simulated([playbook], 60)).roundTrips, playbook).toBeLessThanOrEqual(mostRoundTrips(60));
  });

  it('refuses or ignores each variable that it must not follow, and no client notices', async () => {
    await losesNone(lab, ['cp1', 'cp2', 'cp3', 'w1'], async () => {
      const all = await play('bootstrap.yml', ...given(refused));
      expect(all.code, all.stdout).toBe(3);
      for (const variable of Object.keys(refused)) expect(all.stdout + all.stderr).toContain(variable);
      const image = await play('bootstrap.yml', ...given(refusedAlone));
      expect(image.code, image.stdout).toBe(3);
      expect(image.stdout + image.stderr).toContain('migrate-balancers.yml');
      for (const playbook of ['bootstrap.yml', 'configure.yml']) {
        const { code, stdout, stderr } = await play(playbook, ...given(fixed));
        expect({ code, changed: /changed=[1-9]/.test(stdout) }, stdout).toEqual({ code: 3, changed: false });
        for (const field of ['podSubnet', 'serviceSubnet', 'dnsDomain'])
          expect(stdout + stderr).toContain(`networking.${field}`);
      }
      const ran = await play('bootstrap.yml', ...given(unread));
      expect(ran.code, ran.stdout + ran.stderr).toBe(0);
      expect(ran.stdout).not.toMatch(/changed=[1-9]/);
    });
  });

  it('joins the first control plane of the inventory to the running cluster after it was reinstalled', async () => {
    const ca = await ok('cp2', 'sha256sum < /etc/kubernetes/pki/ca.crt');
    await ok('cp1', reinstall);
    // Until then a dead server is believed up; that loss is the test's own.
    await new Promise((resolve) => setTimeout(resolve, detectionMs));
    await losesNone(lab, ['cp2', 'cp3', 'w1'], async () => {
      const ran = await play('bootstrap.yml');
      expect(ran.code, ran.stdout + ran.stderr).toBe(0);
    });
    expect(await ok('cp1', 'sha256sum < /etc/kubernetes/pki/ca.crt')).toBe(ca);
    const status = await ranHlb(['status', '-i', lab.inventory]);
    expect(status.stdout).toContain('3 of 3 voting members healthy');
    expect(status.code, status.stdout).toBe(0);
  });
});
