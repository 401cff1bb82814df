import { isIP } from 'node:net';
import { hostOfEndpoint, isLoopback } from '../../../core/address.ts';
import { addonConflicts } from '../../addons/conflicts.ts';
import { dnsConflicts } from '../../kubeadm-config/dns.ts';
import { oldestVersion, outdatedTag, versionText } from '../../balancer/haproxy/config.ts';
import type { ClusterModel } from '../../model/settings/model.ts';
import type { SettingPath, SettingProblem } from '../../model/settings/problem.ts';
import { configuredEndpoint } from '../../model/settings/topology.ts';
import { networkConflicts } from '../../network/conflicts.ts';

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

/** A name may resolve to the loopback address, which only the guards can see. */
function bypassesBalancers({ lb_placement, lb_port, endpoint }: ClusterModel): boolean {
  if (lb_placement !== 'static_pod' && lb_placement !== 'service') return false;
  const host = hostOfEndpoint(endpoint);
  return !endpoint.endsWith(`:${lb_port}`) || (isIP(host) !== 0 && !isLoopback(host));
}

/** Finds settings that are valid alone, but give no working cluster. */
export function settingConflicts(cluster: ClusterModel): readonly SettingProblem[] {
  const problems: SettingProblem[] = [
    ...networkConflicts(cluster),
    ...addonConflicts(cluster),
    ...dnsConflicts(cluster),
  ];
  if (cluster.lb_placement === 'kube_vip' && cluster.vip_address === '')
    problems.push({
      code: 'cluster/conflict',
      path: ['lb_placement'],
      message: '"lb_placement" is "kube_vip", and "vip_address" is not set',
      help: 'Set "vip_address" to the address that the control planes share',
    });
  if (configuredEndpoint(cluster) === undefined && cluster.control_planes.length > 1)
    problems.push({
      code: 'cluster/conflict',
      path: ['lb_placement'],
      message: `"lb_placement" is "none" without "control_plane_endpoint", which allows one control plane, and the inventory has ${cluster.control_planes.length}`,
      help: 'Set "lb_placement" to static_pod and run "hlb play move-endpoint.yml" before you add control planes, or set "control_plane_endpoint" to the endpoint that the cluster has',
    });
  if (cluster.lb_placement === 'external' && cluster.control_plane_endpoint === '' && cluster.balancer_hosts.length > 1)
    problems.push({
      code: 'cluster/conflict',
      path: ['lb_placement'],
      message: `"lb_placement" is "external" without "control_plane_endpoint", so the nodes would use only the first of ${cluster.balancer_hosts.length} balancers`,
      help: `Set "control_plane_endpoint" to a DNS name or virtual IP address of all balancers, with the port ${cluster.lb_port}. If the cluster exists, first set it to the endpoint that the cluster has, ${cluster.endpoint}`,
    });
  if (cluster.backup_hours > 0 && (cluster.backup_recipients.length === 0 || cluster.external_etcd !== null))
    problems.push({
      code: 'cluster/conflict',
      path: ['backup_hours'],
      message: `"backup_hours" is ${cluster.backup_hours}, and ${cluster.external_etcd === null ? '"backup_recipients" has no public key' : 'hlb makes no backup of an external etcd'}`,
      help: 'Scheduled backups need a public key from "age-keygen", and an etcd that kubeadm runs',
    });
  const outdated = outdatedTag(cluster.lb_image);
  if (outdated !== undefined)
    problems.push({
      code: 'cluster/bad-value',
      path: ['lb_image'],
      message: `Expected haproxy ${versionText(oldestVersion)} or later in "lb_image", found ${versionText(outdated)}`,
      help: 'Name a newer tag, or remove "lb_image" to use the default',
    });
  if (bypassesBalancers(cluster))
    problems.push({
      code: 'cluster/conflict',
      path: ['control_plane_endpoint'],
      message: `"lb_placement" ${cluster.lb_placement} runs a balancer at 127.0.0.1:${cluster.lb_port} on every node, and with the endpoint ${cluster.endpoint} no node would use it`,
      help: 'To keep that endpoint, set "lb_placement: none". To use the balancers, remove "control_plane_endpoint", and run "hlb play move-endpoint.yml" if the cluster exists',
    });
  if (cluster.external_etcd !== null && cluster.kubeadm_config.etcd?.local !== undefined)
    problems.push({
      code: 'cluster/conflict',
      path: ['kubeadm_config', 'etcd', 'local'],
      message: '"kubeadm_config.etcd" has both "local" and "external"',
      help: 'Keep "external" if etcd runs on other hosts or as a service, and "local" if kubeadm runs it',
    });
  if (cluster.encrypt_secrets && apiServerFlag(cluster, 'encryption-provider-config') !== undefined)
    problems.push({
      code: 'cluster/conflict',
      path: apiServerFlagPath('encryption-provider-config'),
      message: 'With "encrypt_secrets", hlb sets the flag "encryption-provider-config" itself',
      help: 'Leave the flag out, or remove "encrypt_secrets" to manage the keys yourself',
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
