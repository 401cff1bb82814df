import { unreachable } from '../core/result.ts';
import type { Change, Run, WriteFile } from './change.ts';
import { type Facts, type Known, isAnswered } from './facts.ts';
import { globRoot, resourceOf } from './key.ts';
import type { FileFact, Observation } from './observation.ts';
import { baseOf, normalPath, parentOf } from './path.ts';
import {
  type PathEffect,
  directoriesOf,
  directoryEffect,
  makeLinkEffect,
  removeEffect,
  setAttributesEffect,
  touchEffect,
  unknownEffect,
  writeFileEffect,
} from './predict/file.ts';
import { placeBehind, relationTo } from './predict/place.ts';
import { writtenPaths } from './written-paths.ts';

/**
 * Predicts the facts after a change. Facts that cannot be predicted with certainty become unknown; with `likely`, what is
 * improbable counts as excluded: that a validation changes the host, or that an unknown path is a link to a place
 * elsewhere. Assumes that the change succeeds, because the changes after a failed one are not applied. Pure.
 */
export function predict(before: Facts, change: Change, likely = false): Facts {
  const facts = likely ? before : withoutAliases(before);
  switch (change.kind) {
    case 'write-file':
      if (!likely && hasSideEffects(change)) return nothingKnown(facts);
      return afterPath(throughLink(facts, change.path, change.follow, likely), writeFileEffect(facts, change));
    case 'make-directory':
      return directoriesOf(change).reduce(
        (now, path) => afterPath(now, directoryEffect(now, change, path)),
        throughLink(facts, change.path, true, likely),
      );
    case 'set-attributes':
      return afterPath(throughLink(facts, change.path, change.follow, likely), setAttributesEffect(facts, change));
    case 'make-link':
      // A hard link also changes its source.
      return change.hard && !likely ? noFileKnown(facts) : afterPath(facts, makeLinkEffect(facts, change));
    case 'remove':
      return afterPath(facts, removeEffect(facts, change.path));
    case 'rename':
      return afterPath(afterPath(facts, unknownEffect(change.to)), removeEffect(facts, change.from));
    case 'copy-path':
      return afterPath(throughLink(facts, change.to, true, likely), unknownEffect(change.to));
    case 'touch':
      return afterPath(throughLink(facts, change.path, true, likely), touchEffect(facts, change));
    case 'fill-file':
      if (!likely && hasSideEffects(change)) return nothingKnown(facts);
      return afterPath(throughLink(facts, change.path, true, likely), unknownEffect(change.path));
    case 'download':
      return afterPath(throughLink(facts, change.path, true, likely), unknownEffect(change.path));
    case 'pack':
      return writtenPaths(change).reduce(
        (now, { path }) => afterPath(now, unknownEffect(normalPath(path))),
        throughLink(facts, change.packing.archive, true, likely),
      );
    case 'systemctl':
      return nothingKnown(facts, (known) => !isDynamic(known.observation) && known.observation.kind !== 'system');
    case 'run':
      return afterRun(facts, change, likely);
    case 'start-job':
      return afterRun(facts, change.run, likely);
    case 'wait-until':
      return nothingKnown(facts, (known) => !isDynamic(known.observation));
    case 'unpack':
    case 'reboot':
      return nothingKnown(facts);
    case 'transaction':
      return [...change.do, ...change.verify].reduce((now, one) => predict(now, one, likely), facts);
    default:
      return unreachable(change);
  }
}

/** Validation programs that are known to have no side effects. Any other program may change anything. */
const harmlessCheckers = new Set([
  'apache2ctl',
  'apachectl',
  'bash',
  'dash',
  'grep',
  'haproxy',
  'httpd',
  'named-checkconf',
  'named-checkzone',
  'nginx',
  'promtool',
  'rsyslogd',
  'sh',
  'sshd',
  'systemd-analyze',
  'test',
  'true',
  'visudo',
]);

function hasSideEffects({ validate }: Pick<WriteFile, 'validate'>): boolean {
  const program = baseOf(validate?.[0] ?? 'true');
  if (!harmlessCheckers.has(program)) return true;
  return ['sh', 'dash', 'bash'].includes(program) && validate?.[1] !== '-n';
}

/**
 * Marks the target of a followed link as unknown. If an earlier change may have made the path a link, all files become
 * unknown. (A link that was never observed is treated as a plain path.)
 */
function throughLink(facts: Facts, path: string, follow: boolean, likely: boolean): Facts {
  if (!follow) return facts;
  const wanted = normalPath(path);
  const about = [...facts.values()].filter(
    ({ observation }) => observation.kind === 'file' && normalPath(observation.path) === wanted,
  );
  if (!likely && about.length > 0 && about.every((known) => known.fact === undefined)) return noFileKnown(facts);
  const place = placeBehind(facts, path);
  return place === undefined ? facts : afterPath(facts, unknownEffect(place));
}

/**
 * Makes the facts unknown that a change may alter by another path, because predictions only compare paths. Listings and
 * globs do not report whether they lead through a symlink.
 */
function withoutAliases(facts: Facts): Facts {
  if ([...facts.values()].some(hasSecondPath)) return noFileKnown(facts);
  return nothingKnown(facts, ({ observation }) => observation.kind !== 'directory' && observation.kind !== 'glob');
}

/** Reports whether a file was observed through a symlink, a hard link, a relative path or `..`. */
function hasSecondPath(known: Known): boolean {
  if (!isAnswered(known, 'file')) return false;
  const { observation, fact } = known;
  const isHardLinked = fact.exists && fact.type === 'file' && fact.links > 1;
  return fact.viaLink === true || isHardLinked || /^[^/~]|\/\.\.(?:\/|$)/.test(observation.path);
}

const noFileKnown = (facts: Facts): Facts =>
  nothingKnown(facts, ({ observation }) => !['file', 'directory', 'glob', 'command'].includes(observation.kind));

/** Makes the answers unknown, except those that `but` accepts. */
export function nothingKnown(facts: Facts, but: (known: Known) => boolean = () => false): Facts {
  return replaced(facts, (known) => (known.observation.kind === 'identity' || but(known) ? known.fact : undefined));
}

/** Reports whether the answer can change by itself or with running processes. */
function isDynamic(observation: Observation): boolean {
  return ['unit', 'port', 'http', 'wait', 'containers', 'haproxy', 'command', 'kernel-module'].includes(
    observation.kind,
  );
}

function afterRun(facts: Facts, change: Run, likely: boolean): Facts {
  if (change.touches === undefined) return nothingKnown(facts);
  return change.touches.reduce((now, resource) => afterTouch(now, resource, likely), facts);
}

function afterTouch(facts: Facts, resource: string, likely: boolean): Facts {
  if (resource.startsWith('file:')) {
    const path = resource.slice('file:'.length);
    return afterPath(throughLink(facts, path, true, likely), unknownEffect(path));
  }
  const named = /^(user|group):(.*)$/.exec(resource);
  return replaced(facts, (known) => {
    const { observation, fact } = known;
    if (isOfAnything(observation) || observation.kind === 'system') return undefined;
    if (resourceOf(observation) === resource || isAmong(observation, resource)) return undefined;
    if (named === null) return fact;
    const [, kind = '', name = ''] = named;
    return concernsAccount(known, kind, name) ? undefined : fact;
  });
}

/**
 * Reports whether a change of an account affects the fact: the name of a file's owner, the groups of a user, or the
 * place of `~x`.
 */
function concernsAccount(known: Known, kind: string, name: string): boolean {
  const { observation } = known;
  if (observation.kind === 'user' || observation.kind === 'group') return observation.kind !== kind;
  if (observation.kind !== 'file' && observation.kind !== 'directory') return false;
  if (kind === 'user' && (observation.path === `~${name}` || observation.path.startsWith(`~${name}/`))) return true;
  if (!isAnswered(known, 'file')) return observation.kind === 'directory';
  if (!known.fact.exists) return false;
  const own = kind === 'user' ? known.fact.owner : known.fact.group;
  return own === name || /^\d+$/.test(own);
}

/** Returns whether the resource `packages` or `services` includes the subject of an observation. */
function isAmong(observation: Observation, resource: string): boolean {
  if (resource === 'packages') return observation.kind === 'package';
  return resource === 'services' && isDynamic(observation);
}

/** Reports whether a command may have read anything, because it does not say what it is about. */
function isOfAnything(observation: Observation): boolean {
  return observation.kind === 'command' && observation.about === undefined;
}

function afterPath(facts: Facts, effect: PathEffect): Facts {
  const relationOf = relationTo(facts, effect.path);
  const parent = parentOf(normalPath(effect.path));
  return replaced(facts, (known) => {
    if (isAnswered(known, 'file')) {
      const { observation, fact } = known;
      switch (relationOf(observation.path, observation.follow)) {
        case 'same':
          return effect.same(observation, fact);
        case 'below':
          return effect.below(observation, fact);
        case 'unclear':
          return undefined;
        case 'above':
          return effect.relists && normalPath(observation.path) === parent ? relisted(observation.exact, fact) : fact;
        case 'apart':
          return fact;
      }
    }
    if (isAnswered(known, 'directory'))
      return relationOf(known.observation.path, true) === 'apart' ? known.fact : undefined;
    if (isAnswered(known, 'glob')) {
      const isApart = !effect.relists || relationOf(globRoot(known.observation.pattern), true) === 'apart';
      return isApart ? known.fact : undefined;
    }
    // systemd finds a new unit file at the next query of the unit.
    const isOfUnit = known.observation.kind === 'unit' && effect.path.includes(`/${known.observation.name}`);
    return isOfUnit || isOfAnything(known.observation) ? undefined : known.fact;
  });
}

/** Adding or removing an entry changes the directory's time and possibly its size. */
function relisted(exact: true | undefined, fact: FileFact): FileFact | undefined {
  if (exact === true) return undefined;
  return fact.exists && fact.type === 'directory'
    ? { ...fact, size: 0, mtime: 0, ctime: 0, links: 0, predicted: true }
    : fact;
}

/** Replaces the fact of every answered question; `undefined` makes it unknown. */
export function replaced(facts: Facts, now: (known: Known) => Known['fact']): Facts {
  let changed: Map<string, Known> | undefined;
  facts.forEach((known, key) => {
    const fact = known.fact === undefined ? undefined : now(known);
    if (fact === known.fact) return;
    const { observation } = known;
    changed ??= new Map(facts);
    changed.set(key, fact === undefined ? { observation } : { observation, fact });
  });
  return changed ?? facts;
}
