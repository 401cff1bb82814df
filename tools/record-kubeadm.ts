import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { kubeadmInput } from '../src/cluster/kubeadm-config/documents.ts';
import { components } from '../src/cluster/model/components.ts';
import { patchesOf } from '../src/cluster/kubeadm-config/files.ts';
import type { JsonObject } from '../src/core/value.ts';
import { readCluster } from '../src/project/inventory/cluster/read-cluster.ts';
import { loadInventory } from '../src/project/inventory/load.ts';
import { withKubeadmInput } from '../src/cluster/kubeadm-config/host/kubeadm-render.ts';
import { accepted, inventoryWith, rejected, versions } from '../test/unit/cluster/kubeadm-config/inventories.ts';

// Writes test/fixtures/kubeadm/VERSION. As root: npm run record:kubeadm -- DIRECTORY_OF_KUBEADM
// A file that equals the one of "plain" is left out. kubeadm runs in namespaces, without the machine's files and network.

const path = `${process.argv[2]}:${process.env['PATH']}`;
const said = spawnSync('kubeadm', ['version', '-o', 'short'], { env: { PATH: path }, encoding: 'utf8' }).stdout;
const version = versions.find((one) => one === said.trim());
if (version === undefined) throw new Error(`Expected kubeadm ${versions.join(' or ')}, found ${said}`);
const folder = join('test/fixtures/kubeadm', version);
const work = mkdtempSync(join(tmpdir(), 'hlb-kubeadm-'));

const isolated = `set -e
mount -t tmpfs none /run; mount -t tmpfs none /var/lib; mkdir /run/upper /run/work
mount -t overlay none -o lowerdir=/etc,upperdir=/run/upper,workdir=/run/work /etc
mkdir -p /etc/kubernetes; mount -t tmpfs none /etc/kubernetes; hostname cp1; set +e\n`;

async function run(vars: JsonObject, body: string): Promise<string> {
  const hosts = join(work, 'hosts.yml');
  writeFileSync(hosts, inventoryWith(vars, version));
  const runProgram = () => Promise.reject(new Error('no program was expected'));
  const { inventory } = await loadInventory({ sources: [hosts], playbookDirs: [], runProgram });
  const around = { extra: new Map(), workingDirectory: '/', answer: () => undefined, now: () => 0, random: () => 0 };
  const { model: cluster, node: nodeOf } = readCluster(inventory, around);
  const node = nodeOf('cp1', around).model;
  const situation = {
    version: cluster.kubernetes_version,
    endpoint: cluster.endpoint,
    files: [],
    hasEncryptionFile: false,
  };
  const input = kubeadmInput(cluster, node, situation, { kubelet: 'node', patches: 'patches' });
  const { script, env } = withKubeadmInput(input, patchesOf(cluster, node, { patches: [], files: [] }), body);
  const out = mkdtempSync(join(work, 'out-'));
  const { status, stderr } = spawnSync('unshare', ['--mount', '--net', '--uts', 'sh', '-c', isolated + script], {
    env: { ...env, PATH: path, OUT: out },
    encoding: 'utf8',
  });
  if (status !== 0) throw new Error(stderr);
  return out;
}

function keep(name: string, text: string): void {
  mkdirSync(dirname(join(folder, name)), { recursive: true });
  writeFileSync(join(folder, name), text);
}

const nodePhases = `phase control-plane all --dry-run; phase etcd local --dry-run; phase kubelet-start --dry-run
for name in config ${components.join(' ')}; do cp out/$name.yaml "$OUT" || exit; done`;
const inEarnest = (phase: string): string => `kubeadm init phase ${phase} --config config.yaml || exit`;
const certificate = `${inEarnest('certs apiserver')}; cp /etc/kubernetes/pki/apiserver.crt "$OUT"`;
const ofCluster = `${inEarnest('kubeconfig admin')}; ln -s /etc/kubernetes/admin.conf out/admin.conf
{ phase upload-config all --dry-run; for one in kube-proxy coredns; do echo ---; phase addon $one --print-manifest; done; } >"$OUT/cluster.txt"`;
const more: Readonly<Record<string, readonly string[]>> = {
  plain: [certificate, ofCluster],
  flagAndName: [certificate],
  tuned: [ofCluster],
};

rmSync(folder, { recursive: true, force: true });
for (const [name, vars] of Object.entries(accepted)) {
  const out = await run(vars, [nodePhases, inEarnest('certs ca'), ...(more[name] ?? [])].join('\n'));
  for (const file of readdirSync(out)) {
    const [text, plain] = [readFileSync(join(out, file), 'utf8'), join(folder, 'plain', file)];
    if (!existsSync(plain) || readFileSync(plain, 'utf8') !== text) keep(join(name, file), text);
  }
}
for (const [name, vars] of Object.entries(rejected)) {
  const out = await run(vars, '! kubeadm config validate --config config.yaml 2>"$OUT/error"');
  keep(`rejected/${name}.txt`, readFileSync(join(out, 'error'), 'utf8'));
}
rmSync(work, { recursive: true });
