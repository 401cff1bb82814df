import type { Module } from '../module/define.ts';
import command from './commands/command.ts';
import raw from './commands/raw.ts';
import script from './commands/script.ts';
import shell from './commands/shell.ts';
import add_host from './control/add_host.ts';
import assert from './control/assert.ts';
import async_status from './control/async_status.ts';
import debug from './control/debug.ts';
import fail from './control/fail.ts';
import group_by from './control/group_by.ts';
import include_vars from './control/include_vars.ts';
import meta from './control/meta.ts';
import pause from './control/pause.ts';
import set_fact from './control/set_fact.ts';
import set_stats from './control/set_stats.ts';
import validate_argument_spec from './control/validate_argument_spec.ts';
import archive from './files/archive.ts';
import assemble from './files/assemble.ts';
import blockinfile from './files/blockinfile.ts';
import copy from './files/copy.ts';
import fetch from './files/fetch.ts';
import file from './files/file.ts';
import find from './files/find.ts';
import git from './files/git.ts';
import ini_file from './files/ini_file.ts';
import lineinfile from './files/lineinfile.ts';
import replace from './files/replace.ts';
import slurp from './files/slurp.ts';
import stat from './files/stat.ts';
import synchronize from './files/synchronize.ts';
import tempfile from './files/tempfile.ts';
import template from './files/template.ts';
import unarchive from './files/unarchive.ts';
import apiserver_names from './kubernetes/apiserver_names.ts';
import apiserver_restart from './kubernetes/apiserver_restart.ts';
import backup_schedule from './kubernetes/backup_schedule.ts';
import balancer_migration from './kubernetes/balancer_migration.ts';
import balancer_stand_in from './kubernetes/balancer_stand_in.ts';
import cluster_backup from './kubernetes/cluster_backup.ts';
import cluster_ca from './kubernetes/cluster_ca.ts';
import cluster_check from './kubernetes/cluster_check.ts';
import cluster_endpoint from './kubernetes/cluster_endpoint.ts';
import cluster_info from './kubernetes/cluster_info.ts';
import ca_rotation from './kubernetes/ca_rotation.ts';
import cluster_trust from './kubernetes/cluster_trust.ts';
import cluster_restore from './kubernetes/cluster_restore.ts';
import container_image from './kubernetes/container_image.ts';
import containerd from './kubernetes/containerd.ts';
import cluster_config from './kubernetes/cluster_config.ts';
import crictl_wait from './kubernetes/crictl_wait.ts';
import due from './kubernetes/due.ts';
import endpoint_users from './kubernetes/endpoint_users.ts';
import encrypted_secrets from './kubernetes/encrypted_secrets.ts';
import encryption_config from './kubernetes/encryption_config.ts';
import encryption_info from './kubernetes/encryption_info.ts';
import encryption_key from './kubernetes/encryption_key.ts';
import encryption_loaded from './kubernetes/encryption_loaded.ts';
import encryption_rotation from './kubernetes/encryption_rotation.ts';
import etcd_data from './kubernetes/etcd_data.ts';
import etcd_member from './kubernetes/etcd_member.ts';
import etcd_defragment from './kubernetes/etcd_defragment.ts';
import etcd_restore from './kubernetes/etcd_restore.ts';
import etcd_snapshot from './kubernetes/etcd_snapshot.ts';
import etcd_survivor from './kubernetes/etcd_survivor.ts';
import haproxy_config from './kubernetes/haproxy_config.ts';
import haproxy_server from './kubernetes/haproxy_server.ts';
import helm from './kubernetes/helm.ts';
import helm_repository from './kubernetes/helm_repository.ts';
import host_packages from './kubernetes/host_packages.ts';
import k8s from './kubernetes/k8s.ts';
import k8s_info from './kubernetes/k8s_info.ts';
import kube_node from './kubernetes/kube_node.ts';
import kube_packages from './kubernetes/kube_packages.ts';
import kube_wait from './kubernetes/kube_wait.ts';
import kubeadm_attempt from './kubernetes/kubeadm_attempt.ts';
import kubeadm_certs from './kubernetes/kubeadm_certs.ts';
import kubeadm_config from './kubernetes/kubeadm_config.ts';
import kubeadm_init from './kubernetes/kubeadm_init.ts';
import kubeadm_join from './kubernetes/kubeadm_join.ts';
import kubeadm_reset from './kubernetes/kubeadm_reset.ts';
import kubeadm_token from './kubernetes/kubeadm_token.ts';
import kubeadm_upgrade from './kubernetes/kubeadm_upgrade.ts';
import kubelet_certificates from './kubernetes/kubelet_certificates.ts';
import kubelet_client_certificate from './kubernetes/kubelet_client_certificate.ts';
import kubelet_info from './kubernetes/kubelet_info.ts';
import kubelet_standalone from './kubernetes/kubelet_standalone.ts';
import labels_and_taints from './kubernetes/labels_and_taints.ts';
import machine_findings from './kubernetes/machine_findings.ts';
import rollout_check from './kubernetes/rollout_check.ts';
import upgrade_step from './kubernetes/upgrade_step.ts';
import upgrade_steps from './kubernetes/upgrade_steps.ts';
import machine_info from './kubernetes/machine_info.ts';
import network_proof from './kubernetes/network_proof.ts';
import node_endpoint from './kubernetes/node_endpoint.ts';
import node_identity from './kubernetes/node_identity.ts';
import node_info from './kubernetes/node_info.ts';
import node_network from './kubernetes/node_network.ts';
import node_operation from './kubernetes/node_operation.ts';
import node_prerequisites from './kubernetes/node_prerequisites.ts';
import node_system from './kubernetes/node_system.ts';
import node_wait from './kubernetes/node_wait.ts';
import package_restarts from './kubernetes/package_restarts.ts';
import package_updates from './kubernetes/package_updates.ts';
import offline_files from './kubernetes/offline_files.ts';
import offline_images from './kubernetes/offline_images.ts';
import pod_network from './kubernetes/pod_network.ts';
import port_check from './kubernetes/port_check.ts';
import port_findings from './kubernetes/port_findings.ts';
import static_pod from './kubernetes/static_pod.ts';
import get_url from './net/get_url.ts';
import uri from './net/uri.ts';
import wait_for from './net/wait_for.ts';
import wait_for_connection from './net/wait_for_connection.ts';
import apt from './packages/apt.ts';
import apt_key from './packages/apt_key.ts';
import apt_repository from './packages/apt_repository.ts';
import deb822_repository from './packages/deb822_repository.ts';
import debconf from './packages/debconf.ts';
import dnf from './packages/dnf.ts';
import dpkg_selections from './packages/dpkg_selections.ts';
import package_ from './packages/package.ts';
import package_facts from './packages/package_facts.ts';
import yum_repository from './packages/yum_repository.ts';
import authorized_key from './system/authorized_key.ts';
import cron from './system/cron.ts';
import getent from './system/getent.ts';
import group from './system/group.ts';
import hostname from './system/hostname.ts';
import iptables from './system/iptables.ts';
import known_hosts from './system/known_hosts.ts';
import modprobe from './system/modprobe.ts';
import mount from './system/mount.ts';
import openssh_keypair from './system/openssh_keypair.ts';
import pam_limits from './system/pam_limits.ts';
import pamd from './system/pamd.ts';
import ping from './system/ping.ts';
import reboot from './system/reboot.ts';
import selinux from './system/selinux.ts';
import service from './system/service.ts';
import service_facts from './system/service_facts.ts';
import setup from './system/setup.ts';
import swap from './system/swap.ts';
import sysctl from './system/sysctl.ts';
import systemd from './system/systemd.ts';
import systemd_dropin from './system/systemd_dropin.ts';
import systemd_unit from './system/systemd_unit.ts';
import timezone from './system/timezone.ts';
import user from './system/user.ts';

/** The built-in modules by the folder that holds them, in the order of the reference. */
export const moduleGroups: Readonly<Record<string, readonly Module[]>> = {
  kubernetes: [
    apiserver_restart,
    backup_schedule,
    cluster_backup,
    cluster_restore,
    cluster_check,
    cluster_info,
    container_image,
    containerd,
    cluster_config,
    crictl_wait,
    due,
    encrypted_secrets,
    encryption_config,
    encryption_info,
    encryption_key,
    encryption_loaded,
    encryption_rotation,
    etcd_defragment,
    etcd_data,
    etcd_member,
    etcd_restore,
    etcd_snapshot,
    etcd_survivor,
    haproxy_config,
    balancer_migration,
    balancer_stand_in,
    apiserver_names,
    cluster_endpoint,
    endpoint_users,
    node_endpoint,
    haproxy_server,
    helm,
    helm_repository,
    host_packages,
    k8s,
    k8s_info,
    kube_node,
    kube_packages,
    kube_wait,
    kubeadm_attempt,
    kubeadm_certs,
    kubeadm_config,
    kubeadm_init,
    kubeadm_join,
    kubeadm_reset,
    kubeadm_token,
    kubeadm_upgrade,
    kubelet_certificates,
    kubelet_client_certificate,
    ca_rotation,
    cluster_ca,
    cluster_trust,
    kubelet_info,
    kubelet_standalone,
    labels_and_taints,
    machine_findings,
    rollout_check,
    upgrade_step,
    upgrade_steps,
    machine_info,
    network_proof,
    node_identity,
    node_info,
    node_network,
    node_operation,
    node_prerequisites,
    node_system,
    node_wait,
    package_restarts,
    package_updates,
    offline_files,
    offline_images,
    pod_network,
    port_check,
    port_findings,
    static_pod,
  ].map((module) => ({ downloads: false, ...module })),
  files: [
    archive,
    assemble,
    blockinfile,
    copy,
    fetch,
    file,
    find,
    git,
    ini_file,
    lineinfile,
    replace,
    slurp,
    stat,
    synchronize,
    tempfile,
    template,
    unarchive,
  ],
  packages: [
    apt,
    apt_key,
    apt_repository,
    deb822_repository,
    debconf,
    dnf,
    dpkg_selections,
    package_,
    package_facts,
    yum_repository,
  ],
  system: [
    authorized_key,
    cron,
    getent,
    group,
    hostname,
    iptables,
    known_hosts,
    modprobe,
    mount,
    openssh_keypair,
    pam_limits,
    pamd,
    ping,
    reboot,
    selinux,
    service,
    service_facts,
    setup,
    swap,
    sysctl,
    systemd,
    systemd_dropin,
    systemd_unit,
    timezone,
    user,
  ],
  commands: [command, raw, script, shell],
  net: [get_url, uri, wait_for, wait_for_connection],
  control: [
    add_host,
    assert,
    async_status,
    debug,
    fail,
    group_by,
    include_vars,
    meta,
    pause,
    set_fact,
    set_stats,
    validate_argument_spec,
  ],
};

export const builtinModules: readonly Module[] = Object.values(moduleGroups)
  .flat()
  .toSorted((one, other) => (one.name < other.name ? -1 : 1));

/** The modules for Kubernetes that are meant for the playbooks of operators. */
const publicOfKubernetes: readonly string[] = [
  'apiserver_restart',
  'container_image',
  'crictl_wait',
  'due',
  'etcd_member',
  'etcd_snapshot',
  'haproxy_config',
  'haproxy_server',
  'helm',
  'helm_repository',
  'k8s',
  'k8s_info',
  'kube_node',
  'kube_wait',
  'kubeadm_join',
  'kubeadm_token',
  'static_pod',
];

/** False for the internal steps of the shipped playbooks, which the reference does not list. */
export const isPublic = (module: Module): boolean =>
  moduleGroups['kubernetes']?.includes(module) !== true || publicOfKubernetes.includes(module.name);
