import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { z } from 'zod';
import { type Cluster, clusterOn } from '../rig/cluster.ts';
import { bin } from '../rig/hlb.ts';
import { labFor, labGone, noKubernetesReason } from '../rig/lab.ts';
import { type Issuer, startIssuer } from '../rig/oidc-issuer.ts';
import { skipFor } from '../rig/selection.ts';
import { readPage } from '../unit/docs/pages.ts';
import { expectHardened } from './hardening.ts';

// Creates one cluster on real Kubernetes from all files of docs/guide/recipes.md, and checks the effect of each recipe.

const name = 'recipes';
const { fences } = readPage('docs/guide/recipes.md');
const reason = noKubernetesReason();

const Resources = z.object({ cpu: z.string(), memory: z.string() });
const NodeObject = z.object({ status: z.object({ capacity: Resources, allocatable: Resources }) });
const millicores = (text: string): number => Number.parseInt(text, 10) * (text.endsWith('m') ? 1 : 1000);

describe('the recipes of the guide', skipFor(reason), () => {
  const project = mkdtempSync(join(tmpdir(), 'hlb-recipes-'));
  let cluster: Cluster;
  let issuer: Issuer;

  /** Runs hlb in the project. Returns its output, and fails with it if hlb fails. */
  async function hlb(...args: readonly string[]): Promise<string> {
    const env = { PATH: process.env['PATH'], HOME: project, LANG: 'C.UTF-8' };
    const ran = await promisify(execFile)(process.execPath, [bin, ...args], { cwd: project, env }).catch(
      ({ stdout, stderr }: { stdout?: string; stderr?: string }) =>
        Promise.reject(new Error(`hlb ${args.join(' ')}\n${stdout}${stderr}`)),
    );
    return ran.stdout;
  }

  /** Two blocks of the page with the same path are one file with the fields of both. */
  function save(path: string, text: string): void {
    const file = join(project, path);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, existsSync(file) ? stringify({ ...parse(readFileSync(file, 'utf8')), ...parse(text) }) : text);
  }

  const withIssuer = (text: string): string =>
    text
      .replace('https://login.example.org', issuer.url)
      .replace(/\|\s+-----BEGIN CERTIFICATE-----.*-----END CERTIFICATE-----/s, JSON.stringify(issuer.certificate));

  const asAdmin = (script: string): Promise<string> =>
    cluster.ok('cp1', `export KUBECONFIG=/etc/kubernetes/admin.conf; ${script}`);

  async function runCommandOfPage(word: string): Promise<void> {
    const command = fences.find(({ language, text }) => language === 'sh' && text.includes(word));
    if (command === undefined) throw new Error(`The page has no command with "${word}"`);
    await asAdmin(command.text);
  }

  /** Requests a URL of the control plane from the worker. */
  async function get(scheme: string, port: number, path: string, token?: string) {
    const header = token === undefined ? '' : `-H 'Authorization: Bearer ${token.trim()}'`;
    const url = `${scheme}://${cluster.address('cp1')}:${port}${path}`;
    const body = await cluster.ok('w1', `curl -sSk -m 60 ${header} -w '%{http_code}' ${url}`);
    return { status: Number(body.slice(-3)), body };
  }
  const apiStatus = async (path: string, token?: string) => (await get('https', 6443, path, token)).status;

  beforeAll(async () => {
    const shape = { controlPlanes: 1, workers: 1 };
    cluster = clusterOn(await labFor(name, { shape, fresh: true, k8sVersions: ['1.34.3'] }));
    // This machine has the first address of the lab's network.
    issuer = await startIssuer(cluster.address('cp1').replace(/\d+$/, '1'));
    return issuer.stop;
  });
  afterAll(async () => {
    await labGone(name);
    rmSync(project, { recursive: true, force: true });
  });

  it('create a cluster together', async () => {
    const [cp1, w1] = [cluster.address('cp1'), cluster.address('w1')];
    await hlb('init', '.', '--control-plane', `cp1=${cp1}`, '--workers', `w1=${w1}`, '-u', 'ops');
    save('group_vars/all/lab.yml', readFileSync(cluster.lab.vars, 'utf8'));
    for (const { text, place } of fences.filter(({ language }) => language === 'yaml')) {
      const path = /^# (\S+)\n/.exec(text)?.[1];
      if (path === undefined) throw new Error(`Expected the path of a file as a comment at ${place}`);
      save(path, withIssuer(text));
    }
    await hlb('play', 'bootstrap.yml');
    expect((await asAdmin('kubectl get nodes')).match(/ Ready /g)).toHaveLength(2);
  });

  it('log who created a Secret, without its content and without health checks', async () => {
    await asAdmin('kubectl create secret generic audited --from-literal=word=audited');
    const log = '/var/log/kubernetes/audit/audit.log';
    const entry = async (): Promise<unknown> =>
      JSON.parse(await cluster.ok('cp1', `grep '"verb":"create".*"name":"audited"' ${log}`));
    await expect.poll(entry, { timeout: 30_000, interval: 1000 }).toMatchObject({
      level: 'Metadata',
      user: { username: 'kubernetes-admin' },
      objectRef: { resource: 'secrets' },
    });
    expect((await cluster.run('cp1', `grep -c '"requestURI":"/readyz"' ${log}`)).stdout).toBe('0\n');
  });

  it('accept a token of the OIDC issuer, with the rights of its group', async () => {
    const claims = { sub: '1', email: 'ada@example.org', groups: ['admins'] };
    const token = issuer.token({ ...claims, aud: 'kubernetes' });
    const nodes = () => get('https', 6443, '/api/v1/nodes', token);
    const patiently = { timeout: 60_000, interval: 1000 };
    await expect.poll(nodes, patiently).toEqual({ status: 403, body: expect.stringContaining('oidc:ada@example.org') });
    await runCommandOfPage('oidc:admins');
    await expect.poll(nodes, patiently).toMatchObject({ status: 200 });
    expect(await apiStatus('/api/v1/nodes', issuer.token({ ...claims, aud: 'another' }))).toBe(401);
  });

  it('serve the metrics of four components to another host', async () => {
    await asAdmin('kubectl create namespace monitoring && kubectl -n monitoring create serviceaccount prometheus');
    await runCommandOfPage('monitoring:prometheus');
    const token = await asAdmin('kubectl -n monitoring create token prometheus');
    expect((await get('https', 10257, '/metrics', token)).body).toMatch(/^node_collector_/m);
    expect((await get('https', 10259, '/metrics', token)).body).toMatch(/^scheduler_/m);
    expect((await get('http', 2381, '/metrics')).body).toMatch(/^etcd_server_has_leader 1/m);
    expect((await get('http', 10249, '/metrics')).body).toMatch(/^kubeproxy_/m);
    for (const port of [10257, 10259]) expect((await get('https', port, '/metrics')).status).toBe(403);
  });

  it('replace the reserve of the worker, and not that of the control plane', async () => {
    const reserved = async (node: string) => {
      const { capacity, allocatable } = NodeObject.parse(
        JSON.parse(await asAdmin(`kubectl get node ${node} -o json`)),
      ).status;
      return {
        millicores: millicores(capacity.cpu) - millicores(allocatable.cpu),
        mebibytes: (Number.parseInt(capacity.memory, 10) - Number.parseInt(allocatable.memory, 10)) / 1024,
      };
    };
    expect(await reserved('w1')).toEqual({ millicores: 300, mebibytes: 1268 });
    expect(await reserved('cp1')).toMatchObject({ millicores: 150 });
    expect(await asAdmin('kubectl get --raw /api/v1/nodes/w1/proxy/configz')).toContain('"nodefs.available":"10%"');
  });

  it('refuse anonymous requests, except health checks and cluster-info', async () => {
    expect(await apiStatus('/version')).toBe(401);
    for (const path of ['/readyz', '/livez', '/api/v1/namespaces/kube-public/configmaps/cluster-info'])
      expect(await apiStatus(path), path).toBe(200);
  });

  it('serve no profiles, not even to an administrator', async () => {
    await asAdmin(`kubectl create serviceaccount profiler &&
kubectl create clusterrolebinding profiler --clusterrole=cluster-admin --serviceaccount=default:profiler`);
    const token = await asAdmin('kubectl create token profiler');
    for (const port of [6443, 10257, 10259])
      expect((await get('https', port, '/debug/pprof/', token)).status, `port ${port}`).toBe(404);
    expect((await get('https', 10250, '/debug/pprof/', token)).body).toContain('profiling endpoint is disabled');
  });

  it('have the file modes and the short-lived tokens that the CIS benchmark requires', async () => {
    await expectHardened(cluster, { control: ['cp1'], workers: ['w1'] });
    expect(await cluster.ok('cp1', 'ps -eww -o args')).toContain('--service-account-extend-token-expiration=false');
    const files = 'find /etc/kubernetes/*.conf /etc/kubernetes/manifests/kube-* /etc/kubernetes/manifests/etcd.yaml';
    expect(await cluster.ok('cp1', `${files} /var/lib/etcd -prune -perm /077`)).toBe('');
  });

  it('keep the text of a Secret off the disk of etcd', async () => {
    await asAdmin('kubectl create secret generic stored --from-literal=word=word-of-a-secret');
    await asAdmin('kubectl create configmap stored --from-literal=word=word-of-a-configmap');
    const found = await cluster.ok('cp1', "grep -rahoE 'word-of-a-(secret|configmap)' /var/lib/etcd | sort -u");
    expect(found).toBe('word-of-a-configmap\n');
  });

  it('refuse a privileged pod, and read the log of another from a kubelet with a certificate of the cluster', async () => {
    const pod = '--image=docker.io/library/busybox:1.37 --restart=Never';
    const refused = await cluster.kubectl(`run privileged ${pod} --privileged -- true`);
    expect(refused.stderr).toContain('violates PodSecurity "baseline:latest"');
    await asAdmin(`kubectl run plain ${pod} -- echo hello`);
    await asAdmin('kubectl wait pod plain --for=jsonpath={.status.phase}=Succeeded --timeout=180s');
    expect(await asAdmin('kubectl logs plain')).toBe('hello\n');
    await cluster.ok('cp1', `curl -sS --cacert /etc/kubernetes/pki/ca.crt https://${cluster.address('w1')}:10250/`);
    expect(await cluster.ok('cp1', 'cat /etc/kubernetes/manifests/kube-apiserver.yaml')).toContain(
      '--kubelet-certificate-authority=',
    );
  });

  it('leave nothing due and no drift', async () => {
    expect(await hlb('plan')).toBe('No pending changes.\n');
  });
});
