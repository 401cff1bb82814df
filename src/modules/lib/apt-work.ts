import { command, pkg } from '../../host/ask.ts';
import type { Change } from '../../host/change.ts';
import type { CommandQuery, Observation, PackageFact } from '../../host/observation.ts';
import { run } from '../contract/change.ts';
import type { Context, Disrupts, Plan, Seen } from '../contract/define.ts';
import { plan, planOr, refuse } from '../contract/plan.ts';
import { type AptPackage, aptGet, parsePackage, simulation, wouldChange } from './apt.ts';
import { debQueries, planDeb } from './apt-deb.ts';
import type { AptParams } from './apt-params.ts';
import { isGlob, matchesGlob } from '../../language/python/glob.ts';
import { packagesDisrupt, packagesIn } from './package-disrupts.ts';

const upgradeWords = {
  dist: ['dist-upgrade'],
  full: ['dist-upgrade'],
  safe: ['upgrade', '--with-new-pkgs'],
  yes: ['upgrade', '--with-new-pkgs'],
  no: [],
} as const;

/** `name: "*"` with `state: latest` means an upgrade. */
function upgradeOf(p: AptParams): readonly string[] {
  if (p.package.length === 1 && p.package[0] === '*' && p.state === 'latest') return upgradeWords.yes;
  return upgradeWords[p.upgrade];
}

/** Returns the words of the apt-get run whose effect can only be determined by a simulation. */
function simulated(p: AptParams): readonly string[] | undefined {
  const upgrade = upgradeOf(p);
  if (upgrade.length > 0) return upgrade;
  if (p.state === 'build-dep' && p.package.length > 0) return ['build-dep', ...p.package];
  if (p.state === 'fixed') return ['-f', 'install'];
  if (p.package.length > 0 || p.deb !== undefined) return undefined;
  if (p.autoremove) return p.purge ? ['--purge', 'autoremove'] : ['autoremove'];
  return p.autoclean && !p.clean ? ['autoclean'] : undefined;
}

/** apt-get exits with 100 and a reason if it cannot do what is requested. */
const simulationQuery = (words: readonly string[], p: AptParams): CommandQuery =>
  command(simulation(words, p), { answers: [{ code: 0, says: '^Reading package lists' }, { code: 100 }] });

/** Lists the package names that match a pattern: installed ones for a removal, otherwise all known ones. */
const namesQuery = (pattern: string, p: AptParams): CommandQuery =>
  p.state === 'absent'
    ? command(['dpkg-query', '-W', '-f', '${db:Status-Status} ${Package}\\n', pattern], {
        answers: [{ code: 0, lines: String.raw`^[a-z-]+ \S+$` }, unknownPackage],
      })
    : command(['apt-cache', 'pkgnames', /^[^*?[]*/.exec(pattern)?.[0] ?? ''], {
        answers: [{ code: 0, lines: '^[A-Za-z0-9.+:~_-]+$' }],
      });

/** https://manpages.debian.org/stable/dpkg/dpkg-query.1.en.html#EXIT_STATUS */
const unknownPackage = { code: 1, lines: '(?!)', says: 'no packages found matching' };

/** Asks for the configuration files of a removed package. */
const leftoverQuery = (name: string): CommandQuery =>
  command(['dpkg-query', '-W', '-f', '${db:Status-Status}', name], {
    answers: [{ code: 0, lines: '^[a-z-]+$', least: 1 }, unknownPackage],
  });

const packageQuery = (one: AptPackage, p: AptParams): ReturnType<typeof pkg> =>
  pkg(one.name, 'apt', { candidate: p.state === 'latest' });

/** Returns the requested packages, with patterns replaced by the matching names. */
function packagesOf(p: AptParams, seen: Seen): readonly AptPackage[] {
  return p.package.map(parsePackage).flatMap((one) => {
    if (!isGlob(one.name)) return [one];
    const lines = (seen.maybe(namesQuery(one.name, p))?.stdout ?? '').split('\n');
    const names = lines.map((line) => (p.state === 'absent' ? /^installed (.+)$/.exec(line)?.[1] : line) ?? '');
    return names
      .filter((name) => name !== '' && matchesGlob(one.name, name))
      .map((name) => ({ ...one, name, spec: one.spec.replace(one.name, name) }));
  });
}

/** Reports whether a package is neither installed nor available. It may be virtual, which only apt-get can resolve. */
function isUnheard(fact: PackageFact | undefined): boolean {
  return fact !== undefined && !fact.installed && fact.candidate === undefined;
}

/** Reports whether only apt-get can determine the version that it would install. */
function needsTrial(one: AptPackage, p: AptParams, fact: PackageFact | undefined): boolean {
  const chooses = one.release !== undefined || p.default_release !== undefined;
  return isUnheard(fact) || (p.state === 'latest' && one.version === undefined && chooses);
}

export function aptQueries(p: AptParams, seen: Seen): readonly Observation[] {
  const words = simulated(p);
  const ofDeb = p.deb === undefined ? [] : debQueries(p.deb, seen);
  if (words !== undefined) return [simulationQuery(words, p), ...ofDeb];
  const packages = packagesOf(p, seen);
  return [
    ...p.package.map(parsePackage).flatMap(({ name }) => (isGlob(name) ? [namesQuery(name, p)] : [])),
    ...packages.map((one) => packageQuery(one, p)),
    ...(p.state === 'absent' && p.purge ? packages.map((one) => leftoverQuery(one.name)) : []),
    ...(p.state === 'absent'
      ? []
      : packages
          .filter((one) => needsTrial(one, p, seen.maybe(packageQuery(one, p))))
          .map((one) => simulationQuery(['install', one.spec], p))),
    ...ofDeb,
  ];
}

/** Plans the changes, based on a sufficiently recent index. */
export function aptEdit(p: AptParams, seen: Seen, context: Context): Plan {
  const cleaning: Change[] = p.clean
    ? [aptGet(['clean'], p)]
    : p.autoclean
      ? [{ ...aptGet(['autoclean'], p), quiet: true }]
      : [];
  const words = simulated(p);
  if (words !== undefined) return planSimulated(words, p, seen, cleaning);
  if (p.deb !== undefined) return planDeb(p.deb, p, seen, context);
  return p.state === 'absent' ? planRemoval(p, seen, cleaning) : planInstallation(p, seen, context, cleaning);
}

function planSimulated(words: readonly string[], p: AptParams, seen: Seen, cleaning: readonly Change[]): Plan {
  const fact = seen(simulationQuery(words, p));
  if (fact.code !== 0) return refuse(`apt-get ${words.join(' ')} cannot work: ${fact.stderr.trim()}`);
  if (!wouldChange(fact.stdout)) return planOr(cleaning, 'apt-get has nothing to do');
  return plan([
    aptGet(p.autoremove && words[0] !== 'autoremove' ? ['--auto-remove', ...words] : words, p),
    ...cleaning,
  ]);
}

function planRemoval(p: AptParams, seen: Seen, cleaning: readonly Change[]): Plan {
  const gone = packagesOf(p, seen).filter((one) => {
    const leftover = p.purge && seen(leftoverQuery(one.name)).stdout === 'config-files';
    return seen(packageQuery(one, p)).installed || leftover;
  });
  if (gone.length === 0) return planOr(cleaning, 'none of the packages is installed');
  const options = [...(p.purge ? ['--purge'] : []), ...(p.autoremove ? ['--auto-remove'] : [])];
  return plan([aptGet(['remove', ...options, ...gone.map((one) => one.name)], p), ...cleaning]);
}

function planInstallation(p: AptParams, seen: Seen, context: Context, cleaning: readonly Change[]): Plan {
  const missing: AptPackage[] = [];
  for (const one of packagesOf(p, seen)) {
    const fact = seen(packageQuery(one, p));
    if (p.only_upgrade && !fact.installed) continue;
    const needed = needsTrial(one, p, fact) ? tryInstallation(one, p, seen, context) : isNeeded(one, fact, p);
    if (typeof needed !== 'boolean') return needed;
    if (needed) missing.push(one);
  }
  const rest = [...markManual(p, seen), ...cleaning];
  if (missing.length === 0) return planOr(rest, 'the packages are as asked');
  const options = [...(p.only_upgrade ? ['--only-upgrade'] : []), ...(p.autoremove ? ['--auto-remove'] : [])];
  return plan([aptGet(['install', ...options, ...missing.map((one) => one.spec)], p), ...rest]);
}

/** Keeps the packages that a playbook names from `apt-get autoremove`. As in Ansible, this does not count as a change. */
function markManual(p: AptParams, seen: Seen): readonly Change[] {
  const names = packagesOf(p, seen).flatMap((one) => (seen(packageQuery(one, p)).automatic === true ? [one.name] : []));
  if (names.length === 0) return [];
  return [
    run(['apt-mark', 'manual', ...names], {
      quiet: true,
      lockSeconds: p.lock_timeout,
      touches: ['file:/var/lib/apt/extended_states'],
    }),
  ];
}

/** Returns whether apt-get would install a package, or the plan of the task if it cannot. */
function tryInstallation(one: AptPackage, p: AptParams, seen: Seen, context: Context): boolean | Plan {
  const trial = seen(simulationQuery(['install', one.spec], p));
  if (trial.code === 0) return wouldChange(trial.stdout);
  const reason = `No package matching '${one.spec}' is available`;
  if (context.check) return plan([], { unknown: `${reason} now; a task before this one may change that` });
  return refuse(reason, { help: 'Fetch the index with update_cache: true, or add the repository that has it' });
}

/** Returns whether a package must be installed or upgraded, or a refusal if it is on hold. */
function isNeeded(one: AptPackage, fact: PackageFact, p: AptParams): boolean | Plan {
  if (isRight(one, fact, p)) return false;
  if (!fact.installed || !fact.held || p.allow_change_held_packages || p.force) return true;
  return refuse(`"${one.name}" is on hold at ${fact.version ?? 'its version'}`, {
    help: 'Say allow_change_held_packages: true to change it anyway',
  });
}

function isRight(one: AptPackage, fact: PackageFact, p: AptParams): boolean {
  if (!fact.installed) return false;
  if (one.version !== undefined) return matchesGlob(one.version, fact.version ?? '');
  return p.state !== 'latest' || fact.candidate === undefined || fact.candidate === fact.version;
}

/** Returns what upgrades and removals disrupt. Installing a new package disrupts nothing. */
export function editDisrupts(p: AptParams, planned: Plan, seen: Seen): readonly Disrupts[] {
  if (planned.kind !== 'plan' || planned.changes.length === 0) return ['nothing'];
  const words = simulated(p);
  if (words !== undefined) {
    const { stdout } = seen(simulationQuery(words, p));
    // For a new package, apt-get prints no old version in brackets.
    const changed = [...stdout.matchAll(/^(?:Inst (\S+) \[|Remv (\S+)|Purg (\S+))/gm)];
    return packagesDisrupt(changed.map(([, upgraded, removed, purged]) => upgraded ?? removed ?? purged ?? ''));
  }
  const names = packagesIn(planned).map((spec) => (p.deb === undefined ? parsePackage(spec).name : spec));
  return packagesDisrupt(
    names.filter((name) => seen.maybe(pkg(name, 'apt', { candidate: p.state === 'latest' }))?.installed !== false),
  );
}

/** Returns the most that the task can disrupt, from its parameters. */
export function aptMayDisrupt(p: AptParams): readonly Disrupts[] {
  if (upgradeOf(p).length > 0 || p.autoremove || p.state === 'fixed') return ['node', 'balancer'];
  return packagesDisrupt(p.deb === undefined ? p.package.map((spec) => parsePackage(spec).name) : [p.deb]);
}
