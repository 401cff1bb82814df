import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Tier } from '../rig/selection.ts';

/** One project of vitest, and one row of the track record. */
export interface Suite {
  readonly name: string;
  /** `npm run test:all` runs every tier except `release`, which has its own command. */
  readonly tier: Tier | 'release';
  /** Paths or patterns, relative to the project. A file that one suite names is left out of the patterns of the others. */
  readonly files: readonly string[];
  /** Debian packages that are installed only for this suite. */
  readonly packages?: readonly string[];
}

export const project = join(import.meta.dirname, '..', '..');

const suite = (tier: Suite['tier'], name: string, ...files: readonly string[]): Suite => ({
  name,
  tier,
  files: files.map((file) => `test/${file}.test.ts`),
});

/** Machines as operators have them. Each file makes its own lab. */
const machines = readdirSync(join(project, 'test/lab/machines'))
  .flatMap((file) => /^(.*)\.test\.ts$/.exec(file)?.[1] ?? [])
  .map((name) => suite('all', `machines/${name}`, `lab/machines/${name}`));

/** The comparisons that run Ansible or Python every time. */
const unrecorded = ['host-facts', 'inventory-yaml11', 'jmespath', 'python-literal', 'schemas', 'vault'];

export const suites: readonly Suite[] = [
  suite('quick', 'unit', '*', 'unit/**/*', 'golden/**/*'),
  suite('quick', 'property', 'property/*'),
  suite('quick', 'oracle', 'oracle/*'),
  suite('quick', 'ssh', 'ssh/*'),
  suite('quick', 'cli', 'cli/*'),

  suite('system', 'never-empty', 'lab/never-empty'),
  suite('system', 'modules', 'lab/laws'),
  // These two need programs that must be downloaded or installed, which `npm test` never does.
  suite('system', 'ansible', 'cli/ansible-modules', ...unrecorded.map((name) => `oracle/${name}`)),
  suite('system', 'package', 'cli/package', 'cli/nodes', 'cli/collect'),
  suite('system', 'stories', 'k8s/stories'),
  suite('system', 'addons', 'k8s/addons'),

  suite('all', 'balancers', 'lab/migrate-balancers'),
  suite('all', 'adopt', 'k8s/adopt'),
  suite('all', 'addon-safety', 'k8s/addon-safety'),
  suite('all', 'everyday', 'k8s/everyday'),
  suite('all', 'demo', 'k8s/demo'),
  suite('all', 'defaults', 'k8s/defaults'),
  suite('all', 'worst-day', 'k8s/worst-day'),
  suite('all', 'search', 'k8s/search'),
  suite('all', 'health', 'k8s/health'),
  suite('all', 'power-cut', 'k8s/power-cut'),
  suite('all', 'workloads', 'k8s/workloads'),
  suite('all', 'observed-results', 'k8s/observed-results'),
  suite('all', 'upgrades', 'k8s/upgrades'),
  suite('all', 'restore', 'k8s/restore'),
  suite('all', 'lying-worker', 'k8s/lying-worker'),
  suite('all', 'endpoints', 'k8s/endpoints'),
  suite('all', 'kinds', 'k8s/kinds'),
  suite('all', 'keys', 'k8s/keys'),
  suite('all', 'secrets', 'k8s/secrets'),
  suite('all', 'guides', 'k8s/stranger', 'k8s/recipes'),
  suite('all', 'install', 'cli/install'),
  suite('all', 'site', 'site/site'),
  ...machines,
  // It checks the shipped playbooks some 1,200 times.
  suite('all', 'mutation', 'property/mutation'),
  suite('all', 'placements', 'lab/bootstrap'),
  suite('all', 'running-cluster', 'lab/running-cluster'),
  suite('all', 'lifecycle', 'lab/lifecycle'),
  suite('all', 'membership', 'lab/membership'),
  suite('all', 'faults', 'lab/faults'),
  { ...suite('all', 'lab', 'lab/lab', 'lab/machines', 'lab/vagrantfile'), packages: ['vagrant'] },
  suite('all', 'doubles', 'lab/contract-*'),

  // It needs programs that no package source has.
  suite('release', 'newest', 'k8s/newest'),
  suite('release', 'creation', 'k8s/creation'),
  suite('release', 'first-release', 'k8s/first-release'),
  suite('release', 'seed', 'k8s/seed'),
  suite('release', 'kinds-upgraded', 'k8s/kinds-upgraded'),
  suite('release', 'kills', 'lab/killed'),
  {
    ...suite('release', 'vagrant', 'vagrant/vagrant'),
    packages: 'vagrant vagrant-libvirt libvirt-daemon-system qemu-system-x86 qemu-utils dnsmasq-base'.split(' '),
  },
  { name: 'benchmarks/lifecycle', tier: 'release', files: ['bench/lifecycle.test.ts'] },
  { name: 'benchmarks', tier: 'release', files: ['bench/*.test.ts'] },
];

/** Returns the suite that runs a file, given by its path in the project. */
export function suiteOf(path: string): Suite | undefined {
  const matches = (pattern: string): boolean =>
    new RegExp(`^${pattern.replaceAll('**/', '(.+/)?').replaceAll('*', '[^/]+')}$`).test(path);
  return suites.find(({ files }) => files.includes(path)) ?? suites.find(({ files }) => files.some(matches));
}
