import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Cluster, clusterOn, until } from '../rig/cluster.ts';
import { labFor, labGone, noLabReason } from '../rig/lab.ts';
import { skipFor } from '../rig/selection.ts';

// What was observed of a running control plane (API server, etcd, kubectl), compared with whatever the lab runs (see
// contract-kubelet.test.ts). The tests are one story on one cluster, in this order.

const name = 'contract-b';
const reason = noLabReason();

describe('a control plane', skipFor(reason), () => {
  let cluster: Cluster;
  const own = (host: string): string => `https://${cluster.address(host)}:6443`;
  const ready = (host: string): Promise<number> => cluster.status(host, `${own(host)}/readyz`);
  const members = async (): Promise<readonly string[]> =>
    (await cluster.etcdctl('cp1', 'member list 2>/dev/null')).stdout.trim().split('\n');
  const idOf = async (host: string): Promise<string> =>
    (await members())
      .find((line) => line.includes(`${cluster.address(host)}:2380`))
      ?.split(',')[0]
      ?.trim() ?? '';

  beforeAll(async () => {
    cluster = clusterOn(await labFor(name, { shape: { controlPlanes: 3, workers: 1 }, fresh: true }));
    await cluster.quicken(0.2);
    await Promise.all(cluster.lab.hosts.map((host) => cluster.seed(host.name)));
    await Promise.all(cluster.lab.hosts.map((host) => cluster.unseed(host.name)));
    for (const host of ['cp1', 'cp2', 'cp3', 'w1']) {
      if (host !== 'cp1')
        await until(
          'the balancer',
          30_000,
          async () => (await cluster.status(host, 'https://127.0.0.1:16443/readyz')) === 200,
        );
      const made = await (host === 'cp1'
        ? cluster.init(host)
        : host === 'w1'
          ? cluster.joinWorker(host)
          : cluster.joinControlPlane(host));
      expect({ host, ...made }).toMatchObject({ code: 0, stderr: expect.not.stringMatching(/^ +at /m) });
    }
    for (const host of ['cp1', 'cp2', 'cp3'])
      await until(`the API server of ${host}`, 30_000, async () => (await ready(host)) === 200);
  });
  afterAll(() => labGone(name));

  it('lists its members in lines and in JSON whose numbers JavaScript cannot hold (27)', async () => {
    const lines = await members();
    expect(lines).toHaveLength(3);
    for (const line of lines)
      expect(line).toMatch(/^[0-9a-f]{1,16}, started, cp\d, https:\/\/[\d.]+:2380, https:\/\/[\d.]+:2379, false$/);
    const json = (await cluster.etcdctl('cp1', 'member list -w json 2>/dev/null')).stdout;
    const ids = [...json.matchAll(/"ID":(\d+)/g)].map((match) => BigInt(match[1] ?? 0).toString(16));
    expect(new Set(ids)).toEqual(new Set(lines.map((line) => line.split(',')[0])));
    const health = await cluster.etcdctl('cp1', 'endpoint health --cluster');
    expect(health.code).toBe(0);
    expect(
      `${health.stdout}${health.stderr}`.match(/is healthy: successfully committed proposal: took = /g),
    ).toHaveLength(3);
  });

  it('has no shell in the containers of the control plane', async () => {
    const shell = await cluster.run('cp1', "crictl exec $(crictl ps -q --name '^etcd$') sh -c true");
    expect(shell).toMatchObject({ code: 1, stderr: expect.stringContaining('executable file not found in $PATH') });
  });

  it('answers to kubectl as observed, also what it refuses (28)', async () => {
    const missing = await cluster.kubectl('get node nosuch');
    expect(missing).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('Error from server (NotFound): nodes "nosuch" not found'),
    });
    expect(await cluster.kubectl('delete node nosuch')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('nodes "nosuch" not found'),
    });
    const path = await cluster.kubectl('get --raw /nosuch');
    expect(path).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('Error from server (NotFound): the server could not find the requested resource'),
    });
    const refused = await cluster.kubectl('--server https://127.0.0.1:1 get nodes');
    expect(refused.code).toBe(1);
    expect(refused.stderr).toContain(
      'The connection to the server 127.0.0.1:1 was refused - did you specify the right host or port?',
    );
    expect(refused.stderr.match(/memcache\.go:\d+\]/g)).toHaveLength(5);
    expect((await cluster.kubectl("get --raw '/readyz?verbose'")).stdout).toMatch(
      /^\[\+\]ping ok\n[\s\S]*\nreadyz check passed\n?$/,
    );
    expect((await cluster.kubectl('get --raw /livez')).stdout).toBe('ok');
  });

  it('answers requests without TLS with 400, as each HTTPS server of Go', async () => {
    const plain = await cluster.ok('cp1', `curl -si -m3 http://${cluster.address('cp2')}:6443/readyz`);
    expect(plain).toMatch(/^HTTP\/1\.0 400 Bad Request\r\n/);
    expect(plain).toContain('Client sent an HTTP request to an HTTPS server.\n');
  });

  it('cordons and drains twice without complaint, and leaves static pods where they are', async () => {
    expect((await cluster.kubectl('cordon w1')).stdout).toBe('node/w1 cordoned\n');
    expect(await cluster.kubectl('cordon w1')).toMatchObject({ code: 0, stdout: 'node/w1 already cordoned\n' });
    expect(
      (await cluster.kubectl('drain w1 --ignore-daemonsets --delete-emptydir-data --timeout=60s')).stdout,
    ).toContain('node/w1 drained');
    expect((await cluster.kubectl('drain w1 --ignore-daemonsets')).code).toBe(0);
    expect((await cluster.kubectl('get nodes')).stdout).toMatch(/^w1 +NotReady,SchedulingDisabled +<none> /m);
    expect(await cluster.ok('w1', "crictl ps -q --name '^haproxy$' 2>/dev/null")).not.toBe('');
    expect((await cluster.kubectl('uncordon w1')).stdout).toBe('node/w1 uncordoned\n');
  });

  it('serves a new certificate without a restart (25)', async () => {
    const before = await cluster.ok('cp2', "crictl ps -q --name '^kube-apiserver$' 2>/dev/null");
    await cluster.ok(
      'cp2',
      `mkdir -p /root/old; mv /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key /root/old/
cat > /root/c.yaml <<X
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint: {advertiseAddress: ${cluster.address('cp2')}}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: ${/v\d+\.\d+\.\d+/.exec(await cluster.ok('cp2', 'kubeadm version -o short'))?.[0] ?? ''}
controlPlaneEndpoint: 127.0.0.1:16443
apiServer: {certSANs: [127.0.0.1, localhost, lb.example.test]}
X
kubeadm init phase certs apiserver --config /root/c.yaml`,
    );
    await until('the new name', 5000, async () =>
      (
        await cluster.run(
          'cp2',
          `echo | openssl s_client -connect ${cluster.address('cp2')}:6443 2>/dev/null | openssl x509 -noout -ext subjectAltName`,
        )
      ).stdout.includes('lb.example.test'),
    );
    expect(await cluster.ok('cp2', "crictl ps -q --name '^kube-apiserver$' 2>/dev/null")).toBe(before);
  });

  it('encrypts Secrets with the first key of a file, and reads a changed file without a restart (recording 15)', async () => {
    const keys = async (...names: readonly string[]): Promise<void> => {
      const listed = names.map((key) => `{name: ${key}, secret: ${Buffer.alloc(32, key).toString('base64')}}`);
      await cluster.write(
        'cp2',
        '/etc/kubernetes/enc/config.yaml',
        `apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
- resources: [secrets]
  providers:
  - aescbc: {keys: [${listed.join(', ')}]}
  - identity: {}
`,
      );
    };
    const secret = async (title: string): Promise<string> => {
      const object = { apiVersion: 'v1', kind: 'Secret', metadata: { name: title }, stringData: { a: 'plain-words' } };
      await cluster.write('cp2', '/root/secret.json', JSON.stringify(object));
      await cluster.ok(
        'cp2',
        `kubectl --kubeconfig=/etc/kubernetes/admin.conf --server=${own('cp2')} apply -f /root/secret.json`,
      );
      return (await cluster.etcdctl('cp2', `get /registry/secrets/default/${title} --print-value-only`)).stdout;
    };
    expect(await secret('before')).toContain('Secret');
    await keys('key1');
    await cluster.ok(
      'cp2',
      `cat >> /root/c.yaml <<X
  extraArgs:
  - {name: encryption-provider-config, value: /etc/kubernetes/enc/config.yaml}
  - {name: encryption-provider-config-automatic-reload, value: "true"}
  extraVolumes:
  - {name: enc, hostPath: /etc/kubernetes/enc, mountPath: /etc/kubernetes/enc, readOnly: true, pathType: Directory}
X
sed -i 's/^apiServer: {certSANs: \\(.*\\)}$/apiServer:\\n  certSANs: \\1/' /root/c.yaml
kubeadm init phase control-plane apiserver --config /root/c.yaml`,
    );
    const running = (): Promise<string> => cluster.ok('cp2', "crictl ps -q --name '^kube-apiserver$' 2>/dev/null");
    const old = await running();
    await until(
      'another API server',
      120_000,
      async () => !['', old].includes(await running()) && (await ready('cp2')) === 200,
    );
    const now = await running();
    expect(await secret('one')).toMatch(/^k8s:enc:aescbc:v1:key1:/);
    await keys('key2', 'key1');
    const metric = `kubectl --kubeconfig=/etc/kubernetes/admin.conf --server=${own('cp2')} get --raw /metrics | grep last_config_info | grep -q $(sha256sum < /etc/kubernetes/enc/config.yaml | cut -c1-64)`;
    await until('the file to be read', 90_000, async () => (await cluster.run('cp2', metric)).code === 0);
    expect(await secret('two')).toMatch(/^k8s:enc:aescbc:v1:key2:/);
    expect(await running()).toBe(now);
    expect((await cluster.kubectl('get secret before', 'cp2')).code).toBe(0);
  });

  it('answers 200 or 500 until it refuses when its manifest is moved away, and comes back (26)', async () => {
    await cluster.ok('cp3', 'mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/');
    const seen: number[] = [];
    await until('the API server to refuse', 10_000, async () => {
      seen.push(await ready('cp3'));
      return seen.at(-1) === 0;
    });
    // A server that stops quickly never answers 500.
    expect([200, 500, 0]).toEqual(expect.arrayContaining(seen));
    expect(await cluster.status('w1', 'https://127.0.0.1:16443/readyz')).toBe(200);
    await until(
      'the container to go',
      60_000,
      async () => (await cluster.ok('cp3', "crictl ps -q --name '^kube-apiserver$' 2>/dev/null")) === '',
    );
    await cluster.ok('cp3', 'mv /root/kube-apiserver.yaml /etc/kubernetes/manifests/');
    await until('the API server', 180_000, async () => (await ready('cp3')) === 200);
  });

  it('is killed at once by crictl stop without a time-out, and restarted by its kubelet (11)', async () => {
    const before = (await cluster.ok('cp3', "crictl ps -q --name '^kube-apiserver$' 2>/dev/null")).trim();
    const begun = Date.now();
    await cluster.ok('cp3', `crictl stop ${before}`);
    expect(Date.now() - begun).toBeLessThan(5000);
    await until('the API server', 180_000, async () => (await ready('cp3')) === 200);
    expect((await cluster.ok('cp3', "crictl ps -q --name '^kube-apiserver$' 2>/dev/null")).trim()).not.toBe(before);
  });

  it('loses a member that is removed: its etcd ends for good, a second removal says so (27)', async () => {
    const id = await idOf('cp3');
    expect((await cluster.etcdctl('cp1', `member remove ${id}`)).stdout).toMatch(/removed from cluster/);
    expect(await cluster.etcdctl('cp1', `member remove ${id}`)).toMatchObject({
      code: 1,
      stderr: expect.stringContaining('Error: etcdserver: member not found'),
    });
    await until(
      'its etcd to end',
      20_000,
      async () =>
        (await cluster.ok('cp3', "crictl ps -a --name '^etcd$' 2>/dev/null | grep -c Exited || true")) !== '0\n',
    );
    await until('its API server to be sick', 20_000, async () => (await ready('cp3')) === 500);
    const reset = await cluster.run('cp3', 'kubeadm reset -f');
    expect(reset.code).toBe(0);
    expect(await cluster.ok('cp3', 'ls -A /etc/kubernetes/manifests')).toBe('');
    expect((await cluster.kubectl('get nodes -o name')).stdout).toContain('node/cp3');
    expect((await cluster.kubectl('delete node cp3')).stdout).toBe('node "cp3" deleted\n');
    expect(await members()).toHaveLength(2);
  });

  it('answers 500 on every health path without a quorum, and etcd nothing but its own status (24, 27, 28)', async () => {
    await cluster.ok(
      'cp2',
      'systemctl stop kubelet; crictl stop $(crictl ps -q --name "^(etcd|kube-apiserver)$" 2>/dev/null)',
    );
    await until('the loss of quorum to show', 30_000, async () => (await ready('cp1')) === 500);
    expect(await cluster.status('cp1', `${own('cp1')}/livez`)).toBe(500);
    const begun = Date.now();
    const listed = await cluster.etcdctl('cp1', 'member list');
    expect(listed).toMatchObject({ code: 1, stderr: expect.stringContaining('context deadline exceeded') });
    expect(Date.now() - begun).toBeGreaterThan(4500);
    const status = await cluster.etcdctl('cp1', 'endpoint status -w table');
    expect(status).toMatchObject({ code: 0, stdout: expect.stringContaining('etcdserver: no leader') });
    await until(
      'the balancer to have nobody',
      10_000,
      async () => (await cluster.status('cp1', 'http://127.0.0.1:16444/healthz')) === 503,
    );
    const asked = await cluster.kubectl('get nodes');
    expect(asked).toMatchObject({ code: 1, stderr: expect.stringContaining('Unable to connect to the server: EOF') });
  });

  it('heals by itself when the second member returns', async () => {
    await cluster.ok('cp2', 'systemctl start kubelet');
    await until('quorum', 120_000, async () => (await ready('cp1')) === 200 && (await ready('cp2')) === 200);
    await sleep(1000);
    expect((await cluster.etcdctl('cp1', 'endpoint health --cluster')).code).toBe(0);
  });
});
