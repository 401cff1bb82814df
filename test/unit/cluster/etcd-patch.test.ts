import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { versionQueries, versionsOf } from '../../../src/cluster/upgrade/host/versions.ts';
import { answered } from '../../../src/cluster/model/snapshot.ts';
import { nothingSelected } from '../../../src/cluster/model/machine/offline-selection.ts';
import { withEtcdPatch } from '../../../src/cluster/releases/etcd-patch.ts';
import { defineStep } from '../../../src/cluster/model/step.ts';
import { runCase } from '../../../src/modules/testing/api.ts';
import { Case } from '../../../src/modules/testing/case.ts';
import { fileFact, kubeadmIs, noFile, onNode, printed, recorded } from './kubeadm-config/recorded.ts';
import { planned, textsOf } from './planners/rig.ts';
import { debian, judged } from './rules/machine/machines.ts';
import { hosts } from './rules/states.ts';

/** `members` are the versions of etcd on cp1, cp2 and cp3. One version stands for all three. */
async function route(
  from: string,
  to: string,
  members: string,
  { vars = {}, limit = hosts, direction = 'upgrade' } = {},
) {
  const states = ['cp1', 'cp2', 'cp3'].map((name, index) => {
    const etcd = members.split(' ')[index] ?? members;
    const versions = answered({ kubeadm: from, kubelet: from, pods: { 'kube-apiserver': from }, etcd });
    return [name, { versions }] as const;
  });
  const plan = await planned(direction === 'reversible' ? 'reversible-upgrade' : 'upgrade', {
    hosts,
    limit,
    running: from,
    vars: { kubernetes_version: to, ...vars },
    flags: direction === 'finish' ? [direction] : [],
    states: Object.fromEntries(states),
  });
  const imagesOf = (name: string) => plan.visits.find(({ host }) => host === name)?.upgrade?.images ?? [];
  return {
    obstacles: textsOf(plan),
    control_plane_images: imagesOf('cp1'),
    worker_images: imagesOf('w1'),
    etcd: {
      image: plan.work.upgrade?.etcd_image,
      hosts: plan.visits.flatMap(({ host, upgrade }) => (upgrade?.patches_etcd ? host : [])),
      report: plan.report.filter((line) => line.includes('etcd gets')),
    },
  };
}

const ofEtcd = (images: readonly string[]) => images.filter((image) => image.includes('/etcd:'));
const none = { image: '', hosts: [], report: [] };

describe('an upgrade to the next series of etcd', () => {
  it.each([
    ['v1.36.3', 'v1.37.3', '3.6.8', 'registry.k8s.io/etcd:3.6.11-0'],
    ['v1.33.4', 'v1.34.3', '3.5.21', 'registry.k8s.io/etcd:3.5.32-0'],
    ['v1.34.3', 'v1.34.9', '3.5.26', 'registry.k8s.io/etcd:3.5.32-0'],
  ])('from %s to %s first gives etcd %s a patch release', async (from, to, etcd, image) => {
    const found = await route(from, to, etcd);
    expect(found).toMatchObject({ obstacles: [], etcd: { image, hosts: ['cp1', 'cp2', 'cp3'] } });
    expect(found.etcd.report).toEqual([expect.stringContaining(`cp3 (${etcd})`)]);
    expect([ofEtcd(found.control_plane_images), ofEtcd(found.worker_images)]).toEqual([[image], []]);
  });

  it('continues with the members that lack it', async () => {
    expect((await route('v1.36.3', 'v1.37.3', '3.6.11 3.6.8 3.6.12')).etcd.hosts).toEqual(['cp2']);
    expect((await route('v1.37.3', 'v1.37.3', '3.7.0 3.6.11 3.6.11')).etcd).toEqual(none);
  });

  it.each([
    [{ imageRepository: 'a.example' }, 'a.example/etcd:3.6.11-0'],
    [{ imageRepository: 'a.example', etcd: { local: { imageRepository: 'b.example' } } }, 'b.example/etcd:3.6.11-0'],
  ])('takes it from the repository of %j', async (kubeadm_config, image) => {
    expect((await route('v1.36.3', 'v1.37.3', '3.6.8', { vars: { kubeadm_config } })).etcd.image).toBe(image);
  });

  it('over several minor versions pulls all patch releases first, and installs each in its own step', async () => {
    const both = await route('v1.33.4', 'v1.37.3', '3.5.21');
    expect(ofEtcd(both.control_plane_images)).toEqual(
      ['3.5.32-0', '3.6.11-0'].map((tag) => `registry.k8s.io/etcd:${tag}`),
    );
    expect(both.etcd.image).toBe('registry.k8s.io/etcd:3.5.32-0');
    const later = await route('v1.35.1', 'v1.37.3', '3.6.6');
    expect(later.etcd).toEqual({ ...none, report: [expect.stringMatching(/^Before v1.37.3, etcd gets 3.6.11/)] });
  });

  it('gets it when a reversible upgrade is finished, and not before', async () => {
    expect((await route('v1.36.3', 'v1.37.3', '3.6.8', { direction: 'reversible' })).etcd).toEqual(none);
    expect((await route('v1.36.3', 'v1.37.3', '3.6.8', { direction: 'finish' })).etcd.hosts).toHaveLength(3);
  });

  it.each([{ allow: ['unsupported/etcd'] }, { kubeadm_config: { etcd: { local: { imageTag: '3.6.8-0' } } } }])(
    'leaves the patch release out with %j',
    async (vars) => {
      const found = await route('v1.36.3', 'v1.37.3', '3.6.8', { vars });
      expect([found.etcd, found.obstacles, ofEtcd(found.control_plane_images)]).toEqual([none, [], []]);
    },
  );

  it('is refused if the run leaves out a member that needs it, or if etcd would skip a series', async () => {
    const limited = await route('v1.36.3', 'v1.37.3', '3.6.8 3.6.11 3.6.8', { limit: ['cp1'] });
    expect(limited.obstacles).toEqual([expect.stringContaining('the run leaves out cp3 (3.6.8)\n')]);
    expect((await route('v1.36.3', 'v1.37.3', '3.5.32')).obstacles).toEqual([
      expect.stringContaining('earlier series'),
    ]);
  });
});

it('an upgrade that keeps the series of etcd, or has nothing to do, plans no patch release', async () => {
  expect((await route('v1.35.1', 'v1.36.3', '3.6.6')).etcd).toEqual(none);
  expect((await route('v1.34.3', 'v1.34.3', '3.5.21')).etcd).toEqual(none);
});

it.each([
  ['v1.34.3', ['a.example:5000/etcd:3.5.32-0']],
  ['v1.36.3', []],
  ['v1.37.0', ['a.example:5000/etcd:3.6.11-0']],
])('the images of %s also have %j', (version, added) => {
  const listed = [`a.example:5000/kube-proxy:${version}`, 'a.example:5000/etcd:3.9.9-0'];
  expect(withEtcdPatch(listed, version)).toEqual([...listed, ...added]);
});

describe('the rules for machines', () => {
  async function refusals(etcd: string, vars: object, offline = nothingSelected): Promise<readonly string[]> {
    const found = await judged({ cp1: { joined: true, system: { ...debian, etcd }, offline } }, vars, 'upgrade');
    return found.filter(({ host, refuses }) => host === 'cp1' && refuses).map(({ reason }) => reason);
  }
  const tagged = (kubernetes_version: string, imageTag: string) => ({
    kubernetes_version,
    kubeadm_config: { etcd: { local: { imageTag } } },
  });

  it("refuse the operator's tag of the next series while a member is too old", async () => {
    expect(await refusals('3.6.8-0', { kubernetes_version: 'v1.37.3' })).toEqual([]);
    expect(await refusals('3.6.8-0', tagged('v1.37.3', '3.7.0-0'))).toEqual([
      expect.stringContaining('from 3.6.11 on'),
    ]);
    expect(await refusals('3.6.11-0', tagged('v1.37.3', '3.7.0-0'))).toEqual([]);
  });

  it('refuse etcd 3.5 from v1.36 on', async () => {
    expect(await refusals('3.5.32-0', tagged('v1.35.1', '3.5.32-0'))).toEqual([]);
    expect(await refusals('3.5.32-0', tagged('v1.36.3', '3.5.32-0'))).toEqual([
      expect.stringContaining('does not start'),
    ]);
  });

  it('refuse an offline folder without the patch release', async () => {
    const vars = { kubernetes_version: 'v1.37.3', offline_folder: '/srv/offline' };
    const name = 'registry.k8s.io/etcd:3.6.11-0';
    expect(await refusals('3.6.8-0', vars)).toEqual([expect.stringContaining(`lacks ${name}`)]);
    expect(await refusals('3.6.8-0', vars, { ...nothingSelected, images: [{ name, path: 'a', sha256: '' }] })).toEqual(
      [],
    );
  });
});

describe('a member', () => {
  const version = 'v1.33.4';
  const image = 'registry.k8s.io/etcd:3.5.32-0';
  const path = '/etc/kubernetes/manifests/etcd.yaml';
  const manifest = recorded(version, 'plain', 'etcd.yaml');
  const patched = manifest.replace('etcd:3.5.21-0', 'etcd:3.5.32-0');
  const params = { state: 'applied', part: 'etcd', image };

  it('gets only the image, with a rollback and a record, also under the kubeadm of the next version', async () => {
    const { changes, disrupts } = await onNode({ version, host: [kubeadmIs('v1.34.3')] }, params);
    expect(disrupts).toEqual(['etcd', 'api_server']);
    expect(JSON.stringify(changes[0])).toContain(`pull ${image}`);
    expect(changes[1]?.['do']).toContainEqual(expect.objectContaining({ path, content: patched }));
    expect(JSON.stringify(changes[1]?.['undo'])).toContain('restore the configuration of etcd');
    expect(changes.at(-1)?.['content']).toContain(JSON.stringify([['image'], image]));
  });

  it('that has the image does not restart', async () => {
    expect(await onNode({ version, host: [fileFact(path, patched)] }, params)).toMatchObject({
      changes: [],
      refusal: undefined,
    });
  });

  it('reports its version also while it is stopped', () => {
    const reader = defineStep({
      name: 'versions',
      summary: 'Reads the versions',
      params: z.object({}),
      observe: () => versionQueries,
      result: (_, seen) => ({ versions: versionsOf(seen) }),
    });
    const host = [
      kubeadmIs(version),
      printed(['kubelet', '--version'], `Kubernetes ${version}\n`),
      noFile(path),
      fileFact('/etc/kubernetes/.hlb-stopped-etcd.yaml', manifest.replace('registry.k8s.io', '192.0.2.1:5000')),
      { ask: { kind: 'file' }, fact: { exists: false } },
    ];
    expect(runCase(reader, Case.parse({ params: {}, host })).result).toMatchObject({
      versions: { value: { etcd: '3.5.21' } },
    });
  });
});
