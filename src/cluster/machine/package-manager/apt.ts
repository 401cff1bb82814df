import { offlineAptOptions } from '../../model/offline-paths.ts';
import { kubernetesPackages, type Offer, placeOf, type Source } from '../package-repository.ts';
import { answered, unanswered } from '../../model/snapshot.ts';
import { attempt, command } from '../../../host/ask.ts';
import type { Run } from '../../../host/change.ts';
import { longLockSeconds } from '../../../host/package-lock.ts';
import { run } from '../../../modules/contract/change.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { aptEnvironment } from '../../../modules/lib/apt.ts';
import { textsIn } from './configuration.ts';
import type { Access, PackageManager } from './manager.ts';
import { printed } from './printed.ts';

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

const ownKey = '/etc/apt/keyrings/hlb-kubernetes.asc';

/** https://manpages.debian.org/stable/dpkg/dpkg-query.1.en.html */
const database = command(['dpkg-query', '-W', '-f', '${db:Status-Abbrev}|${Package}|${Version}|${Provides}\\n'], {
  answers: [{ code: 0, lines: String.raw`^[a-z][a-zA-Z][ R]\|` }, { code: 127 }],
  about: 'packages',
});

/** The first letter of the state is the selection. With "W" or "t" as the second, only triggers are pending. */
const installedRows = (seen: Seen) =>
  [...seen(database).stdout.matchAll(/^([a-z])[iWt] \|(.+)\|(.+)\|(.*)$/gm)].map(
    ([, selection, name = '', version = '', provides = '']) => ({ isHeld: selection === 'h', name, version, provides }),
  );

const configuration = textsIn(['/etc/apt/sources.list', '/etc/apt/sources.list.d'], ['list', 'sources']);

/** apt's own downloader knows the proxy, the CAs and the logins of the host, and a host may lack curl. */
const downloader = `d=$(mktemp -d) || exit; trap 'rm -rf "$d"' EXIT; chown _apt "$d" 2>/dev/null
get() { /usr/lib/apt/apt-helper -qq -o Acquire::Retries=1 -o Acquire::http::Timeout=20 download-file "$1" "$d/file" >&2 && cat "$d/file"; }`;

/** "apt-get install" marks what it upgrades as installed by hand, and "apt-get autoremove" would then keep it for ever. */
const keepingMarks = [
  'sh',
  '-c',
  'auto=$(apt-mark showauto) || exit; "$@"; code=$?; [ -z "$auto" ] || apt-mark auto $auto >/dev/null; exit $code',
  'sh',
];

/** Reads lines such as "kubeadm | 1.35.1-1.1 | https://pkgs.k8s.io/core:/stable:/v1.35/deb  Packages". */
const offersIn = (madison: string): readonly Offer[] =>
  [...madison.matchAll(/^ *([^\s:]+) \| +(\S+) \| (\S+) (\S*) .*Packages$/gm)].map(
    ([, name = '', version = '', uri = '', suite = '']) => ({ name, version, place: placeOfEntry(uri, suite) }),
  );

const listedIn = (index: string, place: string): readonly Offer[] =>
  index.split('\n\n').flatMap((entry) => {
    const [name = '', version = ''] = ['Package', 'Version'].map(
      (field) => new RegExp(`^${field}: (\\S+)`, 'm').exec(entry)?.[1],
    );
    return kubernetesPackages.includes(name) ? [{ name, version, place }] : [];
  });

export function aptManager({ env, isOffline = false }: Access): PackageManager {
  const argv = (program: string, words: readonly string[]): readonly string[] => [
    program,
    ...(isOffline ? offlineAptOptions : []),
    ...words,
  ];
  const aptGet = (options: readonly string[], words: readonly string[], wrapper: readonly string[] = []): Run =>
    run([...wrapper, ...argv('apt-get', ['-q', ...options, ...words])], {
      env: { ...aptEnvironment, ...env },
      detach: true,
      lockSeconds: longLockSeconds,
      summary: `apt-get ${words.join(' ')}`,
    });
  const update = (...options: readonly string[]): Run => ({
    ...aptGet(['-o', 'APT::Update::Error-Mode=any', ...options], ['update']),
    touches: ['packages', 'file:/var/lib/apt'],
  });
  const refresh: Run = { ...update(), allowed: 'any', quiet: true };
  const changing = [
    '-y',
    '--no-remove',
    '-o',
    'Dpkg::Options::=--force-confdef',
    '-o',
    'Dpkg::Options::=--force-confold',
  ];
  const script = (text: string, url: string) =>
    attempt(
      command(['sh', '-c', `${downloader}\n${text}`, 'sh', url], {
        env,
        timeoutMs: 120_000,
        answers: 'any',
        about: 'repository',
      }),
    );
  // apt exits with 100 and a reason if it cannot read its sources, or cannot do what is asked.
  const madison = command(argv('apt-cache', ['madison', ...kubernetesPackages]), {
    answers: [{ code: 0, lines: String.raw` \| ` }, { code: 100 }],
    about: 'packages',
  });
  const simulation = command(argv('apt-get', ['-s', '-q', '--with-new-pkgs', 'upgrade']), {
    answers: [{ code: 0, says: '^Reading package lists' }, { code: 100 }],
    timeoutMs: 300_000,
    about: 'packages',
  });
  return {
    format: 'deb',
    isOffline,
    ownSource: '/etc/apt/sources.list.d/hlb-kubernetes.list',
    ownKey,
    sourceText: (url) => `# Written by hlb.\ndeb [signed-by=${ownKey}] ${url} /\n`,
    installed: (names) => ({
      ask: [database],
      read: (seen) => {
        const rows = installedRows(seen);
        const provided = rows.flatMap(({ provides }) =>
          provides.split(', ').map((one) => [one.replace(/ .*/, ''), ''] as const),
        );
        const all = [...provided, ...rows.map(({ name, version }) => [name, version] as const)];
        return new Map(all.filter(([name]) => names.includes(name)));
      },
    }),
    held: {
      ask: [database],
      read: (seen) =>
        kubernetesPackages.filter((one) => installedRows(seen).some(({ name, isHeld }) => isHeld && name === one)),
    },
    sources: {
      ask: configuration.ask,
      read: (seen) => [...configuration.read(seen)].flatMap(([file, text]) => sourcesIn(file, text)),
    },
    offers: {
      ask: [madison],
      read: (seen) => {
        const { code, stdout, stderr } = seen(madison);
        return code === 0 ? answered(offersIn(stdout)) : unanswered(stderr.trim());
      },
    },
    listing: (url) => {
      const query = script('get "$1Packages" || get "$1Packages.gz" 2>/dev/null | gzip -d 2>/dev/null', url);
      return {
        ask: [query],
        read: (seen) => {
          const index = printed(seen(query));
          return index.answered ? answered(listedIn(index.value, placeOf(url))) : index;
        },
      };
    },
    download: (url) => script('get "$1"', url),
    updates: {
      ask: [simulation],
      read: (seen) => {
        const { code, stdout, stderr } = seen(simulation);
        // For a new package, apt-get prints no old version in brackets.
        const names = [...stdout.matchAll(/^Inst (\S+) \[/gm)].map(([, name = '']) => name);
        return code === 0
          ? answered(names.filter((name) => !kubernetesPackages.includes(name)))
          : unanswered(stderr.trim());
      },
    },
    refresh,
    refreshAll: refresh,
    complaint: ({ code, stderr }) => (code === 0 ? '' : stderr.trim()),
    fetch: (path) => update('-o', `Dir::Etc::SourceList=${path}`, '-o', 'Dir::Etc::SourceParts=-', '--no-list-cleanup'),
    trust: () => [],
    install: (specs, { pinned }) =>
      aptGet(
        [...changing, ...(pinned ? ['--allow-change-held-packages', '--allow-downgrades'] : [])],
        ['install', ...specs.map(({ name, version }) => (version === undefined ? name : `${name}=${version}`))],
      ),
    hold: (names) =>
      run(argv('apt-mark', ['hold', ...names]), {
        lockSeconds: longLockSeconds,
        touches: ['packages'],
        summary: `apt-mark hold ${names.join(' ')}`,
      }),
    upgrade: (names, { onlyDownload }) =>
      onlyDownload
        ? aptGet(changing, ['install', '--only-upgrade', '--download-only', ...names])
        : aptGet(changing, ['install', '--only-upgrade', ...names], keepingMarks),
  };
}
