import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { hashOf } from '../../src/host/content.ts';
import { put } from '../../src/lab/files.ts';
import { must, run } from '../../src/lab/run.ts';
import { helmArchive, serveCharts } from '../rig/charts.ts';
import { ranHere } from '../rig/hlb-here.ts';
import { noKubernetesReason } from '../rig/lab.ts';
import { type LoneApiServer, loneApiServer } from '../rig/lone-api-server.ts';
import { type Played, playOn } from '../rig/lone-control-plane.ts';
import { skipFor } from '../rig/selection.ts';
import { shipped } from '../rig/shipped.ts';
import { claim, configMap, gadget, gadgets, manifestOf, upgradeHook, writeChart } from './addon-charts.ts';

// Runs the plays of the add-ons with the real Helm against a real API server. It has no nodes, so the plays run without the gate.

const planPlay = `- hosts: all
  gather_facts: false
  tasks:
    - {addon_info: {}, register: found}
    - debug: {msg: "{{ found.findings | map(attribute='kind') | zip(found.findings | map(attribute='reason')) | map('join', ': ') | join('; ') }} END"}
`;

describe('add-ons', skipFor(noKubernetesReason()), () => {
  let api: LoneApiServer;
  let dir: string;

  beforeAll(async () => {
    dir = mkdtempSync(join(tmpdir(), 'hlb-addons-'));
    put(dir, 'plan.yml', planPlay);
    put(dir, 'roles/addon/tasks/main.yml', readFileSync(shipped('roles/addon/tasks/main.yml'), 'utf8'));
    for (const name of ['addons.yml', 'uninstall-addon.yml', 'forget-addon.yml']) {
      const all = parse(readFileSync(shipped(name), 'utf8'));
      const plays = all.filter(({ hosts }) => hosts === '{{ hlb_survey.contact }}');
      put(dir, name, JSON.stringify(plays.map((play) => ({ ...play, hosts: 'cp1', gather_facts: false }))));
    }
    api = await loneApiServer();
  }, 600_000);

  afterAll(async () => {
    await api.stop();
    rmSync(dir, { recursive: true });
  });

  const played = (addons: object, ...words: readonly string[]) => playOn(api, dir, { addons }, words);

  async function ends(code: 'well' | 'badly', ran: Promise<Played>): Promise<string> {
    const { code: found, text } = await ran;
    expect(found === 0 ? 'well' : 'badly', text).toBe(code);
    return text;
  }
  const apply = (addons: object, ...words: readonly string[]) => ends('well', played(addons, 'addons.yml', ...words));
  const refused = (addons: object, ...words: readonly string[]) =>
    ends('badly', played(addons, 'addons.yml', ...words));

  /** Returns what `hlb plan` says about these add-ons. Those of the other tests count as removed. */
  async function planned(addons: object, about = Object.keys(addons)): Promise<readonly string[]> {
    const text = await ends('well', played(addons, 'plan.yml'));
    const lines =
      /((?:due|drift|warning|optional): .*) END/.exec(text)?.[1]?.split(/; (?=(?:due|drift|warning|optional): )/) ?? [];
    return lines.filter((line) => about.some((name) => line.split(/[ :]/).includes(name)));
  }

  const helm = async (...words: readonly string[]) =>
    run((await helmArchive(4)).helm, [`--kubeconfig=${api.kubeconfig}`, ...words], { cwd: dir });
  const field = (namespace: string, object: string, path: string) =>
    api.kubectl('get', object, `--namespace=${namespace}`, '--ignore-not-found', `--output=jsonpath={${path}}`);
  const uid = (namespace: string, object: string) => field(namespace, object, '.metadata.uid');
  const patch = (namespace: string, object: string, value: object, ...more: readonly string[]) =>
    api.kubectl(
      'patch',
      object,
      `--namespace=${namespace}`,
      '--type=merge',
      `--patch=${JSON.stringify(value)}`,
      ...more,
    );
  async function create(namespace: string, ...objects: readonly object[]): Promise<void> {
    put(dir, 'by-hand.yaml', manifestOf(...objects));
    await api.kubectl('create', `--namespace=${namespace}`, `--filename=${dir}/by-hand.yaml`);
  }
  function manifest(name: string, ...objects: readonly object[]) {
    put(dir, `${name}/objects.yaml`, manifestOf(...objects));
    return { [name]: { manifest: `${name}/`, namespace: name } };
  }

  it('come from a repository, a registry and URLs with a checksum, and a plan downloads nothing', async () => {
    await helm(
      'package',
      writeChart(dir, 'far', { templates: [configMap('far', { a: '{{ .Values.a | default "none" }}' })] }),
      '--destination=served',
    );
    await helm('repo', 'index', 'served');
    put(dir, 'served/plain.yaml', manifestOf(configMap('plain')));
    const server = await serveCharts('127.0.0.1', join(dir, 'served'), 'far-1.0.0.tgz');
    const url = (name: string) => `http://${server.endpoint}/${name}`;
    const sha256 = (name: string) => hashOf('sha256', readFileSync(join(dir, 'served', name)));
    const addons = {
      'far-repo': { chart: 'far', repository: url(''), version: '1.0.0', values: { a: 'set' } },
      'far-oci': { chart: `oci://${server.endpoint}/charts/far`, version: '1.0.0', plain_http: true },
      'far-url': { chart: url('far-1.0.0.tgz'), sha256: sha256('far-1.0.0.tgz') },
      'far-plain': { manifest: url('plain.yaml'), sha256: sha256('plain.yaml') },
    };
    try {
      const wrong = { sha256: '0'.repeat(64) };
      const text = await refused({
        ...addons,
        'far-url': { ...addons['far-url'], ...wrong },
        'far-plain': { ...addons['far-plain'], ...wrong },
      });
      expect(text).toMatch(/2 obstacles.*far-url: .*SHA-256.*far-plain: .*SHA-256/);
      expect((await helm('list', '--all-namespaces', '--short')).stdout).toBe('');
      await apply(addons);
      addons['far-repo'].values = undefined;
      expect(await planned(addons)).toEqual(['due: far-repo a: set -> unset']);
      await apply(addons);
      expect(await field('far-repo', 'configmap/far', '.data.a')).toBe('none');
    } finally {
      server.close();
    }
    expect(await planned(addons)).toEqual([]);
    expect(await apply(addons)).toContain('changed=0');
  });

  it.each([4, 3])('keep a definition in use and a volume claim that a chart drops, with helm %i', async (major) => {
    const name = `drop${major}`;
    const addons = {
      [name]: { chart: writeChart(dir, name, { templates: [gadgets(name), claim('data'), configMap('old')] }) },
    };
    const applied = (...words: readonly string[]) => playOn(api, dir, { addons }, ['addons.yml', ...words], major);
    await ends('well', applied());
    await create(name, gadget(name, 'one'), gadget(name, 'two'));
    writeChart(dir, name, { version: '2.0.0', templates: [configMap('new')] });
    const text = await ends('badly', applied());
    expect(text).toContain(`CustomResourceDefinition gadgets.${name}.example.org with its 2 objects`);
    expect(text).toContain(`PersistentVolumeClaim ${name}/data`);
    expect(await uid(name, 'configmap/new')).toBe('');
    await api.kubectl('annotate', `crd/gadgets.${name}.example.org`, 'helm.sh/resource-policy=keep');
    expect(await ends('well', applied('--allow', `addon/data-loss:${name}`))).toContain(`Will delete from ${name}`);
    expect(await uid(name, `gadgets.${name}.example.org/two`)).not.toBe('');
    expect(await uid(name, 'configmap/old')).toBe('');
  });

  it('uninstall no claim, whatever its annotation in the cluster, and let no hook replace one', async () => {
    const chart = writeChart(dir, 'gone', { templates: [claim('data')] });
    await apply({ gone: { chart } });
    await api.kubectl('annotate', 'pvc/data', '--namespace=gone', 'helm.sh/resource-policy=keep');
    expect(await ends('badly', played({}, 'uninstall-addon.yml', '-e', 'addon=gone'))).toContain(
      'PersistentVolumeClaim gone/data',
    );
    const hook = { ...claim('data'), metadata: { name: 'data', annotations: { 'helm.sh/hook': 'pre-install' } } };
    const hooked = { chart: writeChart(dir, 'again', { templates: [hook] }), namespace: 'gone' };
    expect(await refused({ again: hooked })).toContain('PersistentVolumeClaim gone/data');
  });

  it('hide a value after it has left the vault', async () => {
    const chart = writeChart(dir, 'hidden', { templates: [configMap('one', { a: '{{ .Values.url }}' })] });
    put(dir, 'pass', 'secret\n', 0o600);
    put(dir, 'vault.yml', 'url: tangerine-4711-walrus\n');
    const words = ['vault', 'encrypt', join(dir, 'vault.yml'), '--vault-password-file', join(dir, 'pass')];
    expect(await ranHere(dir, words)).toMatchObject({ code: 0 });
    await apply(
      { hidden: { chart, values: { url: '{{ url }}' } } },
      '-e',
      '@vault.yml',
      '--vault-password-file',
      'pass',
    );
    const text = await apply({ hidden: { chart, values: { url: 'public' } } }, '--diff', '--verbose');
    expect(text).toContain('hidden url: ******** -> public');
    expect(text).not.toContain('tangerine');
  });

  it('see a claim that only the lookup of a template drops', async () => {
    const template = `{{- if not (lookup "v1" "PersistentVolumeClaim" .Release.Namespace "data") }}\n${manifestOf(claim('data'))}{{- end }}`;
    const chart = writeChart(dir, 'lookup', {
      templates: [configMap('one')],
      files: { 'templates/claim.yaml': template },
    });
    await apply({ lookup: { chart } });
    expect(await refused({ lookup: { chart, values: { a: 1 } } })).toContain('PersistentVolumeClaim lookup/data');
  });

  it('upgrade the definitions of a chart, but neither past a stored version nor those of others', async () => {
    await create('default', gadgets('shared', ['v1', 'v9']));
    const chart = (versions: readonly string[], used: string) =>
      writeChart(dir, 'kinds', {
        crds: [gadgets('kinds', versions), gadgets('shared')],
        templates: [gadget('kinds', 'own', { size: 1 }, used)],
      });
    const addons = { kinds: { chart: chart(['v1'], 'v1') } };
    await apply(addons);
    const before = await uid('kinds', 'gadgets.kinds.example.org/own');
    chart(['v2'], 'v2');
    expect(await refused(addons)).toContain(
      'kinds drops v1 from the CustomResourceDefinition gadgets.kinds.example.org',
    );
    chart(['v1', 'v2'], 'v2');
    await apply(addons);
    expect(await field('', 'crd/gadgets.kinds.example.org', '.spec.versions[*].name')).toBe('v1 v2');
    expect(await field('', 'crd/gadgets.shared.example.org', '.spec.versions[*].name')).toBe('v1 v9');
    expect(await uid('kinds', 'gadgets.kinds.example.org/own')).toBe(before);
    expect(await planned(addons)).toEqual([]);
  });

  it('protect a hand edit, leave the field of an operator, and restore a deleted object', async () => {
    const templates = [
      configMap('one', { a: '{{ .Values.a }}', b: 'x' }),
      gadget('edit', 'own', { size: 1, color: 'red' }),
    ];
    const entry = (a: string) => ({
      edit: { chart: writeChart(dir, 'edit', { crds: [gadgets('edit')], templates }), values: { a } },
    });
    const own = 'gadgets.edit.example.org/own';
    await apply(entry('first'));
    await patch('edit', own, { spec: { size: 7 } }, '--field-manager=manager');
    await api.kubectl('delete', 'configmap/one', '--namespace=edit');
    expect(await planned(entry('first'))).toEqual(['due: edit has lost ConfigMap edit/one']);
    await apply(entry('second'));
    expect(await field('edit', own, '.spec.size')).toBe('7');
    await patch('edit', own, { spec: { color: 'blue', more: 1 } });
    await patch('edit', 'configmap/one', { data: { b: null } });
    expect(await planned(entry('second'))).toEqual([
      'drift: edit: ConfigMap edit/one data.b is unset in the cluster, and x in the inventory',
      'drift: edit: Gadget edit/own spec.color is blue in the cluster, and red in the inventory',
      'warning: edit: Gadget edit/own has fields that were added by hand: spec.more',
    ]);
    expect(await refused(entry('third'))).toContain('--allow drift/addon:edit');
    await apply(entry('second'), '--allow', 'drift/addon:edit');
    expect([await field('edit', own, '.spec.color'), await field('edit', 'configmap/one', '.data.b')]).toEqual([
      'red',
      'x',
    ]);
  });

  it('take over a release only with the allowance, and never one that is pending', async () => {
    const chart = writeChart(dir, 'theirs', { templates: [configMap('one'), upgradeHook('true')] });
    await helm('install', 'theirs', chart, '--namespace=theirs', '--create-namespace', '--set=a=1');
    const addons = { theirs: { chart, values: { a: 1 }, timeout: 1 } };
    expect(await refused(addons)).toContain('--allow addon/takeover:theirs');
    await helm('install', 'twin', chart, '--namespace=twins', '--create-namespace');
    expect(await refused({ twin: { chart } })).toContain('The namespace twins has a release twin');
    // No controller completes the hook, so this Helm is at work until it is killed.
    const program = (await helmArchive(4)).helm;
    const pending = `${program} upgrade theirs ${chart} -n theirs & until ${program} history theirs -n theirs | grep -q pending; do sleep 0.2; done; kill -9 $!`;
    await must('timeout', ['120', 'sh', '-c', pending], {
      cwd: dir,
      env: { ...process.env, KUBECONFIG: api.kubeconfig },
    });
    expect(await refused(addons, '--allow', 'addon/takeover:theirs')).toContain(
      'is pending-upgrade, and hlb has not begun that',
    );
    await helm('rollback', 'theirs', '1', '--namespace=theirs');
    writeChart(dir, 'theirs', { templates: [configMap('one')] });
    await apply(addons, '--allow', 'addon/takeover:theirs');
    expect(await planned(addons)).toEqual([]);
    await helm('upgrade', 'theirs', chart, '--namespace=theirs', '--set=a=2');
    expect(await planned(addons)).toEqual(['drift: theirs a is 2 in the cluster, and 1 in the inventory']);
    addons.theirs.values.a = 2;
    await apply(addons);
    addons.theirs.values.a = 3;
    expect(await planned(addons)).toEqual(['due: theirs a: 2 -> 3']);
  });

  it('prune a manifest, but not its Namespace or the objects of others', async () => {
    const namespace = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'plain' } };
    const all = [gadget('plain', 'own'), gadgets('plain'), namespace, configMap('stays'), configMap('goes')];
    await apply(manifest('plain', ...all));
    expect(await refused(manifest('plain', ...all.filter((one) => one !== namespace)))).toContain(
      'Namespace plain with 0 pods',
    );
    await create('plain', configMap('theirs'));
    expect(await refused(manifest('plain', ...all, configMap('theirs')))).toContain(
      'would take over ConfigMap plain/theirs',
    );
    const addons = manifest('plain', ...all.slice(0, -1));
    await apply(addons);
    expect(await api.kubectl('get', 'configmaps', '--namespace=plain', '--output=name')).toBe(
      'configmap/stays\nconfigmap/theirs\n',
    );
    expect(await planned(addons)).toEqual([]);
  });

  it('refuse a misspelled field before the first change, also in a new namespace', async () => {
    put(dir, 'sound.yaml', manifestOf(configMap('sound')));
    put(dir, 'typo.yaml', manifestOf({ ...configMap('typo'), daat: {} }));
    const typo = { manifest: 'typo.yaml', namespace: 'typo', after: ['sound'] };
    expect(await refused({ sound: { manifest: 'sound.yaml' }, typo })).toContain(
      'The API rejects ConfigMap typo/typo: .daat: field not declared in schema',
    );
    expect(await uid('default', 'configmap/sound')).toBe('');
  });

  it('install only what is missing with "once"', async () => {
    await api.kubectl('create', 'namespace', 'once');
    await create('once', configMap('theirs', { a: 'theirs' }));
    const addons = { once: { ...manifest('once', configMap('theirs'), configMap('new'))['once'], once: true } };
    await apply(addons);
    expect([
      await field('once', 'configmap/theirs', '.data.a'),
      await field('once', 'configmap/new', '.data.a'),
    ]).toEqual(['theirs', '1']);
    await patch('once', 'configmap/new', { data: { a: '2' } });
    expect(await planned(addons)).toEqual([]);
  });

  it.each([
    ['Flux', 'flux', 'label', 'helm.toolkit.fluxcd.io/name=x'],
    ['Argo CD', 'argo', 'annotate', 'argocd.argoproj.io/tracking-id=x'],
  ])('write nothing once %s has taken one over', async (tool, name, verb, mark) => {
    const addons = { [name]: { chart: writeChart(dir, name, { templates: [configMap('one'), configMap('two')] }) } };
    await apply(addons);
    await api.kubectl(verb, 'configmap/one', `--namespace=${name}`, mark);
    writeChart(dir, name, { templates: [configMap('one', { a: 'older' })] });
    expect(await planned(addons)).toEqual([`warning: ${tool} manages ${name} now, so hlb does not change it`]);
    expect(await apply(addons)).toContain('changed=0');
    expect(await ends('badly', played({}, 'uninstall-addon.yml', '-e', `addon=${name}`))).toContain(
      `${tool} manages ${name}`,
    );
    await ends('well', played({}, 'forget-addon.yml', '-e', `addon=${name}`));
    expect(await planned({}, [name])).toEqual([]);
    expect(await field(name, 'configmap/two', '.data.a')).toBe('1');
  });

  it('wait for the backend of a webhook, and stop before the next one', async () => {
    const webhook = {
      name: 'check.example.org',
      admissionReviewVersions: ['v1'],
      sideEffects: 'None',
      clientConfig: { service: { namespace: 'hooked', name: 'check' }, caBundle: btoa('none') },
    };
    const configuration = {
      apiVersion: 'admissionregistration.k8s.io/v1',
      kind: 'ValidatingWebhookConfiguration',
      metadata: { name: 'check' },
      webhooks: [webhook],
    };
    const addons = {
      later: { ...manifest('later', configMap('one'))['later'], after: ['hooked'] },
      hooked: { ...manifest('hooked', configuration)['hooked'], timeout: 1 },
    };
    expect(await refused(addons)).toContain('the Service hooked/check of its webhook has no ready pod');
    expect(await uid('later', 'configmap/one')).toBe('');
    await create('hooked', {
      apiVersion: 'v1',
      kind: 'Endpoints',
      metadata: { name: 'check' },
      subsets: [{ addresses: [{ ip: '198.18.0.9' }] }],
    });
    await apply(addons);
    expect(await planned(addons)).toEqual([]);
  });

  it.each([3, 4])('keep the values of a Secret out of the errors of the module helm, with Helm %i', async (major) => {
    const installed = async (name: string, pin: number | string): Promise<Played> => {
      const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name }, stringData: { pin, word: 'plum-pie' } };
      const chart = join(dir, writeChart(dir, name, { templates: [secret] }));
      const helm = { name, namespace: 'default', chart_ref: chart, kubeconfig: '/etc/kubernetes/admin.conf' };
      put(dir, 'helm.yml', JSON.stringify([{ hosts: 'cp1', gather_facts: false, tasks: [{ helm }] }]));
      return playOn(api, dir, {}, ['helm.yml'], major);
    };
    await ends('well', installed(`upgraded${major}`, 'none'));
    for (const name of [`upgraded${major}`, `new${major}`]) {
      const said = await ends('badly', installed(name, 731904));
      expect(said).toContain('Secret');
      expect.soft(said).not.toMatch(new RegExp(`731904|plum-pie|${btoa('plum-pie')}`));
    }
  });
});
