import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, utimesSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { put } from '../../../../src/lab/files.ts';
import { unfinishedMark } from '../../../../src/modules/contract/kubeadm-progress.ts';
import attempt from '../../../../src/cluster/membership/steps/kubeadm_attempt.ts';
import { Case, runCase } from '../../../../src/modules/testing/case.ts';

const failedInit = Case.parse({
  params: { state: 'cleaned', cluster: {} },
  host: [
    { ask: { kind: 'file', path: unfinishedMark }, fact: { exists: true, content: 'init\n' } },
    { ask: { kind: 'file', path: '/var/lib/etcd/member' }, fact: { exists: true } },
    { ask: { kind: 'file' }, fact: { exists: false, parentMissing: false } },
    { ask: { kind: 'unit' }, fact: { loadState: 'loaded' } },
    { ask: { kind: 'containers' }, fact: {} },
  ],
});

it("cleans up the certificates that kubeadm has issued, and leaves the CAs and the operator's files", () => {
  const root = mkdtempSync(join(tmpdir(), 'hlb-attempt-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const earlier = ['pki/front-proxy-client.crt', 'pki/front-proxy-client.key', 'scheduler.conf'];
  const issued = ['pki/apiserver.crt', 'pki/apiserver.key', 'pki/etcd/peer.key', 'admin.conf'];
  const kept = ['pki/ca.key', 'pki/etcd/ca.key', 'pki/sa.key', 'pki/oidc.pem', 'pki/encryption.yaml'];
  for (const [time, names] of [earlier, ['mark'], [...issued, ...kept]].entries())
    for (const name of names) {
      put(root, name, '');
      utimesSync(join(root, name), time, time);
    }
  const script = String(runCase(attempt, failedInit).changes?.find(({ kind }) => kind === 'run')?.['shell']);
  expect(script).toContain(unfinishedMark);
  execFileSync('sh', ['-c', script.replaceAll(unfinishedMark, 'mark').replaceAll('/etc/kubernetes', '.')], {
    cwd: root,
  });
  expect([...earlier, ...issued, ...kept].filter((name) => !existsSync(join(root, name)))).toEqual(issued);
});
