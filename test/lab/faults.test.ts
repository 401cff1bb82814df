import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Cluster, clusterOn, until } from '../rig/cluster.ts';
import { type HlbRig, setupHlb } from '../rig/hlb.ts';
import { type Hosts, inventoryOf } from '../rig/inventory-of.ts';
import { labFor, labGone, noLabReason } from '../rig/lab.ts';
import { losesNone } from '../rig/lose-none.ts';
import { skipFor } from '../rig/selection.ts';
import { expectChanges, expectSettled, play, shipped } from '../rig/shipped.ts';

// Hosts that lose power, have full disks or a wrong clock while a playbook runs. The tests use one lab, and each needs the
// state that the one before it leaves.

const name = 'faults';
const reason = noLabReason();

const all: Hosts = { control: ['cp1', 'cp2', 'cp3'], workers: ['w1'] };
const nodes = [...all.control, ...all.workers];
/** The fault of an inventory that leaves out a running control plane. */
const omitted = 'etcd/unknown-member';
const fewerServers = ['--allow', omitted];
/** Where balancers have their configuration. On cp3 it is a small file system of its own, which can be full. */
const folder = '/etc/kubernetes/haproxy';

describe('when hosts fail while a playbook runs, hlb', skipFor(reason), () => {
  let cluster: Cluster;

  async function rigFor(hosts: Hosts): Promise<HlbRig> {
    return setupHlb({ 'hosts.yml': inventoryOf(cluster.lab, hosts) });
  }

  beforeAll(async () => {
    cluster = clusterOn(await labFor(name, { shape: { controlPlanes: 3, workers: 1 }, fresh: true }));
    await cluster.quicken(0.1);
    await cluster.ok('cp3', `mkdir -p ${folder} && mount -t tmpfs -o size=64k tmpfs ${folder}`);
  });
  afterAll(() => labGone(name));

  it('creates a cluster, although no program may run from /tmp and each host loses power once', async () => {
    for (const host of nodes) await cluster.ok(host, 'mount -o remount,noexec /tmp');
    const rig = await rigFor(all);
    const inventory = join(rig.dir, 'hosts.yml');
    const args = ['play', '--yes', shipped('bootstrap.yml'), '-i', inventory, '--view', 'lines'];
    const bootOf = async (host: string): Promise<string | undefined> => {
      const ran = await cluster
        .run(host, 'systemctl is-active -q ssh && cat /proc/sys/kernel/random/boot_id')
        .catch(() => undefined);
      return ran?.code === 0 ? ran.stdout : undefined;
    };
    for (const [index, [host, text]] of Object.entries([
      ['cp1', 'Validate the settings, and write the files'],
      ['cp2', 'PLAY [Join the nodes]'],
      ['w1', 'Join the workers of an existing'],
    ] as const)) {
      const boot = await bootOf(host);
      const run = rig.start(index === '0' ? args : [...args, '--resume-anyway']);
      await run.said(text);
      await cluster.run(host, 'systemctl reboot --force --force');
      const { code } = await run.ended;
      expect(code, `the run in which ${host} lost power`).not.toBe(0);
      await until(`${host} to be back`, 60_000, async () => {
        const now = await bootOf(host);
        return now !== undefined && now !== boot;
      });
    }
    const last = await play(shipped('bootstrap.yml'), inventory, ['--resume-anyway'], rig);
    expectChanges(last);
    const again = await play(shipped('bootstrap.yml'), inventory, [], rig);
    expect(again, again.text).toMatchObject({ code: 0, changed: 0 });
    await expectSettled(cluster, inventory, nodes);
  });

  it.each([
    {
      disk: 'is full',
      fault: `! dd if=/dev/zero of=${folder}/.fill 2>/dev/null`,
      mend: `rm ${folder}/.fill`,
      says: 'No space left on device',
      hosts: { ...all, control: ['cp3', 'cp1'] },
      known: [omitted],
    },
    {
      disk: 'is read-only',
      fault: `mount -o remount,ro ${folder}`,
      mend: `mount -o remount,rw ${folder}`,
      says: 'Read-only file system',
      hosts: { ...all, control: ['cp3', 'cp1', 'cp2'] },
      known: [],
    },
  ])(
    'leaves every balancer at work where the disk of the first host $disk, and goes on when it is mended',
    async ({ fault, mend, says, hosts, known }) => {
      const rig = await rigFor(hosts);
      const inventory = join(rig.dir, 'hosts.yml');
      await cluster.ok('cp3', fault);
      await losesNone(cluster.lab, nodes, async () => {
        const broken = await play(shipped('update-backends.yml'), inventory, fewerServers, rig);
        expect(broken.code, broken.text).toBe(2);
        expect(broken.text).toContain(says);
        await cluster.ok('cp3', mend);
        const mended = await play(shipped('update-backends.yml'), inventory, fewerServers, rig);
        expectChanges(mended);
      });
      const again = await play(shipped('update-backends.yml'), inventory, fewerServers, rig);
      expect(again, again.text).toMatchObject({ code: 0, changed: 0 });
      await expectSettled(cluster, inventory, nodes, known);
    },
  );

  it('works while the clock jumps forward and back by an hour', async () => {
    const rig = await rigFor({ ...all, control: ['cp1', 'cp2'] });
    const inventory = join(rig.dir, 'hosts.yml');
    const jumping = { NODE_OPTIONS: `--import=${join(import.meta.dirname, '..', 'rig', 'jump-clock.mjs')}` };
    const run = (...args: readonly string[]) =>
      play(shipped('update-backends.yml'), inventory, [...fewerServers, ...args], {
        hlb: (words) => rig.hlb(words, jumping),
      });
    await losesNone(cluster.lab, nodes, async () => {
      const fewer = await run();
      expectChanges(fewer);
      writeFileSync(inventory, inventoryOf(cluster.lab, all));
      const back = await run();
      expectChanges(back);
    });
    const again = await run();
    expect(again, again.text).toMatchObject({ code: 0, changed: 0 });
    const runs = await rig.hlb(['runs', 'list'], jumping);
    expect(runs, runs.stdout + runs.stderr).toMatchObject({ code: 0 });
    await expectSettled(cluster, inventory, nodes);
  });
});
