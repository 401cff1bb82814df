import { type Facts, isAnswered } from '../facts.ts';
import { isWithin, normalPath, parentOf } from '../path.ts';

/** The position of a path relative to the changed path; `unclear` if a link or a `~` may make them equal. */
export type Relation = 'same' | 'below' | 'above' | 'apart' | 'unclear';

/**
 * Returns a function that relates any path to this one, using the symlinks in the facts. `follow` selects the target of
 * the other path if that is a link. For this path, the link itself is meant.
 */
export function relationTo(facts: Facts, path: string): (other: string, follow: boolean) => Relation {
  const links = linksIn(facts);
  const own = normalPath(path);
  const real = resolved(links, own, false);
  return (other, follow) => {
    const plain = normalPath(other);
    const direct = relation(plain, own);
    // A link inside a directory may lead back to that directory.
    if (direct === 'below' && links.size > 0 && resolved(links, plain, follow) === real) return 'unclear';
    if (direct !== 'apart') return direct;
    if (homeOf(plain) !== homeOf(own)) return 'unclear';
    // The changed path may be a link in the middle of a chain.
    return hopsOf(links, plain, follow).every((hop) => relation(hop, real) === 'apart') ? 'apart' : 'unclear';
  };
}

function relation(path: string, own: string): Relation {
  if (path === own) return 'same';
  if (isWithin(path, own)) return 'below';
  return isWithin(own, path) ? 'above' : 'apart';
}

/** Returns a leading `~` or `~user`, which only the host can expand. */
const homeOf = (path: string): string => (path.startsWith('~') ? (path.split('/')[0] ?? '') : '');

function linksIn(facts: Facts): ReadonlyMap<string, string> {
  const links = new Map<string, string>();
  for (const known of facts.values()) {
    if (!isAnswered(known, 'file') || !known.fact.exists) continue;
    const { target, place } = known.fact;
    if (target === undefined && place === undefined) continue;
    const path = normalPath(known.observation.path);
    if (target !== undefined && !links.has(path)) links.set(path, targetPath(path, target));
    if (place !== undefined) links.set(path, place);
  }
  return links;
}

/** Returns the target of a path according to the symlinks in the facts; undefined if it is not a link. */
export function placeBehind(facts: Facts, path: string): string | undefined {
  const own = normalPath(path);
  const place = resolved(linksIn(facts), own, true);
  return place === own ? undefined : place;
}

/** Returns the target path of a link without `..`. */
function targetPath(link: string, target: string): string {
  const joined = target.startsWith('/') ? target : `${parentOf(link)}/${target}`;
  const parts: string[] = [];
  for (const part of normalPath(joined).split('/')) {
    if (part === '..') parts.pop();
    else parts.push(part);
  }
  return normalPath(parts.join('/') || '/');
}

const resolved = (links: ReadonlyMap<string, string>, path: string, follow: boolean): string =>
  hopsOf(links, path, follow).at(-1) ?? path;

/** Returns the path, and then what it becomes after each link. A loop ends after 16 links. */
function hopsOf(links: ReadonlyMap<string, string>, path: string, follow: boolean, left = 16): readonly string[] {
  const link = [...links.keys()].find((one) => isWithin(path, one) && (follow || one !== path));
  if (link === undefined || left === 0) return [path];
  return [path, ...hopsOf(links, normalPath(`${links.get(link) ?? ''}${path.slice(link.length)}`), follow, left - 1)];
}
