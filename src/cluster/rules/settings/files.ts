import { dirname, join, normalize, resolve } from 'node:path';
import { z } from 'zod';
import { podLayout } from '../../model/balancer-layout.ts';
import { isEncryptionConfiguration, keysFileOf } from '../../kubeadm-config/keys-path.ts';
import { authoritiesOf } from '../../containerd/registries.ts';
import { patchesProxy, proxyPatchTarget } from '../../kubeadm-config/files.ts';
import type { ClusterModel, NodeModel } from '../../model/settings/model.ts';
import { anonymousForm, anonymousPaths, apiServerFlag } from './conflicts.ts';
import type { SettingProblem } from '../../model/settings/problem.ts';
import { documentIn } from '../../kubeadm-config/fields.ts';

/** The files of the controller, by absolute paths. A folder has no text. */
export interface Files {
  readonly readFile: (path: string) => string | undefined;
  readonly readUnshown?: Files['readFile'];
  readonly exists: (path: string) => boolean;
  readonly list: (path: string) => readonly string[];
}

/** Checks the files that `control_plane_files` and `kubeadm_patches` name. */
export function fileProblems(cluster: ClusterModel, files: Files): readonly SettingProblem[] {
  return [
    ...cluster.control_plane_files.flatMap((name, index): SettingProblem[] => {
      const problem = controlPlaneFileProblem(cluster, name, files);
      return problem === undefined ? [] : [{ ...problem, path: ['control_plane_files', index] }];
    }),
    ...patchProblems(cluster, files).map((problem): SettingProblem => ({ ...problem, path: ['kubeadm_patches'] })),
  ];
}

/** Checks the CA files that `registries` names on any of the nodes. */
export function authorityProblems(
  { inventory_dir }: ClusterModel,
  nodes: readonly NodeModel[],
  files: Pick<Files, 'readFile'>,
): readonly SettingProblem[] {
  const paths = new Set(nodes.flatMap((node) => [...authoritiesOf(node).values()]));
  return [...paths]
    .map((path) => resolve(inventory_dir, path))
    .filter((path) => files.readFile(path)?.includes('-----BEGIN CERTIFICATE-----') !== true)
    .map((path) => ({
      ...badFile(
        `"registries" names the CA "${path}", but that is no file with a certificate`,
        'Give the path of a file in PEM format, from the folder of the inventory',
      ),
      path: ['registries'],
    }));
}

type Problem = Omit<SettingProblem, 'path'>;

const badFile = (message: string, help: string): Problem => ({ code: 'cluster/bad-file', message, help });

const root = '/etc/kubernetes';

/** https://kubernetes.io/docs/reference/setup-tools/kubeadm/implementation-details/#constants-and-well-known-values-and-paths */
const ofKubeadm = [
  /^(manifests|tmp|pki\/etcd)(\/|$)/,
  /^(admin|super-admin|kubelet|bootstrap-kubelet|controller-manager|scheduler)\.conf$/,
  /^pki(\/(ca|sa|apiserver(-etcd-client|-kubelet-client)?|front-proxy-(ca|client))\.(crt|key|pub))?$/,
];

function controlPlaneFileProblem(cluster: ClusterModel, name: string, files: Files): Problem | undefined {
  if (name.startsWith('/') || name.split('/').includes('..'))
    return badFile(
      `Expected a path that stays below ${root} in "control_plane_files", found "${name}"`,
      'Write it from the folder of the inventory and without "..", such as "audit/policy.yaml"',
    );
  const onHost = join(root, name);
  const ofHlb = [
    podLayout.directory,
    `${root}/hlb`,
    ...(cluster.encrypt_secrets ? [dirname(cluster.encryption_file)] : []),
  ];
  if (
    ofKubeadm.some((own) => own.test(normalize(name))) ||
    ofHlb.some((folder) => `${onHost}/`.startsWith(`${folder}/`))
  )
    return badFile(
      `"${name}" would be copied to ${onHost}, which belongs to kubeadm or hlb`,
      'Put it into a folder of its own, such as "audit/"',
    );
  const path = join(cluster.inventory_dir, name);
  // Otherwise the words of a sealed kubeconfig, such as "Config", would be hidden in all output.
  const text = (files.readUnshown ?? files.readFile)(path);
  if (onHost === keysFileOf(cluster) || isEncryptionConfiguration(text ?? ''))
    return badFile(
      `"control_plane_files" lists the encryption configuration "${name}". After a rotation, this copy would replace keys that stored data needs`,
      `Take it out of the list and out of git. ${onHost} stays on the control planes, and new ones get it from there. For a new cluster, put it on the first control plane`,
    );
  if (text === undefined)
    return badFile(
      `"control_plane_files" lists "${name}", but there is no file "${path}"`,
      'List each file by its path from the folder of the inventory',
    );
  return apiServerFlag(cluster, 'authentication-config') === onHost ? anonymousProblem(name, text) : undefined;
}

const Authentication = z.object({
  anonymous: z.object({
    enabled: z.boolean().optional(),
    conditions: z.array(z.object({ path: z.string() })).nullish(),
  }),
});

/** Without `anonymous`, the API server accepts anonymous requests. It judges a file of any other form itself. */
function anonymousProblem(name: string, text: string): Problem | undefined {
  const anonymous = documentIn(text, Authentication)?.anonymous;
  if (anonymous === undefined) return undefined;
  const allowed = anonymous.conditions?.map(({ path }) => path) ?? [];
  const isAllowed = (path: string): boolean =>
    anonymous.enabled === true && (allowed.length === 0 || allowed.includes(path));
  const refused = anonymousPaths.filter((path) => !isAllowed(path));
  if (refused.length === 0) return undefined;
  return {
    code: 'cluster/blind-health-checks',
    message: `"${name}" refuses anonymous requests that balancers, probes or joining hosts need: ${refused.join(', ')}`,
    help: `Give it "${anonymousForm}"`,
  };
}

/** https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/control-plane-flags/#patches */
const patchTargets = [
  'kube-apiserver',
  'kube-controller-manager',
  'kube-scheduler',
  'etcd',
  'kubeletconfiguration',
  'corednsdeployment',
  proxyPatchTarget,
];
const patchName = new RegExp(String.raw`^(${patchTargets.join('|')})[^.+]*(\+(strategic|merge|json))?\.(yaml|json)$`);

function patchProblems(cluster: ClusterModel, files: Files): readonly Problem[] {
  const { kubeadm_patches: name, inventory_dir, kubernetes_version: version } = cluster;
  if (name === '') return [];
  const folder = resolve(inventory_dir, name);
  if (!files.exists(folder) || files.readFile(folder) !== undefined)
    return [
      badFile(
        `"kubeadm_patches" names "${name}", but there is no folder "${folder}"`,
        'Write its path from the folder of the inventory',
      ),
    ];
  return files.list(folder).flatMap((file) => {
    if (file.startsWith('.')) return [];
    const skipped = `kubeadm would not apply "${join(name, file)}" as a patch`;
    if (!patchName.test(file) || files.readFile(join(folder, file)) === undefined)
      return badFile(
        skipped,
        `Name a patch TARGET[SUFFIX][+strategic|+merge|+json].yaml or .json. The targets are ${patchTargets.join(', ')}`,
      );
    return file.startsWith(proxyPatchTarget) && !patchesProxy(version)
      ? badFile(
          `${skipped}: it patches kube-proxy only from Kubernetes v1.37 on, and "kubernetes_version" is ${version}`,
          'Remove the file, and set the fields of kube-proxy in "addon_overrides"',
        )
      : [];
  });
}
