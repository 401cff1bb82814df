import { z } from 'zod';
import type { JsonObject } from '../../core/value.ts';
import { command, pkg } from '../../host/ask.ts';
import type { ChangeOutcome, Run } from '../../host/change.ts';
import type { CommandQuery, Observation, PackageFact } from '../../host/observation.ts';
import { run } from '../contract/change.ts';
import type { Context, Disrupts, Plan, Seen } from '../contract/define.ts';
import { outcomeFields, outputReturns } from '../contract/output.ts';
import { plan, planOr, refuse } from '../contract/plan.ts';
import { type Listing, listQueries, listResult } from './dnf-list.ts';
import { packagesDisrupt, packagesIn } from './package-disrupts.ts';

/** The request of `dnf` or `package`. */
export interface DnfSpec {
  readonly name: readonly string[];
  readonly state: 'present' | 'latest' | 'absent';
  /** Options such as `--enablerepo=x`. */
  readonly options: readonly string[];
  readonly autoremove: boolean;
  /** Upgrades the named packages that are installed, and installs none. */
  readonly updateOnly?: boolean;
  readonly lockTimeout: number;
  readonly updateCache: boolean;
  /** If it is given, the task only asks. */
  readonly list: string | undefined;
}

function listingOf({ list, options, updateCache }: DnfSpec): Listing | undefined {
  return list === undefined ? undefined : { what: list, options: updateCache ? [...options, '--refresh'] : options };
}

/** Groups, files, patterns and URLs, which only dnf can resolve. */
const isSpecial = (name: string): boolean => /^@|\/|\.rpm$|[*?[<>=]/.test(name);

const isUpgrade = (spec: DnfSpec): boolean => spec.name.length === 1 && spec.name[0] === '*' && spec.state === 'latest';

/** The lines that dnf and its plugin for subscriptions print even with -q, when there is nothing to do. */
const remark = 'Last metadata|Warning|Updating|Unable to|This system|Subscription|Red Hat|You can|Modular|Repository';

const trialQuery = (spec: DnfSpec, words: readonly string[]): CommandQuery =>
  command(['dnf', '-q', '--assumeno', ...spec.options, ...words], {
    timeoutMs: 300_000,
    answers: [
      { code: 0, lines: `^(Package|No match|Nothing|Dependencies|Complete|Group|Module|${remark})` },
      { code: 1, says: 'aborted|Nothing to do|No packages marked for (removal|upgrade)' },
    ],
  });
const updatesQuery = (spec: DnfSpec): CommandQuery =>
  command(['dnf', '-q', ...spec.options, 'check-update'], {
    timeoutMs: 300_000,
    answers: [{ code: 0, lines: `^(${remark})` }, { code: 100 }],
  });
const packageQuery = (spec: DnfSpec, name: string): ReturnType<typeof pkg> =>
  pkg(name, 'dnf', { candidate: spec.state === 'latest' });

const verb = (spec: DnfSpec): string =>
  spec.state === 'absent' ? 'remove' : spec.updateOnly === true ? 'upgrade' : 'install';
const autoremoveWords = ['autoremove'] as const;

export function dnfQueries(spec: DnfSpec): readonly Observation[] {
  const listing = listingOf(spec);
  if (listing !== undefined) return listQueries(listing);
  if (isUpgrade(spec)) return [updatesQuery(spec)];
  return [
    ...spec.name.map((name) => (isSpecial(name) ? trialQuery(spec, [verb(spec), name]) : packageQuery(spec, name))),
    ...(spec.autoremove && spec.name.length === 0 ? [trialQuery(spec, autoremoveWords)] : []),
  ];
}

/** Reports whether dnf would change something. With --assumeno it exits with 1 in that case. */
function wouldAct(spec: DnfSpec, words: readonly string[], seen: Seen): boolean {
  const { code, stdout, stderr } = seen(trialQuery(spec, words));
  return code !== 0 && !/Nothing to do|No packages marked for (removal|upgrade)/i.test(`${stdout}\n${stderr}`);
}

function dnf(spec: DnfSpec, words: readonly string[]): Run {
  const argv = ['dnf', '-y', '-q', `--setopt=lock_timeout=${spec.lockTimeout}`, ...spec.options, ...words];
  return run(argv, { detach: true, summary: `dnf ${words.join(' ')}` });
}

/** Plans the installation, upgrade or removal of packages. */
export function planDnf(spec: DnfSpec, seen: Seen, context: Context): Plan {
  if (spec.list !== undefined) return plan([], { why: 'the task only lists' });
  const refresh = run(['dnf', '-q', 'makecache', '--refresh'], { detach: true, quiet: true });
  const first = spec.updateCache && !context.check ? [refresh] : [];
  if (isUpgrade(spec)) {
    const { code, stderr } = seen(updatesQuery(spec));
    if (code !== 0 && code !== 100) return refuse(`dnf check-update failed: ${stderr.trim()}`);
    return code === 0 ? planOr(first, 'every package is the newest') : plan([...first, dnf(spec, ['upgrade'])]);
  }
  const concerned: string[] = [];
  for (const name of spec.name) {
    if (isSpecial(name)) {
      if (wouldAct(spec, [verb(spec), name], seen)) concerned.push(name);
      continue;
    }
    const fact = seen(packageQuery(spec, name));
    if (spec.updateOnly === true && !fact.installed) continue;
    if (spec.state === 'absent' ? fact.installed : isMissing(spec, fact)) concerned.push(name);
    if (spec.state === 'absent' || fact.installed || fact.candidate !== undefined) continue;
    const reason = `No package ${name} available.`;
    return context.check ? plan([], { unknown: `${reason} A task before this one may change that` }) : refuse(reason);
  }
  if (concerned.length === 0) {
    const orphans = spec.autoremove && spec.name.length === 0 && wouldAct(spec, autoremoveWords, seen);
    return orphans ? plan([...first, dnf(spec, autoremoveWords)]) : planOr(first, 'the packages are as asked');
  }
  return plan([...first, dnf(spec, [verb(spec), ...concerned])]);
}

function isMissing(spec: DnfSpec, fact: PackageFact): boolean {
  if (!fact.installed) return true;
  return spec.state === 'latest' && fact.candidate !== undefined && fact.candidate !== fact.version;
}

export const dnfReturns = {
  ...outputReturns,
  results: z
    .array(z.union([z.string(), z.record(z.string(), z.string())]))
    .optional()
    .meta({
      description:
        'Actions, such as "Installed: nginx", without versions. With `list`: name, epoch, version, release, arch, repo, envra and yumstate of each package, or repoid and state of each repository',
    }),
};

export function dnfResult(spec: DnfSpec, seen: Seen, planned: Plan, outcome: ChangeOutcome | undefined): JsonObject {
  const listing = listingOf(spec);
  if (listing !== undefined) return listResult(listing, seen);
  const word = spec.state === 'absent' ? 'Removed' : 'Installed';
  const isDone = outcome?.status === 'done';
  return { ...outcomeFields(outcome), results: isDone ? packagesIn(planned).map((name) => `${word}: ${name}`) : [] };
}

/**
 * Returns what the plan disrupts. In check mode the index is not updated, so there may be newer packages
 * than known.
 */
export function dnfDisrupts(spec: DnfSpec, planned: Plan, seen: Seen): readonly Disrupts[] {
  const isOld = spec.updateCache && spec.state === 'latest';
  return [...editDisrupts(spec, planned, seen), ...(isOld ? dnfMayDisrupt(spec) : [])];
}

/** Returns what upgrades and removals disrupt. Installing a new package disrupts nothing. */
function editDisrupts(spec: DnfSpec, planned: Plan, seen: Seen): readonly Disrupts[] {
  if (planned.kind !== 'plan' || planned.changes.length === 0) return ['nothing'];
  // One package per line: name.architecture, version, repository.
  if (isUpgrade(spec)) return packagesDisrupt(seen(updatesQuery(spec)).stdout.split('\n'));
  if (spec.name.length === 0) return dnfMayDisrupt(spec);
  return packagesDisrupt(
    packagesIn(planned).filter((name) => seen.maybe(packageQuery(spec, name))?.installed !== false),
  );
}

/** Returns the most that the task can disrupt, from its parameters. */
export function dnfMayDisrupt(spec: DnfSpec): readonly Disrupts[] {
  return isUpgrade(spec) || spec.autoremove ? ['node', 'balancer'] : packagesDisrupt(spec.name);
}
