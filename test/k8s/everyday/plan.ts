import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { z } from 'zod';
import type { Cluster } from '../../rig/cluster.ts';
import { hlb, projectFolder } from '../operator.ts';

const policy = (level: string): string => `apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n  - level: ${level}\n`;
const webhook = (token: string): string => `apiVersion: v1\nkind: Config\nusers:\n  - user: {token: ${token}}\n`;
const configMap = (name: string): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}, namespace: default}\ndata: {color: blue}\n`;

/** "hlb plan --diff" shows the lines that would change, without secrets, and also those of add-ons with obstacles. */
export default async function ({ ok, write, kubectl }: Cluster): Promise<void> {
  const folder = join(projectFolder, 'review');
  const files = {
    'policy.yaml': policy('Request'),
    'webhook.yaml': webhook('planted-new'),
    'sealed.yaml': policy('planted-in-a-vault'),
    password: 'open sesame\n',
    'tokens.csv': 'planted-token,alice,1\n',
    'one.yaml': configMap('review-one'),
    'two.yaml': configMap('review-two'),
  };
  const variables = JSON.parse((await hlb(['inventory', '--host', 'cp1'])).stdout);
  const shipped = z.array(z.string()).default([]).parse(variables.control_plane_files);
  const changed = {
    control_plane_files: [
      ...shipped,
      'review/policy.yaml',
      'review/webhook.yaml',
      'review/tokens.csv',
      'review/sealed.yaml',
    ],
    dns_upstreams: ['192.0.2.53'],
    kubelet_config: { podPidsLimit: 4321 },
    kubeadm_config: { apiServer: { extraArgs: { 'event-ttl': '4h' } } },
    registry_mirrors: { 'example.org': ['https://mirror.example.org'] },
    registries: { 'example.org': { username: 'ci', password: 'planted-password' } },
    addons: { one: { manifest: 'review/one.yaml' }, two: { manifest: 'review/two.yaml' } },
  };
  try {
    mkdirSync(folder, { recursive: true });
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text, { mode: 0o600 });
    const vault = ['--vault-password-file', 'review/password'];
    expect(await hlb(['vault', 'encrypt', 'review/sealed.yaml', ...vault])).toMatchObject({ code: 0 });
    await ok('cp1', 'mkdir -p /etc/kubernetes/review');
    await write('cp1', '/etc/kubernetes/review/policy.yaml', policy('None'));
    await write('cp1', '/etc/kubernetes/review/webhook.yaml', webhook('planted-old'));
    for (const name of ['one', 'two'])
      await kubectl(`-n default create configmap review-${name} --from-literal=color=red`);

    const { stdout, stderr } = await hlb(['plan', '--diff', ...vault, '-e', JSON.stringify(changed)]);
    for (const line of [
      /^ +\+ +forward \. 192\.0\.2\.53/m,
      /^ +\+podPidsLimit: 4321$/m,
      /^ +\+--event-ttl=4h$/m,
      /^ +- {2}- level: None\n +\+ {2}- level: Request$/m,
      /^ +\+ +token: HIDDEN \(new\)$/m,
      /^ +\+\[host\."https:\/\/mirror\.example\.org"\]$/m,
      /^ +\+password = "HIDDEN \(new\)"$/m,
      /^ +\+ +color: blue$/m,
      /hlb apply .*--allow addon\/takeover:one --allow drift\/addon:one --allow addon\/takeover:two /m,
      /sealed\.yaml on .*\n.*\n +\+HIDDEN: the new content/,
    ])
      expect(stdout, stderr).toMatch(line);
    expect(stdout + stderr).not.toContain('planted-');
  } finally {
    rmSync(folder, { recursive: true, force: true });
    await ok('cp1', 'rm -rf /etc/kubernetes/review');
    await kubectl('-n default delete configmap review-one review-two --ignore-not-found');
  }
}
