import { mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { hashOf } from '../../../src/host/content.ts';
import { must } from '../../../src/lab/run.ts';
import { helmArchive, serveCharts } from '../../rig/charts.ts';
import { ranHlb } from '../../rig/hlb.ts';
import { labFor, noKubernetesReason, type TestLab } from '../../rig/lab.ts';
import { skipFor } from '../../rig/selection.ts';
import { play, playShipped } from '../../rig/shipped.ts';
import { unchanged } from '../../rig/unchanged.ts';

/** The images of real plugins are not in the lab, so the charts are those of the folder beside this file. */

const reason = noKubernetesReason();

const own = join(import.meta.dirname, 'plugins');

describe('charts and objects on a real cluster', skipFor(reason), () => {
  let lab: TestLab;
  let folder: string;
  let server: Awaited<ReturnType<typeof serveCharts>>;

  beforeAll(async () => {
    lab = await labFor('plugins', { fresh: true, shape: { controlPlanes: 1, workers: 0 }, k8sVersions: ['1.34.3'] });
    folder = mkdtempSync(join(tmpdir(), 'hlb-charts-'));
    const { helm } = await helmArchive(4);
    for (const major of [3, 4]) symlinkSync((await helmArchive(major)).archive, join(folder, `helm${major}.tar.gz`));
    await must(helm, ['package', join(own, 'flannel'), join(own, 'shop'), '--destination', folder]);
    await must(helm, ['repo', 'index', folder]);
    server = await serveCharts(lab.hosts[0]?.address.replace(/\d+$/, '1') ?? '', folder, 'shop-1.0.0.tgz');
  }, 600_000);

  afterAll(async () => {
    server.close();
    rmSync(folder, { recursive: true });
    await lab.down();
  }, 120_000);

  const settings = (more: object = {}): readonly string[] => [
    '-e',
    JSON.stringify({
      network_plugin: 'flannel',
      network_plugin_repository: `http://${server.endpoint}`,
      helm_archive: {
        url: `http://${server.endpoint}/helm4.tar.gz`,
        sha256: hashOf('sha256', readFileSync(join(folder, 'helm4.tar.gz'))),
      },
      ...more,
    }),
  ];
  const bootstrap = (more?: object) => playShipped('bootstrap.yml', lab.inventory, ...settings(more));
  const planned = async (more?: object): Promise<string> =>
    (await ranHlb(['plan', '-i', lab.inventory, ...settings(more)])).stdout.replaceAll(/\s+/g, ' ');
  const onNode = async (script: string): Promise<string> => {
    const ran = await lab.sh('cp1', `export KUBECONFIG=/etc/kubernetes/admin.conf; ${script}`);
    expect(ran.code, ran.stderr).toBe(0);
    return ran.stdout;
  };
  /** The plays send hashes as passwords, so that no quoted line of a play contains them. */
  const expectNoPassword = (text: string): void => {
    expect(text).toContain('password: (hidden, changed)');
    for (const password of ['one', 'two'].map((word) => hashOf('md5', word).toUpperCase())) {
      expect(text).not.toContain(password);
      expect(text).not.toContain(btoa(password));
    }
  };

  it('refuses a plugin that cannot work, before it connects', async () => {
    const refused = await unchanged(lab, () => bootstrap({ kube_proxy: false }));
    expect(refused).toMatchObject({ code: 5, text: expect.stringContaining('flannel needs kube-proxy') });
  });

  it('gives a new cluster helm and the chart, with the range of its pods', async () => {
    const first = await bootstrap();
    expect(first.code, first.text).toBe(0);
    expect(await onNode('cat /etc/cni/net.d/10-flannel.conflist')).toMatch(/"subnet": "198\.19\./);
    expect(await onNode('kubectl get node cp1 -o yaml')).toContain(`node-public-ip: ${lab.hosts[0]?.address}`);
    expect(await planned()).toContain('No pending changes');
  });

  it('creates, changes, waits for and deletes objects', async () => {
    const ran = await play(join(own, 'k8s.yml'), lab.inventory, ['--diff']);
    expect(ran.code, ran.text).toBe(0);
    expectNoPassword(ran.text);
  });

  it.each([4, 3])('installs, upgrades, rolls back and removes releases with helm %i', async (major) => {
    const url = `http://${server.endpoint}/helm${major}.tar.gz`;
    await onNode(`mkdir -p /opt/helm${major} && curl -fsS ${url} | tar -xz --strip-components=1 -C /opt/helm${major}`);
    await onNode('rm -rf /root/.config/helm');
    const given = JSON.stringify({ major, server: server.endpoint });
    const ran = await play(join(own, 'helm.yml'), lab.inventory, ['--diff', '-e', given]);
    expect(ran.code, ran.text).toBe(0);
    expectNoPassword(ran.text);
  });

  it('never installs a second plugin', async () => {
    const refused = await unchanged(lab, () => bootstrap({ network_plugin: 'cilium' }));
    expect(refused.code).not.toBe(0);
    expect(refused.text).toContain('kube-flannel/kube-flannel-ds');
  });

  it('lists a changed value, applies it, and then protects a hand edit', async () => {
    const changed = { network_plugin_values: { mtu: 1400 } };
    expect(await planned({ ...changed, network_plugin_version: 'v0.29.0' })).toMatch(
      /flannel version: v0.28.9 -> v0.29.0.*flannel mtu: unset -> 1400/,
    );
    const applied = await bootstrap({ ...changed, network_proof_image: '' });
    expect(applied.code, applied.text).toBe(0);
    expect(await onNode('cat /etc/cni/net.d/10-flannel.conflist')).toContain('"mtu": 1400');
    await onNode(
      `helm -n kube-flannel upgrade flannel flannel --repo http://${server.endpoint} --reuse-values --set debug=true`,
    );
    const refused = await unchanged(lab, () => bootstrap(changed));
    expect(refused.code).not.toBe(0);
    expect(refused.text).toContain('flannel debug is true in the cluster');
  });
});
