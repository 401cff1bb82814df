import type { Module } from '../module/define.ts';
import add_host from './add_host.ts';
import apiserver_restart from './apiserver_restart.ts';
import apt from './apt.ts';
import apt_key from './apt_key.ts';
import apt_repository from './apt_repository.ts';
import archive from './archive.ts';
import assemble from './assemble.ts';
import assert from './assert.ts';
import async_status from './async_status.ts';
import authorized_key from './authorized_key.ts';
import blockinfile from './blockinfile.ts';
import cluster_membership from './cluster_membership.ts';
import command from './command.ts';
import copy from './copy.ts';
import crictl_wait from './crictl_wait.ts';
import cron from './cron.ts';
import deb822_repository from './deb822_repository.ts';
import debconf from './debconf.ts';
import debug from './debug.ts';
import dnf from './dnf.ts';
import dpkg_selections from './dpkg_selections.ts';
import due from './due.ts';
import etcd_member from './etcd_member.ts';
import etcd_snapshot from './etcd_snapshot.ts';
import fail from './fail.ts';
import fetch from './fetch.ts';
import file from './file.ts';
import find from './find.ts';
import get_url from './get_url.ts';
import getent from './getent.ts';
import git from './git.ts';
import group from './group.ts';
import group_by from './group_by.ts';
import haproxy_config from './haproxy_config.ts';
import haproxy_server from './haproxy_server.ts';
import hostname from './hostname.ts';
import include_vars from './include_vars.ts';
import ini_file from './ini_file.ts';
import iptables from './iptables.ts';
import known_hosts from './known_hosts.ts';
import kube_apply from './kube_apply.ts';
import kube_node from './kube_node.ts';
import kube_wait from './kube_wait.ts';
import kubeadm_certs from './kubeadm_certs.ts';
import kubeadm_info from './kubeadm_info.ts';
import kubeadm_init from './kubeadm_init.ts';
import kubeadm_join from './kubeadm_join.ts';
import kubeadm_reset from './kubeadm_reset.ts';
import kubeadm_token from './kubeadm_token.ts';
import kubeadm_upgrade from './kubeadm_upgrade.ts';
import kubelet_standalone from './kubelet_standalone.ts';
import lineinfile from './lineinfile.ts';
import meta from './meta.ts';
import modprobe from './modprobe.ts';
import mount from './mount.ts';
import network_proof from './network_proof.ts';
import node_network from './node_network.ts';
import openssh_keypair from './openssh_keypair.ts';
import package_ from './package.ts';
import package_facts from './package_facts.ts';
import pam_limits from './pam_limits.ts';
import pamd from './pamd.ts';
import pause from './pause.ts';
import ping from './ping.ts';
import pod_network from './pod_network.ts';
import raw from './raw.ts';
import reboot from './reboot.ts';
import replace from './replace.ts';
import script from './script.ts';
import selinux from './selinux.ts';
import service from './service.ts';
import service_facts from './service_facts.ts';
import set_fact from './set_fact.ts';
import setup from './setup.ts';
import shell from './shell.ts';
import slurp from './slurp.ts';
import stat from './stat.ts';
import static_pod from './static_pod.ts';
import swap from './swap.ts';
import synchronize from './synchronize.ts';
import sysctl from './sysctl.ts';
import systemd from './systemd.ts';
import systemd_dropin from './systemd_dropin.ts';
import systemd_unit from './systemd_unit.ts';
import tempfile from './tempfile.ts';
import template from './template.ts';
import timezone from './timezone.ts';
import unarchive from './unarchive.ts';
import uri from './uri.ts';
import user from './user.ts';
import validate_argument_spec from './validate_argument_spec.ts';
import wait_for from './wait_for.ts';
import wait_for_connection from './wait_for_connection.ts';
import yum_repository from './yum_repository.ts';

export const builtinModules: readonly Module[] = [
  add_host,
  apiserver_restart,
  apt,
  apt_key,
  apt_repository,
  archive,
  assemble,
  assert,
  async_status,
  authorized_key,
  blockinfile,
  cluster_membership,
  command,
  copy,
  crictl_wait,
  cron,
  deb822_repository,
  debconf,
  debug,
  dnf,
  dpkg_selections,
  due,
  etcd_member,
  etcd_snapshot,
  fail,
  fetch,
  file,
  find,
  get_url,
  getent,
  git,
  group,
  group_by,
  haproxy_config,
  haproxy_server,
  hostname,
  include_vars,
  ini_file,
  iptables,
  known_hosts,
  kube_apply,
  kube_node,
  kube_wait,
  kubeadm_certs,
  kubeadm_info,
  kubeadm_init,
  kubeadm_join,
  kubeadm_reset,
  kubeadm_token,
  kubeadm_upgrade,
  kubelet_standalone,
  lineinfile,
  meta,
  modprobe,
  mount,
  network_proof,
  node_network,
  openssh_keypair,
  package_,
  package_facts,
  pam_limits,
  pamd,
  pause,
  ping,
  pod_network,
  raw,
  reboot,
  replace,
  script,
  selinux,
  service,
  service_facts,
  set_fact,
  setup,
  shell,
  slurp,
  stat,
  static_pod,
  swap,
  synchronize,
  sysctl,
  systemd,
  systemd_dropin,
  systemd_unit,
  tempfile,
  template,
  timezone,
  unarchive,
  uri,
  user,
  validate_argument_spec,
  wait_for,
  wait_for_connection,
  yum_repository,
];
