import { describe, expect, it } from 'vitest';
import { obstacle, onCluster, onHost } from '../../../src/cluster/model/finding.ts';
import { findingTexts, refusalText } from '../../../src/cluster/model/finding-text.ts';

const lacking = obstacle('packages/unavailable', 'no package', 'Set a version\nor add a mirror');

describe('the text of findings', () => {
  it('names all hosts that have the same one, and no host for the whole cluster', () => {
    const findings = [
      ...onHost('w1', [lacking, lacking]),
      ...onCluster([obstacle('api/downtime', 'down')]),
      ...onHost('w2', [lacking, { reason: 'old', playbook: 'upgrade.yml' }]),
    ];
    expect(findingTexts(findings)).toEqual([
      'w1, w2: no package\n  Set a version\n  or add a mirror',
      'down',
      'w2: old\n  hlb play upgrade.yml',
    ]);
  });

  it('is a refusal only if there is an obstacle', () => {
    const warning = onHost('w1', [{ kind: 'warning', reason: 'old' }]);
    expect(refusalText(warning)).toBeUndefined();
    expect(refusalText([...warning, ...onHost('w1', [lacking])])).toBe(
      'The playbook cannot begin, because of this obstacle:\n1. w1: no package\n   Set a version\n   or add a mirror',
    );
  });

  it('keeps an obstacle in view beside thousands with another code', () => {
    const many = Array.from({ length: 2000 }, (_, n) => onHost(`w${n}`, [obstacle('drain/emptydir-data', `pod ${n}`)]));
    expect(refusalText([...many.flat(), ...onHost('w1', [lacking])])).toContain(
      '\n21. 1980 more with the code drain/emptydir-data, which --json lists\n22. w1: no package',
    );
  });
});
