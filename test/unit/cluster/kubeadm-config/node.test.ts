import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import kubeadmConfig from '../../../../src/cluster/configuration/steps/kubeadm_config.ts';
import { fingerprintOf } from '../../../../src/cluster/kubeadm-config/adopted.ts';
import { recordIn } from '../../../../src/cluster/kubeadm-config/fields.ts';
import { versions } from './inventories.ts';
import { dryRun, fileFact, kubeadmIs, noFile, onNode, recorded, type Situation } from './recorded.ts';

const compared = { state: 'compared' };
const Steps = z.array(z.object({ kind: z.string(), path: z.string().optional(), summary: z.string().optional() }));
const stepsOf = (changes: unknown) =>
  Steps.parse(changes).map(({ kind, path, summary }) => summary ?? `${kind} ${path ?? ''}`.trim());

describe.each(versions)('A control plane of kubeadm %s', (version) => {
  const on = (situation: Omit<Situation, 'version'>, params: object = compared) =>
    onNode({ version, ...situation }, params);
  const flagByHand = ['kube-apiserver.yaml', '    - --allow-', '    - --watch-cache=false\n    - --allow-'] as const;

  describe('whose kubelet is repaired', () => {
    const [path, rewritten] = ['/var/lib/kubelet/config.yaml', { state: 'rewritten', part: 'kubelet' }];
    const usual = recorded(version, 'plain', 'config.yaml');

    it.each([
      ['missing', noFile(path)],
      ['empty', fileFact(path, '')],
      ['without an apiVersion', fileFact(path, 'kind: KubeletConfiguration')],
    ])('gets a file that is %s back', async (_, fact) => {
      expect((await on({ host: [fact] }, rewritten)).changes.at(-1)).toMatchObject({ path, content: usual });
    });

    it.each(['maxPods: 7', 'healthzPort: 7', '---'])('keeps a file that ends with "%s"', async (line) => {
      const found = await on({ host: [fileFact(path, `${usual}${line}\n`)] }, rewritten);
      expect(found).toMatchObject({ changes: [], refusal: undefined });
    });

    it('gets neither pending settings, nor any that hlb has not recorded', async () => {
      const unrecorded = [noFile(path), noFile('/etc/kubernetes/hlb/applied/kubelet.json')];
      for (const situation of [{ wanted: 'tuned', host: [noFile(path)] }, { host: unrecorded }] as const)
        expect((await on(situation, rewritten)).refusal).toMatch(/last applied.*ConfigMap kubelet-config/);
    });
  });

  describe('whose manifest of etcd is lost', () => {
    const [lost, rewritten] = [noFile('/etc/kubernetes/manifests/etcd.yaml'), { state: 'rewritten', part: 'etcd' }];

    it('gets it back', async () => {
      const { changes } = await on({ host: [lost] }, rewritten);
      expect(changes).toContainEqual(expect.objectContaining({ content: recorded(version, 'plain', 'etcd.yaml') }));
    });

    it('first checks the data, and stops the API server before etcd', async () => {
      const steps = JSON.stringify((await on({ host: [lost] }, rewritten)).changes);
      expect(steps).toMatch(
        /check that etcd has its data.*stop kube-apiserver.*stop etcd.*start etcd.*start kube-apiserver/,
      );
    });

    it('keeps a manifest that names other data', async () => {
      const moved = recorded(version, 'plain', 'etcd.yaml').replace('path: /var/lib/etcd', 'path: /var/lib/restored');
      const host = [fileFact('/etc/kubernetes/manifests/etcd.yaml', moved)];
      expect((await on({ host }, rewritten)).refusal).toMatch(/found \/var\/lib\/restored/);
    });

    it('asks kubeadm for the version in the record', async () => {
      const asked: unknown[] = [];
      const observe: typeof kubeadmConfig.observe = (...given) => {
        const queries = kubeadmConfig.observe(...given);
        asked.push(queries);
        return queries;
      };
      const record = fileFact('/etc/kubernetes/hlb/applied/etcd.json', '[[["image"], "own/etcd:3.5.99-0"]]');
      await onNode({ version, host: [lost, record] }, rewritten, { ...kubeadmConfig, observe });
      expect(JSON.stringify(asked)).toMatch(/imageTag\W+3\.5\.99-0/);
    });

    it('gets neither pending settings, nor a version that hlb has not recorded', async () => {
      const unrecorded = [lost, noFile('/etc/kubernetes/hlb/applied/etcd.json')];
      for (const situation of [{ wanted: 'tuned', host: [lost] }, { host: unrecorded }] as const)
        expect((await on(situation, rewritten)).refusal).toMatch(/last applied.*etcd.json/);
    });
  });

  it.each(['plain', 'flagAndName', 'volume', 'tuned'] as const)(
    'that was made with "%s" has nothing due',
    async (made) => {
      expect((await on({ made })).result).toMatchObject({ findings: [], due: [] });
    },
  );

  it.each([
    ['hostPath', 'movedVolume', /hostPath: \/srv\/sso.* -> .*hostPath: \/opt\/sso/],
    ['readOnly', 'writableVolume', /readOnly: true.* -> .*readOnly: false/],
  ] as const)('must restart its API server for another %s of a volume', async (_, wanted, line) => {
    const { result, reasons } = await on({ made: 'volume', wanted });
    expect(result['due']).toEqual(['kube-apiserver']);
    expect(reasons).toEqual([expect.stringMatching(line)]);
  });

  it('reports a flag and a name of the API server to hlb plan', async () => {
    const due = {
      host: 'cp1',
      kind: 'due',
      playbook: 'configure.yml',
      change: { of: 'control plane', effect: 'restarts kube-apiserver' },
    };
    expect((await on({ wanted: 'flagAndName' })).result.findings).toEqual([
      { ...due, reason: 'kube-apiserver --audit-log-maxage: (not set) -> 30' },
      { ...due, reason: 'name api.example.org in the certificate apiserver: added' },
    ]);
  });

  it('gives the flag and the name to kubeadm init', async () => {
    const host = [noFile('/etc/kubernetes/kubelet.conf')];
    const { changes, result } = await on({ wanted: 'flagAndName', host }, { state: 'staged' });
    const text = z.string().parse(changes.find(({ path }) => path === result['config'])?.['content']);
    expect(JSON.parse(text.split('---\n')[1] ?? '').apiServer).toMatchObject({
      extraArgs: [
        { name: 'audit-log-maxage', value: '30' },
        { name: 'profiling', value: 'false' },
      ],
      certSANs: expect.arrayContaining(['api.example.org']),
    });
  });

  it('removes a flag and a name that have left the inventory', async () => {
    expect((await on({ made: 'flagAndName', wanted: 'plain' })).reasons).toEqual([
      'due: kube-apiserver --audit-log-maxage: 30 -> (not set)',
      'due: name api.example.org in the certificate apiserver: removed',
    ]);
  });

  it('restarts only the programs whose settings changed, and shows the default that kubelet runs with', async () => {
    const { result, reasons } = await on({ wanted: 'tuned' }, { ...compared, effective_kubelet: { maxPods: 110 } });
    expect(result).toMatchObject({ due: ['etcd', 'kube-scheduler', 'kubelet', 'files'], evicts: false });
    expect(reasons).toEqual([
      'due: etcd --quota-backend-bytes: (not set) -> 8589934592',
      'due: kube-scheduler env GOGC: (not set) -> 50',
      'due: kubelet maxPods: 110 -> 200',
      'due: kubelet shutdownGracePeriod: (not set) -> 1m30s',
      'due: file /etc/kubernetes/hlb/patches/kube-scheduler~hlb-env+strategic.json: added',
      'due: file /etc/kubernetes/hlb/patches/kubeletconfiguration~hlb+merge.json: added',
    ]);
  });

  it('saves the manifest and the certificate before it replaces them, and writes the record last', async () => {
    const { changes, disrupts } = await on({ wanted: 'flagAndName' }, { state: 'applied', part: 'kube-apiserver' });
    expect(stepsOf(changes[0]?.['do']).slice(0, 11)).toEqual([
      'save the configuration of kube-apiserver',
      'take an API server without a graceful shutdown out of its Service',
      'stop kube-apiserver',
      'wait until kube-apiserver has stopped',
      'remove the ended containers of kube-apiserver',
      'remove /etc/kubernetes/pki/apiserver.crt',
      'remove /etc/kubernetes/pki/apiserver.key',
      'create certificates with the new names',
      'wait until kubelet has removed the old pod of kube-apiserver',
      'list the old containers',
      'write-file /etc/kubernetes/manifests/kube-apiserver.yaml',
    ]);
    expect(changes[0]?.['do']).toContainEqual(
      expect.objectContaining({ content: recorded(version, 'flagAndName', 'kube-apiserver.yaml') }),
    );
    expect(stepsOf(changes).at(-1)).toBe('write-file /etc/kubernetes/hlb/applied/kube-apiserver.json');
    expect(disrupts).toEqual(['api_server']);
  });

  it('restarts etcd only while its API server is stopped, also in a rollback', async () => {
    const { changes } = await on({ wanted: 'tuned' }, { state: 'applied', part: 'etcd' });
    for (const steps of [stepsOf(changes[0]?.['do']), stepsOf(changes[0]?.['undo'])]) {
      expect(steps.filter((step) => /^(stop|start) |has stopped|^wait until etcd runs/.test(step))).toEqual([
        'stop kube-apiserver',
        'wait until kube-apiserver has stopped',
        'stop etcd',
        'wait until etcd has stopped',
        ...steps.filter((step) => step.startsWith('wait until etcd runs')),
        'start kube-apiserver',
      ]);
    }
  });

  it.each([
    [
      'It reported: Error: unknown flag\nUndone\n',
      'and runs with its old ones again. It reported: Error: unknown flag',
    ],
    ['cp: disk full\n', 'and hlb could not bring it back with the old ones. The step failed with: cp: disk full'],
  ])('says whether a program that failed is back (%#)', async (stderr, end) => {
    const done = [{ status: 'failed', reason: 'exit-code', code: 1, stderr }];
    const { result } = await on({ wanted: 'tuned', done }, { state: 'applied', part: 'etcd' });
    expect(result).toMatchObject({ failed: true, msg: `etcd did not work with the new settings, ${end}` });
  });

  it('reports a hand edit with the lines that keep it, and has nothing due', async () => {
    const { result } = await on({ edit: flagByHand });
    expect(result['due']).toEqual([]);
    expect(result.findings).toMatchObject([
      {
        kind: 'drift',
        reason: 'kube-apiserver --watch-cache was set to false by hand',
        keep: ['kubeadm_config:', '  apiServer:', '    extraArgs: {watch-cache: "false"}'],
      },
    ]);
  });

  it('sees a hand edit that consists of a name only', async () => {
    const edit = ['etcd.yaml', '  hostNetwork:', '  imagePullSecrets:\n  - name: mirror\n  hostNetwork:'] as const;
    const [finding] = (await on({ edit })).result.findings;
    expect(finding?.reason).toContain('etcd spec.imagePullSecrets[mirror]');
    expect(finding?.keep).toContain('#       - {name: mirror}');
  });

  it('refuses a change that would erase a hand edit, unless the operator gives it up', async () => {
    const situation = { wanted: 'flagAndName', edit: flagByHand } as const;
    for (const params of [
      { ...compared, before: 'configure' },
      { state: 'applied', part: 'kube-apiserver' },
    ]) {
      expect((await on(situation, params)).refusal).toContain(
        'would erase hand edits:\n    kube-apiserver --watch-cache',
      );
      expect((await on({ ...situation, erases: true }, params)).refusal).toBeUndefined();
    }
  });

  it('changes other programs beside a hand edit, and does not record the edit as its own', async () => {
    const situation = { wanted: 'tuned', edit: flagByHand } as const;
    expect((await on(situation, { ...compared, before: 'configure' })).refusal).toBeUndefined();
    expect(await on(situation, { state: 'applied', part: 'kube-apiserver' })).toMatchObject({
      changes: [],
      refusal: undefined,
    });
  });

  it('takes a difference for a hand edit if hlb has no record', async () => {
    const host = [noFile('/etc/kubernetes/hlb/applied/kube-apiserver.json')];
    expect((await on({ made: 'volume', wanted: 'plain', host })).reasons).toEqual([
      'drift: kube-apiserver volume sso was added by hand',
    ]);
  });

  it('reports a flag of kubelet from another file, also if it is the last word and has no value', async () => {
    const { reasons } = await on({ edit: ['command line', '/c\n', '/c\n--rotate-server-certificates\n'] });
    expect(reasons).toEqual([
      expect.stringContaining('drift: kubelet --rotate-server-certificates was set to true by hand'),
    ]);
  });

  it('reports a setting that is in the file of kubelet but not in effect', async () => {
    const effective_kubelet = { maxPods: 50, shutdownGracePeriod: '1m30s' };
    expect((await on({ made: 'tuned' }, { ...compared, effective_kubelet })).result['overridden']).toEqual([
      expect.stringContaining('kubelet maxPods is 50 although its file says 200'),
    ]);
  });

  it('refuses the settings with a damaged manifest', async () => {
    const { reasons } = await on({ edit: ['etcd.yaml', 'containers:', 'containers: ['] });
    expect(reasons).toEqual([expect.stringMatching(/^refused: Expected the manifest of etcd/)]);
  });

  it('refuses settings that kubeadm rejects before it stages or changes anything', async () => {
    const no = dryRun({ code: 3, stderr: recorded(version, 'rejected', 'unknownOfKubelet.txt') });
    const refusal = 'kubeadm does not know the field kubelet_config.maxPod';
    expect(await on({ host: [no] }, { state: 'applied', part: 'kubelet' })).toMatchObject({ refusal });
    const host = [kubeadmIs(version), no, noFile('/etc/kubernetes/kubelet.conf')];
    expect(await on({ host }, { state: 'staged' })).toMatchObject({ refusal });
  });

  it('applies nothing while its kubeadm has another minor version', async () => {
    const situation = { wanted: 'tuned', host: [kubeadmIs('v1.35.0')] } as const;
    expect((await on(situation)).result['due']).toEqual([]);
    expect((await on(situation, { state: 'applied', part: 'etcd' })).refusal).toContain('Finish the upgrade first');
  });

  it('offers nothing once an upgrade has installed its kubeadm, so that the next run writes no patches', async () => {
    const record = '/etc/kubernetes/hlb/applied/kube-scheduler.json';
    const { changes } = await on({ host: [noFile(record)] }, { state: 'recorded' });
    const live = recordIn(z.string().parse(changes.find(({ path }) => path === record)?.['content'])) ?? new Map();
    const offered = ['kube-scheduler --v'];
    const vars = { adopted: { [fingerprintOf('kube-scheduler', live)]: { offered } } };
    expect((await on({ vars, host: [noFile(record)] })).result['offered']).toEqual(offered);
    expect((await on({ vars, host: [noFile(record), kubeadmIs('v1.35.0')] })).result['offered']).toBeUndefined();
  });

  it.each([
    [true, 'remove /etc/kubernetes/hlb/previous/etcd'],
    [false, 'restore the configuration of etcd'],
  ])('after an interruption, keeps the new settings only if etcd is healthy (%s)', async (met, step) => {
    const saved = fileFact(
      '/etc/kubernetes/hlb/previous/etcd/etc/kubernetes/manifests/etcd.yaml',
      recorded(version, 'plain', 'etcd.yaml'),
    );
    const host = [saved, { ask: { kind: 'wait' }, fact: { met } }];
    const steps = stepsOf((await on({ made: 'tuned', host }, { state: 'recovered', part: 'etcd' })).changes);
    expect(steps).toContain(step);
    expect(steps.includes('wait until etcd has stopped')).toBe(!met);
  });
});
