import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Cluster, clusterOn } from '../rig/cluster.ts';
import { setupHlb } from '../rig/hlb.ts';
import { type Hosts, inventoryOf } from '../rig/inventory-of.ts';
import { labFor, labGone, noLabReason } from '../rig/lab.ts';
import { losesNone } from '../rig/lose-none.ts';
import { skipFor } from '../rig/selection.ts';
import { expectSettled, shipped } from '../rig/shipped.ts';

// Each playbook is killed twice at every change: after the journal has the intent, and after it has the result. The next run
// continues, until it is killed at the next change. The tests use one lab, and each needs the state that the one before it leaves.

const name = 'killed';
const reason = noLabReason();

const killer = join(import.meta.dirname, '..', 'rig', 'kill-after-record.mjs');

describe('a playbook that is killed at every change', skipFor(reason), () => {
  let cluster: Cluster;

  /** Runs a playbook until it ends without a kill, then once more without changes. */
  async function survives(hosts: Hosts, file: string, ...more: readonly string[]): Promise<void> {
    const rig = await setupHlb({ 'hosts.yml': inventoryOf(cluster.lab, hosts) });
    const args = ['play', '--yes', shipped(file), '-i', 'hosts.yml', '--view', 'lines', ...more];
    const from = Date.now();
    let kills = 0;
    for (;;) {
      const env = { NODE_OPTIONS: `--import=${killer}`, KILL_ONCE: join(rig.dir, 'tried') };
      const run = rig.start([...args, ...(kills === 0 ? [] : ['--resume-anyway'])], env);
      const { code, stdout, stderr } = await run.ended;
      if (run.child.signalCode !== 'SIGKILL') {
        expect(code, `after ${kills} kills: ${stdout}${stderr}`).toBe(0);
        break;
      }
      kills += 1;
    }
    // Every playbook changes each of three nodes at least once.
    expect(kills, `the kills of ${file}`).toBeGreaterThanOrEqual(6);
    process.stdout.write(`${file}: ${kills} kills survived in ${Math.round((Date.now() - from) / 1000)} s\n`);
    const again = await rig.hlb(args);
    expect(again, again.stdout + again.stderr).toMatchObject({ code: 0 });
    expect(again.stdout).not.toMatch(/changed=[1-9]/);
    const allowed = more.filter((_, at) => more[at - 1] === '--allow');
    await expectSettled(cluster, join(rig.dir, 'hosts.yml'), [...hosts.control, ...hosts.workers], allowed);
  }

  beforeAll(async () => {
    cluster = clusterOn(await labFor(name, { shape: { controlPlanes: 3, workers: 1 }, fresh: true }));
    await cluster.quicken(0.1);
  });
  afterAll(() => labGone(name));

  const small: Hosts = { control: ['cp1', 'cp2'], workers: ['w1'] };
  const large: Hosts = { control: ['cp1', 'cp2', 'cp3'], workers: ['w1'] };

  it('still creates a cluster', () => survives(small, 'bootstrap.yml'));

  it('adds a control plane, and no client notices', async () => {
    await losesNone(cluster.lab, ['cp1', 'cp2', 'w1'], () => survives(large, 'add-control-plane.yml'));
  });

  it('removes a server from every balancer and adds it again, and no client notices', async () => {
    await losesNone(cluster.lab, ['cp1', 'cp2', 'w1'], async () => {
      await survives(small, 'update-backends.yml', '--allow', 'etcd/unknown-member');
      await survives(large, 'update-backends.yml');
    });
  });

  it('removes a control plane, and no client notices', async () => {
    await losesNone(cluster.lab, ['cp1', 'cp2', 'w1'], () =>
      survives(large, 'remove-control-plane.yml', '--limit', 'cp3'),
    );
  });
});
