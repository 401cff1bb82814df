import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { releaseOf } from '../../../../src/cluster/model/versions.ts';
import { readExtraVars } from '../../../../src/cli/input/extra-vars.ts';
import { placeText } from '../../../../src/core/source.ts';
import { builtinGuards } from '../../../../src/cluster/guards/registry.ts';
import { loadInventory } from '../../../../src/project/inventory/load.ts';
import { createGuardRegistry } from '../../../../src/modules/contract/guard.ts';
import { loadPlaybooks } from '../../../../src/project/playbook/load.ts';
import { localFiles } from '../../../../src/system/files.ts';
import { folderWith } from '../inventory/fixture.ts';
import { registry } from './harness.ts';

const play = (head = '', tasks = ''): string =>
  `- hosts: all\n${head}  gather_facts: false\n  tasks:\n${tasks}    - debug: {msg: "{{ hlb_cluster.lb_port }}"}\n`;

/** Checks site.yml, and returns a line for each diagnostic. */
async function check(files: Readonly<Record<string, string>>, ...extra: readonly string[]): Promise<readonly string[]> {
  const folder = folderWith({ hosts: '[control_plane]\ncp1\ncp2\n[workers]\nw1\n', 'site.yml': play(), ...files });
  const { inventory, diagnostics } = await loadInventory({
    sources: [join(folder, 'hosts')],
    playbookDirs: [folder],
    runProgram: () => Promise.reject(new Error('No inventory here is a program')),
  });
  const given = readExtraVars(extra, () => undefined);
  const loaded = loadPlaybooks([join(folder, 'site.yml')], {
    ...localFiles,
    registry,
    inventory,
    extraVars: given.variables,
    extraVarNames: [...given.variables.keys()],
    rolesPaths: [],
    guards: createGuardRegistry(builtinGuards),
  });
  return [...diagnostics, ...given.diagnostics, ...loaded.diagnostics].map(({ at, severity, code, message, help }) =>
    `${at === undefined ? '' : placeText(at)} ${severity} ${code}: ${message}. ${help}`
      .replaceAll(/[^\s"]*hlb-inventory-\w+\//g, '')
      .replace('group_vars/', ''),
  );
}

const inAll = (text: string, files: Readonly<Record<string, string>> = {}) =>
  check({ 'group_vars/all.yml': text, ...files });
const one = (text: string) => [expect.stringContaining(text)];

describe('hlb check refuses', () => {
  it.each([
    ['lb_port: high', '1:10 error cluster/bad-value: Expected an integer from 1 to 65535 in "lb_port", found "high"'],
    ['kubernetes_version: v1.36', `such as ${releaseOf('v1.36.0').patch}, in "kubernetes_version", found "v1.36"`],
    ['kubernetes_version: latest', 'Expected a version such as v1.35.1 in "kubernetes_version"'],
    ['node_labels: {ver: 1.10}', '1:20 error cluster/bad-value: Expected a text in "node_labels.ver", found 1.10'],
    ['kubelet_flags: {version: 2.0}', 'Write "2.0" in quotes'],
    ['pod_subnet: 10.244.0.0/61', '1:13 error cluster/bad-value: Expected a range'],
    ['pod_subnet: 10.244.0.0/16,10.245.0.0/16', 'Expected a range'],
    ['service_subnet: 10.96.0/12', 'Expected a range'],
    ['node_ips: 10.0.0.311', 'Expected an IP address'],
    ['node_address: 192.0.2.11/24', 'Expected an IP address or a host name'],
    ['vip_address: "192.0.2.10:6443"', 'Expected an IP address or a host name'],
    ['control_plane_endpoint: https://api.example.org:6443', 'Expected an address and a port'],
    ['control_plane_endpoint: api.example.org:66443', 'Expected an address and a port'],
    ['timeout_factor: 0.5', 'Expected a number of at least 1'],
    ['encrypt_secret: true', '1:1 error cluster/misspelled-setting'],
    ['backup_recipient: me', '1:1 error cluster/misspelled-setting'],
    ['corefile: x', 'Did you mean "addon_overrides"?'],
    ['upstream_dns_servers: [192.0.2.53]', 'Did you mean "dns_upstreams"?'],
    [
      'kubeadm_config: {apiServer: {extraArgs: {disable-admission-plugins: "PodSecurity,NodeRestriction"}}}',
      '1:42 error cluster/owned-field: The inventory must not disable the admission plugin NodeRestriction',
    ],
    [`cluster_name: "{{ lookup('file', 'name') }}"`, 'Cannot find "name"'],
    [`cluster_name: "{{ lookup('template', 'name.j2') }}"`, 'Cannot find "name.j2"'],
    [`lb_placement: kube_vip\ncluster_name: "{{ lookup('pipe', 'false') }}"`, '"vip_address" is not set'],
    ['lb_placement: servce', 'found "servce". Did you mean "service"?'],
    ['kubelet_config: [a]', 'Expected a mapping in "kubelet_config", found ["a"]'],
    ['node_taints: [{key: a}]', '1:15 error cluster/bad-value: Expected one of "NoSchedule"'],
    ['lb_servers: [{name: a, address: b, prot: 3}]', 'has no field "prot". Did you mean "port"?'],
    ['addons: {a: {manifest: a.yml, namespce: a}}', 'has no field "namespce". Did you mean "namespace"?'],
    ['kubelet_flags: {--v: 2}', 'found "--v". Write it without dashes, and its value after a colon: "v: VALUE"'],
    ['kubelet_flags: {v: {a: 1}}', 'Expected a text in "kubelet_flags", found {"a":1}'],
    [
      'node_address: "{{ ansible_default_ipv4.address }}"',
      '1:19 error cluster/bad-value: Cannot evaluate "node_address"',
    ],
    ['ignore_preflight_errors: [Swap, all]', '1:33 error cluster/bad-value: Expected names of checks'],
    [
      'kubeadm_config: {networking: {podSubnet: 10.0.0.0/8}}',
      '1:31 error cluster/owned-field: The inventory must not set "kubeadm_config.networking.podSubnet". Use the setting "pod_subnet"',
    ],
    ['kubeadm_config: {apiServer: {extraArgs: [{name: secure-port, value: "1"}]}}', '1:42 error cluster/owned-field'],
    ['kubeadm_config: {etcd: {external: {}}}', 'Expected a list in "kubeadm_config.etcd.external.endpoints"'],
    ['kubeadm_config: {etcd: {local: {}, external: {endpoints: ["https://a:2379"]}}}', 'both "local" and "external"'],
    ['kubelet_config: {cgroupDriver: systemd}', 'Use the setting "cgroup_driver"'],
    ['kubelet_flags: {node-ip: 10.0.0.1}', 'Use the setting "node_ips"'],
    [
      'lb_placement: kube_vip',
      '1:15 error cluster/conflict: "lb_placement" is "kube_vip", and "vip_address" is not set',
    ],
    [
      'encrypt_secrets: true\nkubeadm_config: {apiServer: {extraArgs: {encryption-provider-config: /a}}}',
      '2:70 error cluster/conflict',
    ],
    ['control_plane_endpoint: "cp1.example.org:6443"', 'no node would use it'],
    ['lb_image: haproxy:2.2.34-alpine', '1:11 error cluster/bad-value: Expected haproxy 2.4 or later in "lb_image"'],
    ['lb_image: mirror.example:5000/library/haproxy:1.8', 'in "lb_image", found 1.8'],
    ['lb_placement: external', '1:15 error cluster/missing-hosts'],
    ['kubeadm_config: {apiServer: {extraArgs: {anonymous-auth: false}}}', '1:58 error cluster/blind-health-checks'],
    ['lb_prot: 1', '1:1 error cluster/misspelled-setting'],
    ['kubeletConfig: {}', 'Did you mean "kubelet_config"?'],
    ['node_label: {a: b}', 'error cluster/misspelled-setting'],
    ['hlb_cluster: {}', '1:1 error vars/read-only'],
    [
      'control_plane_files: [audit/policy.yaml]',
      '1:23 error cluster/bad-file: "control_plane_files" lists "audit/policy.yaml"',
    ],
    ['control_plane_files: [a/../../hosts]', 'Expected a path that stays below /etc/kubernetes'],
    ['control_plane_files: [./pki/ca.crt]', 'would be copied to /etc/kubernetes/pki/ca.crt, which belongs to kubeadm'],
    ['control_plane_files: [haproxy/haproxy.cfg]', 'belongs to kubeadm or hlb'],
    [
      'kubeadm_patches: patches',
      '1:18 error cluster/bad-file: "kubeadm_patches" names "patches", but there is no folder',
    ],
  ])('%s', async (text, expected) => {
    expect(await inAll(text)).toEqual(one(expected));
  });

  it.each([
    ['kind: EncryptionConfiguration', ''],
    ['{}', 'kubeadm_config: {apiServer: {extraArgs: {encryption-provider-config: /etc/kubernetes/pki/keys}}}'],
  ])('encryption keys among the files of the project (%#)', async (text, more) => {
    expect(await inAll(`control_plane_files: [pki/keys]\n${more}`, { 'pki/keys': text })).toEqual(
      one('Take it out of the list and out of git'),
    );
  });

  it.each([
    ['cp1 ansible_host=192.0.2.11/24', '2:18 error cluster/bad-value: Expected an IP address or a host name'],
    ['cp1 ansible_host="192.0.2.11 "', 'found "192.0.2.11 "'],
    ['cp1 ansible_host=192.0.2.311 node_address=10.0.0.11', 'found "192.0.2.311"'],
    ['cp1 ansible_host=192.0.2.11:2222', 'Set "ansible_host" to 192.0.2.11 and "ansible_port" to 2222'],
    ['192.0.2.311', '2:1 error cluster/bad-value'],
    ['cp1 ansible_host=192.0.2.11\ncp2 ansible_host=192.0.2.11', '3:18 error cluster/conflict: "cp1" and "cp2"'],
    ['cp1 ansible_host=192.0.2.11\ncp2 node_address=192.0.2.11', '"cp1" and "cp2" have the same address'],
    ['cp1 ansible_host=192.0.2.11\ncp1 ansible_host=192.0.2.12', '3:18 error inventory/two-addresses'],
    ['cp_1', '2:1 error cluster/bad-value: Expected lower-case letters'],
    ['cp1 cluster_name=1.10', 'Write "1.10" in quotes'],
    ["cp1\n[gpu]\ng1 node_labels=\"{'a':'b'}\"", 'The host "g1" has "node_labels", but its group "gpu" is no child'],
    ['cp1\n[balancers]\nlb1\nlb2\n[all:vars]\nlb_placement=external', 'the endpoint that the cluster has, lb1:16443'],
  ])('the hosts %s', async (text, expected) => {
    expect(await check({ hosts: `[control_plane]\n${text}\n` })).toEqual(one(expected));
  });

  it('a wrong value in a file that a setting looks up', async () => {
    const files = { 'files/port': 'high', 'port.j2': '{{ nothing }}' };
    expect(await inAll(`lb_port: "{{ lookup('file', 'port') }}"`, files)).toEqual(one('found "high"'));
    expect(await inAll(`lb_port: "{{ lookup('template', 'port.j2') }}"`, files)).toEqual(one('nothing'));
  });

  it('a patch that kubeadm would skip', async () => {
    const names = ['etcd.yaml', 'kube-apiserver1+json.json', '.gitkeep', 'etcd.yml', 'apiserver.yaml'];
    const files = Object.fromEntries(names.map((name) => [`patches/${name}`, '{}']));
    expect(await inAll('kubeadm_patches: patches/', files)).toEqual([
      ...one('would not apply "patches/apiserver.yaml"'),
      ...one('would not apply "patches/etcd.yml"'),
    ]);
  });

  it('a patch of kube-proxy before Kubernetes v1.37', async () => {
    const files = { 'patches/kubeproxydaemonset.yaml': '{}' };
    const withVersion = (version: string) => inAll(`kubeadm_patches: patches\nkubernetes_version: ${version}`, files);
    expect(await withVersion('v1.36.3')).toEqual(one('only from Kubernetes v1.37 on'));
    expect(await withVersion('v1.37.1')).toEqual([]);
  });

  it('an authentication file that refuses the health checks, and accepts the form that it proposes', async () => {
    const settings =
      'control_plane_files: [auth/a.yaml]\nkubeadm_config: {apiServer: {extraArgs: {authentication-config: /etc/kubernetes/auth/a.yaml}}}';
    const withFile = (text: string) => inAll(settings, { 'auth/a.yaml': text });
    const [off = ''] = await withFile('anonymous: {enabled: false}');
    expect(off).toContain('1:23 error cluster/blind-health-checks');
    expect(await withFile('anonymous: {enabled: true, conditions: [{path: /livez}]}')).toEqual(
      one('need: /readyz, /api'),
    );
    expect(await withFile(/Give it "(.*)"/.exec(off)?.[1] ?? 'anonymous: {}')).toEqual([]);
    expect(await withFile('jwt: []')).toEqual([]);
  });

  it.each(['group_vars/workers.yml', 'host_vars/cp1.yml', 'host_vars/cp2.yml'])(
    'a setting of the whole cluster in %s',
    async (path) => {
      expect(await check({ [path]: 'api_port: 7443' })).toEqual(one('.yml:1:11 error cluster/hosts-differ'));
      expect(await check({ [path]: 'api_port: "6443"' })).toEqual([]);
    },
  );

  it('a setting of the whole cluster whose template differs between hosts', async () => {
    expect(await inAll(`lb_port: "{{ 1 if 'workers' in group_names else 2 }}"`)).toEqual(one('between "cp1" and "w1"'));
  });

  it.each([
    ['vars of a play', play('  vars: {lb_port: 1}\n'), 'site.yml:2:10'],
    ['vars of an import', '- import_playbook: other.yml\n  vars: {lb_port: 1}\n', 'site.yml:2:10'],
    ['a parameter of a role', play('  roles: [{role: own, lb_port: 1}]\n'), 'site.yml:2:23'],
    ['vars of a task', play('', '    - {ping: , vars: {lb_port: 1}}\n'), 'site.yml:4:23'],
    ['set_fact', play('', '    - set_fact: {lb_port: 1}\n'), 'site.yml:4:18'],
  ])('a setting in %s', async (_, site, place) => {
    const files = { 'site.yml': site, 'other.yml': play(), 'roles/own/tasks/main.yml': '- ping:\n' };
    expect(await check(files)).toEqual(
      one(`${place} error cluster/misplaced-setting: The setting "lb_port" has no effect`),
    );
  });

  it.each(['set_fact: {hlb_node: 1}', '{ping: , register: hlb_node}'])('%s', async (task) => {
    expect(await check({ 'site.yml': play('', `    - ${task}\n`) })).toEqual(one('error vars/read-only'));
  });

  it.each([
    ['a task', play('', '    - debug: {msg: "{{ hlb_cluster.lb_prot }}"}\n')],
    ['hosts', '- hosts: "{{ hlb_cluster.patterns.nods }}"\n  tasks: []\n'],
    ['rolling', play('  rolling: {batch: "{{ hlb_node.node_nam }}"}\n')],
  ])('an unknown field of the model in %s', async (_, site) => {
    expect(await check({ 'site.yml': site })).toEqual(one('error playbook/unknown-field'));
  });

  it('wrong settings in a play that reads them only through a guard', async () => {
    const site = '- hosts: all\n  rolling: {guard: api_backends}\n  tasks: [ping:]\n';
    expect(await check({ 'site.yml': site }, 'api_port=0', 'kubernetes_verison=v1.35.1')).toEqual([
      ...one('-e:1:10 error cluster/bad-value'),
      ...one('-e:1:1 error cluster/misspelled-setting'),
    ]);
  });
});

describe('hlb check accepts', () => {
  it('anything in a playbook that does not read the cluster', async () => {
    const site = '- hosts: all\n  vars: {api_port: a}\n  tasks: [ping:]\n';
    expect(await inAll('lb_port: high\napiserver_names: []', { 'site.yml': site })).toEqual([]);
  });

  it('settings from -e that no file mentions', async () => {
    expect(await check({}, 'return_seconds=600 kube_proxy=no')).toEqual([]);
  });

  it("the operator's own variables with names like those of settings", async () => {
    const own = 'kubernetes_versions: [a]\nnode_ips2: a\nlb_prot: 1\nb: "{{ lb_prot }}"\ndb_port: {a: 1}\nnode_nme: a';
    const site = play('  vars: {api_port: 1}\n', '    - debug: {msg: "{{ node_nme }} {{ api_port }}"}\n');
    expect(await inAll(own, { 'site.yml': site })).toEqual([]);
  });

  it('numbers whose notation does not matter', async () => {
    const text =
      'timeout_factor: 1.50\nkubelet_config: {memoryThrottlingFactor: 0.90}\nkubelet_flags: {a: 1.5, b: True}';
    expect(await inAll(text)).toEqual([]);
  });

  it('hosts behind one address with different ports, and settings that reach other hosts through a shared group', async () => {
    const hosts = [
      '[control_plane]\ncp_1 node_name=cp1 ansible_host=fe80::1%eth0 node_address=fd00::11',
      '[workers]\nw1 ansible_host=gate.example.org ansible_port=2201\nw2 ansible_host=gate.example.org ansible_port=2202',
      `[zone]\nw1\nbastion\n[zone:vars]\nnode_labels={'zone':'a'}`,
    ];
    expect(await check({ hosts: hosts.join('\n') })).toEqual([]);
  });

  it('a setting that only a run can look up', async () => {
    expect(await inAll(`lb_placement: kube_vip\nvip_address: "{{ lookup('pipe', 'false') }}"`)).toEqual([]);
  });

  it('control planes that an earlier play adds', async () => {
    const adding = '- hosts: all\n  tasks:\n    - add_host: {name: cp1, groups: control_plane}\n';
    expect(await check({ hosts: 'a\n', 'site.yml': adding + play() })).toEqual([]);
    expect(await check({ hosts: 'a\n' })).toEqual(one('no host in the group "control_plane"'));
  });
});
