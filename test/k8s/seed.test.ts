import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it, vi } from 'vitest';
import { parseDocument } from 'yaml';
import { measure } from '../clients/cluster.ts';
import type { ClientReport } from '../clients/report.ts';
import { deployWorkload } from '../clients/workload.ts';
import { io, labGone, noKubernetesReason } from '../rig/lab.ts';
import { selected, skipFor } from '../rig/selection.ts';
import { connectPods, madeByHand } from './by-hand/cluster.ts';
import { kinds } from './by-hand/kinds.ts';
import { corednsPatch } from './by-hand/seed.ts';
import { expectNoLoss, figuresOf, leaderElection, linesOf, type Tolerance, withClients } from './losses.ts';
import { kubectl, nodesOf } from './objects.ts';
import { versions } from './story.ts';

// The cluster that hlb was made for. With --keep, the next run goes on after the last step that has passed.

const control = ['cp1', 'cp2', 'cp3'];
const all = [...control, 'w1'];

for (const form of selected(['service', 'pod'] as const, (name) => name))
  describe(`the cluster of the first seed, whose balancer is a ${form},`, skipFor(noKubernetesReason()), () => {
    const kind = `seed-${form}` as const;
    const steps = form === 'pod' ? 'applied' : 'applied, extended and upgraded';
    afterAll(() => (process.env['HLB_KEEP_LAB'] === undefined ? labGone(kind) : undefined));

    it(`is adopted and ${steps} under all clients`, { meta: { part: form } }, async ({ task }) => {
      const made = await madeByHand(kind, kind, { controlPlanes: 2, workers: 1, spare: 1 });
      const { cluster, once } = made;
      const said = async (...words: readonly string[]): Promise<string> => {
        const { code, stdout, stderr } = await made.hlb(words);
        expect(code, stdout + stderr).toBe(0);
        return stdout;
      };
      const reports: ClientReport[] = [];
      const underClients = async (hosts: readonly string[], work: () => Promise<unknown>, tolerance?: Tolerance) => {
        const measurement = await measure(cluster.lab, { hosts: withClients(hosts) }, io, work);
        for (const line of linesOf(measurement)) io.say(line);
        reports.push(...measurement.reports);
        task.meta.evidence = { clients: figuresOf(reports) };
        expectNoLoss(measurement, tolerance);
      };
      const first = ['cp1', 'cp2', 'w1'];

      await once('adopted', async () => {
        await deployWorkload(cluster.lab, io);
        await said('adopt', `ops@${cluster.address('cp1')}`, '.', '-e', `@${made.labVars}`);
      });
      await once('planned', async () => {
        const plan = await said('plan');
        expect(plan).toContain('hlb has not taken over its balancer yet');
        expect(plan).not.toMatch(/Drift|Broken|would be refused/);
      });
      await once('applied', async () => {
        await underClients(first, () => said('apply', '--yes'), leaderElection);
        for (const host of first) expect(await cluster.ok(host, 'iptables -t nat -S OUTPUT')).not.toContain('16446');
        expect(await said('plan')).toContain('No pending changes');
      });
      // From here on, the pod is that of hlb, which the stories extend and upgrade.
      if (form === 'pod') return;
      await once('extended', async () => {
        const path = join(made.project, 'inventory.yml');
        const inventory = parseDocument(readFileSync(path, 'utf8'));
        inventory.setIn(['control_plane', 'hosts', 'cp3'], { ansible_host: cluster.address('cp3') });
        writeFileSync(path, String(inventory));
        // The network is the owner's, and hlb waits until the new Node is ready.
        const connect = async (): Promise<void> => {
          await vi.waitFor(() => kubectl(cluster, 'cp1', 'get node cp3'), { timeout: 400_000, interval: 3000 });
          await connectPods(cluster, all, kinds[kind]);
        };
        await underClients(first, () => Promise.all([said('apply', '--yes'), connect()]));
      });
      await once('upgraded', () => underClients(all, () => said('upgrade', versions.newer, '--yes'), leaderElection));

      expect(await nodesOf(cluster, 'cp1')).toMatchObject(
        all.map((name) => ({ name, version: versions.newer, ready: true, cordoned: false })),
      );
      for (const host of control) {
        const own = `--server=https://${cluster.address(host)}:6443`;
        expect(atob(await kubectl(cluster, host, `${own} get secret kept -o jsonpath={.data.word}`))).toBe('old');
      }
      const system = (words: string) => kubectl(cluster, 'cp1', `-n kube-system get ${words}`);
      expect(JSON.parse(await system('deployment coredns -o json'))).toMatchObject(corednsPatch);
      expect(await system('daemonsets -o name')).not.toContain('kube-proxy');
      await cluster.ok('cp1', 'test -x /usr/local/bin/containerd && test ! -e /usr/bin/containerd');
      expect(await said('status')).toContain('keeps 3 of 3 backends');
      expect(await said('plan')).toContain('No pending changes');
    });
  });
