import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { renderedByKubeadm } from '../../../../src/cluster/kubeadm-config/stored.ts';
import { versions } from './inventories.ts';
import {
  allMaps,
  got,
  kubectl,
  onCluster,
  plainCluster,
  printed,
  proxyPods,
  type Situation,
  storedFor,
} from './recorded.ts';

const [compared, applied] = [{ state: 'compared' }, { state: 'applied' }];
const summaries = (changes: unknown) =>
  z
    .array(z.object({ summary: z.string().optional() }))
    .parse(changes)
    .flatMap(({ summary }) => summary ?? []);

describe.each(versions)('A cluster of kubeadm %s', (version) => {
  const on = (situation: Omit<Situation, 'version'>, params: object = compared) =>
    onCluster({ version, ...situation }, params);
  const otherMirror = ['dry run', 'registry.k8s.io/coredns', 'mirror.example.org/coredns'] as const;

  it('refuses an upgrade that would erase the memory limit of CoreDNS, until the inventory has it in any spelling', async () => {
    const [edit, params] = [['deployment', '170Mi', '1Gi'] as const, { ...compared, before: 'upgrade' }];
    expect((await on({ edit }, params)).refusal).toContain('addon_overrides');
    const resources = { limits: { memory: '1024Mi' }, requests: { cpu: 0.1, memory: '70Mi' } };
    expect(await on({ edit, vars: { addon_overrides: { coredns: { resources } } } }, params)).toMatchObject({
      refusal: undefined,
      reasons: [],
    });
  });

  it('gets the settings of DNS as changes, which are no hand edits', async () => {
    const vars = {
      dns_upstreams: ['192.0.2.53'],
      dns_stub_domains: { 'corp.example.org': '192.0.2.54' },
      dns_replicas: 3,
    };
    const { refusal, changes } = await on({ vars }, applied);
    expect(refusal).toBeUndefined();
    const sent = JSON.stringify(changes);
    expect(sent).toMatch(/forward \. 192\.0\.2\.53 .*corp\.example\.org:53 .*forward \. 192\.0\.2\.54/);
    expect(sent).toMatch(/replicas\W+3/);
  });

  it('is read from the dry run', () => {
    expect(storedFor(version, 'tuned')).toMatchObject({
      clusterConfiguration: expect.stringContaining('quota-backend-bytes'),
      kubeletConfiguration: expect.stringContaining('maxPods: 200'),
      kubeProxy: {
        configuration: expect.stringContaining('mode: nftables'),
        image: `registry.k8s.io/kube-proxy:${version}`,
      },
      coreDns: { image: expect.stringContaining('registry.k8s.io/coredns/coredns:v1.12.'), patches: '' },
    });
    expect(renderedByKubeadm('[dryrun] nothing\n', '', plainCluster)).toBeUndefined();
  });

  it.each(['plain', 'tuned'] as const)('that was made with "%s" needs no change', async (made) => {
    expect((await on({ made })).reasons).toEqual([]);
    expect(await on({ made }, applied)).toMatchObject({ changes: [], refusal: undefined });
  });

  it.each(['coredns-patches', 'kubeadm-config'])('names garbage in the record of %s, and replaces it', async (key) => {
    const host = [got('configmap', 'hlb-applied', { data: { [key]: 'garbage' } })];
    expect((await on({ host })).result.findings).toMatchObject([
      { kind: 'due', playbook: 'configure.yml', reason: expect.stringMatching(`hlb-applied is damaged: ${key}`) },
    ]);
    const { changes } = await on({ host }, applied);
    expect(summaries(changes)).toEqual(['write the ConfigMap hlb-applied']);
    const repaired = got('configmap', 'hlb-applied', JSON.parse(z.string().parse(changes[0]?.['stdin'])));
    expect((await on({ host: [repaired] })).reasons).toEqual([]);
  });

  it('lists a change of kube-proxy, and in one line each what the nodes list themselves', async () => {
    expect((await on({ wanted: 'tuned' })).reasons).toEqual([
      'due: kube-proxy mode: (not set) -> nftables',
      'due: ConfigMap kubeadm-config gets the new settings',
      'due: ConfigMap kubelet-config gets the new settings',
    ]);
  });

  it('stores the settings only after kube-proxy works with them', async () => {
    expect(summaries((await on({ wanted: 'tuned' }, applied)).changes)).toEqual([
      'restart kube-proxy with the new settings',
      'kubeadm init phase upload-config kubeadm',
      'kubeadm init phase upload-config kubelet',
      'write the ConfigMap hlb-applied',
    ]);
  });

  it('restarts kube-proxy on one node, then on a tenth at a time, and not where it is not ready or the Node was deleted', async () => {
    const names = 'a b c d e f g h i j k l'.split(' ');
    const ready = Object.fromEntries([...names, 'deleted'].map((name) => [name, true]));
    const host = proxyPods({ ...ready, off: false }, 'deleted');
    const { changes } = await on({ wanted: 'tuned', host }, applied);
    expect(summaries(changes[0]?.['do']).slice(2)).toEqual(
      ['a', 'b, c', 'd, e', 'f, g', 'h, i', 'j, k', 'l'].map((nodes) => `restart kube-proxy on ${nodes}`),
    );
  });

  it.each([
    ['kube-proxy', 'tuned', []],
    ['CoreDNS', 'tuned', [{}]],
    ['CoreDNS', 'plain', []],
  ] as const)('names %s as the add-on that failed (%s)', async (addOn, wanted, before) => {
    const done = [...before, { status: 'failed', reason: 'exit-code', code: 1, stderr: 'It reported: no\nUndone\n' }];
    const { result } = await on({ wanted, edit: otherMirror, done }, applied);
    expect(result['msg']).toBe(
      `${addOn} did not work with the new settings, and runs with its old ones again. It reported: no`,
    );
  });

  it('leaves another tag of CoreDNS to the upgrade, but follows another repository', async () => {
    expect((await on({ edit: ['dry run', 'coredns:v1.12.', 'coredns:v1.13.'] })).reasons).toEqual([]);
    expect((await on({ edit: otherMirror })).reasons).toEqual([
      expect.stringMatching(/^due: CoreDNS image: .* -> mirror/),
    ]);
  });

  it('reports a hand edit of kube-proxy, and keeps it', async () => {
    const edit = ['kube-proxy', 'strictARP: false', 'strictARP: true'] as const;
    expect((await on({ edit })).result.findings).toMatchObject([
      { kind: 'drift', keep: ['kube_proxy_config:', '  ipvs:', '    strictARP: true'] },
    ]);
    expect(await on({ edit }, applied)).toMatchObject({ changes: [], refusal: undefined });
    expect((await on({ edit }, { ...compared, before: 'upgrade' })).refusal).toContain(
      'The upgrade would erase hand edits',
    );
  });

  it('restarts kube-proxy when a hand edit of its ConfigMap enters the inventory', async () => {
    const { reasons } = await on({ wanted: 'tuned', edit: ['kube-proxy', 'mode: ""', 'mode: nftables'] });
    expect(reasons).toContain('due: kube-proxy mode: (not set) -> nftables');
  });

  it('does not install a kube-proxy again that was removed by hand, and ignores one that is turned off', async () => {
    const host = [got('daemonset', 'kube-proxy')];
    expect((await on({ host })).result.findings).toMatchObject([{ kind: 'drift', keep: ['kube_proxy: false'] }]);
    expect((await on({ host, vars: { kubeadm_skip_phases: ['addon/kube-proxy'] } })).reasons).toEqual([]);
  });

  it.each(['configure', 'upgrade', 'join'])('refuses another subnet of pods before "%s"', async (before) => {
    const edit = ['dry run', 'podSubnet: 10.244.0.0/16', 'podSubnet: 10.32.0.0/16'] as const;
    expect((await on({ edit }, { ...compared, before })).refusal).toContain(
      'networking.podSubnet: 10.244.0.0/16 -> 10.32.0.0/16',
    );
  });

  it('is refused, not empty, if kubectl fails', async () => {
    const host = [{ ...allMaps([]), fact: { code: 1, stderr: 'connection refused\n' } }];
    expect((await on({ host })).reasons).toEqual([expect.stringMatching(/^refused: .*connection refused$/)]);
  });
});

it('takes a stored variable for no hand edit once the inventory has it', async () => {
  const edit = ['kubeadm-config', 'scheduler:\n', 'scheduler:\n  extraEnvs: [{name: GOGC, value: "50"}]\n'] as const;
  const { reasons } = await onCluster({ version: 'v1.34.3', made: 'tuned', edit }, { state: 'compared' });
  expect(reasons).toEqual([expect.stringMatching(/^due: /)]);
});

describe('The upgrade of the add-ons', () => {
  const [version, upgraded] = ['v1.34.3', { state: 'upgraded' }] as const;
  const nodes = printed([...kubectl.slice(0, -1), 'get', 'nodes', '-o', 'json'], '{"items":[]}');
  const upgrade = ({ host = [], ...more }: Pick<Situation, 'host' | 'done'> = {}) =>
    onCluster({ version, edit: ['daemonset', version, 'v1.33.4'], host: [...host, nodes], ...more }, upgraded);

  it('replaces the pods of CoreDNS only when the new kube-proxy runs on every node', async () => {
    const { changes } = await upgrade();
    expect(changes.flatMap((one) => summaries(one['do']))).toEqual([
      'kubeadm init phase addon kube-proxy',
      'restart kube-proxy on cp1',
      'restart kube-proxy on w1',
      'kubeadm init phase addon coredns',
    ]);
  });

  it('goes back to the old kube-proxy if the new one fails, and says so', async () => {
    const done = [{ status: 'failed', reason: 'exit-code', code: 1, stderr: 'It reported: no\nUndone\n' }];
    const { changes, result } = await upgrade({ done });
    expect(JSON.stringify(changes[0]?.['undo'])).toContain('kube-proxy:v1.33.4');
    expect(result['msg']).toBe(
      'kube-proxy did not work with the new version and settings, and runs with its old ones again. It reported: no',
    );
  });

  it('does not wait without end for the pod of a node that dies meanwhile', async () => {
    expect(JSON.stringify((await upgrade()).changes[0]?.['do'])).toMatch(/delete pod [^|]*--timeout=300s/);
  });

  it('is refused if the pods of kube-proxy cannot be listed', async () => {
    const host = proxyPods({}).map((one) => ({ ...one, fact: { code: 1, stderr: 'connection refused\n' } }));
    expect((await upgrade({ host })).refusal).toBe('kubectl did not list the pods of kube-proxy: connection refused');
  });
});
