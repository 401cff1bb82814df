import { command } from '../../../host/ask.ts';
import type { Seen } from '../../../modules/contract/define.ts';

/**
 * A node needs a reboot if
 * - a package has left /run/reboot-required, or an unfinished run of reboot-nodes.yml its mark;
 * - a kernel was installed since the boot. Debian leaves that file only if it has unattended-upgrades;
 * - containerd or the balancer uses a program or library that was replaced, since nothing else restarts them;
 * - `dnf needs-restarting` says so. It also exits with 1 if its plugin is missing, but prints nothing to stdout then; the
 *   times of the packages in https://access.redhat.com/solutions/27943 take its place.
 */
const script = `due() { echo required; exit 0; }
since() { while read -r time; do [ "$time" -le "$boot" ] 2>/dev/null || return 0; done; return 1; }
for mark in /run/reboot-required /run/hlb-reboot-*; do [ ! -e "$mark" ] || due; done
boot=$(awk '$1 == "btime" { print $2 }' /proc/stat)
! stat -c %Z /boot/vmlinuz-* 2>/dev/null | since || due
for pid in $(systemctl show --property=MainPID --value containerd haproxy-apiserver-lb 2>/dev/null); do
  ! grep -qsE ' r-xp .* /(usr|lib|bin|sbin|opt)[^ ]* \\(deleted\\)$' "/proc/$pid/maps" || due
done
if [ -d /etc/yum.repos.d ] && command -v dnf >/dev/null && ! said=$(dnf '--disablerepo=*' --disableplugin=subscription-manager needs-restarting -r 2>/dev/null); then
  [ -z "$said" ] || due
  ! rpm -q --qf '%{INSTALLTIME}\\n' kernel-core glibc systemd dbus-broker linux-firmware microcode_ctl | grep '^[0-9]' | since || due
fi
echo not-required`;

export const rebootQuery = command(['sh', '-c', script], {
  answers: [{ code: 0, lines: '^(not-)?required$', least: 1 }],
  timeoutMs: 120_000,
  about: 'reboot',
});

export const needsReboot = (seen: Seen): boolean => seen(rebootQuery).stdout.trim() === 'required';
