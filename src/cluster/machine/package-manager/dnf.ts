import { offlineDnfOptions } from '../../model/offline-paths.ts';
import { heldPackages, kubernetesPackages, looksLikeKubernetes, type Offer, placeOf } from '../package-repository.ts';
import { answered, unanswered } from '../../model/snapshot.ts';
import { attempt, command } from '../../../host/ask.ts';
import type { Run } from '../../../host/change.ts';
import { contentOf } from '../../../host/content.ts';
import { longLockSeconds } from '../../../host/package-lock.ts';
import { run, writeFile } from '../../../modules/contract/change.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { textsIn } from './configuration.ts';
import { excludes, sectionsIn, withExcluded } from './dnf-ini.ts';
import type { Access, PackageManager } from './manager.ts';
import { printed } from './printed.ts';

const ownId = 'hlb-kubernetes';
const ownKey = '/etc/pki/rpm-gpg/RPM-GPG-KEY-hlb-kubernetes';
const mainFile = '/etc/dnf/dnf.conf';
/** Of dnf 4 and of dnf 5. */
const lockFiles = ['/etc/dnf/plugins/versionlock.list', '/etc/dnf/versionlock.toml'];

const configuration = textsIn(
  [mainFile, '/etc/yum.repos.d', '/etc/distro.repos.d', ...lockFiles],
  ['conf', 'repo', 'list', 'toml'],
);

const mainOf = (seen: Seen) => sectionsIn(configuration.read(seen).get(mainFile) ?? '').find(({ id }) => id === 'main');

function repositoriesOf(seen: Seen) {
  return [...configuration.read(seen)]
    .filter(([file]) => file === mainFile || file.endsWith('.repo'))
    .flatMap(([file, text]) => sectionsIn(text).map((section) => ({ file, section })))
    .filter(({ section }) => section.id !== 'main' && !/^(0|no|false|off)$/i.test(section.words('enabled')[0] ?? ''))
    .map((one) => ({
      ...one,
      place: placeOf(one.section.words('baseurl', 'mirrorlist', 'metalink')[0] ?? one.section.id),
    }));
}

/** Returns the names of the packages that versionlock keeps. In dnf 4, an entry is a name, an epoch and a version. */
function lockedNames(seen: Seen): readonly string[] {
  const text = lockFiles.map((path) => configuration.read(seen).get(path) ?? '').join('');
  const entries = text.matchAll(/^(?:name = "(.+)"|(?:\d+:)?(\w\S*?)-\d[^\s-]*(?:-[^\s-]+)?)\s*$/gm);
  return [...entries].map(([, ofDnf5, ofDnf4]) => ofDnf5 ?? ofDnf4 ?? '');
}

/** dnf has no holds. kubernetes.io excludes the packages in their repository; versionlock has the same effect. */
function isHeld(name: string, seen: Seen): boolean {
  const main = mainOf(seen);
  if (main !== undefined && excludes(main, name)) return true;
  if (lockedNames(seen).includes(name)) return true;
  const serving = repositoriesOf(seen).filter(
    ({ section, place }) => looksLikeKubernetes(place) || /kube|k8s/i.test(`${section.id} ${place}`),
  );
  return serving.length > 0 && serving.every(({ section }) => excludes(section, name));
}

const installedQuery = (name: string) =>
  command(['rpm', '-q', '--whatprovides', '--qf', '|%{VERSION}-%{RELEASE}\\n', name], {
    answers: [{ code: 0, lines: String.raw`^\|`, least: 1 }, { code: 1, says: 'no package provides' }, { code: 127 }],
    about: 'packages',
  });

/** dnf 4 calls all repositories "all", and dnf 5 "*". */
const despiteHolds = ['--setopt=disable_excludes=all,*', '--disableplugin=versionlock'];
const withoutKubernetes = `--exclude=${kubernetesPackages.join(',')}`;
/** dnf 5 ends a line only if the format does. */
const format = ['--qf', '|%{name}|%{version}-%{release}|%{repoid}\n'];

const rowsIn = (output: string) =>
  [...output.matchAll(/^\|(.+)\|(.+)\|(.+)$/gm)].map(([, name = '', version = '', id = '']) => ({ name, version, id }));

export function dnfManager({ env, isOffline = false }: Access): PackageManager {
  // Without "-y", dnf asks before it imports the key that a repository names.
  const argv = (words: readonly string[]): readonly string[] => [
    'dnf',
    '-y',
    '-q',
    ...(isOffline ? offlineDnfOptions : []),
    ...words,
  ];
  const skippingBroken = (words: readonly string[]) => argv(['--setopt=*.skip_if_unavailable=1', ...words]);
  const dnf = (options: readonly string[], words: readonly string[]): Run =>
    run(skippingBroken([...options, ...words]), {
      env,
      detach: true,
      lockSeconds: longLockSeconds,
      summary: `dnf ${words.join(' ')}`,
    });
  const refresh: Run = { ...dnf(['--refresh'], ['makecache']), allowed: 'any', quiet: true, touches: ['packages'] };
  const slow = { env, timeoutMs: 300_000, about: 'packages' };
  const repoquery = (options: readonly string[], words: readonly string[]) => {
    const query = command(skippingBroken([...options, 'repoquery', ...format, ...words]), {
      ...slow,
      // The plugin for subscriptions prints its remarks even with "-q".
      answers: [
        { code: 0, lines: String.raw`^(\||[A-Z])` },
        { code: 1, says: String.raw`^[A-Z]` },
      ],
    });
    const read = (seen: Seen) => {
      const { code, stdout, stderr } = seen(query);
      return code === 0 ? answered(rowsIn(stdout)) : unanswered(stderr.trim());
    };
    return { query, read };
  };
  const available = repoquery(despiteHolds, ['--available', ...kubernetesPackages]);
  const upgrades = repoquery([withoutKubernetes], ['--upgrades']);
  const rpm = (words: readonly string[], rest: Partial<Run> = {}): Run =>
    run(['rpm', ...words], { lockSeconds: longLockSeconds, touches: ['packages'], ...rest });
  return {
    format: 'rpm',
    isOffline,
    ownSource: `/etc/yum.repos.d/${ownId}.repo`,
    ownKey,
    sourceText: (url) =>
      `# Written by hlb.\n[${ownId}]\nname=Kubernetes\nbaseurl=${url}\nenabled=1\ngpgcheck=1\ngpgkey=file://${ownKey}\nexcludepkgs=${kubernetesPackages.join(',')}\n`,
    installed: (names) => ({
      ask: names.map(installedQuery),
      read: (seen) =>
        new Map(
          names.flatMap((name) => {
            const version = /^\|(.+)$/m.exec(seen(installedQuery(name)).stdout)?.[1];
            return version === undefined ? [] : [[name, version] as const];
          }),
        ),
    }),
    held: { ask: configuration.ask, read: (seen) => heldPackages.filter((name) => isHeld(name, seen)) },
    sources: {
      ask: configuration.ask,
      read: (seen) => repositoriesOf(seen).map(({ file, place }) => ({ file, place })),
    },
    offers: {
      ask: [...configuration.ask, available.query],
      read: (seen) => {
        const rows = available.read(seen);
        if (!rows.answered) return rows;
        const places = new Map(repositoriesOf(seen).map(({ section, place }) => [section.id, place]));
        return answered(
          rows.value.map(({ name, version, id }): Offer => ({ name, version, place: places.get(id) ?? id })),
        );
      },
    },
    listing: (url) => {
      const only = [
        `--repofrompath=hlb-trial,${url}`,
        '--repo=hlb-trial',
        '--setopt=hlb-trial.skip_if_unavailable=0',
        '--refresh',
      ];
      const words = [...only, ...despiteHolds, 'repoquery', ...format, '--available', ...kubernetesPackages];
      const query = attempt(command(argv(words), { ...slow, answers: 'any', about: 'repository' }));
      return {
        ask: [query],
        read: (seen) => {
          const output = printed(seen(query));
          if (!output.answered) return output;
          return answered(rowsIn(output.value).map(({ name, version }) => ({ name, version, place: placeOf(url) })));
        },
      };
    },
    download: (url, seen) => {
      const [proxy = ''] = mainOf(seen)?.words('proxy') ?? [];
      const ofDnf = proxy.includes('://') ? { http_proxy: proxy, https_proxy: proxy } : {};
      const curl = ['curl', '-q', '-fsSL', '--retry', '1', '--max-time', '40', url];
      return attempt(
        command(curl, { env: { ...env, ...ofDnf }, timeoutMs: 120_000, answers: 'any', about: 'repository' }),
      );
    },
    updates: {
      ask: [...configuration.ask, upgrades.query],
      read: (seen) => {
        const rows = upgrades.read(seen);
        if (!rows.answered) return rows;
        // versionlock does not apply to repoquery: https://dnf-plugins-core.readthedocs.io/en/latest/versionlock.html
        const locked = lockedNames(seen);
        return answered([...new Set(rows.value.map(({ name }) => name))].filter((name) => !locked.includes(name)));
      },
    },
    refresh,
    refreshAll: { ...refresh, command: { argv: argv(['--setopt=*.skip_if_unavailable=0', '--refresh', 'makecache']) } },
    // dnf exits with 0 when it has skipped a repository.
    complaint: ({ stderr }) => stderr.trim(),
    fetch: () => ({
      ...dnf([`--repo=${ownId}`, `--setopt=${ownId}.skip_if_unavailable=0`, '--refresh'], ['makecache']),
      touches: ['packages'],
    }),
    // rpm before version 6 does not import a key that it has, even if its copy has expired.
    trust: ({ fingerprints }) => [
      ...fingerprints.map((one) =>
        rpm(['-e', '--allmatches', `gpg-pubkey-${one.slice(-8).toLowerCase()}`], { allowed: 'any' }),
      ),
      rpm(['--import', ownKey]),
    ],
    install: (specs, { pinned }) =>
      dnf(pinned ? despiteHolds : [], [
        'install',
        ...specs.map(({ name, version }) => (version === undefined ? name : `${name}-${version}`)),
      ]),
    // The file of the repository is the operator's, and is used as it is.
    hold: (names, seen) =>
      writeFile(mainFile, contentOf(withExcluded(configuration.read(seen).get(mainFile) ?? '', 'main', names)), {
        follow: true,
      }),
    upgrade: (names, { onlyDownload }) =>
      dnf([withoutKubernetes], ['upgrade', ...(onlyDownload ? ['--downloadonly'] : []), ...names]),
  };
}
