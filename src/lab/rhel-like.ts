import { type Recipe, recipeOf } from './recipe.ts';

// No archive of the RHEL family is needed: these hosts are Debian 12 with the real dnf, rpm and firewalld, and without apt.

/** Debian's packages that the hosts offer as rpm packages, with their names in RHEL. */
const offered = {
  conntrack: 'conntrack-tools',
  ethtool: 'ethtool',
  haproxy: 'haproxy',
  iptables: 'iptables-nft',
  socat: 'socat',
};

/** Packages of RHEL that every host has. They are empty, since Debian has installed their files. */
const installed = ['rocky-release', 'ca-certificates', 'curl', 'iproute', 'libseccomp', 'openssl', 'tar', 'util-linux'];

/** Writes the package NAME with the files below /tmp/root into the repository. Arguments: NAME PROVIDES */
const buildFunction = `build() {
  {
    printf 'Name: %s\\nVersion: 9.6\\nRelease: 1.el9\\nSummary: lab\\nLicense: none\\nAutoReqProv: no\\n' "$1"
    [ -z "$2" ] || echo "Provides: $2"
    printf '%%description\\n%%files\\n'
    (cd /tmp/root && find . ! -type d | cut -c2-)
  } > /tmp/spec
  rpmbuild --quiet -bb --buildroot /tmp/root --define '_rpmdir /srv/hlb-dnf' --define '_topdir /tmp/top' --define '_build_id_links none' /tmp/spec
  rm -rf /tmp/root && mkdir /tmp/root
}`;

const script = `${buildFunction}
mkdir /tmp/root /srv/hlb-dnf
# This leaves the libraries of the packages.
apt-get update -q
apt-get install -qy --no-install-recommends ${Object.keys(offered).join(' ')}
dpkg --purge --force-depends ${Object.keys(offered).join(' ')}
# RHEL's package of haproxy creates this user, and the purge has deleted that of Debian.
useradd --system --user-group --home-dir /var/lib/haproxy --shell /usr/sbin/nologin haproxy
for pair in ${Object.entries(offered)
  .map((pair) => pair.join(':'))
  .join(' ')}; do
  dpkg-deb --extract /srv/hlb-apt/"\${pair%:*}"_*.deb /tmp/root
  rm -rf /tmp/root/usr/share /tmp/root/etc/init.d
  [ "\${pair%:*}" != iptables ] || for name in iptables ip6tables; do
    for end in '' -save -restore; do ln -s xtables-nft-multi "/tmp/root/usr/sbin/$name$end"; done
  done
  build "\${pair#*:}" "\${pair%:*} = 9.6"
done
for name in ${installed.join(' ')}; do
  if [ $name = rocky-release ]; then build $name 'system-release(releasever) = 9'; else build $name ''; fi
done
createrepo_c --quiet /srv/hlb-dnf
cp /usr/lib/hlb-lab/os-release /usr/lib/os-release
# In RHEL, this plugin is a package of its own.
rm /usr/lib/python3/dist-packages/dnf-plugins/local.py
dnf --quiet --assumeyes --releasever=9 install ${installed.join(' ')}
dnf --quiet clean all
systemctl enable -q firewalld.service
rm -rf /srv/hlb-apt /etc/debian_version /usr/bin/apt* /usr/bin/dpkg* /tmp/root /tmp/top /tmp/spec
: > /etc/apt/sources.list
`;

const files: Recipe['files'] = [
  {
    path: '/usr/lib/hlb-lab/os-release',
    mode: 0o644,
    text: `NAME="Rocky Linux"
ID="rocky"
ID_LIKE="rhel centos fedora"
VERSION_ID="9.6"
PLATFORM_ID="platform:el9"
PRETTY_NAME="hlb lab: Debian 12 in the role of Rocky Linux 9.6"
`,
  },
  // Debian's rpm keeps its database in the home of the user.
  { path: '/etc/rpm/macros', mode: 0o644, text: '%_dbpath /var/lib/rpm\n' },
  {
    path: '/etc/yum.repos.d/baseos.repo',
    mode: 0o644,
    text: '[baseos]\nname=Packages of the lab\nbaseurl=file:///srv/hlb-dnf\ngpgcheck=0\n',
  },
  { path: '/etc/sudoers.d/rhel', mode: 0o440, text: 'Defaults secure_path = /sbin:/bin:/usr/sbin:/usr/bin\n' },
];

export function rhelLikeRecipe(): Recipe {
  const debian = recipeOf(12, false);
  return {
    suite: debian.suite,
    packages: [...debian.packages, 'dnf', 'dnf-plugins-core', 'rpm', 'createrepo-c', 'firewalld', 'nftables'],
    files: [...debian.files, ...files],
    script: `${debian.script}${script}`,
  };
}
