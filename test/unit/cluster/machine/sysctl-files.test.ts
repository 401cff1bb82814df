import { describe, expect, it } from 'vitest';
import { otherValues } from '../../../../src/cluster/machine/steps/machine_info/sysctl-files.ts';

const off = 'net.ipv4.ip_forward = 0';
const profile = ['/etc/tuned/active_profile:guest', '/usr/lib/tuned/guest/tuned.conf:include=base'];

describe('forwarding is turned off', () => {
  it.each<readonly [string, readonly string[], readonly string[]]>([
    ['not by an earlier file', [`/etc/sysctl.d/99-cis.conf:${off}`], []],
    ['by a later file of any directory', [`/usr/lib/sysctl.d/zzz.conf:-${off}`], ['systemd-sysctl']],
    ['not by a file that an empty one hides', [`/usr/lib/sysctl.d/zzz.conf:${off}`, '/etc/sysctl.d/zzz.conf'], []],
    [
      'not by a line that a later one corrects',
      [`/etc/sysctl.conf:${off}`, '/etc/sysctl.conf:net.ipv4.ip_forward=1'],
      [],
    ],
    ['by procps, which reads sysctl.conf last', [`/etc/sysctl.conf:${off}`], ['procps']],
    ['by ufw', ['/etc/ufw/ufw.conf:ENABLED=yes', '/etc/ufw/sysctl.conf:net/ipv4/ip_forward=0'], ['ufw']],
    ['not by a disabled ufw', ['/etc/ufw/ufw.conf:ENABLED=no', '/etc/ufw/sysctl.conf:net/ipv4/ip_forward=0'], []],
    ['by tuned, which applies sysctl.conf again', [...profile, `/etc/sysctl.conf:${off}`], ['tuned']],
    ['not by a profile of tuned, normally', [...profile, `/usr/lib/tuned/base/tuned.conf:${off}`], []],
    [
      'by an included profile without reapply_sysctl',
      [...profile, `/usr/lib/tuned/base/tuned.conf:${off}`, '/etc/tuned/tuned-main.conf:reapply_sysctl = 0'],
      ['tuned'],
    ],
  ])('%s', (_, lines, programs) => {
    const found = otherValues(lines.join('\n'), { 'net.ipv4.ip_forward': '1' }, true);
    expect(found.map(({ program }) => program)).toEqual(programs);
  });
});
