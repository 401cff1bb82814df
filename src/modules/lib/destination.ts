import { posix } from 'node:path';
import { file } from '../../host/ask.ts';
import type { FileQuery, Observation } from '../../host/observation.ts';
import type { Context, Seen } from '../contract/define.ts';

/** Asks about a file that may be written. */
export function targetQuery(path: string, follow: boolean): FileQuery {
  return file(path, { follow, hashes: ['sha256'] });
}

/** Asks about a file whose content was made on the host, for the result. */
export function writtenQuery(path: string, { unread }: Context): FileQuery {
  return file(path, { follow: true, exact: true, hashes: unread === true ? [] : ['sha1', 'md5'] });
}

/**
 * The destination of a file: a path below `dest` if that is a directory or ends with a slash, otherwise `dest` itself.
 */
export interface Destination {
  readonly dest: string;
  /** The base name of the source; undefined if `dest` must be the file itself. */
  readonly name: string | undefined;
  readonly follow: boolean;
}

/**
 * Returns the path of a file that is on the host only during a task. It contains the name of the play's host, because
 * several hosts may delegate to the same machine at once.
 */
export function temporaryPath(sha256: string, name: string, { host }: Pick<Context, 'host'>): string {
  return `/var/tmp/.hlb-${sha256.slice(0, 16)}-${host.replace(/[^\w.-]/g, '_')}-${name}`;
}

/** Returns the file name for a downloaded URL, as wget does. */
export function urlName(url: string): string {
  const name = (URL.canParse(url) ? new URL(url).pathname : url).split('/').at(-1) ?? '';
  // A name may have a percent sign that encodes nothing.
  const decoded = name.replace(/(?:%[0-9a-f]{2})+/gi, (bytes) =>
    Buffer.from(bytes.replaceAll('%', ''), 'hex').toString(),
  );
  return decoded.split('/').at(-1) || 'index.html';
}

function goesBelow(to: Destination, seen: Seen): boolean {
  if (to.name === undefined) return false;
  if (to.dest.endsWith('/')) return true;
  const fact = seen.maybe(targetQuery(to.dest, to.follow));
  if (fact?.exists !== true) return false;
  if (fact.type !== 'link') return fact.type === 'directory';
  const target = seen.maybe(file(to.dest, { follow: true }));
  return target?.exists === true && target.type === 'directory';
}

/** Returns the path of the file, based on the facts so far. */
export function destinationPath(to: Destination, seen: Seen): string {
  return goesBelow(to, seen) ? posix.join(to.dest, to.name ?? '') : to.dest;
}

/** Returns the queries for `observe`. Adds more once `dest` is known to be a directory. */
export function destinationQueries(to: Destination, seen: Seen): readonly Observation[] {
  const direct = targetQuery(to.dest, to.follow);
  const path = destinationPath(to, seen);
  if (to.name !== undefined && to.dest.endsWith('/')) return [targetQuery(path, to.follow)];
  const fact = seen.maybe(direct);
  return [
    direct,
    ...(fact?.exists === true && fact.type === 'link' ? [file(to.dest, { follow: true })] : []),
    ...(path === to.dest ? [] : [targetQuery(path, to.follow)]),
  ];
}
