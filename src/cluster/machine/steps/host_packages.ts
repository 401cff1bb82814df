import { z } from 'zod';
import type { Seen } from '../../../modules/contract/define.ts';
import { filledText, list, required } from '../../../modules/contract/params.ts';
import { plan } from '../../../modules/contract/plan.ts';
import { matchesGlob } from '../../../language/python/glob.ts';
import { parsePackage } from '../../../modules/lib/apt.ts';
import { clusterParam } from '../../model/params.ts';
import { packagesDisrupt } from '../../../modules/lib/package-disrupts.ts';
import {
  askManager,
  managerOf,
  noManager,
  PackageAccess,
  refreshFields,
  refreshReturns,
} from '../package-manager/detect.ts';
import type { PackageManager, PackageSpec } from '../package-manager/manager.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  names: required(
    list(
      filledText().refine((spec) => /^\w[\w.+-]*(=\S+)?$/.test(spec), {
        error: 'Expected the name of a package, optionally with a version, such as "socat" or "haproxy=2.6.*"',
      }),
    ),
    'Packages, each optionally with a pattern for its version, such as `haproxy=2.6.*`',
  ),
  cluster: clusterParam(PackageAccess),
});
type Params = z.output<typeof params>;

const specsOf = (p: Params): readonly PackageSpec[] => p.names.map(parsePackage);
const installed = (p: Params, manager: PackageManager) => manager.installed(specsOf(p).map(({ name }) => name));

function missing(p: Params, manager: PackageManager, seen: Seen): readonly PackageSpec[] {
  const versions = installed(p, manager).read(seen);
  return specsOf(p).filter(({ name, version = '*' }) => {
    const found = versions.get(name);
    return found === undefined || !matchesGlob(version, found);
  });
}

/** Unlike `package`, it is not stopped by a broken repository that has nothing to do with the packages. */
export default defineStep({
  name: 'host_packages',
  summary: 'Installs missing packages of the distribution with apt or dnf, and never removes one',
  params,
  returns: z.object(refreshReturns),
  downloads: true,
  convergence: () => 'converges',
  observe: (p, seen) => askManager(p.cluster, seen, (manager) => installed(p, manager).ask),
  plan: (p, seen) => {
    const manager = managerOf(p.cluster, seen);
    if (manager === undefined) return noManager;
    const specs = missing(p, manager, seen);
    if (specs.length === 0) return plan([], { why: 'the packages are installed' });
    // Also if the index has the packages: mirrors delete a file when they get a newer one.
    return plan([manager.refresh, manager.install(specs, { pinned: false })]);
  },
  result: (p, seen, planned, done) => refreshFields(managerOf(p.cluster, seen), planned, done),
  disrupts: (p, _planned, seen) => {
    const manager = managerOf(p.cluster, seen);
    if (manager === undefined) return ['nothing'];
    const versions = installed(p, manager).read(seen);
    return packagesDisrupt(missing(p, manager, seen).flatMap(({ name }) => (versions.has(name) ? [name] : [])));
  },
  mayDisrupt: (p) =>
    p === undefined
      ? ['node']
      : packagesDisrupt(specsOf(p).flatMap(({ name, version }) => (version === undefined ? [] : [name]))),
});
