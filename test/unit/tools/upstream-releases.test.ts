import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { stringify } from 'yaml';
import { defaultRelease } from '../../../src/cluster/containerd/release.ts';
import { releases, versionOfNewClusters } from '../../../src/cluster/model/versions.ts';
import { readReleases } from '../../../tools/upstream/read.ts';

const root = mkdtempSync(join(tmpdir(), 'hlb-upstream-'));
afterAll(() => rmSync(root, { recursive: true }));

type Files = Readonly<Record<string, string>>;

/** Makes a repository with one commit for each tag, which has only the given files. */
function repository(name: string, tags: Readonly<Record<string, Files>>): string {
  const directory = join(root, name);
  const env = { PATH: process.env['PATH'], HOME: root };
  const git = (...words: readonly string[]) =>
    execFileSync('git', ['-C', directory, '-c', 'user.name=a', '-c', 'user.email=a@example.com', ...words], { env });
  mkdirSync(directory);
  git('init', '-q', '--initial-branch=main');
  for (const [tag, files] of Object.entries(tags)) {
    git('rm', '-rq', '--ignore-unmatch', '.');
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(directory, path)), { recursive: true });
      writeFileSync(join(directory, path), text);
    }
    git('add', '.');
    git('commit', '-q', '--allow-empty', '-m', tag);
    git('tag', tag);
  }
  return directory;
}

/** A gate with a value is locked to it. */
const source = (
  etcd: string,
  gates: Readonly<Record<string, boolean | null>>,
  apis: string,
  ofKubeadm: string,
): Files => ({
  'cmd/kubeadm/app/constants/constants.go': `const (\n\tDefaultEtcdVersion = "${etcd}"\n\tPauseVersion = "3.10"\n)\n`,
  'cmd/kubeadm/app/features/features.go': `var InitFeatureGates = FeatureList{\n\t${ofKubeadm}:  {},\n}\n`,
  'test/compatibility_lifecycle/reference/versioned_feature_list.yaml': stringify(
    Object.entries(gates).map(([name, locked]) => ({
      name,
      versionedSpecs: [
        { default: false, lockToDefault: false },
        { default: locked ?? true, lockToDefault: locked !== null },
      ],
    })),
  ),
  ...Object.fromEntries(apis.split(' ').map((api) => [`api/discovery/apis__${api}.json`, '{}'])),
});

const table = (rows: string): Files => ({ 'RELEASES.md': `| Kubernetes Version | containerd Version |\n${rows}\n` });
const schedule = [
  { release: '1.42', endOfLifeDate: '2029-06-28' },
  { release: '1.41', endOfLifeDate: '2029-02-28', previousPatches: [{ release: '1.41.10' }, { release: '1.41.9' }] },
];
const from = {
  kubernetes: repository('kubernetes', {
    'v1.39.0': source('3.7.1-0', { Old: true, Later: null }, 'a.io a.io__v1beta1 b.io__v1alpha1', 'First'),
    'v1.40.0': source('3.7.1-0', { Later: true, Off: false, Open: null }, 'a.io a.io__v1', 'First'),
    'v1.41.0-rc.1': source('3.7.1-0', { Later: true, Open: null }, 'a.io__v1', 'Second'),
    'v1.41.0': source('3.8.0-0', { Open: null }, 'a.io__v1', 'Second'),
    'v1.42.0-rc.0': source('3.8.0-0', { Open: null }, 'a.io__v1 b.io__v1alpha1', 'Second'),
    'v1.43.0-alpha.0': {},
  }),
  website: repository('website', {
    snapshot: {
      'data/releases/schedule.yaml': stringify({ schedules: schedule }),
      'data/releases/eol.yaml': stringify({
        branches: [{ release: '1.40', endOfLifeDate: '2028-10-27', finalPatchRelease: '1.40.13' }],
      }),
    },
  }),
  containerd: repository('containerd', {
    'v2.9.0': table('| 1.40 (EOL) | 2.9.0+, 2.8.1+ | v1 |\n| 1.41 | 2.9.0+ | v1 |'),
    'v2.10.0': table('| 1.41 | 2.10.0+, 2.9.0+ |'),
  }),
};
const known = [{ minor: 40, patch: 'v1.40.1' }];

it('reads each minor version at its newest tag, up to the last release candidate', () => {
  const [first, second, third, ...more] = readReleases(from, known);
  expect(first).toEqual({
    minor: 40,
    sources: expect.stringMatching(/^kubernetes v1\.40\.0, website [0-9a-f]{12}, containerd v2\.9\.0$/),
    patch: 'v1.40.13',
    endOfLife: '2028-10-27',
    etcd: '3.7',
    pause: '3.10',
    containerd: ['2.8.1', '2.9.0'],
    lockedGates: ['Later=true', 'Off=false'],
    // b.io/v1alpha1 returns in v1.42.
    removed: { featureGates: ['Old'], kubeadmGates: [], apis: ['a.io/v1beta1'] },
  });
  expect(second).toMatchObject({
    patch: 'v1.41.10',
    etcd: '3.8',
    containerd: ['2.9.0', '2.10.0'],
    removed: { featureGates: ['Later', 'Off'], kubeadmGates: ['First'], apis: [] },
  });
  expect(third).toMatchObject({ patch: 'v1.42.0', containerd: ['2.9.0', '2.10.0'] });
  expect(more).toEqual([]);
});

it('keeps a patch that is newer than the repositories', () => {
  expect(readReleases(from, [{ minor: 42, patch: 'v1.42.3' }])).toMatchObject([{ patch: 'v1.42.3' }]);
});

it('fails instead of dropping a version that the repository lacks', () => {
  expect(() => readReleases(from, [...known, { minor: 43, patch: 'v1.43.0' }])).toThrow('Expected a tag of v1.43 in');
});

it('fails if the list of feature gates has moved, instead of taking all gates for removed', () => {
  const files = source('3.7.1-0', { Open: null }, 'a.io__v1', 'First');
  const moved = Object.fromEntries(Object.entries(files).filter(([path]) => !path.endsWith('.yaml')));
  const kubernetes = repository('moved', { 'v1.39.0': files, 'v1.40.0': moved });
  expect(() => readReleases({ ...from, kubernetes }, known)).toThrow('Expected feature gates in v1.40.0:');
});

it('has its rows in the guide on systems', () => {
  const guide = readFileSync(join(import.meta.dirname, '../../../docs/guide/systems.md'), 'utf8');
  for (const { minor, endOfLife, etcd, containerd } of releases)
    expect(guide).toContain(`| v1.${minor} | ${endOfLife} | ${etcd} | ${containerd.join(', ')} |`);
  expect(guide, 'the run of the default').toContain(
    `| Kubernetes ${versionOfNewClusters} with containerd ${defaultRelease},`,
  );
});
