import { join } from 'node:path';
import { expect, it } from 'vitest';
import { parse, parseAllDocuments } from 'yaml';
import { kubeadmInput } from '../../src/cluster/kubeadm-config/documents.ts';
import { lines, setupHlb } from '../rig/hlb.ts';
import { modelOf } from '../unit/cluster/described.ts';

const roles = join(import.meta.dirname, '../../playbooks/roles');

/** Writes the manifest of kube-vip that the control plane cp1 gets. */
const write = lines(
  '- hosts: cp1',
  '  gather_facts: false',
  `  vars_files: [${roles}/kube_vip/defaults/main.yml]`,
  '  vars: {kube_vip_network: {vip_interface: eth0}}',
  '  tasks:',
  `    - template: {src: ${roles}/kube_vip/templates/kube-vip.yaml.j2, dest: "{{ playbook_dir }}/kube-vip.yaml"}`,
);

it('gives a cluster with IPv6 addresses to kubeadm and kube-vip', async () => {
  const { hlb, read } = await setupHlb({ 'write.yml': write });
  const hosts = ['--control-plane', 'cp1=fd00::11,cp2=[fd00::12]', '--workers', 'w1=fd00::21'];
  expect(await hlb(['init', ...hosts])).toMatchObject({ code: 0 });
  const settings = { ansible_connection: 'local', lb_placement: 'kube_vip', vip_address: 'fd00::10' };
  const env = { ANSIBLE_ROLES_PATH: roles };
  const { code, stdout, stderr } = await hlb(['play', 'write.yml', '-e', JSON.stringify(settings)], env);
  expect(code, stdout + stderr).toBe(0);
  const model = await modelOf(JSON.stringify({ ...parse(await read('inventory.yml')), all: { vars: settings } }));
  const { kubernetes_version: version, endpoint } = model.cluster;
  const situation = { version, endpoint, files: [], hasEncryptionFile: false };
  const options = { kubelet: 'common', patches: 'patches', nodeIps: 'fd00::11' } as const;
  const input = kubeadmInput(model.cluster, model.node('cp1'), situation, options);
  const [init, cluster] = parseAllDocuments(input).map((one): unknown => one.toJS());
  expect(init).toMatchObject({
    localAPIEndpoint: { advertiseAddress: 'fd00::11' },
    nodeRegistration: { kubeletExtraArgs: [{ name: 'node-ip', value: 'fd00::11' }] },
  });
  expect(cluster).toMatchObject({
    controlPlaneEndpoint: '[fd00::10]:6443',
    apiServer: { certSANs: ['127.0.0.1', '::1', 'localhost', 'fd00::10'] },
    networking: { podSubnet: 'fd00:10:244::/56', serviceSubnet: 'fd00:10:96::/112' },
  });
  expect(await read('kube-vip.yaml')).toContain('{name: vip_subnet, value: "128"}');
});
