import { hasCredential } from '../../../core/url-secrets.ts';
import type { ClusterModel, NodeModel } from '../../model/settings/model.ts';
import type { SettingPath, SettingProblem } from '../../model/settings/problem.ts';

/** Returns the paths of the secret texts in a value. `extraEnvs` reach only the control planes, as patches. */
function secretsIn(value: unknown, path: SettingPath, hasSecret: (text: string) => boolean): readonly SettingPath[] {
  if (typeof value === 'string') return hasSecret(value) ? [path] : [];
  if (typeof value !== 'object' || value === null || path.at(-1) === 'extraEnvs') return [];
  return Object.entries(value).flatMap(([key, inner]) => secretsIn(inner, [...path, key], hasSecret));
}

/** Finds the first secret of each setting that ends up in a ConfigMap or in the arguments of a process. */
export function exposedSecrets(
  cluster: ClusterModel,
  nodes: readonly NodeModel[],
  hasSecret: (text: string) => boolean,
): readonly SettingProblem[] {
  const found = (values: object, where: string, instead: string): readonly SettingProblem[] =>
    Object.entries(values)
      .flatMap(([name, value]) => secretsIn(value, [name], hasSecret).slice(0, 1))
      .map((path) => ({
        code: 'cluster/exposed-secret',
        path,
        message: `"${path.join('.')}" has a secret, which will be in ${where}`,
        help: `${instead}. If the value is no secret, take it out of the vault`,
      }));
  const { kubeadm_config, kube_proxy_config } = cluster;
  const kubelet_flags = Object.fromEntries(
    nodes.flatMap((node) => node.kubelet_flags.flatMap(({ name, value }) => (hasSecret(value) ? [[name, value]] : []))),
  );
  return [
    ...found(
      { kubeadm_config, kube_proxy_config, kubelet_config: cluster.common_kubelet_config },
      'a ConfigMap that nodes can read',
      'Use "extraEnvs", or an encrypted file in "control_plane_files" or "kubeadm_patches"',
    ),
    ...found(
      { kubelet_flags },
      'the process list',
      'Set the field of that flag in an encrypted file of "kubeadm_patches"',
    ),
  ];
}

function pathOf(dotted: string): SettingPath {
  const [setting = '', ...parts] = dotted.split('.');
  return [setting, ...parts];
}

/** Finds the URLs with a credential that the package manager or helm would get as an argument. */
export function exposedUrls(cluster: ClusterModel, hasSecret: (text: string) => boolean): readonly SettingProblem[] {
  const { kubernetes_repository, kubernetes_key_url, network_plugin, network_plugin_repository } = cluster;
  const found = (urls: Readonly<Record<string, string>>, instead: string): readonly SettingProblem[] =>
    Object.entries(urls)
      .filter(([, url]) => hasCredential(url, hasSecret))
      .map(([name]) => ({
        code: 'cluster/exposed-secret',
        path: pathOf(name),
        message: `"${name}" has a secret, which would be in the process list`,
        help: `${instead}. If the value is no secret, take it out of the vault`,
      }));
  // Manifests and the archives of an offline folder are downloaded by curl, which gets the URL in private.
  const isForHelm = network_plugin.startsWith('oci:') || (network_plugin.endsWith('.tgz') && !cluster.offline_folder);
  return [
    ...found({ kubernetes_repository, kubernetes_key_url }, 'Give the login to apt or dnf on the hosts'),
    ...found(
      { network_plugin_repository, ...(isForHelm && { network_plugin }) },
      'Download the chart with "helm pull", and name its file in "network_plugin"',
    ),
    ...Object.entries(cluster.addons).flatMap(([name, { chart = '', repository = '' }]) =>
      found(
        { [`addons.${name}.chart`]: chart, [`addons.${name}.repository`]: repository },
        'Download the chart with "helm pull", and name its file in "chart"',
      ),
    ),
  ];
}
