import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';

const script = readFileSync(
  new URL('../../../../playbooks/roles/network/files/hlb-pod-network', import.meta.url),
  'utf8',
);
const functions = script.slice(0, script.lastIndexOf('\ncase '));

function routed(lines: readonly string[]): readonly string[] {
  const call = 'valid_ranges 10.244.0.0/17,fd00:10:244::/56';
  const printed = execFileSync('sh', ['-c', `${functions}\n${call}`], { input: lines.join('\n'), encoding: 'utf8' });
  return printed.split('\n').filter((line) => line !== '');
}

describe('the ranges that hlb-pod-network routes', () => {
  const honest = [
    'cp1 10.244.0.0/24 192.0.2.11',
    'cp1 fd00:10:244::/64 2001:db8::11',
    'w1 10.244.127.0/24 192.0.2.21',
    'w1 fd00:10:244:ff::/64 2001:db8::21',
    'w2 fd00:10:244:1:0:ab:1:0/112 2001:db8::22',
    'w3 fd00:10:244:1::ab:2:0/112 2001:db8::23',
  ];

  it('are those that Kubernetes gave to the Nodes', () => {
    expect(routed(honest)).toEqual(honest);
  });

  it.each([
    ['the default route', 'w9 0.0.0.0/0 "192.0.2.29"'],
    ['the default route of IPv6', 'w9 ::/0 "2001:db8::29"'],
    ['the address of a control plane', 'w9 192.0.2.11/32 "192.0.2.29"'],
    ['a range beside that of the cluster', 'w9 10.244.128.0/24 "192.0.2.29"'],
    ['a range beside that of the cluster in IPv6', 'w9 fd00:10:244:100::/64 "2001:db8::29"'],
    ['a part of the range of an older Node', 'w9 10.244.0.2/32 "192.0.2.29"'],
    ['such a part in another spelling', 'w9 FD00:10:244:1:0:AB:2:5/128 "2001:db8::29"'],
    ['a range around that of an older Node', 'w9 10.244.0.0/20 "192.0.2.29"'],
    ['a second address', 'w1 10.244.127.0/24 "192.0.2.29"'],
    ['an address of the other family', 'w9 10.244.9.0/24 "2001:db8::29"'],
    ['an address with more words', 'w9 10.244.9.0/24 "192.0.2.29 onlink"'],
  ])('do not include %s', (_name, line) => {
    expect(routed([...honest, line])).toEqual(honest);
  });
});
