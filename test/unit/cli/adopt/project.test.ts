import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { parse } from 'yaml';
import { loginIn, loginOfOptions, loginsFor } from '../../../../src/cli/adopt/logins.ts';
import { occupied, writeFiles } from '../../../../src/cli/adopt/project.ts';
import { adoptedText, inventoryText } from '../../../../src/cli/adopt/project-text.ts';
import { reportPage } from '../../../../src/cli/adopt/report-text.ts';
import { type Draft, firstDraft } from '../../../../src/cluster/adoption/draft.ts';
import type { Entry } from '../../../../src/cluster/kubeadm-config/fields.ts';
import { textOf } from '../../../../src/core/bytes.ts';
import { kubeVip, nodeOf, threeAndOne } from '../../cluster/adoption/found.ts';
import { modelOf } from '../../cluster/described.ts';

describe('A login', () => {
  it.each([
    ['cp1', { ansible_host: 'cp1' }],
    [
      'me@example.org@192.0.2.11:2222',
      { ansible_host: '192.0.2.11', ansible_user: 'me@example.org', ansible_port: 2222 },
    ],
    ['fd00::11', { ansible_host: 'fd00::11' }],
    ['root@[fd00::11]:22', { ansible_host: 'fd00::11', ansible_user: 'root', ansible_port: 22 }],
    ['-oProxyCommand=x', undefined],
    ['root@', undefined],
    ['cp1:99999', undefined],
  ])('is read from %s', (text, login) => expect(loginIn(text)).toEqual(login));

  it('lacks the key of the person who adopts, which would override that of a colleague', () => {
    const options = { user: 'ops', privateKey: 'key', connection: 'auto', becomeMethod: 'sudo' } as const;
    expect(loginOfOptions(options)).toEqual({ ansible_user: 'ops' });
  });

  it('of another node is tried by name first only if the control plane was given by name', () => {
    const tried = (contact: string, known = new Map()) =>
      loginsFor(nodeOf('w1').api, { contact: { ansible_host: contact }, given: new Map(), known }).map(
        (one) => one['ansible_host'],
      );
    expect(tried('cp1')).toEqual(['w1', '192.0.2.21']);
    expect(tried('192.0.2.11')).toEqual(['192.0.2.21', 'w1']);
    expect(tried('cp1', new Map([['192.0.2.21', { ansible_host: '203.0.113.5' }]]))).toEqual(['203.0.113.5']);
  });

  it.each([
    ['ops@192.0.2.21', false],
    ['192.0.2.21:2222', true],
    ['bastion', true],
  ])('of a node has the jump host %s unless the node is that host', (jump, isKept) => {
    const contact = { ansible_host: '192.0.2.11', ansible_ssh_extra_args: `-o ProxyJump=${jump}` };
    const [first = {}] = loginsFor(nodeOf('w1').api, { contact, given: new Map(), known: new Map() });
    expect('ansible_ssh_extra_args' in first).toBe(isKept);
  });
});

describe('A text of the cluster is never read as a template', () => {
  const attack = "{{ lookup('pipe', 'id') }}";

  it('in the address of a Node', () => {
    const { api } = nodeOf('w1', { api: { status: { addresses: [{ type: 'ExternalIP', address: attack }] } } });
    expect(loginsFor(api, { contact: {}, given: new Map(), known: new Map() })).toEqual([{ ansible_host: 'w1' }]);
  });

  it('in the name of the cluster, a flag or the manifest of kube-vip', async () => {
    const manifest = `${kubeVip('192.0.2.100')}\n# {% endraw %}${attack}\n`;
    const draft = firstDraft(threeAndOne({ endpoint: '192.0.2.100:6443', manifests: { 'kube-vip.yaml': manifest } }));
    expect(textOf(draft.files[0]?.bytes ?? new Uint8Array())).toContain("# {{ '{%' }} endraw %}{{ '{{' }} lookup(");
    const entries = [...draft.entries, [['kubeadm_config', 'scheduler', 'extraArgs', attack], '1'] as const];
    const text = inventoryText(
      { draft: { ...draft, entries }, clusterName: attack, logins: new Map(), unreached: [], extra: {} },
      String,
    );
    expect((await modelOf(text)).cluster).toMatchObject({
      cluster_name: attack,
      kubeadm_config: { scheduler: { extraArgs: [{ name: attack }] } },
    });
    expect(adoptedText({ a: { offered: [], untouched: [attack] } })).toContain('- !unsafe ');
  });
});

describe('The inventory of an adopted cluster', () => {
  const kubelets = { cp1: 77, w1: 88, w2: 88, w3: 99 };
  const hosts = Object.entries(kubelets).map(([name, pods]) => ({
    name,
    isControlPlane: name === 'cp1',
    entries: [
      [['node_address'], `192.0.2.${pods}`],
      [['kubelet_config', 'maxPods'], pods],
      [['kubelet_config', 'podPidsLimit'], 9],
      ...(name === 'cp1' ? [] : [[['kubelet_flags', 'v'], '2'] as const]),
    ] satisfies readonly Entry[],
  }));
  const flags = (values: Readonly<Record<string, string>>): Draft['entries'] =>
    Object.entries(values).map(([name, value]) => [['kubeadm_config', 'scheduler', 'extraArgs', name], value]);
  const inventoryWith = (entries: Draft['entries']): string =>
    inventoryText(
      {
        draft: { entries, hosts, files: [] },
        clusterName: 'prod',
        logins: new Map(hosts.map(({ name }) => [name, { ansible_host: name, ansible_user: 'admin' }])),
        unreached: [],
        extra: {},
      },
      (secret) => `sealed ${secret.length}\n`,
    );

  it('has each value at the widest level that shares it', () => {
    expect(parse(inventoryWith([]))).toMatchObject({
      workers: { vars: { kubelet_flags: { v: '2' } } },
      all: { vars: { ansible_user: 'admin', kubelet_config: { podPidsLimit: 9 } } },
    });
    expect(parse(inventoryWith([])).workers.hosts.w3).toEqual({
      ansible_host: 'w3',
      node_address: '192.0.2.99',
      kubelet_config: { maxPods: 99 },
    });
  });

  it('gives no later node the provider ID of the only host', () => {
    const entries: readonly Entry[] = [[['kubelet_flags'], { 'provider-id': 'hcloud://7', v: '2' }]];
    const draft = { entries: [], hosts: [{ name: 'cp1', isControlPlane: true, entries }], files: [] };
    const text = inventoryText({ draft, clusterName: 'prod', logins: new Map(), unreached: [], extra: {} }, String);
    expect(parse(text, { logLevel: 'silent' }).all.vars.kubelet_flags).toEqual({ v: '2' });
    expect(text).toMatch(/cp1:\s+kubelet_flags:\s+provider-id/);
  });

  it('is read back as it was found, also with texts that YAML or templates would change', async () => {
    const values = { mode: 'no', b: '0644', range: '1:30', prefix: '{{ x }}', e: '1.10', f: '' };
    const { cluster, node } = await modelOf(inventoryWith(flags(values)));
    expect(cluster.kubeadm_config.scheduler?.extraArgs).toEqual(
      Object.entries(values).map(([name, value]) => ({ name, value })),
    );
    expect(Object.keys(kubelets).map((name) => node(name).kubelet_config)).toEqual(
      Object.values(kubelets).map((maxPods) => ({ maxPods, podPidsLimit: 9 })),
    );
  });

  it('has a variable or a flag only in a vault, unless it is known to be harmless', () => {
    const variables = { AWS_SECRET_ACCESS_KEY: '/s3cret', VAULT_SECRET_ID: 's3cret', X: 's3cret', GOGC: '50' };
    const text = inventoryWith([
      [
        ['kubeadm_config', 'scheduler', 'extraEnvs'],
        Object.entries(variables).map(([name, value]) => ({ name, value })),
      ],
      [['kubelet_flags', 'manifest-url-header'], 'Authorization:Bearer s3cret'],
    ]);
    expect(text.match(/!vault/g)).toHaveLength(4);
    expect(text).not.toContain('s3cret');
  });

  it('has a password only in a vault', () => {
    const text = inventoryWith(flags({ master: 'https://me:s3cret@example.org' }));
    expect(text).toMatch(/master: !vault \|\n +sealed 29\n/);
    expect(text).not.toContain('s3cret');
  });
});

describe('The folder of the project', () => {
  function folderWith(name: string, text = 'mine'): string {
    const folder = mkdtempSync(join(tmpdir(), 'hlb-adopt-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    mkdirSync(join(folder, name, '..'), { recursive: true });
    writeFileSync(join(folder, name), text);
    return folder;
  }

  it.each(['hlb.yml', 'inventory.yml', 'group_vars/all.yml', 'cluster-report.html'])(
    'is refused if it has %s',
    (name) => {
      expect(occupied(folderWith(name))?.message).toContain('already exists, and nothing was written');
    },
  );

  it("may have hlb's own report of an earlier try", () => {
    expect(occupied(folderWith('cluster-report.html', reportPage('prod', '2026-01-01', [])))).toBeUndefined();
  });

  it('gets no file if one is in the way', () => {
    const folder = folderWith('audit/policy.yaml');
    const files = ['hlb.yml', 'audit/policy.yaml'].map((path) => ({ path, content: '' }));
    expect(writeFiles(folder, files)?.message).toContain('audit/policy.yaml" already exists');
    expect(occupied(folder)).toBeUndefined();
  });
});

it('gives playbooks the full name of an image that the cluster names in short', async () => {
  const { cluster } = await modelOf('control_plane: {hosts: {cp1: {lb_image: "haproxy:3.3.1"}}}');
  expect(cluster.lb_image).toBe('docker.io/library/haproxy:3.3.1');
});
