import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { lines, setupHlb } from '../rig/hlb.ts';

const roles = join(import.meta.dirname, '../../playbooks/roles');

/** Writes what kubeadm and kubelet get of the control plane cp1. */
const write = lines(
  '- hosts: cp1',
  '  gather_facts: false',
  '  roles: [cluster]',
  `  vars_files: [${roles}/kube_vip/defaults/main.yml]`,
  '  tasks:',
  // This machine does not have the address, so the module would not choose it by itself.
  '    - node_network: {node_name: cp1, node_address: "{{ node_address }}", node_ips: "{{ node_address }}"}',
  '      register: network_host',
  ...[`${roles}/create_cluster/templates/kubeadm-config.yaml.j2`, `${roles}/kube_vip/templates/kube-vip.yaml.j2`].map(
    (path) =>
      `    - copy: {dest: "{{ playbook_dir }}/${path.replace(/.*\/|\.j2$/g, '')}", content: "{{ lookup('template', '${path}') }}"}`,
  ),
);

it('gives a cluster with IPv6 addresses to kubeadm and kube-vip', async () => {
  const { hlb, read } = await setupHlb({ 'write.yml': write });
  const hosts = ['--control-plane', 'cp1=fd00::11,cp2=[fd00::12]', '--workers', 'w1=fd00::21'];
  expect(await hlb(['init', ...hosts])).toMatchObject({ code: 0 });
  const settings = { ansible_connection: 'local', lb_placement: 'kube_vip', vip_address: 'fd00::10' };
  const env = { ANSIBLE_ROLES_PATH: roles };
  const { code, stdout, stderr } = await hlb(['play', 'write.yml', '-e', JSON.stringify(settings)], env);
  expect(code, stdout + stderr).toBe(0);
  const [init, cluster] = parseAllDocuments(await read('kubeadm-config.yaml')).map((one): unknown => one.toJS());
  expect(init).toMatchObject({
    localAPIEndpoint: { advertiseAddress: 'fd00::11' },
    nodeRegistration: { kubeletExtraArgs: [{ name: 'node-ip', value: 'fd00::11' }] },
  });
  expect(cluster).toMatchObject({
    controlPlaneEndpoint: '[fd00::10]:6443',
    apiServer: { certSANs: ['127.0.0.1', '::1', 'localhost', 'fd00::10', 'fd00::11', 'fd00::12'] },
    networking: { podSubnet: 'fd00:10:244::/56', serviceSubnet: 'fd00:10:96::/112' },
  });
  expect(await read('kube-vip.yaml')).toContain('{name: vip_subnet, value: "128"}');
  // The etcd of such a control plane does not listen on 127.0.0.1.
});
