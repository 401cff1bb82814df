import { execFileSync } from 'node:child_process';
import { parse } from 'yaml';
import { z } from 'zod';
import { isOlder, minorOf, seriesOf, type UpstreamRelease } from '../../src/cluster/model/versions.ts';

/** The git directories of kubernetes/kubernetes, kubernetes/website and containerd/containerd. */
export type Repositories = Readonly<Record<'kubernetes' | 'website' | 'containerd', string>>;

const git = (directory: string, ...words: readonly string[]): string =>
  execFileSync('git', ['-C', directory, ...words], { encoding: 'utf8', maxBuffer: 64 * 1024 * 1024 });
const lines = (text: string): readonly string[] => text.split('\n').filter((line) => line !== '');
const captured = (text: string, pattern: RegExp): readonly string[] =>
  [...text.matchAll(pattern)].flatMap(([, found]) => found ?? []);

function required<T>(value: T | undefined, what: string, place: string): T {
  if (value === undefined) throw new Error(`Expected ${what} in ${place}, found none`);
  return value;
}

/** Returns the tags of releases and release candidates, the newest first. */
const tagsOf = (directory: string): readonly string[] =>
  lines(git(directory, '-c', 'versionsort.suffix=-rc', 'tag', '--sort=-version:refname')).filter((tag) =>
    /^v\d+\.\d+\.\d+(-rc\.\d+)?$/.test(tag),
  );

const GateList = z
  .array(
    z.object({
      name: z.string(),
      versionedSpecs: z.array(z.object({ default: z.boolean(), lockToDefault: z.boolean() })),
    }),
  )
  .nullable();

/** The folder of the lists has moved in v1.33. Before v1.32, there is none. */
const gateFolders = ['test/compatibility_lifecycle/reference/', 'test/featuregates_linter/test_data/'];

/** Reads what the source of Kubernetes has at a tag. */
function sourceAt(directory: string, tag: string) {
  const show = (path: string) => git(directory, 'show', `${tag}:${path}`);
  const list = (...folders: readonly string[]) => git(directory, 'ls-tree', '--name-only', tag, ...folders);
  const constants = 'cmd/kubeadm/app/constants/constants.go';
  const constant = (name: string) =>
    required(captured(show(constants), new RegExp(`^\\t${name} = "(.+)"`, 'gm'))[0], name, `${tag}:${constants}`);
  const gates = captured(list(...gateFolders), /^(.*versioned_feature_list\.yaml)$/gm).flatMap(
    (path) => GateList.parse(parse(show(path))) ?? [],
  );
  return {
    tag,
    etcd: seriesOf(constant('DefaultEtcdVersion')),
    pause: constant('PauseVersion'),
    featureGates: gates.map(({ name }) => name),
    lockedGates: gates.flatMap(({ name, versionedSpecs }) => {
      const last = versionedSpecs.at(-1);
      return last?.lockToDefault === true ? `${name}=${last.default}` : [];
    }),
    kubeadmGates: captured(show('cmd/kubeadm/app/features/features.go'), /^\t(\w+): +\{/gm),
    apis: captured(list('api/discovery/'), /apis__(.+__.+)\.json$/gm).map((name) => name.replace('__', '/')),
  };
}

const Branch = z.object({
  release: z.string(),
  endOfLifeDate: z.string(),
  finalPatchRelease: z.string().optional(),
  previousPatches: z.array(z.object({ release: z.string() })).default([]),
});
const Branches = z.object({ schedules: z.array(Branch).default([]), branches: z.array(Branch).default([]) });

const branchesAt = (directory: string, commit: string) =>
  ['schedule', 'eol'].flatMap((name) =>
    Object.values(Branches.parse(parse(git(directory, 'show', `${commit}:data/releases/${name}.yaml`)))).flat(),
  );

/** containerd drops old rows from its table, so a row comes from the newest release that has it. */
function containerdFor(directory: string, minor: number) {
  for (const tag of tagsOf(directory).filter((one) => !one.includes('-') && !isOlder(one, '2.0.0'))) {
    const [row] = captured(
      git(directory, 'show', `${tag}:RELEASES.md`),
      new RegExp(String.raw`^\| 1\.${minor}\b[^|]*\|([^|]*)\|`, 'gm'),
    );
    if (row !== undefined) return { tag, versions: captured(row, /([\d.]+)\+/g).toSorted(byVersion) };
  }
  return undefined;
}

const byVersion = (one: string, other: string): number => Number(isOlder(other, one)) - Number(isOlder(one, other));

/**
 * Returns a row for each minor version from the first of `known` to the newest that has a release candidate. A clone that is
 * behind does not lower a patch of `known`.
 */
export function readReleases(
  from: Repositories,
  known: readonly Pick<UpstreamRelease, 'minor' | 'patch'>[],
): readonly UpstreamRelease[] {
  const tags = tagsOf(from.kubernetes);
  const minors = [...known.map(({ minor }) => minor), minorOf(tags[0] ?? '') || 0];
  const first = required(known[0], 'a release', 'the present table').minor;
  const sources = Array.from({ length: Math.max(...minors) - first + 2 }, (_, at) => {
    const minor = first - 1 + at;
    const tag = tags.find((one) => minorOf(one) === minor);
    return sourceAt(from.kubernetes, required(tag, `a tag of v1.${minor}`, from.kubernetes));
  });
  const website = git(from.website, 'rev-parse', '--short=12', 'HEAD').trim();
  const branches = branchesAt(from.website, website);
  return sources.slice(1).map(({ tag, etcd, pause, featureGates, lockedGates }, at) => {
    const minor = minorOf(tag);
    required(featureGates[0], 'feature gates', `${tag}:${gateFolders[0]}`);
    const branch = required(
      branches.find(({ release }) => release === `1.${minor}`),
      `the release 1.${minor}`,
      `data/releases of ${from.website}`,
    );
    const patches = [
      `1.${minor}.0`,
      ...branch.previousPatches.map(({ release }) => release),
      branch.finalPatchRelease ?? [],
      known.flatMap((one) => (one.minor === minor ? one.patch.slice(1) : [])),
    ].flat();
    // containerd adds its row some time after a release of Kubernetes.
    const containerd = required(
      containerdFor(from.containerd, minor) ?? containerdFor(from.containerd, minor - 1),
      `a row for Kubernetes 1.${minor}`,
      `RELEASES.md of ${from.containerd}`,
    );
    // A name that returns in a later version must not be refused there.
    const removed = (kind: 'featureGates' | 'kubeadmGates' | 'apis') =>
      (sources[at]?.[kind] ?? []).filter((name) => !sources.slice(at + 1).some((one) => one[kind].includes(name)));
    return {
      minor,
      sources: `kubernetes ${tag}, website ${website}, containerd ${containerd.tag}`,
      patch: `v${patches.toSorted(byVersion).at(-1)}`,
      endOfLife: branch.endOfLifeDate,
      etcd,
      pause,
      containerd: containerd.versions,
      lockedGates,
      removed: { featureGates: removed('featureGates'), kubeadmGates: removed('kubeadmGates'), apis: removed('apis') },
    };
  });
}
