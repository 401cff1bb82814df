/** The Debian releases that hosts can have. */
export const debianSuites = { 12: 'bookworm', 13: 'trixie' } as const;
export type DebianRelease = keyof typeof debianSuites;

/**
 * The packages of every host. There is no Python, and Perl only as part of Debian's base, so that hlb cannot depend on
 * either by accident.
 */
const basePackages = [
  'systemd',
  'systemd-sysv',
  'dbus',
  'openssh-server',
  'iproute2',
  'iputils-ping',
  'procps',
  'kmod',
  'curl',
  'ca-certificates',
  'sudo',
  'openssl',
];

/** The packages that hlb's playbooks install. */
const nodePackages = ['containerd', 'runc', 'iptables', 'socat', 'conntrack', 'ethtool', 'haproxy'];

/** The packages that only some real clusters have: for scheduled backups, and for an endpoint of the operator. */
const optionalPackages = ['age', 'keepalived'];

/** The packages that the test doubles and the tests of modules need. */
const toolPackages = [
  'containernetworking-plugins',
  'iputils-arping',
  'gpg',
  'gpg-agent',
  'busybox-static',
  'xz-utils',
  'unzip',
];

/** Small packages without dependencies, for tests that install something. */
const samplePackages = ['hello', 'tree', 'sl'];

/** Units that only cost time in a lab. */
const maskedUnits = [
  'systemd-networkd.service',
  'systemd-networkd.socket',
  'systemd-resolved.service',
  'systemd-udevd.service',
  'systemd-udev-trigger.service',
  'systemd-pcrphase.service',
  'systemd-binfmt.service',
  'proc-sys-fs-binfmt_misc.automount',
  'apt-daily.timer',
  'apt-daily-upgrade.timer',
  'dpkg-db-backup.timer',
  'e2scrub_all.timer',
  'e2scrub_reap.service',
  'fstrim.timer',
  'motd-news.timer',
  'console-getty.service',
  'getty.target',
] as const;

interface ImageFile {
  readonly path: string;
  readonly mode: number;
  readonly text: string;
}

/** Additional files of the image. */
const commonFiles: readonly ImageFile[] = [
  {
    path: '/usr/lib/hlb-lab/mounts',
    mode: 0o755,
    // nspawn mounts version 1 hierarchies read-only, and containerd needs shared mounts.
    text: `#!/bin/sh
mount --make-rshared /
while read -r device mount type rest; do
  if [ "$type" = cgroup ]; then mount -o remount,bind,rw "$mount"; fi
done < /proc/mounts
`,
  },
  {
    path: '/usr/lib/hlb-lab/sysctl',
    mode: 0o755,
    // Outside net/, nearly all kernel parameters belong to the whole machine, and kubelet alone sets six of them, such as
    // kernel.panic. A host gets plain files instead: they keep what is written until the next boot, and have no effect.
    text: `#!/bin/sh
set -e
mkdir /run/hlb-sysctl && cd /proc/sys
for part in *; do
  [ "$part" != net ] || continue
  # Some parameters cannot be read.
  cp -r --preserve=mode "$part" /run/hlb-sysctl 2> /dev/null || true
  if [ "$part" = kernel ]; then
    for own in random hostname domainname; do mount --rbind "kernel/$own" "/run/hlb-sysctl/kernel/$own"; done
  fi
  mount --rbind "/run/hlb-sysctl/$part" "$part"
done
`,
  },
  {
    path: '/usr/lib/hlb-lab/network',
    mode: 0o755,
    // With a writable /sys, networkd waits for udev forever, so this script sets the address. It also runs after a
    // reboot of the host.
    text: `#!/bin/sh
. /etc/hlb-lab/network
set -e
ip link set host0 up
ip addr replace "$ADDRESS" dev host0
if [ -n "\${NAT_ADDRESS-}" ]; then
  ip link add nat0 up type veth peer name nat0-peer
  ip link set nat0-peer up
  ip addr replace "$NAT_ADDRESS" dev nat0
fi
ip route replace default via "$GATEWAY"
`,
  },
  {
    path: '/etc/systemd/system/hlb-lab-mounts.service',
    mode: 0o644,
    text: `[Unit]
Description=hlb lab: own kernel parameters, writable cgroups and shared mounts
DefaultDependencies=no
Before=systemd-sysctl.service sysinit.target

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/lib/hlb-lab/sysctl
ExecStart=/usr/lib/hlb-lab/mounts

[Install]
WantedBy=sysinit.target
`,
  },
  {
    path: '/etc/systemd/system/hlb-lab-network.service',
    mode: 0o644,
    text: `[Unit]
Description=hlb lab: address of host0
DefaultDependencies=no
Before=network-pre.target sysinit.target
Wants=network-pre.target

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/usr/lib/hlb-lab/network

[Install]
WantedBy=sysinit.target
`,
  },
  {
    path: '/etc/ssh/sshd_config.d/10-lab.conf',
    mode: 0o644,
    text: 'HostKey /etc/ssh/ssh_host_ed25519_key\nPermitRootLogin prohibit-password\nUseDNS no\n',
  },
  { path: '/etc/sudoers.d/ops', mode: 0o440, text: 'ops ALL=(ALL) NOPASSWD: ALL\n' },
];

const containerdConfig: ImageFile = {
  path: '/etc/containerd/config.toml',
  mode: 0o644,
  text: `version = 2
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "registry.k8s.io/pause:3.6"
  restrict_oom_score_adj = true
  [plugins."io.containerd.grpc.v1.cri".cni]
    bin_dir = "/usr/lib/cni"
    conf_dir = "/etc/cni/net.d"
`,
};

/**
 * Returns the setup script of the image. It runs inside the image as root, with the network of the machine that builds it.
 * It saves the `offered` packages and their dependencies in a repository on the host, which takes the place of Debian's.
 */
const setupScript = (offered: readonly string[]): string => `set -e
mkdir -p /srv/hlb-apt/partial && cd /srv/hlb-apt
apt-get install -qy --download-only --no-install-recommends -o Dir::Cache::Archives=/srv/hlb-apt ${offered.join(' ')}
rm -r partial lock
for deb in *.deb; do
  # apt saves the colon of an epoch as %3a, and would decode it in the name of a file.
  name=$(echo "$deb" | tr % _)
  [ "$name" = "$deb" ] || mv "$deb" "$name"
  dpkg-deb -f "$name"
  echo "Filename: ./$name"
  echo "Size: $(stat -c %s "$name")"
  echo "SHA256: $(sha256sum "$name" | cut -d' ' -f1)"
  echo
done > Packages
rm -rf /etc/apt/sources.list.d/* /etc/ssh/ssh_host_*_key*
echo 'deb [trusted=yes] file:/srv/hlb-apt ./' > /etc/apt/sources.list
systemctl mask -q ${maskedUnits.join(' ')}
systemctl enable -q ssh.service hlb-lab-mounts.service hlb-lab-network.service
systemctl set-default -q multi-user.target
useradd --create-home --shell /bin/bash --uid 1000 ops
mkdir -p /etc/hlb-lab /var/lib/containerd /var/lib/kubelet /var/lib/etcd /opt/hlb-doubles
rm -f /var/lib/dbus/machine-id
`;

/** How the root file system of hosts is built. */
export interface Recipe {
  readonly suite: string;
  readonly packages: readonly string[];
  readonly files: readonly ImageFile[];
  readonly script: string;
}

/**
 * Returns the recipe of hosts. Those for real Kubernetes are as an operator gets them, and bootstrap.yml installs the rest.
 * Those for the test doubles have everything installed, since tests create them by the dozen.
 */
export function recipeOf(debian: DebianRelease, doubles: boolean, offered = optionalPackages): Recipe {
  const suite = debianSuites[debian];
  if (!doubles)
    return {
      suite,
      packages: basePackages,
      files: commonFiles,
      script: setupScript([...nodePackages, ...offered, ...samplePackages]),
    };
  return {
    suite,
    packages: [...basePackages, ...nodePackages, ...toolPackages],
    files: [...commonFiles, containerdConfig],
    script: `${setupScript(samplePackages)}systemctl disable -q haproxy.service\nmkdir -p /etc/cni/net.d /opt/cni/bin\n`,
  };
}
