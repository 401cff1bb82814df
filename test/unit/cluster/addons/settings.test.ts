import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { addonsOf } from '../../../../src/cluster/addons/addon.ts';
import { put } from '../../../../src/lab/files.ts';
import { ranHere } from '../../../rig/hlb-here.ts';
import { modelOf } from '../described.ts';

const inventoryOf = (vars: object): string =>
  JSON.stringify({ control_plane: { hosts: { cp1: { ansible_host: '192.0.2.11' } } }, all: { vars } });
const ofRegistry = { chart: 'oci://example.org/charts/shop', version: '1.0.0' };

describe('the setting "addons"', () => {
  it.each([
    [{ Shop: ofRegistry }, 'lower-case letters'],
    [{ shop: {} }, 'found neither'],
    [{ shop: { ...ofRegistry, manifest: 'a.yaml' } }, 'found both'],
    [{ shop: { ...ofRegistry, version: '^1.0' } }, 'an exact version'],
    [{ shop: { chart: ofRegistry.chart } }, 'has no "version"'],
    [{ shop: { chart: 'shop', version: '1.0.0' } }, 'has no "repository"'],
    [{ shop: { chart: 'alias/shop', repository: 'https://example.org', version: '1.0.0' } }, 'the name of a chart'],
    [{ shop: { chart: 'charts/shop', version: '1.0.0' } }, '"version" has no effect'],
    [{ shop: { manifest: 'https://example.org/a.yaml' } }, 'has no "sha256"'],
    [{ shop: { manifest: 'a.yaml', values: { a: 1 } } }, '"values" has no effect'],
    [{ shop: { ...ofRegistry, value: {} } }, 'has no field "value"'],
    [{ shop: { ...ofRegistry, after: ['stock'] } }, 'which is no add-on'],
    [{ a: { ...ofRegistry, after: 'b' }, b: { ...ofRegistry, after: 'a' } }, 'a after b after a'],
  ])('refuses %j', async (addons, message) => {
    await expect(modelOf(inventoryOf({ addons }))).rejects.toThrow(message);
  });

  it('keeps its order, except for "after"', async () => {
    const addons = { a: ofRegistry, b: { ...ofRegistry, after: ['d'] }, c: ofRegistry, d: ofRegistry };
    expect(addonsOf((await modelOf(inventoryOf({ addons }))).cluster).map(({ name }) => name)).toEqual([
      'a',
      'd',
      'b',
      'c',
    ]);
  });

  it('passes null on in the values of a chart, and nowhere else', async () => {
    const values = { resources: { limits: null } };
    const { cluster } = await modelOf(inventoryOf({ addons: { shop: { ...ofRegistry, values }, gone: null } }));
    expect(cluster.addons).toEqual({ shop: expect.objectContaining({ values }) });
  });
});

it.each([
  [{ dns_upstreams: ['dns.example.org'] }, 'an IP address with an optional port'],
  [{ dns_stub_domains: { 'a {': ['192.0.2.53'] } }, 'a domain in lower case'],
  [{ dns_upstreams: '192.0.2.53', addon_overrides: { coredns: { Corefile: '.:53 {}' } } }, 'has a whole Corefile'],
  [{ dns_replicas: 3, kubeadm_config: { dns: { disabled: true } } }, 'turns the CoreDNS of kubeadm off'],
])('The settings of DNS refuse %j', async (vars, message) => {
  await expect(modelOf(inventoryOf(vars))).rejects.toThrow(message);
});

describe('hlb check', () => {
  const object = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n';

  async function checked(entry: object, files: Readonly<Record<string, string>>) {
    const dir = mkdtempSync(join(tmpdir(), 'hlb-addon-check-'));
    onTestFinished(() => rmSync(dir, { recursive: true }));
    for (const [path, text] of Object.entries({ ...files, 'hosts.yml': inventoryOf({ addons: { shop: entry } }) }))
      put(dir, join('inventory', path), text);
    const { code, out, err } = await ranHere(dir, ['check', '-i', join(dir, 'inventory')]);
    return { code, text: (out + err).replaceAll(/\s+/g, ' ') };
  }

  it('takes no manifest for a part of the inventory, and no README for a manifest', async () => {
    const files = { 'shop/a.yml': `\uFEFF${object.replaceAll('\n', '\r\n')}`, 'shop/README.md': '{' };
    expect(await checked({ manifest: 'shop' }, files)).toMatchObject({ code: 0 });
  });

  it.each([
    [{ manifest: 'shop.yaml' }, {}, 'Expected a manifest at'],
    [{ manifest: 'shop' }, { 'shop/a.yaml': `${object}---\nkind: Secret\n` }, 'object 2 has no "apiVersion"'],
    [{ manifest: 'shop' }, { 'shop/kustomization.yaml': 'resources: []\n' }, 'is for Kustomize'],
    [
      { manifest: 'shop' },
      { 'shop/a.yaml': `${object.replace('ConfigMap', 'Secret')}stringData: {pin: 4711}\n` },
      'the Secret a has no text in "pin". Put the value in quotes',
    ],
    [{ manifest: 'shop' }, { 'shop/a.yaml': object, 'shop/b.yaml': '' }, 'b.yaml is empty'],
    [{ manifest: 'shop' }, { 'shop/a.yaml': object.replace(' ', '\u00a0') }, 'no-break space'],
    [{ chart: './shop' }, { 'shop/a.yaml': object }, 'Expected a Chart.yaml'],
  ])('finds the mistake in the files of %j', async (entry, files, message) => {
    expect(await checked(entry, files)).toEqual({ code: 5, text: expect.stringContaining(message) });
  });
});
