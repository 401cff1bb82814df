import { spawnSync } from 'node:child_process';
import { statSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { apiServer, balancer, servedHash } from '../rig/answering.ts';
import { lines, setupHlb } from '../rig/hlb.ts';
import { takeTurns } from '../rig/machine-balancer.ts';
import { needs } from '../rig/selection.ts';

const hasScript = spawnSync('script', ['--version']).status === 0;

/** This machine as a control plane and a worker; nothing listens on the API's port. */
const inventory = (healthPort: number, ...more: readonly string[]): string =>
  lines(
    '[control_plane]',
    'cp1 node_address=127.0.0.1 api_port=1',
    '[workers]',
    'w1',
    ...more,
    '[all:vars]',
    'ansible_connection=local',
    `lb_health_port=${healthPort}`,
  );

takeTurns();

describe('hlb status', () => {
  it('shows what each balancer has loaded, and the numbers of the cluster', async () => {
    const { hlb } = await setupHlb({ hosts: inventory((await balancer('cp1=1 old=0')).port) });
    const { code, stdout, stderr } = await hlb(['status', '-i', 'hosts', '--backends']);
    expect((await hlb(['status', '-i', 'hosts'])).stdout).toMatch(/^w1 +worker +- +NotJoined +1 of 2 up, old DOWN$/m);
    expect(stderr).toBe('');
    expect(stdout.split('\n').slice(0, 5)).toEqual([
      'node  backend  state  weight  sessions  check  config                    haproxy  container',
      "cp1   cp1      UP                              c663323a, file not hlb's",
      '      old      DOWN',
      "w1    cp1      UP                              c663323a, file not hlb's",
      '      old      DOWN',
    ]);
    expect(stdout).toMatch(/^API {7}cp1 does not answer \(.*\)$/m);
    expect(stdout).toMatch(/^etcd {6}not known: cp1: /m);
    expect(stdout).toContain('margin    weakest node cp1 keeps 0 of 2 backends (none), needs 1\n');
    expect(code).toBe(3);
  });

  it('succeeds if every node keeps enough live servers', async () => {
    const [api, lists] = [await apiServer(), await balancer('cp1=1')];
    const { hlb } = await setupHlb({ hosts: inventory(lists.port).replace('api_port=1', `api_port=${api.port}`) });
    const well = await hlb(['status', '-i', 'hosts', '-e', 'kubernetes_version=v1.34.9']);
    // The option may come from the command line of a playbook.
    expect(well.stderr).toBe('');
    expect(well.stdout).toContain('API       cp1 ready\n');
    expect(well.stdout).toContain('margin    weakest node cp1 keeps 1 of 1 backends (cp1), needs 1\n');
    expect(well.code).toBe(0);
    api.say(403);
    const half = await hlb(['status', '-i', 'hosts']);
    expect(half.stdout).toContain('API       cp1 answers 403\n');
    expect(half.code).toBe(3);
  });

  it('gives the same as one line of JSON', async () => {
    const { hlb } = await setupHlb({ hosts: inventory((await balancer('cp1=1 old=0')).port) });
    const { code, stdout } = await hlb(['status', '-i', 'hosts', '--json', '--min', '2']);
    expect(stdout.trim().split('\n')).toHaveLength(1);
    const status: unknown = JSON.parse(stdout);
    expect(status).toMatchObject({
      verdict: 'violated',
      margin: { needs: 2, safe: false, weakest: { node: 'cp1', keeps: [], listed: 2 } },
      nodes: [
        {
          node: 'cp1',
          placement: 'static_pod',
          running: true,
          config: { served: servedHash, file: null, loaded: false, reload_failed: false },
          backends: [
            { server: 'cp1', name: 'cp1', up: true, status: 'UP', weight: null },
            { server: 'old', name: 'old', up: false },
          ],
        },
        { node: 'w1' },
      ],
      api_servers: [{ name: 'cp1', address: '127.0.0.1', port: 1, ready: false, status: null }],
      etcd: { members: [], voting: null },
      vip: null,
      unreachable: [],
    });
    expect(code).toBe(3);
  });

  it('gives metrics for Prometheus, and succeeds although the API is down', async () => {
    const off = 'w2 ansible_connection=ssh ansible_host=127.0.0.1 ansible_port=1';
    const hosts = `${inventory((await balancer('cp1=1 old=0')).port, off)}cluster_name=prod\nsnapshots=saved\n`;
    const { hlb, write, read, dir } = await setupHlb({ hosts });
    const { code, stdout } = await hlb(['status', '-i', 'hosts', '--prometheus']);
    expect(stdout.split('\n')).toEqual(
      expect.arrayContaining([
        '# TYPE hlb_cluster_healthy gauge',
        'hlb_cluster_healthy{cluster="prod"} 0',
        'hlb_api_margin{cluster="prod"} 0',
        'hlb_etcd_has_quorum{cluster="prod"} 0',
        'hlb_host_up{cluster="prod",host="w1"} 1',
        'hlb_host_up{cluster="prod",host="w2"} 0',
        'hlb_balancer_backend_up{cluster="prod",host="w1",server="old"} 0',
        'hlb_backup_age_seconds{cluster="prod",source="controller"} +Inf',
      ]),
    );
    expect(code).toBe(0);

    const yesterday = new Date(Date.now() - 86_400_000).toISOString().replaceAll(/[-:]|\.\d+/g, '');
    await write(`saved/prod-${yesterday}.tar.gz.age`, '');
    expect(await hlb(['status', '-i', 'hosts', '--prometheus', 'hlb.prom'])).toMatchObject({ code: 0, stdout: '' });
    expect(await read('hlb.prom')).toMatch(/^hlb_backup_age_seconds\{.*"controller"\} 86\d{3}$/m);
    expect(statSync(join(dir, 'hlb.prom')).mode & 0o777).toBe(0o644);
    expect(await hlb(['status', '-i', 'hosts', '--prometheus', 'missing/hlb.prom'])).toMatchObject({
      code: 5,
      stderr: expect.stringContaining('Cannot write "missing/hlb.prom"'),
    });
  });

  it('has a row with the reason for a host that cannot be asked', async () => {
    const more = ['w2 ansible_connection=ssh ansible_host=127.0.0.1 ansible_port=1'];
    const { hlb } = await setupHlb({
      hosts: lines(
        '[control_plane]',
        'cp1 ansible_connection=ssh ansible_host=127.0.0.1 ansible_port=1',
        '[workers]',
        ...more,
      ),
    });
    const { code, stdout } = await hlb(['status', '-i', 'hosts']);
    expect(stdout).toMatch(/^w2 +worker +- +Unknown +cannot be asked: .*127\.0\.0\.1/m);
    expect(stdout).toContain('node cp1 cannot be asked and counts as having no live backend; 1 needed');
    expect(code).toBe(4);
  });

  it('lists what hlb plan lists as broken, and skips the hosts that it skips', async () => {
    const [api, lists] = [await apiServer(), await balancer('cp1=1')];
    const off = 'w2 ansible_connection=ssh ansible_host=127.0.0.1 ansible_port=1';
    const { hlb } = await setupHlb({ hosts: inventory(lists.port, off).replace('api_port=1', `api_port=${api.port}`) });
    const broken = await hlb(['status', '-i', 'hosts']);
    expect(broken.stdout).toMatch(/^Broken, repair this first:\n {2}w2: it cannot be reached/m);
    expect(broken.code).toBe(4);
    const skipped = await hlb(['status', '-i', 'hosts', '--json', '--allow', 'host/unreachable=w2']);
    expect(JSON.parse(skipped.stdout)).toMatchObject({ verdict: 'ok', broken: [], unreachable: [{ host: 'w2' }] });
    expect(skipped.code).toBe(0);
  });

  it('prints one table after the other where nobody watches a terminal, until it is interrupted', async () => {
    const { start } = await setupHlb({ hosts: inventory((await balancer('cp1=1')).port) });
    const { child, ended } = start(['status', '-i', 'hosts', '--watch', '--interval', '1', '--json']);
    let seen = '';
    await new Promise<void>((resolve) => {
      child.stdout?.on('data', (bytes: Buffer) => {
        seen += bytes.toString();
        if (seen.split('\n').length > 2) resolve();
      });
    });
    child.kill('SIGINT');
    const { code, stdout } = await ended;
    expect(code).toBe(130);
    for (const line of stdout.trim().split('\n')) expect(JSON.parse(line)).toHaveProperty('margin');
  });

  // util-linux has it; elsewhere there is no way to give a test a terminal.
  it(
    'draws over a terminal, and gives it back as it was at Ctrl-C',
    needs('the program "script"', hasScript),
    async () => {
      const { onTerminal } = await setupHlb({ hosts: inventory((await balancer('cp1=1')).port) });
      const { child, said, ended } = onTerminal(['status', '-i', 'hosts', '--watch', '--interval', '1']);
      await said('margin');
      child.stdin?.write('\u0003');
      const { stdout } = await ended;
      const enter = stdout.indexOf('\u001b[?1049h');
      const leave = stdout.lastIndexOf('\u001b[?7h\u001b[?25h\u001b[?1049l');
      expect(enter).toBeGreaterThan(-1);
      expect(leave).toBeGreaterThan(enter);
      expect(stdout.slice(leave)).toContain('margin');
    },
  );

  it('refuses an inventory that describes no cluster, before it asks anybody', async () => {
    const { hlb } = await setupHlb({
      none: lines('[web]', 'w1'),
      wrong: lines('[control_plane]', 'cp1', '[all:vars]', 'lb_placement=daemonset'),
    });
    const none = await hlb(['status', '-i', 'none']);
    expect(none).toMatchObject({ code: 5, stdout: '' });
    expect(none.stderr).toContain('cluster/missing-hosts: The inventory has no host in the group "control_plane"');
    const wrong = await hlb(['status', '-i', 'wrong']);
    expect(wrong.code).toBe(5);
    expect(wrong.stderr).toMatch(
      /^wrong:4:\d+ error cluster\/bad-value: Expected one of .* in "lb_placement", found "daemonset"$/m,
    );
    expect((await hlb(['status'])).stderr).toContain('cli/no-inventory');
  });
});
