import { z } from 'zod';
import { ClusterModel, NodeModel } from '../../model/settings/model.ts';
import { heldPackages, kubernetesRepository, offerFor, suits, upstreamOf } from '../package-repository.ts';
import type { Change } from '../../../host/change.ts';
import type { Observation } from '../../../host/observation.ts';
import type { Context, Plan, Seen, Stage } from '../../../modules/contract/define.ts';
import { choice, list, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse, staged } from '../../../modules/contract/plan.ts';
import { clusterParam, nodeParam } from '../../model/params.ts';
import {
  askManager,
  managerOf,
  noManager,
  PackageAccess,
  refreshFields,
  refreshReturns,
} from '../package-manager/detect.ts';
import type { PackageManager } from '../package-manager/manager.ts';
import { defineStep } from '../../model/step.ts';
import { ownRepositoryQueries } from '../host/own-repository.ts';
import {
  choiceOf,
  indexLacks,
  provide,
  type RepositoryView,
  removeRejectedEntry,
  repositoryQueries,
} from './kube_packages/repository.ts';

const params = z.strictObject({
  names: withDefault(
    list(choice(heldPackages)),
    [...heldPackages],
    'The packages that get `kubernetes_version`. cri-tools follows kubeadm. Without any, the module only holds the installed ones and renews the key',
  ),
  state: withDefault(
    choice(['present', 'available']),
    'present',
    '`available` changes nothing but the index, and fails if the packages could not be installed',
  ),
  cluster: clusterParam(
    ClusterModel.pick({
      kubernetes_key_fingerprints: true,
      kubernetes_key_url: true,
      kubernetes_repository: true,
      kubernetes_version: true,
    }).extend(PackageAccess.shape),
  ),
  node: nodeParam(z.object({ allow: NodeModel.shape.allow })),
});
type Params = z.output<typeof params>;

const installed = (manager: PackageManager) => manager.installed([...heldPackages, 'cri-tools']);
const stateQueries = (manager: PackageManager): readonly Observation[] => [
  ...installed(manager).ask,
  ...manager.held.ask,
  ...ownRepositoryQueries(manager),
];

function viewOf(
  { names, cluster, node }: Params,
  manager: PackageManager,
  seen: Seen,
  { now }: Context,
): RepositoryView {
  const versions = installed(manager).read(seen);
  const version = cluster.kubernetes_version;
  const wanted = names.includes('kubeadm') ? [...names, 'cri-tools'] : names;
  return {
    manager,
    repository: kubernetesRepository(cluster, manager.format),
    seen,
    now,
    version,
    needed: wanted.filter((name) => !suits(name, versions.get(name), version)),
    allowed: node.allow.flatMap((code) => /^change:(.+)/.exec(code)?.[1] ?? []),
  };
}

/** With `waits`, the questions to the repository are left to the stage after the update of the index. */
function queriesOf(
  p: Params,
  manager: PackageManager,
  seen: Seen,
  context: Context,
  waits: boolean,
): readonly Observation[] {
  const first = [...stateQueries(manager), ...(p.names.length === 0 ? [] : manager.offers.ask)];
  if (first.some((query) => seen.maybe(query) === undefined)) return first;
  const view = viewOf(p, manager, seen, context);
  return waits && preparation(p, view).length > 0 ? first : [...first, ...repositoryQueries(view)];
}

/** What must happen before the index says what the host can install. */
function preparation(p: Params, view: RepositoryView): readonly Change[] {
  const rejected = p.state === 'present' ? removeRejectedEntry(view) : [];
  return [...rejected, ...(indexLacks(view) ? [view.manager.refresh] : [])];
}

function unheld({ manager, seen }: RepositoryView): readonly string[] {
  const versions = installed(manager).read(seen);
  const held = manager.held.read(seen);
  return heldPackages.filter((name) => versions.has(name) && !held.includes(name));
}

const holding = (view: RepositoryView, names: readonly string[]): readonly Change[] =>
  names.length === 0 ? [] : [view.manager.hold(names, view.seen)];

function planPackages(p: Params, view: RepositoryView, context: Context): Plan {
  if (p.state === 'available' && removeRejectedEntry(view).length > 0)
    return plan([], {
      why: 'the installation first removes the repository of hlb, which is damaged or configured twice',
    });
  const provision = provide(view);
  if ('reason' in provision) return provision;
  const { changes, warnings, offers } = provision;
  if (p.state === 'available') return plan([], { why: 'the host can install the packages' });
  const versions = installed(view.manager).read(view.seen);
  const specs = view.needed
    .flatMap((name) => offerFor(name, view.version, offers) ?? [])
    // A repository may have no newer cri-tools yet.
    .filter(({ name, version }) => !suits(name, versions.get(name), version));
  // The holds come first, so that nothing else can take a version from the new repository.
  const before = [...holding(view, unheld(view)), ...changes];
  if (specs.length === 0)
    return plan(before, {
      warnings,
      ...(before.length === 0 ? { why: 'the packages are installed and on hold' } : {}),
    });
  const install = view.manager.install(specs, { pinned: true });
  return plan([...before, install], {
    warnings,
    ...(context.check ? {} : { then: holdInstalled(p, view.manager, view.manager.held.read(view.seen), context) }),
  });
}

/** apt takes a package off hold when it changes it. The last stage reads back what is in effect. */
function holdInstalled(p: Params, manager: PackageManager, heldBefore: readonly string[], context: Context): Stage {
  const observe = () => stateQueries(manager);
  const readBack = (seen: Seen): Plan => {
    const view = viewOf(p, manager, seen, context);
    const [wrong] = [...view.needed.filter((name) => name !== 'cri-tools'), ...unheld(view)];
    if (wrong === undefined) return plan([]);
    const found = installed(manager).read(seen).get(wrong) ?? 'none';
    return refuse(
      `Expected ${wrong} ${upstreamOf(view.version)} on hold after the installation, found ${found}, or no hold`,
    );
  };
  return {
    observe,
    plan: (seen) => {
      const view = viewOf(p, manager, seen, context);
      // The operator may have held cri-tools too.
      const lost = heldBefore.filter((name) => !manager.held.read(seen).includes(name));
      return staged(holding(view, [...new Set([...unheld(view), ...lost])]), { observe, plan: readBack });
    },
  };
}

export default defineStep({
  name: 'kube_packages',
  summary: 'Installs and holds kubelet, kubeadm and kubectl with apt or dnf, and keeps their repository and its key',
  params,
  returns: z.object(refreshReturns),
  downloads: true,
  convergence: () => 'converges',
  observe: (p, seen, _inputs, context) =>
    askManager(p.cluster, seen, (manager) => queriesOf(p, manager, seen, context, !context.check)),
  plan: (p, seen, _inputs, context) => {
    const manager = managerOf(p.cluster, seen);
    if (manager === undefined) return noManager;
    const view = viewOf(p, manager, seen, context);
    const first = preparation(p, view);
    if (first.length === 0) return planPackages(p, view, context);
    if (!context.check)
      return staged(first, {
        observe: (now) => queriesOf(p, manager, now, context, false),
        plan: (now) => planPackages(p, viewOf(p, manager, now, context), context),
      });
    const planned = planPackages(p, view, context);
    if (planned.kind === 'plan') return planned;
    const uncertain = `${planned.reason}. Check mode does not update the index, which may change that`;
    if (p.state === 'present') return plan([], { unknown: uncertain });
    // hlb reads its own repository without the index.
    return choiceOf(view).kind === 'own' ? planned : plan([], { why: 'the index may be old', warnings: [uncertain] });
  },
  result: (p, seen, planned, done) => refreshFields(managerOf(p.cluster, seen), planned, done),
  // The new kubelet runs only after its restart, but a host that restarts it by itself replaces every static pod.
  disrupts: (p, _planned, seen, context) => {
    const manager = managerOf(p.cluster, seen);
    if (manager === undefined || p.state === 'available') return ['nothing'];
    const replaces =
      viewOf(p, manager, seen, context).needed.includes('kubelet') && installed(manager).read(seen).has('kubelet');
    return replaces ? ['node'] : ['nothing'];
  },
  mayDisrupt: (p) =>
    p === undefined || (p.state === 'present' && p.names.includes('kubelet')) ? ['node'] : ['nothing'],
});
