import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFailed } from 'vitest';
import { stringify } from 'yaml';
import { link, put } from '../../src/lab/files.ts';
import { defaultVersion } from '../../src/lab/kubernetes/release.ts';
import { signingFingerprint } from '../../src/lab/mirror/repository.ts';
import { layoutOf } from '../../src/lab/oci.ts';
import { gatherParts, type Parts } from '../../src/lab/parts.ts';
import { ensureRequirements } from '../../src/lab/requirements.ts';
import { must } from '../../src/lab/run.ts';
import { defaultShape, labSubnets } from '../../src/lab/shape.ts';
import { io, labGone, noKubernetesReason } from '../rig/lab.ts';
import { selected, skipFor } from '../rig/selection.ts';
import { boxWith } from './box.ts';
import { files, hlb, isEmulated, newLaptop, onLaptop, sh } from './laptop.ts';

let parts: Parts;

const up = (workers: number): string =>
  `lab up --provider vagrant --control-planes 1 --workers ${workers} --k8s-version ${defaultVersion}`;
const domains = async (): Promise<readonly string[]> =>
  (await onLaptop(['virsh', 'list', '--all', '--name'])).split('\n').filter(Boolean).sort();

function writeSettings(): void {
  // A slow component loses its lease and exits, and a single one needs no election.
  const alone = { extraArgs: { 'leader-elect': 'false' } };
  const slow = {
    timeout_factor: 5,
    // See `slowClock` in laptop.ts.
    clock_seconds: 3600,
    doctor_clock_seconds: 3600,
    kubeadm_config: {
      // These two controllers watch every resource.
      controllerManager: {
        extraArgs: { ...alone.extraArgs, controllers: '*,bootstrapsigner,-garbagecollector,-resourcequota' },
      },
      scheduler: alone,
      encryptionAlgorithm: 'ECDSA-P256',
    },
  };
  const settings = {
    kubernetes_key_fingerprints: [signingFingerprint(files.mirror)],
    pod_subnet: labSubnets.pods,
    service_subnet: labSubnets.services,
    // The mirror has no release archive.
    containerd_version: '',
    // The lab's image of etcd has Debian's version.
    allow: ['unsupported/etcd'],
    ...(isEmulated() ? slow : {}),
  };
  put(files.home, 'inventory/lab/group_vars/all/settings.yml', stringify(settings));
}

const cases: Readonly<Record<string, readonly [string, () => Promise<void>]>> = {
  commands: [
    'two machines boot, and ssh, exec, status, doctor and down work',
    async () => {
      await newLaptop(parts, await boxWith());
      expect(await hlb(up(1))).not.toContain('Progress:');
      // With the name of the lab in theirs, a second lab can have a cp1 too.
      expect(await domains()).toEqual(['hlb-lab-cp1', 'hlb-lab-w1']);
      expect(await hlb('lab status --name lab')).toMatch(
        /cp1 +198\.18\.56\.11 .* running, ssh answers\n +w1 +198\.18\.56\.101 .* running, ssh answers/,
      );
      expect(await hlb('lab ssh w1 hostname')).toMatch(/^w1$/m);
      expect(await sh('cp1', "id -un; ping -c 1 'w1'; exit 7", 7)).toMatch(/^root$.*from w1 \(198\.18\.56\.101\)/ms);
      writeSettings();
      expect(await hlb('doctor -i inventory/lab')).toContain('Nothing is missing.');
      expect(await hlb(up(1))).toContain('No change');
      await hlb('lab down');
      expect(await domains()).toEqual([]);
      expect(existsSync(join(files.home, 'inventory/lab/inventory.yml'))).toBe(false);
    },
  ],

  'k8s-dir': [
    'a machine without containerd gets the programs and images of a folder, and the CNI plugins',
    async () => {
      await newLaptop(parts, await boxWith());
      const [folder, image] = [join(files.home, 'release'), 'registry.k8s.io/pause:3.6'];
      // Only kubeadm runs here, and each real program would take an emulated machine long to receive.
      await link(join(parts.releases[0]?.folder ?? '', 'bin/kubeadm'), join(folder, 'bin/kubeadm'));
      for (const name of ['kubelet', 'kubectl', 'crictl']) put(folder, `bin/${name}`, '');
      mkdirSync(join(folder, 'images'));
      await must('tar', ['-C', layoutOf(parts.images ?? '', image), '-cf', join(folder, 'images/pause.tar'), '.']);
      await hlb(`${up(0)} --k8s-dir release`);
      const found = await sh('cp1', 'kubeadm version -o short; ctr -n k8s.io images list -q; ls /opt/cni/bin');
      expect(found.split('\n')).toEqual(expect.arrayContaining([defaultVersion, image, 'bridge']));
    },
  ],

  node: [
    'one run of bootstrap.yml makes a node on cgroup v2, which is Ready after reboot-nodes.yml',
    async () => {
      await newLaptop(parts, await boxWith(parts));
      await hlb(up(0));
      onTestFailed(async () => {
        await sh('cp1', 'journalctl -n 100; tail -n 40 /var/log/pods/*/*/*.log || true');
      });
      writeSettings();
      const machine = 'cat /proc/sys/kernel/random/boot_id /proc/swaps; stat -fc %T /sys/fs/cgroup';
      const bootOf = (text: string) => /^[\da-f-]{36}$/m.exec(text)?.[0];
      const before = await sh('cp1', machine);
      expect(before).toMatch(/^\/swap .*^cgroup2fs$/ms);

      await hlb('play bootstrap.yml -i inventory/lab --verbose');
      await hlb('play reboot-nodes.yml -i inventory/lab --verbose --yes -e reboot_all=true --allow api/downtime');

      const get = 'kubectl --kubeconfig=/etc/kubernetes/admin.conf get node cp1';
      const after = await sh('cp1', `${machine}; ${get} -o wide; ${get} -o 'jsonpath=boot {.status.nodeInfo.bootID}'`);
      expect(bootOf(after)).not.toBe(bootOf(before));
      // So kubelet has reported this status after the reboot.
      expect(after).toContain(`boot ${bootOf(after)}`);
      expect(after).toMatch(/^cp1 +Ready .* 198\.18\.56\.11 /m);
      expect(after).not.toContain('/swap');
    },
  ],
};

const reason = process.arch === 'x64' ? noKubernetesReason() : 'its box is for x86-64';

describe('the lab with Vagrant, libvirt and QEMU', skipFor(reason), () => {
  beforeAll(async () => {
    await ensureRequirements(io);
    const lab = { name: files.lab, project: files.home, shape: defaultShape, k8sVersions: [defaultVersion] };
    parts = await gatherParts({ ...lab, provider: 'vagrant' }, undefined, io);
  });
  afterAll(() => (process.env['HLB_KEEP_LAB'] === undefined ? labGone(files.lab) : undefined));

  for (const [part, [title, run]] of selected(Object.entries(cases), ([name]) => name))
    it(`${part}: ${title}`, { meta: { part } }, run);
});
