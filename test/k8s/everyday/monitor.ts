import { randomInt } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'vitest';
import { type Cluster, until } from '../../rig/cluster.ts';
import { filesInBundle } from '../../rig/support-bundle.ts';
import { kubectl } from '../objects.ts';
import { exits, hlb } from '../operator.ts';
import { standard } from '../story.ts';

/** No pattern finds such a value, so hlb must have read it from its source. */
const ordinary = (word: string): string => `${word}-pie-${randomInt(1000, 9999)}`;

const proxyFile = '/etc/systemd/system/containerd.service.d/planted.conf';
const registryFolder = '/etc/containerd/certs.d/planted.example.org';
const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml';
const working = '/etc/kubernetes/kube-apiserver.working';

/** Adds lines to the logs of kubelet, containerd, etcd and haproxy on cp1. */
const logging = (lines: readonly string[]): string => `while IFS= read -r line; do
for unit in kubelet containerd; do
  printf 'MESSAGE=planted %s\\nOBJECT_SYSTEMD_UNIT=%s.service\\n' "$line" $unit | logger --journald
done
for name in etcd haproxy; do
  echo "$(date -u +%FT%T.%NZ) stderr F planted $line" >>"$(ls -t /var/log/pods/*/$name/*.log | head -n 1)"
done
done <<'END'
${lines.join('\n')}
END
journalctl --sync`;

/** A pod whose command is the value of a Secret. It cannot start, and kubelet and containerd log why. */
const leakingPod = {
  nodeName: 'w1',
  restartPolicy: 'Never',
  containers: [
    {
      name: 'leak',
      image: 'busybox:1.37',
      command: ['$(WORD)'],
      env: [{ name: 'WORD', valueFrom: { secretKeyRef: { name: 'planted', key: 'used' } } }],
    },
  ],
};

export default async function (cluster: Cluster): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'hlb-support-'));
  const fileWith = (name: string, text: string): string => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };
  const onCp1 = async (script: string): Promise<string> => (await cluster.ok('cp1', script)).trim();
  const onControlPlanes = (script: string) => Promise.all(standard.control.map((host) => cluster.ok(host, script)));
  const [vault, proxy, registry] = [ordinary('lemon'), ordinary('apple'), ordinary('plum')];
  const [used, unused] = [ordinary('cherry'), ordinary('quince')];
  const token = await onCp1('kubeadm token create --ttl 15m');
  try {
    const opening = ['--vault-password-file', fileWith('password', 'open sesame')];
    const variables = fileWith('vault.yml', `all: {vars: {dessert: ${vault}}}`);
    expect(await hlb(['vault', 'encrypt', variables, ...opening])).toMatchObject({ code: 0 });
    await kubectl(
      cluster,
      'cp1',
      `create secret generic planted --from-literal=used=${used} --from-literal=unused=${unused}`,
    );
    await kubectl(
      cluster,
      'cp1',
      `run planted --image=busybox:1.37 --overrides='${JSON.stringify({ spec: leakingPod })}'`,
    );
    await onCp1(`mkdir -p ${registryFolder} "$(dirname ${proxyFile})"
printf '[Service]\\nEnvironment="HTTP_PROXY=http://ops:${proxy}@127.0.0.1:1"\\n' >${proxyFile}
printf '[header]\\nauthorization = "Basic ${btoa(`ops:${registry}`)}"\\n' >${registryFolder}/hosts.toml`);
    const keys = await onCp1(`cat /etc/kubernetes/pki/ca.key /etc/kubernetes/pki/sa.key
sed -n 's/.*client-key-data: //p' /etc/kubernetes/admin.conf`);
    const encryptionKey = await onCp1(`sed -n 's/.*secret: //p' /etc/kubernetes/enc/config.yaml | head -n 1`);
    expect(encryptionKey).toHaveLength(44);
    const logged = [vault, proxy, registry, unused, token, encryptionKey, ...keys.split('\n')];
    await onCp1(logging(logged));

    // The control: the logs on the hosts have every value.
    const secrets = logged.filter((line) => !line.startsWith('-----'));
    for (const source of [
      'journalctl -u kubelet',
      'journalctl -u containerd',
      'cat /var/log/pods/*/etcd/*.log',
      'cat /var/log/pods/*/haproxy/*.log',
    ]) {
      const log = await onCp1(`${source} | grep planted`);
      expect(
        secrets.filter((one) => !log.includes(one)),
        source,
      ).toEqual([]);
    }
    await until(
      'the Secret in the log of kubelet',
      90_000,
      async () => (await cluster.run('w1', `journalctl -u kubelet | grep -q ${used}`)).code === 0,
    );

    const bundle = async (name: string, hidden: readonly string[], ...more: readonly string[]) => {
      const path = join(folder, name);
      const ran = await hlb([
        'support-bundle',
        '-o',
        path,
        '-i',
        'inventory.yml',
        '-i',
        variables,
        ...opening,
        ...more,
      ]);
      expect(ran.code, ran.stderr).toBe(0);
      const files = await filesInBundle(path);
      const all = [...files.values(), ran.stdout, ran.stderr].join('\n');
      expect(hidden.filter((one) => all.includes(one))).toEqual([]);
      for (const program of ['kubelet', 'containerd', 'etcd', 'haproxy'])
        expect(files.get(`hosts/cp1/${program}.log`), program).toContain('planted ********');
      expect(files.get('hosts/w1/kubelet.log')).toMatch(/exec: \\*"\*{8}/);
      expect([...files.keys()]).toEqual(
        expect.arrayContaining(['status.json', 'plan.json', 'hosts/cp3/kube-apiserver.log']),
      );
      return files;
    };
    expect((await bundle('healthy.tar.gz', [...secrets, used])).get('status.txt')).toContain('cp1 ready');
    const healthy = await exits(0, 'status --prometheus');
    expect(healthy).toMatch(/^hlb_api_margin\{.*\} 3$/m);

    // The API servers crash. Without a manifest, kubelet would delete their logs.
    await onControlPlanes(`cp -p ${manifest} ${working}
sed 's/- kube-apiserver$/&\\n    - --no-such-flag/' ${working} >${manifest}
crictl ps -q --name kube-apiserver | xargs -r crictl stop --timeout 0`);
    for (const host of standard.control)
      await until(`the crash on ${host}`, 120_000, async () => {
        const { code } = await cluster.run(host, 'grep -q no-such-flag /var/log/pods/*/kube-apiserver/*.log');
        return code === 0;
      });
    const lost = fileWith('lost.yml', 'workers: {hosts: {w2: {ansible_host: 127.0.0.1, ansible_port: 1}}}');
    // Only the API has a Secret that no pod uses.
    const known = [...secrets, used].filter((one) => one !== unused);
    const broken = await bundle('broken.tar.gz', known, '-i', lost);
    expect(broken.get('README.txt')).toMatch(/hosts\/w2 is missing.*Cannot list the Secrets/s);
    expect(broken.get('hosts/cp3/kube-apiserver.log')).toContain('unknown flag: --no-such-flag');
    const down = await exits(0, 'status --prometheus');
    expect(down).toMatch(/^hlb_api_margin\{.*\} 0$/m);
    expect(down).toMatch(/^hlb_certificate_expiry_seconds\{.*host="cp1",name="apiserver"\} \d{8}$/m);
  } finally {
    rmSync(folder, { recursive: true });
    await onControlPlanes(`[ ! -e ${working} ] || mv ${working} ${manifest}`);
    await onCp1(`rm -rf ${proxyFile} ${registryFolder}
rmdir --ignore-fail-on-non-empty "$(dirname ${proxyFile})" "$(dirname ${registryFolder})" || true`);
    const removal = 'delete pod/planted secret/planted --ignore-not-found --request-timeout=10s';
    await until('the API', 180_000, async () => (await cluster.kubectl(removal, 'cp1')).code === 0);
    await onCp1(`kubeadm token delete ${token}`);
  }
  await until('a healthy cluster', 240_000, async () => (await hlb(['status'])).code === 0);
}
