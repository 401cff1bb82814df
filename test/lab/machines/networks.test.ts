import { readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ranHlb } from '../../rig/hlb.ts';
import { labFor, noLabReason, type TestLab } from '../../rig/lab.ts';
import { skipFor } from '../../rig/selection.ts';
import { playShipped } from '../../rig/shipped.ts';
import { unchanged } from '../../rig/unchanged.ts';

const reason = noLabReason();

const keepSsh = [
  'iptables -A INPUT -i lo -j ACCEPT',
  'iptables -A INPUT -m conntrack --ctstate ESTABLISHED,RELATED -j ACCEPT',
  'iptables -A INPUT -p tcp --dport 22 -j ACCEPT',
].join('; ');

describe('Hosts on the networks of an operator', skipFor(reason), () => {
  let lab: TestLab;
  const sh = async (host: string, script: string): Promise<string> => {
    const { code, stdout, stderr } = await lab.sh(host, script);
    expect(code, stderr).toBe(0);
    return stdout.trim();
  };
  const hlb = (...words: readonly string[]) => ranHlb([...words, '-i', lab.inventory]);
  const play = (file: string, ...words: readonly string[]) => playShipped(file, lab.inventory, ...words);
  /** SSH stays on the lab's network, and the cluster gets a second one. */
  const describeHosts = (worker: string, settings = ''): void => {
    const [cp1, w1] = lab.hosts.map(({ address }) => address);
    const hosts = `control_plane: {hosts: {cp1: {ansible_host: ${cp1}, node_address: 198.19.250.11}}}
workers: {hosts: {${worker}: {ansible_host: ${w1}, ${settings}}}}`;
    writeFileSync(lab.inventory, `all: {vars: {ansible_user: root}}\n${hosts}\n`);
  };
  const address = 'node_address: 198.19.250.21';

  beforeAll(async () => {
    lab = await labFor('networks-doubles', { fresh: true, shape: { controlPlanes: 1, workers: 1 } });
    await sh('cp1', 'ip address add 198.19.250.11/24 dev host0');
    await sh('w1', 'ip address add 198.19.250.21/24 dev host0');
    expect(readFileSync(lab.vars, 'utf8')).not.toContain('vip_interface');
  }, 240_000);
  afterAll(() => lab.down(), 120_000);

  it('are refused together for an address that the host lacks, and for a port that nothing listens on yet', async () => {
    describeHosts('w1', `${address}, node_ips: "198.19.250.21,fd00::99"`);
    await sh('cp1', `${keepSsh}; iptables -P INPUT DROP`);
    // This answers as a port without a program does.
    await sh('w1', 'iptables -A INPUT ! -i lo -p tcp --dport 10250 -j REJECT');
    const { code, text } = await unchanged(lab, () => play('bootstrap.yml'));
    expect(text).toContain(
      'cp1: w1 cannot reach its port 6443/tcp (API server) at 198.19.250.11. Its firewall is iptables',
    );
    expect(text).toContain('w1: cp1 cannot reach its port 10250/tcp (kubelet)');
    expect(text).toContain('w1: its Node must have the address fd00::99');
    expect(code).not.toBe(0);
  });

  it('get commands from hlb doctor that open the ports', async () => {
    describeHosts('w1', address);
    const commands = (await hlb('doctor')).stdout.match(/iptables -I INPUT .*/g) ?? [];
    expect(commands).toHaveLength(2);
    for (const command of commands) await sh(command.includes('6443') ? 'cp1' : 'w1', command);
    const { stdout, stderr } = await hlb('doctor');
    expect(stdout, stderr).not.toBe('');
    expect(stdout).not.toContain('cannot reach');
  });

  it('become a cluster on the second network, although /etc/environment names a proxy that reaches nothing', async () => {
    for (const host of ['cp1', 'w1'])
      await sh(host, "printf '%s=http://127.0.0.1:9\\n' http_proxy https_proxy ALL_PROXY > /etc/environment");
    const { code, text } = await play('bootstrap.yml');
    expect(code, text).toBe(0);
    expect(await sh('w1', 'cat /var/lib/kubelet/kubeadm-flags.env')).toContain('--node-ip=198.19.250.21');
    const [status, plan] = await Promise.all([hlb('status'), hlb('plan')]);
    expect(status.code, status.stdout).toBe(0);
    expect(plan.stdout).toContain('No pending changes');
  });

  it('are reported if a Node has another address, and refused if the inventory states another name', async () => {
    describeHosts('w1', `node_address: ${lab.hosts[1]?.address}`);
    expect((await hlb('plan')).stdout).toContain('its Node has the address 198.19.250.21');
    describeHosts('w1', `${address}, node_name: other`);
    const { text } = await unchanged(lab, () => play('drain-node.yml', '--limit', 'w1'));
    expect(text).toContain('it claims the Node "w1", and its Node in the inventory is "other"');
  });

  it('are planned, drained and removed under the name of "node_name"', async () => {
    describeHosts('renamed', `${address}, node_name: w1`);
    expect(await hlb('plan')).toMatchObject({ code: 0, stdout: expect.not.stringContaining('no node') });
    for (const words of [
      ['drain-node.yml', '--limit', 'renamed'],
      ['uncordon-node.yml', '--limit', 'renamed'],
      ['remove-worker.yml', '--limit', 'renamed'],
    ]) {
      const [file = '', ...rest] = words;
      const { code, text } = await play(file, ...rest);
      expect({ code, text }).toEqual({ code: 0, text: expect.stringMatching(/\bchanged=[1-9]/) });
    }
    expect(await sh('cp1', "NO_PROXY='*' kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes")).not.toContain(
      'w1',
    );
  });
});
