import { file } from '../../host/ask.ts';
import type { ChangeOutcome, Run } from '../../host/change.ts';
import type { FileQuery } from '../../host/observation.ts';
import { quoteAll } from '../../host/quote.ts';
import { run, runShell } from '../contract/change.ts';
import type { Seen } from '../contract/define.ts';
import type { AptParams } from './apt-params.ts';

export const aptEnvironment = {
  DEBIAN_FRONTEND: 'noninteractive',
  DEBIAN_PRIORITY: 'critical',
  APT_LISTCHANGES_FRONTEND: 'none',
  // needrestart would restart services that no guard has counted, such as the balancer.
  NEEDRESTART_SUSPEND: '1',
} as const;

/** Returns the options that determine which packages apt-get selects. */
function choosing(o: AptParams): readonly string[] {
  return [
    ...(o.default_release === undefined ? [] : ['-t', o.default_release]),
    ...(o.install_recommends === undefined
      ? []
      : ['-o', `APT::Install-Recommends=${o.install_recommends ? 'yes' : 'no'}`]),
    ...(o.allow_downgrade || o.force ? ['--allow-downgrades'] : []),
    ...(o.allow_change_held_packages || o.force ? ['--allow-change-held-packages'] : []),
    ...(o.allow_unauthenticated || o.force ? ['--allow-unauthenticated'] : []),
  ];
}

/** Returns an apt-get run that changes packages. It runs detached from the connection, because it takes long. */
export function aptGet(words: readonly string[], o: AptParams): Run {
  const dpkg = o.dpkg_options
    .split(',')
    .filter((option) => option !== '')
    .flatMap((option) => ['-o', `Dpkg::Options::=--${option}`]);
  const argv = [
    'apt-get',
    '-y',
    ...dpkg,
    '-o',
    `DPkg::Lock::Timeout=${o.lock_timeout}`,
    ...(o.fail_on_autoremove ? ['--no-remove'] : []),
    ...choosing(o),
    ...words,
  ];
  return run(argv, {
    env: aptEnvironment,
    detach: true,
    lockSeconds: o.lock_timeout,
    summary: `apt-get ${words.join(' ')}`,
  });
}

/** Returns a command that simulates apt-get and changes nothing. */
export function simulation(words: readonly string[], o: AptParams): readonly string[] {
  return ['apt-get', '-s', '-q', ...choosing(o), ...words];
}

/** Reports whether a simulated run would change a package or delete a package file. */
export function wouldChange(stdout: string): boolean {
  return /^(Inst|Remv|Purg|Del) /m.test(stdout);
}

/**
 * Returns a run of `apt-get update`. It waits while other programs hold the lock and retries if a mirror fails. It prints
 * the times of the index before and after, for `updateTimes`. With `quiet`, it does not count as a change.
 */
export function updateCache(retries: number, maxDelay: number, lockTimeout: number, quiet: boolean): Run {
  const update = quoteAll(['apt-get', '-q', 'update', '-o', 'APT::Update::Error-Mode=any']);
  const script = `at() { ${[stamp, lists].map(({ path }) => `stat -c %Y ${path} 2>/dev/null`).join(' || ')} || echo 0; }
b=$(at) n=0
while :; do
  e=$(${update} 2>&1) && { echo "$b $(at)"; exit 0; }
  n=$((n + 1)); [ $n -lt ${Math.max(1, retries)} ] || break; d=$((1 << n)); [ $d -le ${maxDelay} ] || d=${maxDelay}; sleep $d
done
printf '%s\\n' "$e" >&2
exit 100`;
  return runShell(script, {
    env: aptEnvironment,
    detach: true,
    lockSeconds: lockTimeout,
    quiet,
    touches: ['packages', 'file:/var/lib/apt'],
    summary: 'apt-get update',
  });
}

/** Returns the times of the index before and after a run of `updateCache`; undefined if it failed. */
export function updateTimes(outcome: ChangeOutcome | undefined): { before: number; after: number } | undefined {
  if (outcome?.status !== 'done') return undefined;
  const [before = 0, after = 0] = outcome.stdout.trim().split(' ').map(Number);
  return { before, after };
}

const stamp: FileQuery = file('/var/lib/apt/periodic/update-success-stamp', { exact: true });
const lists: FileQuery = file('/var/lib/apt/lists', { exact: true });

/** The files whose times show when the index was fetched. */
export const cacheQueries: readonly FileQuery[] = [stamp, lists];

/** Returns when the index was fetched, in seconds since the epoch; 0 if never. */
export function cacheTime(seen: Seen): number {
  for (const query of cacheQueries) {
    const fact = seen.maybe(query);
    if (fact?.exists === true) return Math.floor(fact.mtime);
  }
  return 0;
}

/** A package in Ansible's notation: `name`, `name=1.2*`, `name:arch`, `name/release`. */
export interface AptPackage {
  readonly spec: string;
  readonly name: string;
  /** The version, which may be a shell pattern. */
  readonly version: string | undefined;
  readonly release: string | undefined;
}

export function parsePackage(spec: string): AptPackage {
  const [, name = spec, operator = '', rest = ''] = /^([^=/]+)([=/]?)(.*)$/.exec(spec.trim()) ?? [];
  return {
    spec: spec.trim(),
    name,
    version: operator === '=' ? rest : undefined,
    release: operator === '/' ? rest : undefined,
  };
}
