import { describe, expect, it } from 'vitest';
import type { Known } from '../../../src/host/facts.ts';
import { keyOf } from '../../../src/host/key.ts';
import { progressQueries, unfinishedOf } from '../../../src/modules/contract/kubeadm-progress.ts';
import { seenIn } from '../../../src/modules/contract/seen.ts';
import { answer } from '../../../src/modules/testing/facts.ts';

const certificate = 'kubelet-client-current.pem';
const embedded = 'client-certificate-data:\nrotateCertificates: true\n';

/** `names` are the files that the host has; `stdout` is what its kubelet's files say about its certificate. */
function unfinishedWith(names: readonly string[], stdout: string): string {
  const facts = new Map<string, Known>();
  for (const _round of [1, 2])
    for (const observation of progressQueries(seenIn(facts).maybe)) {
      const fact =
        observation.kind === 'file' ? { exists: names.includes(observation.path.replace(/.*\//, '')) } : { stdout };
      facts.set(keyOf(observation), { observation, fact: answer(observation, [{ ask: {}, fact }]) });
    }
  return unfinishedOf(seenIn(facts).maybe);
}

describe('A host on which hlb has not started kubeadm', () => {
  it.each([
    ['is new', [], '', ''],
    ["has the operator's CA", ['ca.crt', 'ca.key'], '', ''],
    ['is a node', ['kubelet.conf', 'super-admin.conf', certificate], embedded, ''],
    [
      'is a node that never rotates its certificate',
      ['kubelet.conf', 'super-admin.conf'],
      'client-certificate-data:',
      '',
    ],
    [
      'keeps its certificate elsewhere',
      ['kubelet.conf', 'bootstrap-kubelet.conf'],
      'client-certificate: /srv/k.pem',
      '',
    ],
    ['has waited for its control plane in vain', ['kubelet.conf', 'admin.conf', 'super-admin.conf'], embedded, 'init'],
    [
      'has a kubelet that was never accepted',
      ['kubelet.conf', 'bootstrap-kubelet.conf'],
      `client-certificate: /var/lib/kubelet/pki/${certificate}`,
      'join',
    ],
    ['has only the CA of a cluster', ['ca.crt'], '', 'join'],
  ])('%s', (_, names, stdout, expected) => {
    expect(unfinishedWith(names, stdout)).toBe(expected);
  });
});
