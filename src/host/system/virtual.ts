import type { JsonObject } from '../../core/value.ts';
import type { Gathered } from './gathered.ts';

/** Names in the firmware's data that identify a hypervisor. */
const vendors: readonly (readonly [file: string, names: readonly string[], type: string])[] = [
  ['product_name', ['KVM', 'KVM Server', 'Bochs', 'AHV'], 'kvm'],
  ['sys_vendor', ['oVirt'], 'oVirt'],
  ['product_name', ['RHEV Hypervisor'], 'RHEV'],
  ['product_name', ['VMware Virtual Platform', 'VMware7,1', 'VMware20,1'], 'VMware'],
  ['product_name', ['OpenStack Compute', 'OpenStack Nova'], 'openstack'],
  ['bios_vendor', ['Xen'], 'xen'],
  ['bios_vendor', ['innotek GmbH'], 'virtualbox'],
  ['bios_vendor', ['Amazon EC2', 'DigitalOcean', 'Hetzner'], 'kvm'],
  ['sys_vendor', ['QEMU', 'Amazon EC2', 'DigitalOcean', 'Google', 'Scaleway', 'Nutanix'], 'kvm'],
  ['sys_vendor', ['KubeVirt'], 'KubeVirt'],
  ['sys_vendor', ['Microsoft Corporation'], 'VirtualPC'],
  ['sys_vendor', ['Parallels Software International Inc.'], 'parallels'],
  ['sys_vendor', ['OpenStack Foundation'], 'openstack'],
];

/** The first that is found names the type: a container, then a virtual machine, then the host of virtual machines. */
export function virtualizationFacts(from: Gathered): JsonObject {
  const { markers } = from;
  const containers = containersIn(from, markers);
  const guests = [...containers, ...machinesIn(from, markers)];
  const hosts = present([
    [markers.has('/proc/vz') && markers.has('/proc/bc'), 'openvz'],
    [markers.has('/sys/module/kvm') || markers.has('/dev/kvm'), 'kvm'],
    [markers.has('/sys/module/vboxdrv'), 'virtualbox'],
  ]);
  return {
    virtualization_type: guests[0] ?? hosts[0] ?? 'NA',
    virtualization_role: guests.length > 0 ? 'guest' : hosts.length > 0 ? 'host' : 'NA',
    virtualization_tech_guest: [...new Set([...guests, ...(containers.length > 0 ? ['container'] : [])])].sort(),
    virtualization_tech_host: hosts,
  };
}

function present(types: readonly (readonly [isPresent: boolean, type: string])[]): readonly string[] {
  return types.flatMap(([isPresent, type]) => (isPresent ? [type] : []));
}

function containersIn(from: Gathered, markers: ReadonlySet<string>): readonly string[] {
  const groups = from.lines('/proc/1/cgroup').join('\n');
  const own = from.section('environment');
  const systemd = from.first('/run/systemd/container') ?? '';
  return present([
    [/\/docker(\/|-[0-9a-f]+\.scope)/.test(groups), 'docker'],
    [/\/lxc\/|\/machine\.slice\/machine-lxc/.test(groups), 'lxc'],
    [groups.includes('/system.slice/containerd.service'), 'containerd'],
    [own.includes('container=lxc'), 'lxc'],
    [own.includes('container=podman'), 'podman'],
    [/^container=./m.test(own), 'container'],
    [markers.has('/proc/vz') && !markers.has('/proc/bc'), 'openvz'],
    [systemd !== '', systemd],
    [markers.has('/.dockerenv'), 'docker'],
  ]);
}

function machinesIn(from: Gathered, markers: ReadonlySet<string>): readonly string[] {
  return present([
    [markers.has('/proc/xen'), 'xen'],
    ...vendors.map(
      ([file, names, type]) => [names.includes(from.first(`/sys/class/dmi/id/${file}`) ?? ''), type] as const,
    ),
    [from.section('cpu').includes('QEMU Virtual CPU'), 'kvm'],
  ]);
}
