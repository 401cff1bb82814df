import { describe, expect, it } from 'vitest';
import { containerdDiffs } from '../../../src/cluster/containerd/diffs.ts';
import type { Target } from '../../../src/cluster/kubeadm-config/comparison.ts';
import { noFileTexts, settingsDiffs } from '../../../src/cluster/kubeadm-config/diffs.ts';
import type { Diff } from '../../../src/core/events.ts';
import type { Json } from '../../../src/core/value.ts';
import { unifiedDiff } from '../../../src/report/unified-diff.ts';

/** Returns the changed lines, after it has checked that the texts have no secret. */
function shown(diffs: readonly Diff[]): readonly string[] {
  expect(JSON.stringify(diffs)).not.toMatch(/hunter|123456/);
  return diffs.flatMap(unifiedDiff).flatMap(({ kind, text }) => (kind === 'added' || kind === 'removed' ? text : []));
}

const ofField = (target: Target, path: readonly string[], live?: Json, wanted?: Json, texts = noFileTexts) =>
  shown(settingsDiffs(target, [{ field: JSON.stringify(path), live, wanted, edited: false }], texts));

function ofFile(before: string, after: string): readonly string[] {
  const path = '/etc/kubernetes/own/file';
  const texts = { live: new Map([[path, before]]), wanted: new Map([[path, after]]) };
  return ofField('kube-apiserver', ['file', path], 'a', 'b', texts);
}

describe('the diff of a file of the control plane', () => {
  const policy = (level: string) => `apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n- level: ${level}\n`;

  it('has the lines of an audit policy, without its comments', () => {
    expect(ofFile(`# hunter2\n${policy('None')}`, policy('Metadata'))).toEqual([
      '-  - level: None',
      '+  - level: Metadata',
    ]);
  });

  it('says that only comments change', () => {
    expect(ofFile(`# hunter2\n${policy('None')}`, policy('None'))).toEqual([expect.stringContaining('only comments')]);
  });

  it('has the server of a kubeconfig, and marks its new token without showing it', () => {
    const config = (server: string, token: string) =>
      `kind: Config\nclusters: [{cluster: {server: "https://u:hunter@${server}"}}]\nusers: [{user: {token: ${token}, client-key-data: hunter0}}]`;
    expect(ofFile(config('a', '123456'), config('b', 'hunter2'))).toEqual([
      '-      server: https://HIDDEN@a',
      '+      server: https://HIDDEN@b (new)',
      '-      token: HIDDEN',
      '+      token: HIDDEN (new)',
    ]);
  });

  it.each([
    'hunter2,alice,1',
    '-----BEGIN PRIVATE KEY-----\nhunter2',
    'login: hunter2',
    'apiVersion: v1\nkind: Secret\ndata: {a: hunter2}',
    'apiVersion: apiserver.config.k8s.io/v1\nkind: EncryptionConfiguration\nother: hunter2',
    `${policy('None')}---\nlogin: hunter2`,
    `${policy('None')}[hunter2`,
  ])('hides all of %j', (text) => {
    for (const lines of [ofFile(text, policy('None')), ofFile(policy('None'), text)])
      expect(lines).toEqual([expect.stringMatching(/^-HIDDEN/), expect.stringMatching(/^\+HIDDEN/)]);
  });
});

describe('the diff of settings', () => {
  it('has fields and flags, and hides a flag that may be a secret', () => {
    expect(ofField('kubelet', ['field', 'maxPods'], 110, 200)).toEqual(['-maxPods: 110', '+maxPods: 200']);
    expect(ofField('etcd', ['flag', 'auth-token'], 'hunter1', 'hunter2')).toEqual([
      '---auth-token=HIDDEN',
      '+--auth-token=HIDDEN (new)',
    ]);
  });

  it('has the lines of a Corefile, without the credentials of its plugins', () => {
    const corefile = (server: string, key: string) =>
      `.:53 {\n  # password hunter0\n  route53 a:b {\n    aws_access_key ID ${key}\n  }\n  forward . ${server}\n}\n`;
    const path = ['override', 'Corefile'];
    expect(ofField('coredns', path, corefile('1.1.1.1', 'hunter1'), corefile('9.9.9.9', 'hunter2'))).toEqual([
      '-    aws_access_key HIDDEN',
      '+    aws_access_key HIDDEN (new)',
      '-  forward . 1.1.1.1',
      '+  forward . 9.9.9.9',
    ]);
  });
});

describe('the diff of containerd', () => {
  it('has only the changed keys of its configuration, without credentials', () => {
    const config = (image: string, login: string) =>
      `[other]\nlogin = "hunter0"\n[cri]\nsandbox = "${image}"\n[cri.auth]\nauth = "${login}"\n`;
    const file = { path: '/c.toml', before: config('pause:1', 'hunter1'), after: config('pause:2', 'hunter2') };
    expect(shown(containerdDiffs([file]))).toEqual([
      '-sandbox = "pause:1"',
      '+sandbox = "pause:2"',
      '-auth = "HIDDEN"',
      '+auth = "HIDDEN (new)"',
    ]);
  });

  it('hides the headers and logins of mirrors, and the passwords of a proxy', () => {
    const hosts = {
      path: '/certs.d/docker.io/hosts.toml',
      before: '[host."https://u:hunter1@a".header]\nauthorization = ["hunter2"]\n',
      after: '[host."https://b"]\n',
    };
    const proxy = { path: '/etc/systemd/p.env', after: 'A="http://u:hunter2, 3@p"', secret: true };
    const unit = { path: '/etc/systemd/p.conf', before: 'Environment="A=hunter2"\n', after: undefined };
    expect(shown(containerdDiffs([hosts, proxy, unit]))).toContain('+[host."https://b"]');
  });
});
