import type { SystemPart } from '../observation.ts';

/** Small files that one grep prints, each line with its path. */
const files = [
  '/etc/os-release',
  '/usr/lib/os-release',
  '/etc/lsb-release',
  '/etc/debian_version',
  '/etc/redhat-release',
  '/etc/centos-release',
  '/etc/oracle-release',
  '/etc/alpine-release',
  '/etc/nvme/hostnqn',
  '/etc/iscsi/initiatorname.iscsi',
  '/etc/resolv.conf',
  '/etc/machine-id',
  '/var/lib/dbus/machine-id',
  '/etc/selinux/config',
  '/etc/ssh/ssh_host_*_key.pub',
  '/proc/sys/kernel/ostype',
  '/proc/sys/kernel/osrelease',
  '/proc/sys/kernel/version',
  '/proc/sys/kernel/hostname',
  '/proc/sys/crypto/fips_enabled',
  '/proc/meminfo',
  '/proc/cmdline',
  '/proc/uptime',
  '/proc/loadavg',
  '/proc/mounts',
  '/proc/1/comm',
  '/proc/1/cgroup',
  '/proc/self/status',
  '/run/systemd/container',
  '/sys/fs/selinux/enforce',
  '/sys/fs/selinux/policyvers',
  '/sys/class/dmi/id/*',
  '/sys/class/fc_host/*/port_name',
];

/** Files of the parts, of which there are many on a host with many interfaces or disks. */
const filesOfParts: Readonly<Record<SystemPart, readonly string[]>> = {
  hardware: [
    '/sys/block/*/size',
    '/sys/block/*/removable',
    '/sys/block/*/queue/rotational',
    '/sys/block/*/queue/hw_sector_size',
    '/sys/block/*/queue/scheduler',
    '/sys/block/*/queue/discard_granularity',
    '/sys/block/*/device/sas_address',
    '/sys/block/*/device/sas_device_handle',
    '/sys/block/*/dm/name',
    '/sys/block/*/device/model',
    '/sys/block/*/device/vendor',
    '/sys/block/*/*/start',
    '/sys/block/*/*/size',
  ],
  network: [
    '/sys/class/net/*/address',
    '/sys/class/net/*/mtu',
    '/sys/class/net/*/operstate',
    '/sys/class/net/*/type',
    '/sys/class/net/*/flags',
    '/sys/class/net/*/speed',
    '/sys/class/net/*/bridge/bridge_id',
    '/sys/class/net/*/bridge/stp_state',
    '/sys/class/net/*/bonding/slaves',
    '/sys/class/net/*/bonding/mode',
  ],
};

/** Symbolic links that one ls prints. */
const linksOfParts: Readonly<Record<SystemPart, readonly string[]>> = {
  hardware: [
    '/dev/disk/by-id/*',
    '/dev/disk/by-label/*',
    '/dev/disk/by-uuid/*',
    '/dev/mapper/*',
    '/sys/block/*/holders/*',
    '/sys/block/*/*/holders/*',
  ],
  network: ['/sys/class/net/*/device', '/sys/class/net/*/device/driver/module'],
};

/** Files whose existence is a fact. */
const markers = [
  '/.dockerenv',
  '/run/.containerenv',
  '/run/systemd/system',
  '/etc/init.d',
  '/sbin/openrc',
  '/proc/vz',
  '/proc/bc',
  '/proc/xen',
  '/dev/kvm',
  '/sys/module/kvm',
  '/sys/module/vboxdrv',
  '/sys/kernel/security/apparmor',
  '/usr/bin/lsb_release',
  '/usr/bin/apt-get',
  '/usr/bin/dnf',
  '/usr/bin/yum',
  '/usr/bin/zypper',
  '/usr/bin/pacman',
  '/sbin/apk',
];

const addresses = `if command -v ip >/dev/null; then
section addresses; ip -o addr show 2>/dev/null
section route4; ip -4 route get 8.8.8.8 2>/dev/null
section reachable4; ip -4 route show table local 2>/dev/null
section reachable6; ip -6 route show table local 2>/dev/null
section route6; ip -6 route get 2404:6800:400a:800::1012 2>/dev/null
fi`;

/** `-I -S` keep Python from reading anything of the host's, and from most of its start. */
const python = `section python
for p in /usr/bin/python3 /usr/libexec/platform-python python3; do
command -v $p >/dev/null || continue
$p -I -S -c 'import sys; print(*sys.version_info, sys.implementation.name, sys.maxsize, sys.executable)' 2>/dev/null; break
done`;

const space = `section space
set --
while read -r d m t o; do case $d in
*:/*) ;;
/*) case $m in *\\\\*) m=$(printf %b "$m");; esac; set -- "$@" "$m";;
esac; done </proc/mounts
[ $# = 0 ] || stat -f -c '%S %b %f %a %c %d %n' -- "$@" 2>/dev/null`;

/**
 * Gathers the input for the system facts with fewer than twenty processes. Each section starts with a NUL and its name. The
 * environment comes last, because it contains NULs itself.
 */
export function systemScript(parts: readonly SystemPart[]): string {
  const read = [...files, ...parts.flatMap((part) => filesOfParts[part])];
  const links = parts.flatMap((part) => linksOfParts[part]);
  return `section() { printf '\\0%s\\n' "$1"; }
grep '' /dev/null ${read.join(' ')} 2>/dev/null
section cpu; grep -E '^(processor|vendor_id|model name|physical id|core id|cpu cores|siblings|Processor|cpu|Vendor)[[:space:]]*:' /proc/cpuinfo 2>/dev/null
section machine; uname -m
section markers; for p in ${markers.join(' ')}; do [ ! -e $p ] || echo $p; done
for p in /sys/class/net/*/brif/*; do [ ! -e "$p" ] || echo "$p"; done
[ ! -d /proc/1/root/. ] || [ / -ef /proc/1/root/. ] || echo chroot
section id; u=$(id); echo "$u"
section passwd; n=\${u#*(}; n=\${n%%)*}; if command -v getent >/dev/null; then getent passwd "$n"; else grep "^$n:" /etc/passwd; fi
section date; date '+%Y|%m|%d|%H|%M|%S|%s|%N|%Z|%z|%A|%w|%W'
section fqdn; { if command -v timeout >/dev/null; then timeout 5 hostname -f; else hostname -f; fi; } 2>/dev/null
${python}
section systemd; [ ! -d /run/systemd/system ] || systemctl --version 2>/dev/null
${links.length === 0 ? '' : `section links; LC_ALL=C QUOTING_STYLE=literal ls -ldn ${links.join(' ')} 2>/dev/null`}
${parts.includes('hardware') ? "section flags; grep -m 1 '^flags' /proc/cpuinfo 2>/dev/null" : ''}
${parts.includes('network') ? addresses : ''}
${parts.includes('hardware') ? space : ''}
for f in /etc/ansible/facts.d/*.fact; do
[ ! -r "$f" ] || [ -x "$f" ] || [ ! -f "$f" ] || { section "local $f"; cat -- "$f"; }
done
section environment; [ ! -r /proc/1/environ ] || { tr '\\0' '\\n' </proc/1/environ | grep '^container='; } 2>/dev/null
section env; exec cat /proc/self/environ`;
}
