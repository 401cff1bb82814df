import { readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Cluster, clusterOn } from '../../rig/cluster.ts';
import { ranHlb, setupHlb } from '../../rig/hlb.ts';
import { labFor, labGone, noKubernetesReason } from '../../rig/lab.ts';
import { skipFor } from '../../rig/selection.ts';
import { savingIn, play, shipped } from '../../rig/shipped.ts';
import { unchanged } from '../../rig/unchanged.ts';

const reason = noKubernetesReason();

const name = 'reboot';
const hardening = 'net.ipv4.ip_forward = 0';
const placement = ['-e', 'lb_placement=service'];
const rebootWorker = ['--limit', 'w1', '-e', 'reboot_all=true'];

// Each test continues with the hosts of the one before.
describe('hardened machines with things of their operator', skipFor(reason), () => {
  let cluster: Cluster;
  const inventory = (): string => dirname(cluster.lab.inventory);
  const run = (playbook: string, ...args: readonly string[]) =>
    play(shipped(playbook), inventory(), [...placement, ...args]);
  const ask = async (...words: readonly string[]): Promise<string> => {
    const { stdout, stderr } = await ranHlb([...words, ...placement, '-i', inventory()]);
    return `${stdout}${stderr}`.replaceAll(/\s+/g, ' ');
  };
  const forwards = async (): Promise<string> => (await cluster.ok('w1', 'cat /proc/sys/net/ipv4/ip_forward')).trim();
  const worker = async (): Promise<string> => (await cluster.kubectl('get node w1')).stdout;

  beforeAll(async () => {
    const shape = { controlPlanes: 1, workers: 1, balancers: 0 };
    cluster = clusterOn(await labFor(name, { shape, k8sVersions: ['1.34.3'], fresh: true }));
    await cluster.ok('w1', 'apt-get update; apt-get install -y haproxy && systemctl enable --now haproxy');
    await cluster.ok(
      'w1',
      `echo '${hardening}' >> /etc/sysctl.conf; echo '${hardening}' > /etc/sysctl.d/zzz-late.conf`,
    );
  });
  afterAll(() => labGone(name));

  it('are refused with all findings of all hosts, and stay as they are', async () => {
    await cluster.write('cp1', '/var/lib/etcd/default/db', 'data\n');
    await cluster.write('w1', '/etc/systemd/system/haproxy-apiserver-lb.service', '[Service]\nExecStart=true\n');
    await cluster.ok('w1', 'systemd-run --unit=listener systemd-socket-activate --listen=16443 --accept true');
    await unchanged(cluster.lab, async () => {
      for (const { code, text } of [await run('bootstrap.yml'), await run('bootstrap.yml', '--check')]) {
        expect(code, text).not.toBe(0);
        expect(text).toContain('cp1: /var/lib/etcd must be empty');
        expect(text).toContain('w1: port 16443 is in use');
        expect(text).toContain('w1: hlb would replace the file /etc/systemd/system/haproxy-apiserver-lb.service');
        expect(text).toContain('w1: /etc/sysctl.conf sets net.ipv4.ip_forward to 0');
      }
      expect(await ask('plan', shipped('bootstrap.yml'))).toContain('w1: port 16443 is in use');
      await cluster.write('w1', '/etc/hosts.kept', await cluster.ok('w1', 'cat /etc/hosts'));
      await cluster.ok('w1', `echo '198.18.0.9 mail api.test' >> /etc/hosts`);
      const shared = await run('bootstrap.yml', '-e', 'lb_placement=kube_vip', '-e', 'vip_name=api.test');
      expect(shared.text).toContain('w1: hlb would replace the file /etc/hosts');
      await cluster.ok('w1', 'grep mail /etc/hosts && cat /etc/hosts.kept > /etc/hosts && rm /etc/hosts.kept');
    });
  });

  it('are refused if tuned would turn forwarding off at boot, or if containerd is masked', async () => {
    await cluster.write('cp1', '/etc/tuned/active_profile', 'strict\n');
    await cluster.write('cp1', '/etc/tuned/strict/tuned.conf', `[sysctl]\n${hardening}\n`);
    // Otherwise tuned applies /etc/sysctl.d after its profile, and hlb's value wins.
    await cluster.write('cp1', '/etc/tuned/tuned-main.conf', 'reapply_sysctl = 0\n');
    const unit = '[Service]\nExecStart=true\n[Install]\nWantedBy=multi-user.target\n';
    await cluster.write('cp1', '/etc/systemd/system/tuned.service', unit);
    await cluster.ok('cp1', 'systemctl enable tuned');
    await cluster.ok('w1', 'systemctl mask containerd');
    const { code, text } = await unchanged(cluster.lab, () => run('bootstrap.yml'));
    expect(code, text).not.toBe(0);
    expect(text).toMatch(/cp1: \/etc\/tuned\/strict\/tuned.conf sets .* tuned applies that file at boot/);
    expect(text).toContain('w1: containerd.service is masked');
    await cluster.ok('cp1', 'systemctl disable tuned');
    await cluster.ok('w1', 'systemctl unmask containerd');
  });

  it('become a cluster when the obstacles are gone or allowed, and keep their own files and haproxy', async () => {
    await cluster.ok('cp1', 'rm -r /var/lib/etcd/default');
    await cluster.ok('w1', 'systemctl stop listener');
    const haproxy = () => cluster.ok('w1', 'systemctl show -p InvocationID,UnitFileState,ActiveState haproxy');
    const before = await haproxy();
    const ran = await run('bootstrap.yml', '--allow', 'change:/etc/systemd/system/haproxy-apiserver-lb.service');
    expect(ran.code, ran.text).toBe(0);
    expect(await haproxy()).toBe(before);
    expect(await cluster.ok('w1', 'tail -qn1 /etc/sysctl.conf /etc/sysctl.d/zzz-late.conf')).toBe(
      `${hardening}\n`.repeat(2),
    );
  });

  it('give every swap unit a condition that fails', async () => {
    await cluster.write('w1', '/run/systemd/system/swapfile.swap', '[Swap]\nWhat=/swapfile\n');
    expect(await cluster.ok('w1', 'systemctl daemon-reload; systemctl cat swapfile.swap')).toContain(
      'ConditionPathExists=!/etc/systemd/system/swap.d/hlb.conf',
    );
  });

  it('forward after a reboot, with a number of seconds from the command line', async () => {
    await cluster.ok('w1', 'touch /run/same-boot');
    const ran = await run('reboot-nodes.yml', ...rebootWorker, '-e', 'return_seconds=600');
    expect(ran.code, ran.text).toBe(0);
    await cluster.ok('w1', 'test ! -e /run/same-boot');
    expect(await forwards()).toBe('1');
    expect(await worker()).toMatch(/w1 +Ready /);
  });

  it('stay cordoned if something turns forwarding off at boot after all', async () => {
    const dropIn = '[Service]\nExecStartPre=sysctl -w net.ipv4.ip_forward=0\n';
    await cluster.write('w1', '/etc/systemd/system/kubelet.service.d/90-off.conf', dropIn);
    const ran = await run('reboot-nodes.yml', ...rebootWorker);
    expect(ran.code, ran.text).not.toBe(0);
    expect(ran.text).toContain('w1 cannot run pods: net.ipv4.ip_forward is 0, expected 1');
    expect(await worker()).toContain('SchedulingDisabled');
  });

  it('are named by plan and doctor then, and an upgrade is refused', async () => {
    for (const command of ['plan', 'doctor']) {
      expect(await ask(command)).toMatch(/w1: net.ipv4.ip_forward is 0, expected 1 .*hlb play bootstrap.yml -i /);
    }
    const ran = await unchanged(cluster.lab, () => run('upgrade.yml'), ['w1']);
    expect(ran.code, ran.text).not.toBe(0);
    expect(ran.text).toContain('systemctl restart hlb-prerequisites.service');
  });

  it('are repaired by bootstrap.yml, which restarts nothing', async () => {
    const script = `systemctl show -p InvocationID kubelet containerd hlb-pod-network haproxy-apiserver-lb
crictl ps -q --name '^(kube-|etcd)' | sort`;
    const running = async (): Promise<string> => (await cluster.ok('cp1', script)) + (await cluster.ok('w1', script));
    const before = await running();
    const repaired = await run('bootstrap.yml');
    expect(repaired.code, repaired.text).toBe(0);
    expect(await running()).toBe(before);
    expect(await forwards()).toBe('1');
    const returned = await run('return-to-service.yml');
    expect(returned.code, returned.text).toBe(0);
    expect(await worker()).toMatch(/w1 +Ready /);
  });

  it('give their snapshot to a controller whose sudo fails', async () => {
    const rig = await setupHlb();
    await rig.write('bin/sudo', '#!/bin/sh\necho "sudo: a password is required" >&2\nexit 1\n', 0o755);
    const env = { PATH: `${join(rig.dir, 'bin')}:${process.env['PATH']}` };
    const args = [
      'play',
      '--view=lines',
      '--yes',
      shipped('etcd-snapshot.yml'),
      '-i',
      inventory(),
      ...placement,
      '-e',
      savingIn(join(rig.dir, 'saved')),
    ];
    const { code, stdout, stderr } = await rig.hlb(args, env);
    expect(code, stdout + stderr).toBe(0);
    expect(readdirSync(join(rig.dir, 'saved'))).toContainEqual(expect.stringMatching(/\.age$/));
    expect(await cluster.ok('cp1', `find /var/lib/hlb -name '*.db'`)).toBe('');
  });

  it('lose the conflicting lines by the commands of hlb doctor', async () => {
    const commands = (await ask('doctor')).match(/sed -i .*? \/etc\/\S+/g) ?? [];
    expect(commands).toHaveLength(2);
    await cluster.ok('w1', commands.join(' && '));
    expect(await ask('doctor')).not.toContain('ip_forward');
  });

  it('get the shared name back at boot if cloud-init has replaced /etc/hosts', async () => {
    const shared = [
      '-e',
      JSON.stringify({ lb_placement: 'kube_vip', vip_name: 'api.test', vip_address: '198.18.0.9' }),
    ];
    const ran = await ranHlb(['run', 'w1', '-m', 'node_prerequisites', '-i', inventory(), ...shared]);
    expect(ran.code, ran.stdout + ran.stderr).toBe(0);
    const start = 'systemctl restart hlb-prerequisites';
    expect(await cluster.ok('w1', `${start}; ${start}; grep api.test /etc/hosts`)).toBe('198.18.0.9 api.test\n');
  });
});
