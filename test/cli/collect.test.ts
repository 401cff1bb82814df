import { hash } from 'node:crypto';
import { appendFileSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { Contents } from '../../src/cluster/offline/contents.ts';
import { put } from '../../src/lab/files.ts';
import { must } from '../../src/lab/run.ts';
import { helmArchive } from '../rig/charts.ts';
import { noCollectorReason } from '../rig/docker-registry.ts';
import { setupHlb } from '../rig/hlb.ts';
import { noKubernetesReason } from '../rig/lab.ts';
import { skipFor } from '../rig/selection.ts';
import { pushImage, rpmPrograms, type SmallInternet, smallInternet } from '../rig/small-internet.ts';

const inventoryOf = (vars: object): string =>
  stringify({
    all: { vars: { kubernetes_version: 'v1.34.3', ...vars } },
    // Nothing listens there.
    control_plane: { hosts: { cp1: { ansible_host: '127.0.0.1', ansible_port: 9 } } },
  });

describe('hlb collect refuses', () => {
  const folder = ['-o', 'offline'];
  const debian = [...folder, '--system', 'debian-12-amd64'];
  it.each<readonly [string, readonly string[], number, string]>([
    ['to work without a folder', ['--system', 'debian-12-amd64'], 5, 'collect/no-folder'],
    ['a folder with other files', [...debian, '-o', '.'], 5, 'collect/no-folder'],
    ['a misspelled system', [...folder, '--system', 'debian12'], 5, 'collect/system'],
    ['RHEL without its repositories', [...folder, '--system', 'rhel-9-amd64'], 5, '--sources redhat-9-amd64=FILE'],
    ['repositories of another system', [...debian, '--sources', 'debian-13-amd64=own.list'], 5, 'collect/system'],
    ['a version without its patch', [...debian, '--kubernetes', 'v1.34'], 5, 'Expected versions such as'],
    ['to guess the system of a host that does not answer', folder, 4, 'name each system with --system'],
    ['to begin without its programs', debian, 5, 'collect/missing-program'],
  ])('%s', async (_, args, code, said) => {
    const rig = await setupHlb({ 'hosts.yml': inventoryOf({}) });
    const ran = await rig.hlb(['collect', '-i', 'hosts.yml', ...args], { PATH: '/nowhere' });
    expect({ code: ran.code, text: ran.stderr.replaceAll(/\s+/g, ' ') }).toEqual({
      code,
      text: expect.stringContaining(said),
    });
    expect(readdirSync(rig.dir)).toEqual(['hosts.yml']);
  });
});

const reason = process.getuid?.() === 0 ? noCollectorReason(rpmPrograms) : 'dnf needs root';
if (reason !== undefined) process.stderr.write(`Skipping the downloads of hlb collect: ${reason}\n`);

describe('hlb collect', skipFor(reason), () => {
  let net: SmallInternet;
  const usual = [
    'registry.k8s.io/kube-apiserver:v1.34.3',
    'registry.k8s.io/pause:3.10.1',
    'docker.io/library/haproxy:3.2.26',
    'registry.k8s.io/e2e-test-images/busybox:1.36.1-1',
  ];
  beforeAll(async () => {
    net = await smallInternet();
    for (const name of [...usual, 'registry.k8s.io/kube-apiserver:v1.34.4']) await pushImage(net, name);
  });
  afterAll(() => net.stop());

  async function project(vars: object = {}) {
    const repository = {
      kubernetes_repository: `${net.url}/{minor}/{format}/`,
      kubernetes_key_fingerprints: [net.fingerprint],
    };
    const rig = await setupHlb({
      'hosts.yml': inventoryOf({ offline_folder: 'offline', node_packages: ['socat'], ...repository, ...vars }),
    });
    const folder = join(rig.dir, 'offline');
    const collect = (system: string, ...args: readonly string[]) => {
      const sources = `${system}=${join(net.home, system.startsWith('debian') ? 'debian.list' : 'rocky.repo')}`;
      return rig.hlb(['collect', '-i', 'hosts.yml', '--system', system, '--sources', sources, ...args], {
        HOME: net.home,
      });
    };
    const contents = (): Contents => Contents.parse(JSON.parse(readFileSync(join(folder, 'contents.json'), 'utf8')));
    return { rig, folder, collect, contents };
  }

  it('collects for another architecture, adds a version, repairs, and downloads nothing twice', async () => {
    const { folder, collect, contents } = await project();
    expect(await collect('debian-12-arm64')).toMatchObject({ code: 0, stderr: '' });
    const packages = readdirSync(join(folder, 'packages/debian-12-arm64/v1.34.3')).filter((name) =>
      name.endsWith('_arm64.deb'),
    );
    expect(packages.map((name) => name.replace(/_.*/, '')).join(' ')).toBe(
      'containerd cri-tools iptables kubeadm kubectl kubelet libwrap socat',
    );
    expect(packages).toContain('kubelet_1.34.3-1.1_arm64.deb');
    expect(contents().images.map(({ name, architecture }) => `${name} ${architecture}`)).toEqual(
      usual.map((name) => `${name} arm64`),
    );

    appendFileSync(join(folder, contents().images[1]?.file.path ?? ''), 'x');
    const again = await collect('debian-12-arm64', '--kubernetes', 'v1.34.3,v1.34.4');
    expect(again.stdout.split('\n').slice(0, -2)).toEqual([
      'image registry.k8s.io/pause:3.10.1 for arm64',
      'packages for debian-12-arm64 with Kubernetes v1.34.4',
      'image registry.k8s.io/kube-apiserver:v1.34.4 for arm64',
    ]);
    await must('sha256sum', ['--check', '--quiet', 'SHA256SUMS'], { cwd: folder });
  });

  it('collects rpm packages, and the releases of containerd and runc with their published checksums', async () => {
    const { folder, collect, contents } = await project({ containerd_version: '2.1.9', runc_version: '1.3.0' });
    const [archive, runc] = [
      'containerd/containerd/releases/download/v2.1.9/containerd-static-2.1.9-linux-amd64.tar.gz',
      'opencontainers/runc/releases/download/v1.3.0/runc',
    ];
    put(net.www, archive, 'containerd');
    put(net.www, `${archive}.sha256sum`, `${hash('sha256', 'containerd')}  ${basename(archive)}\n`);
    put(net.www, `${runc}.sha256sum`, `${'0'.repeat(64)}  runc.arm64\n${hash('sha256', 'runc')}  runc.amd64\n`);
    put(net.www, `${runc}.amd64`, 'another runc');
    expect(await collect('rocky-9-amd64')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(hash('sha256', 'runc')),
    });
    put(net.www, `${runc}.amd64`, 'runc');
    expect(await collect('rocky-9-amd64')).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/^file runc\.amd64\n/),
    });
    expect(readdirSync(join(folder, 'packages/rocky-9-amd64/v1.34.3'))).toEqual(
      expect.arrayContaining(['kubelet-1.34.3-1.noarch.rpm', 'libwrap-1.0-1.noarch.rpm', 'repodata']),
    );
    expect(contents().downloads.map(({ file }) => basename(file.path))).toEqual([basename(archive), 'runc.amd64']);
  });

  it('collects helm, a chart, and the images that its values choose', skipFor(noKubernetesReason()), async () => {
    const { archive, helm } = await helmArchive(4);
    const digest = await pushImage(net, 'quay.io/own/agent:2');
    put(net.home, 'chart/Chart.yaml', 'apiVersion: v2\nname: own\nversion: 1.0.0\n');
    put(net.home, 'chart/values.yaml', 'agent: quay.io/own/agent:1\n');
    put(net.home, 'chart/templates/pod.yaml', 'kind: Pod\nspec: {containers: [{image: "{{ .Values.agent }}"}]}\n');
    await must(helm, ['package', join(net.home, 'chart'), '--destination', join(net.www, 'charts')]);
    await must(helm, ['repo', 'index', join(net.www, 'charts')]);
    symlinkSync(archive, join(net.www, 'helm.tar.gz'));
    const { collect, contents } = await project({
      helm_archive: { url: `${net.url}/helm.tar.gz`, sha256: hash('sha256', readFileSync(archive)) },
      network_plugin: 'own',
      network_plugin_repository: `${net.url}/charts`,
      network_plugin_version: '1.0.0',
      network_plugin_values: { agent: `quay.io/own/agent:2@${digest}` },
    });
    expect(await collect('debian-12-amd64')).toMatchObject({ code: 0, stderr: '' });
    expect(contents().downloads.map(({ file }) => basename(file.path))).toEqual(['helm.tar.gz', 'own-1.0.0.tgz']);
    expect(contents().images.map(({ name }) => name)).toContain(`quay.io/own/agent@${digest}`);
  });

  it('refuses a key with another fingerprint, and a version that the repository lacks', async () => {
    const { collect } = await project();
    const wrongKey = await collect('debian-12-amd64', '-e', `{kubernetes_key_fingerprints: [${'A'.repeat(40)}]}`);
    expect(wrongKey).toMatchObject({ code: 2, stderr: expect.stringContaining(net.fingerprint) });
    const wrongVersion = await collect('debian-12-amd64', '--kubernetes', 'v1.34.99');
    expect(wrongVersion).toMatchObject({ code: 2, stderr: expect.stringMatching(/collect\/failed[^]*1\.34\.99/) });
  });

  it('refuses a damaged manifest of the network plugin, whose images it would miss', async () => {
    put(net.www, 'damaged.yaml', 'kind: "Pod\nspec: {containers: [{image: quay.io/own/agent:1}]}\n');
    const { collect } = await project({ network_plugin: `${net.url}/damaged.yaml` });
    expect(await collect('debian-12-amd64')).toMatchObject({ code: 2, stderr: expect.stringContaining('YAML') });
  });

  it('refuses an image that lacks the architecture, and forgets it', async () => {
    const { collect, contents } = await project();
    await pushImage(net, 'quay.io/own/old:1', ['arm64']);
    const ran = await collect('debian-12-amd64', '--image', 'quay.io/own/old:1');
    expect(ran).toMatchObject({ code: 2, stderr: expect.stringContaining('only for arm64') });
    expect(contents().own_images).toEqual([]);
  });
});
