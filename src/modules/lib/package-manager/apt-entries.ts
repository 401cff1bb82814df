import { placeOf, type Source } from '../../../cluster/package-repository.ts';

/** A suite that ends with a slash is a path: the repository is flat. */
export const placeOfEntry = (uri: string, suite: string): string =>
  placeOf(suite.endsWith('/') ? `${uri}/${suite}` : uri);

/** Returns the enabled sources of binary packages in a file: https://manpages.debian.org/stable/apt/sources.list.5.en.html */
export function sourcesIn(file: string, text: string): readonly Source[] {
  const entries = file.endsWith('.sources') ? paragraphsIn(text) : linesIn(text);
  return entries.map(({ uri, suite, signedBy }) => ({
    file,
    place: placeOfEntry(uri, suite),
    // It may also be a fingerprint, a list, or the key itself.
    ...(/^\/[^\s,]+$/.test(signedBy) ? { keyFile: signedBy } : {}),
  }));
}

interface Entry {
  readonly uri: string;
  readonly suite: string;
  readonly signedBy: string;
}

function linesIn(text: string): readonly Entry[] {
  return text.split('\n').flatMap((line) => {
    const plain = line.replace(/#.*/, '').replaceAll('"', '');
    const [, options = '', uri, suite = ''] = /^\s*deb\s+(?:\[([^\]]*)\]\s*)?(\S+)\s+(\S+)/.exec(plain) ?? [];
    return uri === undefined ? [] : [{ uri, suite, signedBy: /\bsigned-by=(\S+)/.exec(options)?.[1] ?? '' }];
  });
}

function paragraphsIn(text: string): readonly Entry[] {
  const unfolded = text
    .replaceAll('\r', '')
    .replaceAll(/^#.*\n/gm, '')
    .replaceAll(/\n[ \t]+(?=\S)/g, ' ');
  return unfolded.split(/\n\s*\n/).flatMap((paragraph) => {
    const field = (name: string): string => new RegExp(`^${name}:(.*)`, 'im').exec(paragraph)?.[1]?.trim() ?? '';
    const words = (name: string): readonly string[] => field(name).match(/\S+/g) ?? [];
    if (!words('Types').includes('deb') || /^(no|false|off|0|disable|without)$/i.test(field('Enabled'))) return [];
    return words('URIs').flatMap((uri) =>
      words('Suites').map((suite) => ({ uri, suite, signedBy: field('Signed-By') })),
    );
  });
}
