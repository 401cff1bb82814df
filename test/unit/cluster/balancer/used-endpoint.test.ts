import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import {
  endpointsIn,
  kubeVipAddresses,
  serversThrough,
  usedEndpoint,
  waysOf,
} from '../../../../src/cluster/balancer/used-endpoint.ts';
import { needs } from '../../../rig/selection.ts';

const printed = (...lines: readonly string[]) => ({ code: 0, stdout: `${lines.join('\n')}\n`, stderr: '' });
const apiServers = [1, 2, 3].map((at) => ({ name: `cp${at}`, address: `10.0.0.1${at}`, port: 6443 }));

describe('the endpoints of a node', () => {
  it('are its own and those that single programs have kept, each once and with its own addresses', () => {
    const fact = printed(
      'https://api.example.org/',
      '10.9.9.9        STREAM api.example.org',
      'fd00::9         STREAM',
      'https://api.example.org:443 kubelet',
      'https://10.0.0.11:6443 kube-proxy',
    );
    expect(endpointsIn(fact)).toEqual([
      { text: 'api.example.org:443', port: 443, addresses: ['10.9.9.9', 'fd00::9'] },
      { text: '10.0.0.11:6443', port: 6443, addresses: ['10.0.0.11'], client: 'kube-proxy' },
    ]);
  });

  it.each([[''], ['unreadable'], ['https://[']])('are none if the host prints "%s"', (line) => {
    expect(endpointsIn(printed(line))).toEqual([]);
  });

  it('lead to the servers at those addresses of a name that answer', () => {
    const endpoint = { text: 'api.example.org:6443', port: 6443, addresses: apiServers.map(({ address }) => address) };
    const answers = printed('10.0.0.11 server 10.0.0.11:6443', '10.0.0.12 failed 7', '10.0.0.13 server 10.0.0.13:6443');
    const used = usedEndpoint(endpoint, answers);
    const way = waysOf({ apiServers, failsOver: false }, new Map([['w1', [used]]]))('w1', used);
    expect([...serversThrough(way)]).toEqual(['cp1', 'cp3']);
  });
});

const isLinux = process.platform === 'linux';

it(
  'finds the address of a kube-vip by its process, as a DaemonSet has no manifest',
  needs('Linux', isLinux),
  async () => {
    const folder = mkdtempSync(join(tmpdir(), 'hlb-vip-'));
    symlinkSync('/bin/sh', join(folder, 'kube-vip'));
    const child = spawn(join(folder, 'kube-vip'), ['-c', 'read line'], {
      env: { address: '192.0.2.250', port: '6443' },
    });
    onTestFinished(() => {
      child.kill();
      rmSync(folder, { recursive: true });
    });
    await once(child, 'spawn');
    expect(execFileSync('sh', ['-c', kubeVipAddresses], { encoding: 'utf8' }).split('\n')).toContain('192.0.2.250');
  },
);
