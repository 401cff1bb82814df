import { file } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { withExcluded } from '../package-manager/dnf-ini.ts';
import { textAt, textQuery, writeText } from '../package-manager/text-file.ts';
import { heldPackages, type PackageFormat } from '../package-repository.ts';

// The files that keep installations and unattended upgrades from restarting containerd, kubelet and the balancer.
// haproxy needs nothing more: the scripts of its package know only its own unit, which hlb does not use.

const needrestartProgram = file('/usr/sbin/needrestart');
const unattendedProgram = file('/usr/bin/unattended-upgrade');
/** It sorts after other files. */
const needrestartFile = '/etc/needrestart/conf.d/zz-hlb.conf';

const mark = '# Written by hlb.';

/** https://github.com/liske/needrestart/blob/master/ex/needrestart.conf */
const needrestart = `${mark} needrestart lists these services, and patch-nodes.yml restarts them one node at a time.
${['containerd', 'kubelet', 'haproxy-apiserver-lb'].map((unit) => `$nrconf{override_rc}{qr(^${unit}\\.service)} = 0;\n`).join('')}`;

/** A running containerd may not work with the shims of a newer one, so it is not enough to prevent its restart. */
const unattendedFile = '/etc/apt/apt.conf.d/52hlb-unattended-upgrades';
const unattended = `${mark} patch-nodes.yml upgrades containerd one node at a time.
Unattended-Upgrade::Package-Blacklist { "containerd"; };
`;

/**
 * The scripts of Debian's packages ask this program before they restart a service. invoke-rc.d puts an action in parentheses
 * if the service is disabled: https://people.debian.org/~hmh/invokerc.d-policyrc.d-specification.txt
 */
const policyFile = '/usr/sbin/policy-rc.d';
const policy = `#!/bin/sh
${mark} No package stops or restarts containerd; patch-nodes.yml does that one node at a time.
[ "$1" != --quiet ] || shift
case "\${1%.service} $2" in
  'containerd stop' | 'containerd restart' | 'containerd try-restart' | *' ('*) exit 101 ;;
esac
exit 0
`;

/** The scripts of rpm packages ask nobody. https://dnf.readthedocs.io/en/latest/automatic.html */
const automaticFile = '/etc/dnf/automatic.conf';

function ofApt(seen: Seen) {
  const text = seen(textQuery(policyFile)).exists ? textAt(policyFile, seen) : '';
  const isOwn = text === '' || text?.includes(mark) === true;
  return [
    ...writeText(needrestartFile, needrestart, seen),
    ...writeText(unattendedFile, unattended, seen),
    ...(isOwn ? writeText(policyFile, policy, seen, 0o755) : []),
  ];
}

function ofDnf(seen: Seen) {
  const text = textAt(automaticFile, seen);
  const names = ['containerd', 'containerd.io', ...heldPackages];
  return [
    // EPEL has needrestart.
    ...(seen(needrestartProgram).exists ? writeText(needrestartFile, needrestart, seen) : []),
    ...(text === undefined ? [] : writeText(automaticFile, withExcluded(text, 'base', names), seen)),
  ];
}

export const restartGuardQueries = [
  needrestartProgram,
  unattendedProgram,
  ...[needrestartFile, unattendedFile, policyFile, automaticFile].map(textQuery),
];

export const writeRestartGuards = (format: PackageFormat | undefined, seen: Seen): readonly Change[] =>
  format === 'deb' ? ofApt(seen) : ofDnf(seen);

/** An adopted node has none of the files, and needs them only if a program on it restarts services by itself. */
export function lacksRestartGuards(format: PackageFormat | undefined, seen: Seen): boolean {
  const signs = [needrestartProgram, unattendedProgram, textQuery(needrestartFile), textQuery(unattendedFile)];
  return signs.some((query) => seen(query).exists) && writeRestartGuards(format, seen).length > 0;
}
