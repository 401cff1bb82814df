import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const withoutComments = (file: string): string => readFileSync(file, 'utf8').replace(/^\s*#.*$/gm, '');

function aptFiles(): readonly string[] {
  const dir = '/etc/apt/sources.list.d';
  const more = existsSync(dir) ? readdirSync(dir).filter((name) => /\.(list|sources)$/.test(name)) : [];
  return ['/etc/apt/sources.list', ...more.sort().map((name) => join(dir, name))].filter((file) => existsSync(file));
}

/**
 * Returns the mirrors of a Debian suite for mmdebstrap, so that a mirror or snapshot of the machine also serves its labs: the
 * machine's apt files that name the suite, or else its Debian archive. Without either, the list is empty and mmdebstrap's
 * default applies.
 */
export function sourcesFor(suite: string): readonly string[] {
  const naming = new RegExp(`(^|\\s)${suite}(\\s|$)`, 'm');
  const own = aptFiles().filter((file) => naming.test(withoutComments(file)));
  if (own.length > 0) return own;
  for (const file of aptFiles()) {
    const uri = /(?:^URIs:\s*|^deb\s+(?:\[[^\]]*\]\s+)?)(\S+\/debian\/?)(?:\s|$)/m.exec(withoutComments(file))?.[1];
    if (uri !== undefined) return [`deb ${uri} ${suite} main`];
  }
  return [];
}
