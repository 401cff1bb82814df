import { z } from 'zod';
import type { ClusterModel, NodeModel } from '../model/settings/model.ts';
import type { Flag } from '../model/settings/types.ts';
import { type Program, type Release, releases, versionIn } from '../model/versions.ts';

/** Finds the flags, feature gates and APIs of a node's settings that a minor version of Kubernetes no longer accepts. */

interface Settings {
  readonly cluster: Pick<ClusterModel, 'kube_proxy_config' | 'kubeadm_config'>;
  readonly node: Pick<NodeModel, 'is_control_plane' | 'kubelet_config' | 'kubelet_flags'>;
  /** The flags that kubelet gets from files of the host. */
  readonly kubeletArguments?: readonly (Flag & { readonly file: string })[];
}

interface Rejected {
  readonly program: Program | 'kube-proxy' | 'kubeadm';
  readonly reason: string;
}

/** Flags of one program, with the place where the operator wrote them. */
interface Given {
  readonly program: Program;
  readonly place: string;
  readonly flags: readonly Flag[];
}

function flagsOf({ cluster: { kubeadm_config: config }, node, kubeletArguments = [] }: Settings): readonly Given[] {
  const component = (program: Program, path: string, flags: readonly Flag[] = []): readonly Given[] =>
    node.is_control_plane ? [{ program, place: `kubeadm_config.${path}.extraArgs`, flags }] : [];
  return [
    { program: 'kubelet', place: 'kubelet_flags', flags: node.kubelet_flags },
    ...kubeletArguments.map((flag): Given => ({ program: 'kubelet', place: flag.file, flags: [flag] })),
    ...component('kube-apiserver', 'apiServer', config.apiServer?.extraArgs),
    ...component('kube-controller-manager', 'controllerManager', config.controllerManager?.extraArgs),
    ...component('kube-scheduler', 'scheduler', config.scheduler?.extraArgs),
    // With a tag of the operator's, etcd does not follow the version of Kubernetes.
    ...(config.etcd?.local?.imageTag === undefined
      ? component('etcd', 'etcd.local', config.etcd?.local?.extraArgs)
      : []),
  ];
}

type Pair = readonly [name: string, value: string];

/** Returns the items of flags such as `--feature-gates=A=true,B=false`. A name may start with its component, "kube:". */
const listedIn = (flags: readonly Flag[], flag: string): readonly Pair[] =>
  flags
    .filter(({ name }) => name === flag)
    .flatMap(({ value }) => value.split(','))
    .map((item) => {
      const [name = '', value = ''] = item.split('=').map((part) => part.trim());
      return [name.replace(/^kube:/, ''), value];
    });

const WithGates = z.object({ featureGates: z.looseObject({}) });

const gatesIn = (config: unknown): readonly Pair[] =>
  Object.entries(WithGates.safeParse(config).data?.featureGates ?? {}).map(([name, value]) => [name, String(value)]);

/** Returns the feature gates of each place, with the version that decides which are locked. */
function gatesOf(settings: Settings, minor: number) {
  const { cluster, node } = settings;
  const ofProxy = node.is_control_plane ? gatesIn(cluster.kube_proxy_config) : [];
  return [
    ...flagsOf(settings).map(({ program, place, flags }) => {
      const emulated = flags.findLast(({ name }) => name === 'emulated-version')?.value ?? '';
      const gates = listedIn(flags, 'feature-gates');
      return { program, place, gates, minor: versionIn(`${emulated}.0`)?.minor ?? minor };
    }),
    { program: 'kubelet', place: 'kubelet_config', gates: gatesIn(node.kubelet_config), minor },
    { program: 'kube-proxy', place: 'kube_proxy_config', gates: ofProxy, minor },
  ] as const;
}

const matches = (pattern: string, name: string): boolean =>
  pattern.endsWith('*') ? name.startsWith(pattern.slice(0, -1)) : name === pattern;

function rejectedBy({ minor, removed, removedFlags }: Release, settings: Settings): readonly Rejected[] {
  return [
    ...flagsOf(settings).flatMap(({ program, place, flags }) =>
      flags
        .filter(({ name }) => removedFlags[program]?.some((one) => matches(one, name.replaceAll('_', '-'))))
        .map(({ name }) => `${place} has the flag ${name}, which ${program} rejects from Kubernetes v1.${minor} on`)
        .map((reason) => ({ program, reason })),
    ),
    ...gatesOf(settings, minor).flatMap(({ program, place, gates }) =>
      gates
        .filter(([name]) => removed.featureGates.includes(name))
        .map(([name]) => `${place} has the feature gate ${name}, which Kubernetes v1.${minor} has removed`)
        .map((reason) => ({ program, reason })),
    ),
    ...gatesIn(settings.cluster.kubeadm_config)
      .filter(([name]) => settings.node.is_control_plane && removed.kubeadmGates.includes(name))
      .map(([name]) => `kubeadm_config has the feature gate ${name}, which kubeadm v1.${minor} has removed`)
      .map((reason): Rejected => ({ program: 'kubeadm', reason })),
  ];
}

const lockedGates = (settings: Settings, version: number): readonly Rejected[] =>
  gatesOf(settings, version).flatMap(({ program, place, gates, minor }) =>
    gates.flatMap(([name, value]) => {
      // Go also reads "1", "t" and "True" as true.
      const other = !/^(1|t|true)$/i.test(value);
      const reason = `${place} sets the feature gate ${name} to ${value}, and Kubernetes v1.${minor} has locked it to ${other}`;
      return releases.find((release) => release.minor === minor)?.lockedGates.includes(`${name}=${other}`) === true
        ? { program, reason }
        : [];
    }),
  );

const releasesUpTo = (minor: number): readonly Release[] => releases.filter((release) => release.minor <= minor);

/** A program ends at its start if it gets a flag or a feature gate that it does not know, or the other value of a locked gate. */
export const rejectedNames = (settings: Settings, minor: number): readonly Rejected[] => [
  ...releasesUpTo(minor).flatMap((release) => rejectedBy(release, settings)),
  ...lockedGates(settings, minor),
];

/** With a removed API, the API server may start, but does not serve it. */
export const removedApis = (settings: Settings, version: number): readonly string[] =>
  releasesUpTo(version).flatMap(({ minor, removed }) =>
    flagsOf(settings).flatMap(({ place, flags }) =>
      listedIn(flags, 'runtime-config')
        .filter(([name]) => removed.apis.some((api) => `${name}/`.startsWith(`${api}/`)))
        .map(([name]) => `${place} names the API ${name} in runtime-config, which Kubernetes v1.${minor} has removed`),
    ),
  );
