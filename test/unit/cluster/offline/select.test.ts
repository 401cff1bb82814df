import { describe, expect, it } from 'vitest';
import { type Contents, storedFiles } from '../../../../src/cluster/offline/contents.ts';
import { kubeadmList, needsOf } from '../../../../src/cluster/offline/needs.ts';
import { select } from '../../../../src/cluster/offline/select.ts';
import { nothingSelected } from '../../../../src/cluster/model/machine/offline-selection.ts';
import { parseTarget, type TargetSystem, targetOf } from '../../../../src/cluster/offline/system.ts';
import { judged } from '../rules/machine/machines.ts';
import { inventory } from '../rules/states.ts';

const base = { kubernetes_version: 'v1.34.9', node_packages: ['socat'] };
const debian = targetOf({ distribution: 'Debian', version: '12.11', architecture: 'amd64', family: 'debian' });
const stored = (path: string) => ({ path, sha256: 'a'.repeat(64) });
const ofKubeadm = [
  'kube-apiserver:v1.34.9',
  'etcd:3.6.5-0',
  'kube-proxy:v1.34.9',
  'coredns/coredns:v1.12.1',
  'pause:3.10.1',
].map((name) => `registry.k8s.io/${name}`);
const others = ['docker.io/library/haproxy:3.2.26', 'registry.k8s.io/e2e-test-images/busybox:1.36.1-1'];

interface Given {
  readonly vars?: object;
  readonly groups?: string;
  readonly host?: string;
  readonly system?: TargetSystem;
  readonly text?: (whole: string) => string | undefined;
  readonly disk?: (checksums: Map<string, string>) => unknown;
}

/** Selects from a folder that was collected for `base` and Debian 12. */
async function selected({ vars, groups, host = 'cp1', system = debian, text = (whole) => whole, disk }: Given = {}) {
  const contents: Contents = {
    format: 1,
    packages: [
      {
        system: debian.name,
        kubernetes: 'v1.34.9',
        names: ['containerd', 'socat'],
        folder: 'packages/a',
        files: [stored('packages/a/socat.deb')],
      },
    ],
    images: [...ofKubeadm, ...others].map((name, at) => ({
      name,
      architecture: 'amd64',
      file: stored(`images/${at}.tar`),
    })),
    downloads: [],
    lists: [{ key: kubeadmList((await inventory(base)).cluster).key, images: ofKubeadm }],
    own_images: [],
  };
  const checksums = new Map(storedFiles(contents).map(({ path, sha256 }) => [path, sha256]));
  disk?.(checksums);
  const { cluster, node } = await inventory({ ...base, ...vars }, groups);
  return select(
    { contents: text(JSON.stringify(contents)), checksums },
    needsOf(cluster, node(host), system, { packages: [], pluginChecksum: undefined }),
  );
}

describe('an offline folder', () => {
  it('gives a control plane all images, and a worker none of the control plane', async () => {
    const { problems, files, images } = await selected();
    expect({ problems, files }).toMatchObject({ problems: [], files: [{ dest: 'packages/socat.deb' }] });
    expect(images.map(({ name }) => name)).toEqual([...ofKubeadm, ...others]);
    expect((await selected({ host: 'w1' })).images.map(({ name }) => name)).toEqual([...ofKubeadm.slice(2), ...others]);
  });

  it('stays complete after a change of settings that choose no image', async () => {
    const vars = { kubeadm_config: { apiServer: { certSANs: ['api.example.org'] } }, lb_image: 'haproxy:3.2.26' };
    expect((await selected({ vars })).problems).toEqual([]);
  });

  it.each<readonly [string, Given, string]>([
    ['is not there', { text: () => undefined }, 'it has no contents.json'],
    ['has half a list', { text: (whole) => whole.slice(0, 99) }, 'its contents.json is damaged'],
    [
      'lists a path outside',
      { text: (whole) => whole.replace('packages/a/s', 'packages/../../s') },
      'its contents.json is damaged',
    ],
    ['has lost a file', { disk: (sums) => sums.delete('images/0.tar') }, 'these files are missing: images/0.tar'],
    [
      'has a changed file',
      { disk: (sums) => sums.set('packages/a/socat.deb', 'b') },
      'wrong checksum: packages/a/socat.deb',
    ],
    [
      'is for another version',
      { vars: { kubernetes_version: 'v1.34.10' } },
      'Kubernetes v1.34.10, only for debian-12-amd64 with Kubernetes v1.34.9',
    ],
    ['is for another release', { system: { ...debian, name: 'debian-13-amd64' } }, 'no packages for debian-13-amd64'],
    ['is for another architecture', { system: { ...debian, architecture: 'arm64' } }, 'lacks these images for arm64'],
    ['lacks a package', { vars: { node_packages: ['socat', 'nfs-common'] } }, 'Kubernetes v1.34.9: nfs-common'],
    ['lacks what the RHEL family needs', { system: { ...debian, family: 'rhel' } }, 'v1.34.9: tar, container-selinux'],
    ['lacks haproxy', { vars: { lb_placement: 'service' } }, 'Kubernetes v1.34.9: haproxy'],
    ['lacks the balancer', { vars: { lb_image: 'haproxy:3.2' } }, 'amd64: docker.io/library/haproxy:3.2'],
    [
      'lacks kube-vip',
      { vars: { lb_placement: 'kube_vip', vip_address: '192.0.2.9' } },
      'amd64: ghcr.io/kube-vip/kube-vip',
    ],
    [
      'is for another etcd',
      { vars: { kubeadm_config: { etcd: { local: { imageTag: '3.6.11-0' } } } } },
      'no images of Kubernetes v1.34.9',
    ],
    [
      'lacks a release of containerd',
      { vars: { containerd_version: '2.1.9' } },
      'containerd-2.1.9-linux-amd64.tar.gz, runc.amd64',
    ],
    ['lacks the network plugin', { vars: { network_plugin: 'cilium' } }, 'no images of the network plugin'],
    [
      'lacks the packages of an external balancer',
      {
        vars: { lb_placement: 'external' },
        groups: 'balancers: {hosts: {lb1: {ansible_host: 192.0.2.21}}}',
        host: 'lb1',
      },
      'no packages for debian-12-amd64, only for',
    ],
  ])('has a problem if it %s', async (_, given, problem) => {
    expect((await selected(given)).problems.join('\n')).toContain(problem);
  });

  it('is refused with the command that completes it', async () => {
    const offline = { ...nothingSelected, problems: ['it has no contents.json'] };
    const findings = await judged({ w1: { offline } }, { offline_folder: '/media/my disk' }, 'upgrade');
    expect(findings.filter(({ refuses }) => refuses)).toMatchObject([
      {
        host: 'w1',
        command: expect.stringMatching(
          /^hlb collect --output '\/media\/my disk' --system debian-\d+-amd64 --kubernetes v1\.34\.9$/,
        ),
      },
    ]);
  });
});

describe('the name of a system', () => {
  it.each([
    ['rhel-9.6-arm64', 'redhat-9-arm64'],
    ['ubuntu-24.04-amd64', 'ubuntu-24.04-amd64'],
    ['debian-12', undefined],
    ['debian-12-x86_64', undefined],
  ])('%s is %s', (given, name) => {
    expect(parseTarget(given)?.name).toBe(name);
  });
});
