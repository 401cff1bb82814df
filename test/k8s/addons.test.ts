import { execFileSync } from 'node:child_process';
import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { stringify } from 'yaml';
import { hashOf } from '../../src/host/content.ts';
import { put } from '../../src/lab/files.ts';
import { must } from '../../src/lab/run.ts';
import { helmArchive, serveCharts } from '../rig/charts.ts';
import type { Cluster } from '../rig/cluster.ts';
import type { Hosts } from '../rig/inventory-of.ts';
import { labGone, noKubernetesReason } from '../rig/lab.ts';
import { skipFor } from '../rig/selection.ts';
import { claim, deployment, gadget, gadgets, manifestOf, upgradeHook, writeChart } from './addon-charts.ts';
import { labWith } from './new-cluster.ts';
import { kubectl } from './objects.ts';
import { exits, labName, logFile, projectFolder, runHlb } from './operator.ts';
import { versions } from './story.ts';

// The life of three add-ons on a real cluster of one node, with the commands that an operator types. Each test continues the last.

const hosts: Hosts = { control: ['cp1'], workers: [] };
const password = 'mZ3-correct-horse-Qx8';
const clean = /^No pending changes\.\n(warning: |$)/;

describe('add-ons on real Kubernetes', skipFor(noKubernetesReason()), () => {
  let cluster: Cluster;
  let server: Awaited<ReturnType<typeof serveCharts>>;
  let common: object;
  const served = join(projectFolder, 'served');

  const secret = {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: 'shop' },
    stringData: { password: '{{ .Values.password }}' },
  };
  const env = [{ name: 'GREETING', value: '{{ .Values.greeting }}' }];
  const shop = (container: object = {}, ...more: readonly object[]) =>
    writeChart(projectFolder, 'shop', {
      templates: [deployment('shop', { env, ...container }), secret, claim('data'), ...more],
    });

  const entries = {
    shop: { chart: 'charts/shop', after: ['stock'], values: { greeting: 'hello', password: '{{ shop_password }}' } },
    stock: { manifest: 'stock/', after: ['operator'] },
    operator: { chart: 'operator', version: '1.0.0', repository: '' },
  };
  const write = (addons: object = entries, more: object = {}) =>
    put(projectFolder, 'group_vars/all/kubernetes.yml', stringify({ ...common, addons, ...more }));
  const get = (words: string) => kubectl(cluster, 'cp1', `get ${words}`);
  const uids = () =>
    get("deployment/shop pvc/data secret/shop --namespace=shop '--output=jsonpath={.items[*].metadata.uid}'");

  async function applies(words = ''): Promise<void> {
    expect(await exits(0, `apply ${words}`.trim())).toMatch(/\nNo pending changes\.\n(warning: |$)/);
  }

  beforeAll(async () => {
    cluster = await labWith([hosts]).newHosts(hosts, versions.older);
    const { helm, archive } = await helmArchive(4);
    const parts = { crds: [gadgets('stock')], templates: [deployment('operator')] };
    for (const more of [{ kubeVersion: '<1.34.0-0' }, { version: '1.1.0' }])
      await must(
        helm,
        ['package', writeChart(projectFolder, 'operator', { ...parts, ...more }), '--destination', served],
        { cwd: projectFolder },
      );
    await must(helm, ['repo', 'index', served]);
    symlinkSync(archive, join(served, 'helm.tar.gz'));
    server = await serveCharts(cluster.address('cp1').replace(/\d+$/, '1'), served, 'operator-1.0.0.tgz');
    entries.operator.repository = `http://${server.endpoint}`;
    common = {
      pods_on_control_planes: true,
      helm_archive: { url: `http://${server.endpoint}/helm.tar.gz`, sha256: hashOf('sha256', readFileSync(archive)) },
      dns_upstreams: ['198.18.0.53'],
    };
    put(projectFolder, '.password', 'secret\n', 0o600);
    put(
      projectFolder,
      'hlb.yml',
      `${readFileSync(join(projectFolder, 'hlb.yml'), 'utf8')}\nvault_password_file: .password\n`,
    );
    put(projectFolder, 'group_vars/all/vault.yml', `shop_password: ${password}\n`);
    expect(await runHlb(['vault', 'encrypt', 'group_vars/all/vault.yml'])).toMatchObject({ code: 0 });
    put(projectFolder, 'stock/gadget.yaml', manifestOf(gadget('stock', 'first')));
    shop();
    write();
  }, 900_000);

  afterAll(async () => {
    server.close();
    if (process.env['HLB_KEEP_LAB'] === undefined) await labGone(labName);
  });

  it('come with the cluster in one "hlb apply", in their order', async () => {
    await applies();
    const status = await exits(0, 'status');
    expect(status).toMatch(/operator +1\.0\.0 +ready\n.*stock +- +ready\n.*shop +1\.0\.0 +ready\n/);
    expect(await cluster.ok('cp1', 'helm --kubeconfig=/etc/kubernetes/admin.conf list --all-namespaces --short')).toBe(
      'operator\nshop\n',
    );
    expect(await get('configmap/coredns --namespace=kube-system --output=yaml')).toContain('forward . 198.18.0.53');
  });

  it('get a changed value and new settings of DNS, and show the objects first', async () => {
    entries.shop.values.greeting = 'welcome';
    common = { ...common, dns_replicas: 1, dns_stub_domains: { 'corp.example.org': ['198.18.0.54'] } };
    write();
    expect(await exits(10, 'plan --diff --exit-code')).toMatch(
      /shop greeting: hello -> welcome.*- +value: hello\n.*\+ +value: welcome/s,
    );
    await applies('--diff --verbose');
    expect(await kubectl(cluster, 'cp1', "exec deployment/shop --namespace=shop -- sh -c 'echo $GREETING'")).toBe(
      'welcome\n',
    );
    expect(
      await get("deployment/coredns --namespace=kube-system '--output=jsonpath={.status.availableReplicas}'"),
    ).toBe('1');
  });

  it('keep a value of the vault out of logs, ConfigMaps and the files of both machines', async () => {
    expect(await get("secret/shop --namespace=shop '--output=jsonpath={.data.password}'")).toBe(btoa(password));
    const found = `grep -rlF -e ${password} -e ${btoa(password)}`;
    expect(execFileSync('sh', ['-c', `${found} ${logFile} ${projectFolder}; true`], { encoding: 'utf8' })).toBe('');
    expect(
      await cluster.ok('cp1', `${found} /tmp /var/tmp /var/log /var/lib/hlb /root /home /run/hlb* 2>/dev/null; true`),
    ).toBe('');
    expect(await get('configmaps --all-namespaces --output=yaml')).not.toContain(password);
  });

  it('get a deleted Deployment back', async () => {
    await kubectl(cluster, 'cp1', 'delete deployment/operator --namespace=operator');
    expect(await exits(10, 'plan --exit-code')).toContain('operator has lost Deployment operator/operator');
    await applies();
    expect(await get("deployment/operator --namespace=operator '--output=jsonpath={.status.availableReplicas}'")).toBe(
      '1',
    );
  });

  it('name the pod after a timeout, and lose nothing', async () => {
    const before = await uids();
    shop({ command: ['sh', '-c', 'exit 7'], readinessProbe: { exec: { command: ['true'] } } });
    write({ ...entries, shop: { ...entries.shop, timeout: 15 } });
    expect(await exits(2, 'play addons.yml')).toMatch(
      /shop is not ready after \d+ s: Deployment shop\/shop .*pod shop-\S+: container shop:.*exit code 7/s,
    );
    expect(await uids()).toBe(before);
  });

  it('go on after hlb and Helm were killed in an upgrade, and lose nothing', async () => {
    const before = await uids();
    shop({}, upgradeHook('sleep 600'));
    write();
    const killed = await runHlb(['play', 'addons.yml', '--yes', '--view', 'lines', '--verbose'], (line) =>
      line.includes('helm upgrade shop') ? 1000 : undefined,
    );
    expect(killed.code).toBeNull();
    await vi.waitFor(() => get('job/migrate --namespace=shop'), { timeout: 120_000, interval: 1000 });
    expect(await cluster.ok('cp1', 'ps -e -ww -o args')).not.toContain(password);
    await cluster.ok('cp1', 'kill -9 $(pidof helm)');
    expect(await exits(0, 'plan')).toContain('the release shop is pending-upgrade');
    shop({}, upgradeHook('true'));
    await applies();
    expect(await uids()).toBe(before);
  });

  it('stop an upgrade of Kubernetes that a chart excludes, and stay as they are in one that it accepts', async () => {
    const upgrade = `upgrade ${versions.newer} --allow api/downtime --allow drain/downtime`;
    expect(await exits(3, `${upgrade} --dry-run`)).toMatch(
      /release operator\/operator \(operator 1\.0\.0\) accepts only\s+Kubernetes <1\.34/,
    );
    entries.operator.version = '1.1.0';
    write();
    await exits(0, 'play addons.yml');
    await exits(0, upgrade);
    await vi.waitFor(async () => expect(await exits(0, 'plan --exit-code')).toMatch(clean), { timeout: 180_000 });
    expect(await get('configmap/coredns --namespace=kube-system --output=yaml')).toContain('corp.example.org:53');
  });

  it('stay without their entry, until the operator uninstalls them', async () => {
    const before = await uids();
    const { shop: _, ...others } = entries;
    write(others);
    expect(await exits(0, 'apply')).toContain('hlb addon uninstall shop');
    expect(await exits(3, 'addon uninstall shop')).toContain('PersistentVolumeClaim shop/data');
    expect(await uids()).toBe(before);
    await exits(0, 'addon uninstall shop --allow addon/data-loss:shop');
    expect(await get('deployments,pvc --namespace=shop --output=name')).toBe('');
    expect(await exits(0, 'plan')).toMatch(clean);
  });
});
