import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, it } from 'vitest';
import { bin, type HlbRig, lines, setupHlb } from '../rig/hlb.ts';
import { needs } from '../rig/selection.ts';
import { isRoot } from '../rig/users.ts';

/** A project that runs one file of the role `kube_vip` on this machine, with stand-ins for systemctl and ip. */
async function project(file: string): Promise<HlbRig> {
  const rig = await setupHlb({
    hosts: lines(
      '[control_plane]',
      'cp1 ansible_connection=local',
      '[all:vars]',
      'lb_placement=kube_vip',
      'vip_address=10.9.9.9',
    ),
    'play.yml': lines(
      '- hosts: control_plane',
      '  gather_facts: false',
      '  module_defaults: {static_pod: {directory: "{{ playbook_dir }}/manifests"}}',
      '  tasks:',
      `    - import_role: {name: kube_vip, tasks_from: ${file}}`,
      '      vars: {kube_vip_witness: cp1}',
    ),
    addresses: '',
  });
  const shown = join(rig.dir, 'addresses');
  const kubelet = 'Id=kubelet.service\\nLoadState=not-found\\nActiveState=inactive\\nNeedDaemonReload=no\\n';
  await rig.write('bin/systemctl', `#!/bin/sh\nprintf '${kubelet}'\n`, 0o755);
  const links = JSON.stringify([
    { ifname: 'eth0', addr_info: [{ local: '10.0.2.15', prefixlen: 24, scope: 'global' }] },
    { ifname: 'eth1', addr_info: [{ local: '10.9.9.1', prefixlen: 24, scope: 'global' }] },
  ]);
  const json = `-json\\ address*) echo '${links}' ;; -json*) echo [] ;;`;
  await rig.write(
    'bin/ip',
    `#!/bin/sh\ncase $* in ${json} *show*) cat ${shown} ;; *) echo "$*" >>${rig.dir}/calls ;; esac\n`,
    0o755,
  );
  const env = {
    PATH: `${join(rig.dir, 'bin')}:${process.env['PATH']}`,
    ANSIBLE_ROLES_PATH: join(import.meta.dirname, '../../playbooks/roles'),
  };
  return { ...rig, hlb: (args) => rig.hlb(args, env) };
}

describe('the role kube_vip', () => {
  it('can hand over the address in check mode', async () => {
    const { hlb } = await project('yield');
    const { code, stdout } = await hlb(['play', 'play.yml', '-i', 'hosts', '--check']);
    expect(code, stdout).toBe(0);
  });

  it('may have its manifest in the folder of the inventory', async () => {
    const { hlb } = await setupHlb({
      'prod/hosts': '[control_plane]\ncp1 kube_vip_manifest=vip.yaml\n',
      'prod/vip.yaml': 'apiVersion: v1\nkind: Pod\nspec: {hostNetwork: true}\n',
    });
    expect(await hlb(['inventory', '-i', 'prod', '--graph'])).toMatchObject({ code: 0, stderr: '' });
  });

  it('removes the address that a killed kube-vip has left', async () => {
    const { hlb, read, write } = await project('remove_address');
    await write('addresses', '2: host0    inet 10.9.9.9/32 scope global host0\n');
    const { code, stdout } = await hlb(['play', 'play.yml', '-i', 'hosts']);
    expect(code, stdout).toBe(0);
    expect(await read('calls')).toBe('address delete 10.9.9.9/32 dev host0\n');
  });
});

describe('hlb plan', () => {
  // The manifest has one place on a node, so this machine gets another /etc for a moment.
  it('notices a kube-vip with other settings than the inventory', needs('root', isRoot), async () => {
    const { dir, write } = await project('yield');
    await write('make.yml', '- hosts: control_plane\n  gather_facts: false\n  roles: [kube_vip]\n');
    await write(
      'compare.yml',
      '- hosts: control_plane\n  gather_facts: false\n  tasks: [import_role: {name: due, tasks_from: kube-vip}]\n',
    );
    const hlb = `${process.execPath} ${bin} play -i hosts`;
    const due = `${hlb} compare.yml --check --json`;
    const script = `cp -a /etc etc; mount --bind etc /etc; mkdir -p /etc/kubernetes/manifests
${hlb} make.yml >&2; cat /etc/kubernetes/manifests/kube-vip.yaml; ${due}; echo =====; ${due} -e vip_interface=eth7`;
    const { stdout } = await promisify(execFile)('unshare', ['--mount', 'sh', '-ec', script], {
      cwd: dir,
      env: {
        PATH: `${join(dir, 'bin')}:${process.env['PATH']}`,
        HOME: dir,
        ANSIBLE_ROLES_PATH: join(import.meta.dirname, '../../playbooks/roles'),
      },
    });
    const [same = '', other = ''] = stdout.split('=====');
    expect(same).toContain('{name: vip_interface, value: "eth1"}');
    expect(same).toContain('{name: svc_enable, value: "false"}');
    const reason = 'its kube-vip has other settings than the inventory';
    expect([same.includes(reason), other.includes(reason)]).toEqual([false, true]);
  });
});
