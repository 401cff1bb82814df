import { describe, expect, it } from 'vitest';
import { targetOf } from '../../../src/cli/verbs/run.ts';
import { withRemedy } from '../../../src/cluster/model/finding-text.ts';
import { answered } from '../../../src/cluster/model/snapshot.ts';
import { directionObstacle, reversibleUpgrade } from '../../../src/cluster/upgrade/reversible.ts';
import { unemulatedFlags } from '../../../src/cluster/releases/emulation.ts';
import { everywhere, having, judged } from './rules/judged.ts';
import { versions } from './rules/states.ts';

const open = { from: 'v1.33.4', to: 'v1.34.3' };
const running = (version: string, emulated?: string) => ({
  versions: answered({
    kubeadm: version,
    kubelet: open.from,
    pods: { 'kube-apiserver': version },
    ...(emulated && { emulated }),
  }),
});

describe('a reversible upgrade', () => {
  it('is open from the first control plane that emulates, until the first that no longer does', () => {
    const [old, emulating, finished] = [running(open.from), running(open.to, '1.33'), running(open.to)];
    expect(reversibleUpgrade(answered(open.from), [old, old])).toBeUndefined();
    expect(reversibleUpgrade(answered(open.from), [old, emulating])).toEqual(open);
    expect(reversibleUpgrade(answered(open.from), [finished, emulating])).toBeUndefined();
    expect(reversibleUpgrade(answered(open.to), [emulating])).toBeUndefined();
  });

  it.each([
    ['upgrade', open.to, open, 'is open'],
    ['finish', 'v1.34.9', open, 'is open'],
    ['undo', open.to, open, 'returns to v1.33.4'],
    ['reversible', 'v1.35.0', undefined, 'to v1.34'],
    ['reversible', 'v1.33.9', undefined, 'A patch release needs none'],
  ] as const)('refuses "%s" to %s', (direction, wanted, state, text) => {
    const found = directionObstacle({ direction, wanted, stored: open.from, open: state, kubelets: [] });
    expect(found && withRemedy(found)).toContain(text);
  });

  it('cannot begin after an interrupted upgrade has passed the point of no return', () => {
    const run = { direction: 'reversible', wanted: open.to, stored: open.from, open: undefined } as const;
    expect(directionObstacle({ ...run, kubelets: [open.from] })).toBeUndefined();
    expect(directionObstacle({ ...run, kubelets: [open.to, open.from] })?.advice).toContain('hlb upgrade v1.34.3');
  });

  it('is not mistaken for an interrupted return to an earlier patch release', async () => {
    const halfway = {
      api: { version: answered('v1.34.0') },
      states: { cp1: { versions: versions('v1.34.0', 'v1.34.0') } },
    };
    expect.soft(targetOf('finish', await judged(halfway))).toBe('v1.34.0');
    const begun = {
      states: everywhere(() => ({ ...having({ drained: [] }), versions: versions('v1.34.0', 'v1.34.9') })),
    };
    expect(targetOf('undo', await judged(begun))).toBeUndefined();
  });

  it('is ruled out only by alpha features that are turned on', () => {
    const flags = [
      { name: 'feature-gates', value: 'Beta=true,Alpha=true,Off=false' },
      { name: 'runtime-config', value: 'x.k8s.io/v1alpha1,x.k8s.io/v1beta1=true' },
    ];
    expect(unemulatedFlags(flags, ['Alpha', 'Off'])).toEqual([
      '--feature-gates=Alpha=true',
      '--runtime-config=x.k8s.io/v1alpha1',
    ]);
  });
});
