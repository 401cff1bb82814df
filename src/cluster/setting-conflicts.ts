import type { ClusterModel } from './model.ts';
import type { SettingPath, SettingProblem } from './setting-problem.ts';
import { clusterGroups } from './topology.ts';

export const apiServerFlagPath = (name: string): SettingPath => ['kubeadm_config', 'apiServer', 'extraArgs', name];

/** Returns the value of a flag of the API servers. Of a repeated flag, the last one counts. */
export function apiServerFlag({ kubeadm_config }: ClusterModel, name: string): string | undefined {
  return kubeadm_config.apiServer?.extraArgs?.findLast((flag) => flag.name === name)?.value;
}

/**
 * The paths that are requested without credentials: by the balancers, by kubelet's probes, and by a host that joins.
 * https://kubernetes.io/docs/reference/access-authn-authz/authentication/#anonymous-authenticator-configuration
 */
export const anonymousPaths = ['/readyz', '/livez', '/api/v1/namespaces/kube-public/configmaps/cluster-info'];

export const anonymousForm = `anonymous: {enabled: true, conditions: [${anonymousPaths.map((path) => `{path: ${path}}`).join(', ')}]}`;

/** Finds settings that are valid alone, but give no working cluster. */
export function settingConflicts(cluster: ClusterModel): readonly SettingProblem[] {
  const problems: SettingProblem[] = [];
  if (cluster.lb_placement === 'kube_vip' && cluster.vip_address === '')
    problems.push({
      code: 'cluster/conflict',
      path: ['lb_placement'],
      message: '"lb_placement" is "kube_vip", and "vip_address" is not set',
      help: 'Set "vip_address" to the address that the control planes share',
    });
  if (cluster.encrypt_secrets && apiServerFlag(cluster, 'encryption-provider-config') !== undefined)
    problems.push({
      code: 'cluster/conflict',
      path: apiServerFlagPath('encryption-provider-config'),
      message: 'With "encrypt_secrets", hlb sets the flag "encryption-provider-config" itself',
      help: 'Leave the flag out, or turn "encrypt_secrets" off to manage the keys yourself',
    });
  const all = cluster.ignore_preflight_errors.findIndex((name) => name.toLowerCase() === 'all');
  if (all !== -1)
    problems.push({
      code: 'cluster/bad-value',
      path: ['ignore_preflight_errors', all],
      message: 'Expected names of checks in "ignore_preflight_errors", found "all"',
      help: 'Name each check that may fail, such as "Swap"',
    });
  // The words that Go's strconv.ParseBool reads as false.
  if (/^(0|f|false)$/i.test(apiServerFlag(cluster, 'anonymous-auth') ?? ''))
    problems.push({
      code: 'cluster/blind-health-checks',
      path: apiServerFlagPath('anonymous-auth'),
      message:
        'With "anonymous-auth: false", the balancers cannot read /readyz and would count every API server as down',
      help: `Leave the flag out. List an AuthenticationConfiguration in "control_plane_files", name it in the flag "authentication-config", and give it "${anonymousForm}"`,
    });
  return problems;
}

/** Finds groups that the cluster needs and the inventory lacks. */
export function missingHosts(cluster: ClusterModel): readonly SettingProblem[] {
  const { controlPlane, workers, balancers } = clusterGroups;
  if (cluster.control_planes.length === 0)
    return [
      {
        code: 'cluster/missing-hosts',
        path: [controlPlane],
        message: `The inventory has no host in the group "${controlPlane}"`,
        help: `Put the control planes into the group "${controlPlane}", the other nodes into "${workers}"`,
      },
    ];
  if (!cluster.endpoint.startsWith(':') || cluster.lb_placement !== 'external') return [];
  return [
    {
      code: 'cluster/missing-hosts',
      path: ['lb_placement'],
      message: `"lb_placement" is "external", and the inventory has no host in the group "${balancers}"`,
      help: `Put the hosts that run the balancers into the group "${balancers}"`,
    },
  ];
}
