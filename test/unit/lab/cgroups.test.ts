import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { labProcesses, parseCgroups } from '../../../src/lab/cgroups.ts';

describe('the cgroups of a machine', () => {
  it('are several hierarchies on version 1, the unified one among them', () => {
    const mountinfo = `24 20 0:5 / /proc rw - proc proc rw
31 30 0:27 / /sys/fs/cgroup/cpuset rw,relatime shared:9 - cgroup cgroup rw,cpuset
32 30 0:28 / /sys/fs/cgroup/systemd rw - cgroup cgroup rw,name=systemd
33 30 0:29 / /sys/fs/cgroup/unified rw - cgroup2 cgroup2 rw
`;
    expect(parseCgroups(mountinfo)).toEqual({
      version: 1,
      mounts: ['/sys/fs/cgroup/cpuset', '/sys/fs/cgroup/systemd', '/sys/fs/cgroup/unified'],
    });
  });

  it('are one on version 2', () => {
    expect(parseCgroups('31 30 0:27 / /sys/fs/cgroup rw - cgroup2 cgroup2 rw,nsdelegate\n')).toEqual({
      version: 2,
      mounts: ['/sys/fs/cgroup'],
    });
  });
});

describe('the processes of a lab', () => {
  it('are found while a host removes its own cgroups', async () => {
    const mount = mkdtempSync(join(tmpdir(), 'hlb-cgroups-'));
    const cwd = join(mount, 'hlb-lab', 'lab');
    mkdirSync(cwd, { recursive: true });
    writeFileSync(join(cwd, 'cgroup.procs'), '42\n');
    const churn = "console.log(); for (;;) { fs.mkdirSync('unit'); fs.rmdirSync('unit'); }";
    const host = spawn(process.execPath, ['-e', churn], { cwd });
    onTestFinished(async () => {
      host.kill();
      await once(host, 'close');
      rmSync(mount, { recursive: true });
    });
    await once(host.stdout, 'data');
    for (let round = 0; round < 5000; round += 1)
      expect(labProcesses({ version: 2, mounts: [mount] }, 'lab')).toEqual([42]);
  });
});
