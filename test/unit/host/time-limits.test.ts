import { expect, it } from 'vitest';
import { kubeadmTimeouts } from '../../../src/cluster/kubeadm-config/documents.ts';
import { command } from '../../../src/host/ask.ts';
import type { Change } from '../../../src/host/change.ts';
import { compileObservations } from '../../../src/host/observe.ts';
import { scaledChange } from '../../../src/host/time-limits.ts';

function transaction(timeoutMs: number): Change {
  const tcp = { kind: 'tcp', host: '127.0.0.1', port: 1, open: true, timeoutMs } as const;
  const until = { kind: 'successive', times: 2, of: { kind: 'all', of: [tcp] } } as const;
  const waits = [{ kind: 'wait-until', until, timeoutMs, intervalMs: 500, summary: 'wait until it is up' }] as const;
  return { kind: 'transaction', summary: 'restart', do: waits, verify: waits, undo: waits };
}

it('scales the limits within a transaction, and no interval', () => {
  expect(scaledChange(transaction(1000), 3)).toEqual(transaction(3000));
});

it('scales the limit of an observed command once', () => {
  expect(compileObservations([command(['true'], { timeoutMs: 1000 })], {}, 3).steps).toMatchObject([
    { timeoutMs: 3000 },
  ]);
});

it("leaves kubeadm's limits alone on an ordinary machine", () => {
  expect(kubeadmTimeouts(1)).toBeUndefined();
  expect(kubeadmTimeouts(3)).toMatchObject({ controlPlaneComponentHealthCheck: '12m' });
});
