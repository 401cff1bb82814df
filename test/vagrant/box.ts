import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { cached } from '../../src/lab/cache.ts';
import { runtimeDir } from '../../src/lab/double-names.ts';
import { put } from '../../src/lab/files.ts';
import { hostImage } from '../../src/lab/image.ts';
import type { Parts } from '../../src/lab/parts.ts';
import { labPlaces } from '../../src/lab/places.ts';
import { type Recipe, recipeOf } from '../../src/lab/recipe.ts';
import { must } from '../../src/lab/run.ts';
import { io } from '../rig/lab.ts';

const places = labPlaces(process.env);
const gigabytes = 10;

/** Gives a host of the container lab what https://developer.hashicorp.com/vagrant/docs/boxes/base requires, and swap. */
const machineScript = String.raw`
systemctl disable -q hlb-lab-mounts.service hlb-lab-network.service
systemctl unmask -q systemd-udevd.service systemd-udev-trigger.service
ssh-keygen -q -t ed25519 -N '' -f /etc/ssh/ssh_host_ed25519_key
useradd --no-create-home --shell /bin/bash vagrant
chown -R vagrant: /home/vagrant
printf '%s\n' ipv4only noarp nodelay 'nohook resolv.conf' >> /etc/dhcpcd.conf
echo MODULES=list > /etc/initramfs-tools/conf.d/modules
printf '%s\n' virtio_pci virtio_blk ext4 >> /etc/initramfs-tools/modules
update-initramfs -u
# mke2fs turns zeros into holes, and swapon refuses a file with holes.
yes | head -c 16M > /swap; chmod 600 /swap; mkswap -q /swap
`;

async function machineRecipe(): Promise<Recipe> {
  const host = recipeOf(13, false, ['containernetworking-plugins']);
  const [key = 'vagrant.pub'] = /^.*\/vagrant\.pub$/m.exec(await must('dpkg', ['--listfiles', 'vagrant'])) ?? [];
  const files = Object.entries({
    '/home/vagrant/.ssh/authorized_keys': readFileSync(key, 'utf8'),
    '/etc/sudoers.d/vagrant': 'vagrant ALL=(ALL) NOPASSWD: ALL\n',
    '/etc/fstab': '/dev/vda / ext4 noatime 0 0\n/swap none swap sw 0 0\n',
    '/etc/network/interfaces': 'auto lo\niface lo inet loopback\nallow-hotplug eth0\niface eth0 inet dhcp\n',
  }).map(([path, text]) => ({ path, text, mode: 0o644 }));
  const packages = 'linux-image-cloud-amd64 initramfs-tools zstd udev ifupdown dhcpcd-base rsync'.split(' ');
  return {
    suite: host.suite,
    packages: [...host.packages, ...packages],
    files: [...host.files, ...files],
    script: host.script + machineScript,
  };
}

/**
 * Does beforehand what takes an emulated machine minutes. kubectl and the images of haproxy, pause and busybox are left for
 * bootstrap.yml to get from the mirror. Arguments: PACKAGES IMAGES [DOUBLES]
 */
const nodeScript = `
[ -z "$3" ] || cp -a "$3/." root${runtimeDir}
mount -t proc proc root/proc; mount --rbind /dev root/dev; mount -t tmpfs tmpfs root/run
mount --bind -o ro "$1" root/mnt; mount --bind -o ro "$2" root/media
chroot root sh -ec '
  export DEBIAN_FRONTEND=noninteractive SYSTEMD_OFFLINE=1
  apt-get -qq update
  apt-get -qq install --no-install-recommends containerd conntrack socat ethtool $(ls /mnt/*/*.deb | grep -v kubectl) >&2
  containerd --log-level error &
  timeout 60 sh -c "until ctr version; do sleep 1; done"
  for image in /media/*; do tar -C "$image" -c oci-layout index.json blobs | ctr -n k8s.io images import -; done
  kill $!; wait'
`;

/** The disk has no boot loader, since QEMU starts the kernel itself. */
const diskScript = String.raw`
echo box > root/etc/hostname; printf '127.0.0.1 localhost\n127.0.1.1 box\n' > root/etc/hosts
: > root/etc/resolv.conf; : > root/etc/machine-id
cp root/vmlinuz root/initrd.img .
mke2fs -q -t ext4 -E lazy_itable_init=0 -d root disk ${gigabytes}G
qemu-img convert -f raw -O qcow2 disk box.img
rm disk
`;

/** Returns a folder with an unpacked box of Debian 13 for libvirt. With `parts`, most of a node is installed in it. */
export async function boxWith(parts?: Parts): Promise<string> {
  const system = await hostImage(places, await machineRecipe(), io.say);
  const node = parts?.releases.flatMap(({ packages, folder }) => [
    packages,
    join(folder, 'images'),
    parts.runtime ?? '',
  ]);
  return cached(places, 'box', [system, node, nodeScript, diskScript], async (cwd) => {
    await must('cp', ['--archive', system, 'root'], { cwd });
    if (node !== undefined)
      await must('unshare', ['--mount', '--net', '--pid', '--fork', 'sh', '-ec', nodeScript, 'sh', ...node], { cwd });
    await must('sh', ['-ec', diskScript], { cwd });
    rmSync(join(cwd, 'root'), { recursive: true });
    put(cwd, 'metadata.json', JSON.stringify({ provider: 'libvirt', format: 'qcow2', virtual_size: gigabytes }));
  });
}
