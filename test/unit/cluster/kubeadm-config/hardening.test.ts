import { describe, expect, it } from 'vitest';
import { withoutProfiling } from '../../../../src/cluster/kubeadm-config/hardening.ts';
import { clusterConfiguration } from '../../../../src/cluster/kubeadm-config/documents.ts';
import { modelOf } from '../described.ts';
import { inventoryWith } from './inventories.ts';
import { noFile, onNode, type Situation } from './recorded.ts';

const on = (situation: Omit<Situation, 'version'>, params: object = { state: 'compared' }) =>
  onNode({ version: 'v1.33.4', ...situation }, params);
const beforeUpgrade = { state: 'compared', before: 'upgrade' };

describe('Profiling', () => {
  const lacking = (component: string) => ({
    edit: [`${component}.yaml`, '    - --profiling=false\n', ''] as const,
    host: [noFile(`/etc/kubernetes/hlb/applied/${component}.json`)],
  });

  it('is off unless the inventory turns it on', () => {
    const given = [{ name: 'profiling', value: 'true' }];
    expect([[], given].map(withoutProfiling)).toEqual([[{ name: 'profiling', value: 'false' }], given]);
  });

  it('is turned off on an existing cluster as an addition of hlb', async () => {
    expect((await on(lacking('kube-scheduler'))).result.findings).toMatchObject([
      {
        reason: 'kube-scheduler --profiling: (not set) -> false',
        change: { effect: 'added by hlb; restarts kube-scheduler' },
      },
    ]);
  });

  it.each([false, true])(
    'of the only API server is optional until a downtime is accepted (%s)',
    async (accept_downtime) => {
      const { reasons } = await on({
        ...lacking('kube-apiserver'),
        vars: { allow: accept_downtime ? ['api/downtime'] : [] },
      });
      expect(reasons.join().includes('optional: kube-apiserver serves profiles')).toBe(!accept_downtime);
    },
  );
});

describe('NodeRestriction', () => {
  const name = 'enable-admission-plugins';
  const enabling = (value: string) => ({ kubeadm_config: { apiServer: { extraArgs: { [name]: value } } } });

  it.each([
    ['is added to the list of a new cluster', 'Priority', undefined, 'NodeRestriction,Priority'],
    ['is not added twice', 'Priority,NodeRestriction', undefined, 'Priority,NodeRestriction'],
    ['stays when a list first replaces that of kubeadm', 'Priority', 'NodeRestriction', 'NodeRestriction,Priority'],
    ['stays once hlb has added it', 'Priority', 'NodeRestriction,Priority', 'NodeRestriction,Priority'],
    ['is no reason to restart an API server that lacks it', 'Priority', 'Priority', 'Priority'],
    ['comes with the next change of the list', 'Priority', 'AlwaysPullImages', 'NodeRestriction,Priority'],
  ])('%s', async (_, given, running, value) => {
    const { cluster } = await modelOf(inventoryWith(enabling(given)));
    const apiServerFlags = running === undefined ? undefined : [{ name, value: running }];
    const situation = { version: 'v1.34.3', endpoint: undefined, files: [], hasEncryptionFile: false, apiServerFlags };
    expect(clusterConfiguration(cluster, situation)).toMatchObject({
      apiServer: { extraArgs: expect.arrayContaining([{ name, value }]) },
    });
  });

  it.each([
    ['Priority', true],
    ['NodeRestriction,Priority', false],
  ])('is offered to an API server that runs with %s: %s', async (running, isOffered) => {
    const edit = ['kube-apiserver.yaml', `${name}=NodeRestriction`, `${name}=${running}`] as const;
    const { reasons } = await on({ edit, vars: enabling('Priority') });
    expect(reasons.join().includes('optional: kube-apiserver runs without the admission plugin')).toBe(isOffered);
  });
});

describe('The unit of kubelet', () => {
  const path = '/usr/lib/systemd/system/kubelet.service';
  const unit = (fact: object) => ({ host: [{ ask: { kind: 'file', path }, fact: { exists: true, ...fact } }] });

  it('gets the mode 0600 without a restart, and no upgrade waits for that', async () => {
    const open = unit({ mode: '0644' });
    expect(await on(open, beforeUpgrade)).toMatchObject({
      refusal: undefined,
      reasons: [`due: file ${path}: gets the mode 0600`],
      result: { outdated: true, due: [] },
    });
    expect((await on(open, { state: 'restricted' })).changes).toMatchObject([{ path, mode: '0600' }]);
  });

  it.each([{ mode: '0400' }, { type: 'link', mode: '0777' }])('stays as it is with %j', async (fact) => {
    expect((await on(unit(fact), { state: 'restricted' })).changes).toEqual([]);
  });
});
