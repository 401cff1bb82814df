import { describe, expect, it } from 'vitest';
import { withoutProfiling } from '../../../../src/cluster/kubeadm-config/hardening.ts';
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
