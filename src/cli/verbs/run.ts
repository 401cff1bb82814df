import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Command } from 'commander';
import { z } from 'zod';
import type { Judged } from '../../cluster/rules/judge.ts';
import { clusterGroups } from '../../cluster/model/settings/topology.ts';
import { minorOf } from '../../cluster/model/versions.ts';
import { type Diagnostic, hasErrors } from '../../core/diagnostic.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { someOf } from '../../core/some-of.ts';
import { didYouMean } from '../../core/suggest.ts';
import { limitHosts } from '../../project/inventory/patterns.ts';
import { hostsOf } from '../../project/inventory/relations.ts';
import type { System } from '../../system/system.ts';
import { refuse } from '../diagnostics.ts';
import type { DueWork } from '../../cluster/rules/work.ts';
import { findDue } from '../due/find.ts';
import { type Input, loadInput } from '../input/load.ts';
import { commandTextOf, sharedOptions } from '../play/command-text.ts';
import type { PlayOptions } from '../play/options.ts';
import { play } from '../play/play.ts';
import { noInventory, problem } from '../problem.ts';
import { offerEdit, withoutHosts, withVersion } from './inventory-edits.ts';
import { offerSettings } from './setting-edits.ts';
import type { Verb } from './table.ts';

const ways = ['reversible', 'undo', 'finish'] as const;
type Way = (typeof ways)[number];

type VerbOptions = Omit<PlayOptions, 'fuse'> & { readonly dryRun?: true; readonly dead?: true } & Partial<
    Record<Way, true>
  >;

/** Runs a verb as `hlb play` would run its playbook. `flags` has the option of each input, by the name of the input. */
export async function runVerb(
  verb: Verb,
  command: Command,
  flags: ReadonlyMap<string, string>,
  system: System,
): Promise<number> {
  const { dryRun, dead, ...given } = command.opts<VerbOptions>();
  const [first] = command.args;
  const hosts = verb.argument?.includes('hosts') ? command.args.flatMap((word) => word.split(',')) : [];
  let version = verb.argument === '[version]' ? first?.replace(/^v?/, 'v') : undefined;
  const file = verb.argument === '[file]' ? first : undefined;
  const reject = (diagnostic: Diagnostic): number => refuse([diagnostic], system, given);
  // An unset variable of a script must not stand for all hosts, or for the newest backup.
  if ([...command.args, ...hosts].some((word) => word.trim() === ''))
    return reject(
      problem('cli/unknown-name', `Expected ${verb.argument} after "hlb ${verb.name}", found an empty argument`),
    );

  const [way, otherWay] = ways.filter((one) => given[one]);
  if (otherWay !== undefined)
    return reject(problem('cli/unknown-name', `Expected either --${way} or --${otherWay}, found both`));
  const endsUpgrade = way === 'undo' || way === 'finish';
  // The operator's own checks are left out, because a mistake in them must not block a restore or an undo.
  const withoutOwnChecks = { ...given, extraVars: [...(given.extraVars ?? []), JSON.stringify({ plan_checks: '' })] };
  const found = verb.name === 'restore' || endsUpgrade ? await findDue('due.yml', withoutOwnChecks, system) : undefined;
  if (typeof found === 'number' && (file === undefined || found !== exitCodes.failed)) return found;
  if (endsUpgrade && typeof found === 'object') {
    const target = found.survey && targetOf(way, found.survey);
    if (target === undefined) {
      reject(
        problem(
          'cli/no-plan',
          'Expected an open reversible upgrade, found none',
          '"hlb plan" shows what is broken or pending',
        ),
      );
      return exitCodes.refused;
    }
    version ??= target;
  }
  const values = Object.fromEntries(
    [...flags].map(([name, key]): [string, unknown] => [name, command.getOptionValue(key)]),
  );
  const inputs = {
    ...values,
    ...verb.sets,
    ...(verb.name === 'reboot' && hosts.length > 0 && { reboot_all: true }),
    kubernetes_version: version,
    addon: verb.argument === '<addon>' ? first : undefined,
    snapshot: fromHere(file),
    identity: fromHere(z.string().optional().parse(values['identity'])),
  };
  const options: PlayOptions = {
    ...given,
    fuse: true,
    extraVars: [...(given.extraVars ?? []), JSON.stringify(inputs)],
    ...(dryRun && { check: true }),
    ...(hosts.length > 0 && { limit: hosts.join(',') }),
    ...(dead && { allow: [...(given.allow ?? []), `host/lost=${hosts.join(',')}`] }),
  };

  const editsInventory = verb.name === 'remove' || version !== undefined;
  const input = editsInventory ? await loadInput([], given, system) : undefined;
  const ofWorkers =
    verb.name === 'restart' && hosts.length > 0 ? onlyWorkers(hosts, await loadInput([], given, system)) : undefined;
  if (ofWorkers !== undefined) return reject(ofWorkers);
  let [playbook] = verb.playbooks;
  // "play" reports the errors of an inventory, and redacts them.
  if (verb.name === 'remove' && input !== undefined && !hasErrors(input.diagnostics)) {
    const chosen = removalOf(hosts, input);
    if (typeof chosen !== 'string') return reject(chosen);
    playbook = chosen;
  }
  if (way === 'reversible' || way === 'undo') playbook = 'reversible-upgrade.yml';
  const restoration =
    verb.name === 'restore' && typeof found === 'object'
      ? restorationOf(found.work, file, given, found.survey?.joined.length !== 0)
      : playbook;
  if (restoration === undefined) {
    const help =
      '"hlb plan" shows whether something is broken, and a repair that may lose less. To restore a backup anyway, name it: hlb restore FILE';
    reject(problem('cli/no-plan', 'The cluster may have newer data than any backup', help));
    return exitCodes.refused;
  }
  playbook = restoration;

  return play([playbook], options, system, {
    given: sharedOptions(command),
    // The other verbs find out by themselves which hosts are done.
    command: (hides) => (change) =>
      commandTextOf(command, hides, verb.name === 'restart' ? change.remaining : undefined)({}),
    ...(typeof found === 'object' && { passwords: found.passwords }),
    afterwards: async (ran) => {
      const extraVars = new Map([...ran.extraVars].filter(([name]) => name !== 'kubernetes_version'));
      await offerSettings({ ...ran, extraVars }, options, system);
      if (way === 'reversible') return 'hlb upgrade --finish, or hlb upgrade --undo';
      if (input !== undefined) {
        const edit =
          version === undefined ? withoutHosts(input.inventory, hosts) : withVersion(input.inventory, version);
        await offerEdit(edit, input, options, system);
      }
      return verb.next && [verb.next, ...hosts].join(' ');
    },
  });
}

/** Playbooks look for a relative path beside the inventory, and a shell completes it from the working directory. */
const fromHere = (path: string | undefined): string | undefined =>
  path !== undefined && existsSync(path) ? resolve(path) : path;

function onlyWorkers(patterns: readonly string[], { inventory }: Input): Diagnostic | undefined {
  const { hosts } = limitHosts(patterns.join(','), inventory);
  const controlPlanes = hostsOf(inventory, clusterGroups.controlPlane);
  if (hosts.length === 0 || hosts.some((name) => controlPlanes.includes(name))) return undefined;
  return problem(
    'cli/unknown-name',
    `Expected a control plane after "hlb restart", found only ${someOf(hosts)}`,
    'A worker has no components to restart. "hlb reboot" restarts whole nodes',
  );
}

function removalOf(hosts: readonly string[], { inventory, hasInventory }: Input): string | Diagnostic {
  if (!hasInventory) return noInventory();
  const controlPlanes = hostsOf(inventory, clusterGroups.controlPlane);
  const nodes = [...controlPlanes, ...hostsOf(inventory, clusterGroups.workers)];
  const unknown = hosts.find((name) => !nodes.includes(name));
  if (unknown !== undefined)
    return problem(
      'cli/unknown-name',
      `Expected the name of a control plane or a worker, found "${unknown}"`,
      didYouMean(unknown, nodes),
    );
  if (hosts.every((name) => controlPlanes.includes(name))) return 'remove-control-plane.yml';
  if (!hosts.some((name) => controlPlanes.includes(name))) return 'remove-worker.yml';
  return problem('cli/host-list', 'Expected either workers or control planes, found both', 'Remove the workers first');
}

/**
 * A broken cluster may still have newer data than any backup, so hlb drops that only if the survey finds none, or if the
 * operator names a file. A healthy one needs a name with --yes: the command may repeat a recovery that has succeeded.
 */
export function restorationOf(
  work: readonly Pick<DueWork, 'kind' | 'playbook' | 'failed'>[],
  file: string | undefined,
  { yes }: Pick<PlayOptions, 'yes'> = {},
  hasControlPlane = true,
): string | undefined {
  const remedies = work.filter(({ kind }) => kind === 'broken').map(({ playbook, failed }) => playbook ?? failed);
  if ((remedies.length === 0 && !hasControlPlane) || remedies.includes('restore-cluster.yml'))
    return 'restore-cluster.yml';
  if (file !== undefined || remedies.includes('etcd-restore.yml') || (remedies.length === 0 && !yes))
    return 'etcd-restore.yml';
  return remedies.find((one) => one === 'recover-quorum.yml');
}

/** Returns the version that an undo or a finish leads to, also after an interrupted one. */
export function targetOf(way: 'undo' | 'finish', { reversible, api, hosts, joined }: Judged): string | undefined {
  if (reversible !== undefined) return way === 'undo' ? reversible.from : reversible.to;
  if (!api.version.answered) return undefined;
  const stored = api.version.value;
  const all = joined.flatMap((name) => {
    const versions = hosts[name]?.state?.versions;
    return versions?.answered ? versions.value : [];
  });
  const running = all.flatMap(({ pods }) => Object.values(pods ?? {}));
  if (way === 'finish') return running.find((one) => minorOf(one) > minorOf(stored)) ?? stored;
  const hasLeftovers =
    all.some(({ kubeadm }) => minorOf(kubeadm) > minorOf(stored)) || joined.some((name) => hosts[name]?.out_of_service);
  return hasLeftovers && running.every((one) => one === stored) && all.every((one) => !one.emulated)
    ? stored
    : undefined;
}
