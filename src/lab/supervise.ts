import { spawn, spawnSync } from 'node:child_process';
import { closeSync, existsSync, mkdirSync, openSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { machineCgroups, makeHostCgroups } from './cgroups.ts';
import type { LabFiles } from './places.ts';
import { type ProcessId, startedAt } from './processes.ts';

/**
 * The script that keeps one host running. It is started as a detached process, so that it outlives the command that
 * started the lab.
 *
 * systemd-nspawn exits with 133 when the host reboots, and the script then starts it again. A unit inside the host
 * configures the network.
 *
 * The script and the host have separate cgroups below the host's cgroup, because version 2 allows no processes in a
 * cgroup whose children have controllers. The inner cgroup is created again for each boot, because the kubelet would
 * treat leftover cgroups as running pods.
 */
const superviseScript = `#!/bin/sh
# hlb lab: keeps one host running. Arguments: PID_FILE CGROUP... -- COMMAND...
pid_file=$1; shift
HLB_CGROUPS=
while [ "$1" != -- ]; do
  mkdir -p "$1/keeper" && echo $$ > "$1/keeper/cgroup.procs" || exit 1
  HLB_CGROUPS="$HLB_CGROUPS $1"; shift
done
shift
export HLB_CGROUPS
while :; do
  for group in $HLB_CGROUPS; do
    find "$group/machine" -depth -type d -exec rmdir {} + 2>/dev/null
    mkdir -p "$group/machine"
  done
  sh -c 'for group in $HLB_CGROUPS; do echo $$ > "$group/machine/cgroup.procs" || exit 1; done; exec "$@"' sh "$@" &
  echo $! > "$pid_file"
  wait $!
  code=$?
  [ $code -eq 133 ] || exit $code
done
`;

/**
 * Runs the command of a host as a detached process, in the host's cgroup and with its console as output.
 *
 * @param link the interface that the command creates on the machine
 */
export function supervise(files: LabFiles, host: string, link: string, command: readonly string[]): ProcessId {
  const place = files.host(host);
  const script = join(files.home, 'supervise.sh');
  // Another host's shell may be reading the script, so it is written once and never modified in place.
  if (!existsSync(script)) {
    writeFileSync(`${script}.new`, superviseScript, { mode: 0o755 });
    renameSync(`${script}.new`, script);
  }
  mkdirSync(place.home, { recursive: true });
  rmSync(place.pid, { force: true });
  // The interface of a removed host with the same name may still exist.
  spawnSync('ip', ['link', 'delete', link], { stdio: 'ignore' });
  const log = openSync(place.console, 'a');
  const cgroups = makeHostCgroups(machineCgroups(), files.lab, host);
  const child = spawn('/bin/sh', [script, place.pid, ...cgroups, '--', ...command], {
    detached: true,
    stdio: ['ignore', log, log],
    env: { PATH: `${process.env['PATH'] ?? '/usr/bin:/bin'}:/usr/sbin:/sbin`, SYSTEMD_NSPAWN_API_VFS_WRITABLE: 'yes' },
  });
  closeSync(log);
  child.unref();
  return { pid: child.pid ?? 0, started: startedAt(child.pid ?? 0) ?? 0 };
}
