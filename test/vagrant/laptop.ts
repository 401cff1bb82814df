// The machine of an operator who has Vagrant and libvirt. It has a network namespace and a mount namespace of its own, where
// the lab's mirror is all of the internet. "hlb lab down --name vagrant" ends its processes, and so its bridges and rules.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, vi } from 'vitest';
import { prioritize } from '../../src/lab/cgroups.ts';
import { link, put } from '../../src/lab/files.ts';
import { mirrorAuthority } from '../../src/lab/mirror/certificates.ts';
import { mirrorProgram } from '../../src/lab/mirror/mirror.ts';
import { addParts, type Parts } from '../../src/lab/parts.ts';
import { labFiles, labPlaces } from '../../src/lab/places.ts';
import { labNetwork } from '../../src/lab/shape.ts';
import { supervise } from '../../src/lab/supervise.ts';
import { bin } from '../rig/hlb.ts';
import { labGone } from '../rig/lab.ts';

export const files = labFiles(labPlaces(process.env), 'vagrant');
const logFile = `${files.home}.log`;
const daemons = files.host('libvirt');
const { mirror } = labNetwork(0);

/** Some machines have /dev/kvm without a processor that supports it. */
export const isEmulated = (): boolean =>
  !existsSync('/dev/kvm') || !/^flags.* (vmx|svm)\b/m.test(readFileSync('/proc/cpuinfo', 'utf8'));

/** Starts libvirt with empty folders, and then runs its arguments. */
const startScript = (): string => String.raw`cd '${daemons.home}'
# This /sys has the interfaces of the namespace, and no cgroups into which libvirt could move a machine.
umount --lazy /sys; mount -t sysfs sysfs /sys; mount -t tmpfs tmpfs /run
mkdir dev; mount -t tmpfs tmpfs dev; cp -ax /dev/. dev
${isEmulated() ? 'rm -f dev/kvm' : ''}
mount --bind /dev/pts dev/pts; mount --move dev /dev
for top in etc var/lib var/log var/cache; do mkdir -p $top; mount --bind $top /$top/libvirt; done
mkdir var/lib/images
echo 'auth_unix_rw="none"' > etc/libvirtd.conf
printf '%s\n' 'user="root"' 'group="root"' 'security_driver="none"' 'cgroup_controllers=[]' 'namespaces=[]' 'remember_owner=0' > etc/qemu.conf
ip link set lo up; ip address add ${mirror} dev lo
virtlogd --daemon; libvirtd --daemon
echo ready
exec "$@"`;

/**
 * With `norandmaps`, a program has the same addresses at each start, so QEMU translates it only once. With `tsc=reliable`,
 * reading the clock needs no emulated device.
 */
const kernelFlags =
  'root=/dev/vda rw console=ttyS0 quiet net.ifnames=0 norandmaps tsc=reliable no_timer_check mitigations=off ' +
  'init_on_alloc=0 audit=0 apparmor=0 cryptomgr.notests systemd.default_timeout_start_sec=600';

/**
 * Slows the clock to a third, by overstating its frequency. Otherwise the API server never starts on a slow processor: its
 * informers connect at once, exceed the 10 s that client-go allows for a TLS handshake, and all try again.
 */
function slowClock(): string {
  const megahertz = Number(/^bogomips\s*: (\d+)/m.exec(readFileSync('/proc/cpuinfo', 'utf8'))?.[1]) / 2;
  return `tsc_early_khz=${3 * megahertz * 1000}`;
}

/** Vagrant merges the user's own Vagrantfile with that of hlb. */
const ownVagrantfile = (box: string, authority: string): string => `Vagrant.configure('2') do |config|
  config.vm.boot_timeout = 900
  config.ssh.connect_timeout = 120
  config.vm.provider 'libvirt' do |machine|
    ${isEmulated() ? "machine.driver, machine.cpu_mode, machine.cpu_model = 'qemu', 'custom', 'qemu64'" : ''}
    machine.graphics_type = machine.video_type = 'none'
    # Only the serial console tells why a machine has not booted.
    ['logfile=${logFile}', 'logappend=on'].each do |option|
      machine.qemuargs value: '-set'
      machine.qemuargs value: "chardev.charserial0.#{option}"
    end
    machine.disk_driver cache: 'unsafe'
    machine.management_network_address = '198.18.55.0/24'
    machine.kernel, machine.initrd, machine.cmd_line = '${box}/vmlinuz', '${box}/initrd.img', '${kernelFlags} ${isEmulated() ? slowClock() : ''}'
  end
  config.vm.provision 'mirror', type: 'shell', inline: <<~SCRIPT
    echo 'nameserver ${mirror}' > /etc/resolv.conf
    echo '#{File.read('${authority}')}' >> /etc/ssl/certs/ca-certificates.crt
  SCRIPT
end
`;

/** Replaces the laptop by a new one that has this box. */
export async function newLaptop(parts: Parts, box: string): Promise<void> {
  await labGone(files.lab);
  await addParts(files, parts);
  await link(box, join(files.home, '.vagrant.d/boxes/built/0/libvirt'));
  put(files.home, '.vagrant.d/Vagrantfile', ownVagrantfile(box, await mirrorAuthority(files)));
  const versions = parts.releases.map(({ version }) => version);
  const program = await mirrorProgram({ index: 0, versions, proxy: false, rhelLike: false }, files);
  supervise(files, 'libvirt', '', ['unshare', '--net', '--mount', 'sh', '-ec', startScript(), 'sh', ...program]);
  await vi.waitFor(() => expect(readFileSync(daemons.console, 'utf8')).toMatch(/^ready$/m), 60_000);
}

const env = {
  PATH: process.env['PATH'],
  HOME: files.home,
  LANG: 'C.UTF-8',
  VAGRANT_CHECKPOINT_DISABLE: '1',
  VAGRANT_DEFAULT_PROVIDER: 'libvirt',
  HLB_VAGRANT_BOX: 'built',
  HLB_VAGRANT_NETWORK: '198.18.56.0',
};

/** Runs a command in the laptop's home, and expects its exit code. Returns all that it has printed. */
export async function onLaptop(argv: readonly string[], code = 0): Promise<string> {
  const log = (line: string): void => appendFileSync(logFile, `${new Date().toISOString().slice(11, 19)} ${line}\n`);
  log(`$ ${argv.join(' ')}`);
  const enter = ['--target', readFileSync(daemons.pid, 'utf8').trim(), '--net', '--mount', `--wdns=${files.home}`];
  const child = spawn('nsenter', [...enter, ...argv], { env, stdio: ['ignore', 'pipe', 'pipe'] });
  prioritize(child.pid);
  let printed = '';
  for (const input of [child.stdout, child.stderr])
    createInterface({ input }).on('line', (line) => {
      printed += `${line}\n`;
      log(`  ${line}`);
    });
  await once(child, 'close');
  expect(child.exitCode, `${argv.join(' ')}\n${printed.slice(-6000)}\nAll lines: ${logFile}`).toBe(code);
  return printed;
}

export const hlb = (words: string, code = 0): Promise<string> =>
  onLaptop([process.execPath, bin, ...words.split(' ')], code);

/** Runs a script on a machine as root. */
export const sh = (host: string, script: string, code = 0): Promise<string> =>
  onLaptop([process.execPath, bin, 'lab', 'exec', host, 'sh', '-ec', script], code);
