import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { type Draft, firstDraft, modelsOf, valuesOf, withEntries } from '../../../../src/cluster/adoption/draft.ts';
import { type FoundCluster, reachedOf } from '../../../../src/cluster/adoption/found.ts';
import { type Proof, withPatches, withRunning, withStored } from '../../../../src/cluster/adoption/import-steps.ts';
import { namedPaths, withFiles, withKeys } from '../../../../src/cluster/adoption/named-files.ts';
import { erasedByKubeadm, outcomeOf, storedOnly } from '../../../../src/cluster/adoption/outcome.ts';
import { withAdopted } from '../../../../src/cluster/kubeadm-config/adopted.ts';
import { components } from '../../../../src/cluster/model/components.ts';
import { withRemedy } from '../../../../src/cluster/model/finding-text.ts';
import { compareNode, nodeFields } from '../../../../src/cluster/kubeadm-config/node.ts';
import { compareStored, type Stored, storedFields } from '../../../../src/cluster/kubeadm-config/stored.ts';
import { type Compared, settingsObstacles, settingsWork } from '../../../../src/cluster/kubeadm-config/rules.ts';
import { bytesOf, textOf } from '../../../../src/core/bytes.ts';
import type { Result } from '../../../../src/core/result.ts';
import { storedFor } from '../kubeadm-config/recorded.ts';
import { clusterOf, type Edit, edited, fileOf, nodeOf, version } from './found.ts';

function valueOf<T>(result: Result<T, string>): T {
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

interface Sides {
  /** How the ConfigMaps and add-ons differ from the plain ones. */
  readonly stored?: (plain: Stored) => Stored;
  /** How kubeadm's rendering of the draft differs from the plain one. */
  readonly rendered?: readonly Edit[];
}

const common = {
  places: {},
  versions: { kubeadm: version, running: version, wanted: 'v1.34.3' },
  isBetweenVersions: false,
};

/** Compares as `hlb plan` does, on hosts without a record. */
function proofOf(found: FoundCluster, draft: Draft, { stored = (plain) => plain, rendered }: Sides = {}): Proof {
  const { cluster, nodes } = modelsOf(draft);
  const ofNodes = reachedOf(found.nodes).map(({ name, host }): readonly [string, Compared] => {
    const node = nodes.get(name);
    if (node === undefined) throw new Error(`Expected ${name} in the draft`);
    const fieldsWith = (text: (file: string) => string) =>
      valueOf(
        nodeFields(
          { cluster, node, files: [] },
          {
            manifests: new Map((node.is_control_plane ? components : []).map((one) => [one, text(`${one}.yaml`)])),
            kubeletConfig: text('config.yaml'),
            kubeletFlags: [],
            certificateNames: new Map(),
            hashes: new Map(),
          },
        ),
      );
    const live = fieldsWith((file) => host.manifests[file] ?? host.kubeletConfig);
    const wanted = fieldsWith((file) => fileOf(name, file, rendered));
    const { offered, ...fields } = withAdopted(cluster, { live, wanted, applied: new Map() });
    return [name, { ...common, of: 'control plane', comparisons: compareNode(fields), offered }];
  });
  const plain = storedFor(version, 'plain');
  const [live, wanted] = [valueOf(storedFields(stored(plain))), valueOf(storedFields(plain))];
  const { offered, ...fields } = withAdopted(cluster, { live, wanted, applied: new Map() });
  return {
    nodes: new Map(ofNodes),
    cluster: { ...common, of: 'cluster', comparisons: compareStored(cluster, fields), offered },
  };
}

const flag = (component: string, text: string): Edit => [
  `${component}.yaml`,
  `    - ${component}\n`,
  `$&    - ${text}\n`,
];
const inStored =
  (from: string, to: string) =>
  (plain: Stored): Stored => ({
    ...plain,
    clusterConfiguration: edited('', plain.clusterConfiguration, [['', from, to]]),
  });
const controlPlanes = (...edits: readonly (readonly Edit[])[]): FoundCluster =>
  clusterOf(
    edits.map((own, at) => nodeOf(`cp${at + 1}`, { edits: own, endpoint: 'api:6443' })),
    { controlPlaneEndpoint: 'api:6443' },
  );

function step(apply: (draft: Draft, proof: Proof) => Draft, found: FoundCluster, sides?: Sides) {
  const first = firstDraft(found);
  const draft = apply(first, proofOf(found, first, sides));
  return { draft, values: valuesOf(draft.entries), config: valuesOf(draft.entries)['kubeadm_config'] };
}

describe('The import', () => {
  it('adds nothing for a plain cluster', () => {
    const found = controlPlanes([], []);
    for (const apply of [withStored, withRunning, withPatches])
      expect(step(apply, found).draft).toEqual(firstDraft(found));
  });

  it('takes the repository of images from the ConfigMap, and notes an add-on that is absent', () => {
    const own = inStored('registry.k8s.io', 'mirror.example.org');
    const { values } = step(withStored, controlPlanes([]), {
      stored: (plain) => ({ ...own(plain), kubeProxy: undefined }),
    });
    expect(values).toMatchObject({ kube_proxy: false, kubeadm_config: { imageRepository: 'mirror.example.org' } });
  });

  it('takes flags from the manifests, whatever a ConfigMap of v1beta3 says', () => {
    const stored = inStored('v1beta4', 'v1beta3\nx: 0');
    const found = controlPlanes([flag('kube-scheduler', '--v=4'), flag('etcd', '--quota-backend-bytes=8589934592')]);
    expect(step(withRunning, found, { stored }).config).toEqual({
      etcd: { local: { extraArgs: { 'quota-backend-bytes': '8589934592' } } },
      scheduler: { extraArgs: { v: '4' } },
    });
  });

  it('leaves out a flag that only one control plane has, unless the cluster stores it', () => {
    const found = controlPlanes([flag('kube-scheduler', '--v=4')], []);
    expect(step(withRunning, found).config).toBeUndefined();
    const stored = inStored('scheduler:\n  extraArgs:\n', '$&  - {name: v, value: "4"}\n');
    expect(step(withRunning, found, { stored }).config).toEqual({ scheduler: { extraArgs: { v: '4' } } });
  });

  it('leaves out a flag with which no playbook would run', () => {
    const found = controlPlanes([
      flag('kube-apiserver', '--anonymous-auth=false'),
      flag('kube-apiserver', '--watch-cache=false'),
    ]);
    expect(step(withRunning, found).config).toEqual({ apiServer: { extraArgs: { 'watch-cache': 'false' } } });
  });

  it('gives each kubelet its own settings', () => {
    const found = clusterOf([
      nodeOf('cp1'),
      nodeOf('w1', { edits: [['config.yaml', /$/, 'evictionHard: {memory.available: 1Gi}\n']] }),
    ]);
    expect(step(withRunning, found).draft.hosts.map(({ entries }) => valuesOf(entries)['kubelet_config'])).toEqual([
      undefined,
      { evictionHard: { 'memory.available': '1Gi' } },
    ]);
  });

  it.each([
    ['v1.99.0', { dns: { imageTag: 'v1.99.0' } }],
    ['v1.8.0', undefined],
  ])('pins CoreDNS %s only if an upgrade would take it back', (tag, config) => {
    const stored = (plain: Stored) => ({
      ...plain,
      coreDns: { overridable: {}, ...plain.coreDns, image: `registry.k8s.io/coredns/coredns:${tag}`, patches: '' },
    });
    expect(step(withRunning, controlPlanes([]), { stored }).config).toEqual(config);
  });

  it('makes a patch of other edits, but never of the image', () => {
    const file = 'kube-scheduler.yaml';
    const found = controlPlanes([
      [file, 'cpu: 100m', 'cpu: 300m'],
      [file, / {4}livenessProbe:[^]*?(?= {4}name:)/, ''],
      [file, 'registry.k8s.io', 'own.example.org'],
    ]);
    const { draft, values } = step(withPatches, found);
    expect(values['kubeadm_patches']).toBe('patches');
    expect(draft.files.map(({ path, bytes }) => [path, parse(textOf(bytes))])).toEqual([
      [
        'patches/kube-scheduler-adopted.yaml',
        {
          spec: {
            containers: [{ name: 'kube-scheduler', livenessProbe: null, resources: { requests: { cpu: '300m' } } }],
          },
        },
      ],
    ]);
  });

  it('seals a patch whose sidecar has a secret among its arguments', () => {
    const sidecar = (word: string): Edit => [
      'kube-scheduler.yaml',
      '  hostNetwork:',
      `  - {name: logs, image: logs, args: [${word}]}\n$&`,
    ];
    const isSealed = (word: string) => step(withPatches, controlPlanes([sidecar(word)])).draft.files[0]?.isSecret;
    expect(['--token=abc', '--token, abc', '--use-credentials=true'].map(isSealed)).toEqual([true, true, false]);
  });

  it('does not offer to remove a stored flag that runs, and that the project cannot have', () => {
    const found = controlPlanes([flag('kube-apiserver', '--anonymous-auth=false')]);
    const stored = inStored('  extraArgs:\n', '$&  - {name: anonymous-auth, value: "false"}\n');
    const draft = firstDraft(found);
    expect(outcomeOf(modelsOf(draft).cluster, proofOf(found, draft, { stored })).untouched).toContainEqual(
      expect.stringContaining('ConfigMap kubeadm-config apiServer.extraArgs.anonymous-auth'),
    );
  });

  it('says what "kubeadm upgrade" would erase and add', () => {
    const found = controlPlanes([flag('kube-scheduler', '--v=4'), flag('kube-scheduler', '--kube-api-burst=9')]);
    const stored = inStored(
      'scheduler:\n  extraArgs:\n',
      '$&  - {name: v, value: "4"}\n  - {name: kube-api-qps, value: "9"}\n',
    );
    const proof = proofOf(found, firstDraft(found), { stored });
    expect(erasedByKubeadm(proof)).toEqual(['cp1: kube-scheduler --kube-api-burst was set to 9 by hand']);
    expect(storedOnly(proof)).toEqual(['kube-scheduler --kube-api-qps=9']);
  });
});

describe('The files that flags name', () => {
  const admission =
    'kind: AdmissionConfiguration\nplugins: [{name: ImagePolicyWebhook, configuration: {kubeConfigFile: hook.conf}}]';
  const mounted = (hostPath: string): readonly Edit[] => [
    flag('kube-apiserver', '--admission-control-config-file=/inside/admission.yaml'),
    flag('kube-apiserver', '--audit-log-path=/inside/audit.log'),
    ['kube-apiserver.yaml', '    volumeMounts:\n', '$&    - {name: own, mountPath: /inside}\n'],
    ['kube-apiserver.yaml', '  volumes:\n', `$&  - {name: own, hostPath: {path: ${hostPath}}}\n`],
  ];

  function filesBelow(folder: string, secondHook = 'token: a') {
    const found = controlPlanes(mounted(folder), mounted(folder));
    const { draft } = step(withRunning, found);
    const on = (hook: string) =>
      new Map([
        [`${folder}/admission.yaml`, bytesOf(admission)],
        [`${folder}/hook.conf`, bytesOf(hook)],
        [`${folder}/audit.log`, bytesOf('{}')],
      ]);
    const read = new Map([
      ['cp1', on('token: a')],
      ['cp2', on(secondHook)],
    ]);
    const { draft: next, left } = withFiles(draft, namedPaths(found, draft, read), read);
    return { files: next.files.map(({ path, isSecret }) => [path, isSecret]), left };
  }

  it('are found through their mounts and through each other, and only known kinds stay outside the vault', () => {
    const files = [
      ['own/admission.yaml', false],
      ['own/hook.conf', true],
    ];
    expect(filesBelow('/etc/kubernetes/own')).toEqual({ files, left: [] });
  });

  it('never become variables of the project', () => {
    expect(filesBelow('/etc/kubernetes/group_vars/all').files).toEqual([]);
  });

  it('stay on the hosts if they differ, or lie where hlb ships none', () => {
    expect(filesBelow('/etc/kubernetes/own', 'token: b').left).toEqual([
      expect.stringContaining('hook.conf is not the same'),
    ]);
    expect(filesBelow('/srv/own')).toMatchObject({
      files: [],
      left: [expect.stringContaining('is outside'), expect.anything()],
    });
  });
});

describe('The encryption keys of an owner', () => {
  it.each(['/etc/kubernetes/enc', '/etc/kubernetes/own', '/srv/keys'])(
    'stay in %s, and the project has their flags',
    (folder) => {
      const path = `${folder}/config.yaml`;
      const extraArgs = { 'encryption-provider-config': path, 'encryption-provider-config-automatic-reload': 'true' };
      const flags = Object.entries(extraArgs).map(([name, value]) => flag('kube-apiserver', `--${name}=${value}`));
      const found = controlPlanes([
        ...flags,
        ['kube-apiserver.yaml', '    volumeMounts:\n', `$&    - {name: own, mountPath: ${folder}}\n`],
        ['kube-apiserver.yaml', '  volumes:\n', `$&  - {name: own, hostPath: {path: ${folder}}}\n`],
      ]);
      // hlb renders these flags itself for a file at its usual place.
      const { draft } = step(withRunning, found, { rendered: folder.endsWith('/enc') ? flags : [] });
      const read = new Map([['cp1', new Map([[path, bytesOf('{"kind": "EncryptionConfiguration"}')]])]]);
      const next = withFiles(withKeys(found, draft, read), namedPaths(found, draft, read), read);
      expect(next).toMatchObject({ draft: { files: [] }, left: [expect.stringContaining('stay out of the project')] });
      expect(valuesOf(next.draft.entries)['kubeadm_config']).toMatchObject({ apiServer: { extraArgs } });
    },
  );
});

describe('An adopted node without a record', () => {
  const graceful = flag('kube-apiserver', '--shutdown-delay-duration=10s');
  const pods = (count: number): Edit => ['config.yaml', /$/, `maxPods: ${count}\n`];

  /** Adopts two control planes with these edits, and then compares the first as it is `now`. */
  function adopted(
    edits: readonly Edit[],
    now: { readonly live?: readonly Edit[]; readonly rendered?: readonly Edit[] } = {},
  ) {
    const [found, rendered] = [controlPlanes([pods(77), ...edits], [pods(77)]), [graceful, pods(77)]];
    const first = firstDraft(found);
    const outcome = outcomeOf(modelsOf(first).cluster, proofOf(found, first, { rendered }));
    const draft = { ...first, entries: withEntries(first.entries, [[['adopted'], outcome.adopted]]) };
    const later = now.live === undefined ? found : controlPlanes(now.live, []);
    const compared = proofOf(later, draft, { rendered: now.rendered ?? rendered }).nodes.get('cp1');
    if (compared === undefined) throw new Error('Expected cp1');
    return {
      untouched: outcome.untouched,
      work: settingsWork(compared).map(({ kind = 'due', reason }) => `${kind}: ${reason}`),
      obstacles: settingsObstacles('upgrade', compared, false).map(withRemedy),
    };
  }
  const offer = 'due: kube-apiserver --shutdown-delay-duration: (not set) -> 10s';

  it('is offered what hlb adds, which does not stop an upgrade', () => {
    expect(adopted([])).toEqual({ untouched: [], work: [offer], obstacles: [] });
  });

  it('takes a change of an imported value for a change, which configure.yml must apply first', () => {
    expect(adopted([], { rendered: [graceful, pods(99)] })).toMatchObject({
      work: [offer, 'due: kubelet maxPods: 77 -> 99'],
      obstacles: [expect.stringContaining('Run "hlb apply" first')],
    });
  });

  it('takes a later edit on the host for drift', () => {
    expect(adopted([], { live: [pods(5)] }).work).toContain(
      'drift: kubelet maxPods was set to 5 by hand instead of 77',
    );
  });

  it.each<[Edit, string]>([
    [flag('kube-scheduler', '--v=4'), 'kube-scheduler --v was set to 4 by hand'],
    [['kube-scheduler.yaml', '    - --leader-elect=true\n', ''], 'kube-scheduler --leader-elect was removed by hand'],
  ])('keeps as drift what the project cannot express: %j', (edit, text) => {
    expect(adopted([edit])).toEqual({
      untouched: [`cp1: ${text}`],
      work: [offer, `drift: ${text}`],
      obstacles: [expect.stringContaining('The upgrade would erase hand edits')],
    });
  });
});
