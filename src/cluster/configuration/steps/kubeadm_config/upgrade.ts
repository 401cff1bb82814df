import { z } from 'zod';
import { changesOf } from '../../../kubeadm-config/comparison.ts';
import { recordText } from '../../../kubeadm-config/fields.ts';
import { type Component, componentsIn } from '../../../model/components.ts';
import { patchesDirectory, sectionOf } from '../../../kubeadm-config/files.ts';
import { recordPath } from '../../../kubeadm-config/node.ts';
import { fixedSetting } from '../../../kubeadm-config/fixed-settings.ts';
import { emulationFlag, unemulatedFlags } from '../../../releases/emulation.ts';
import { isOlder, sameVersion, seriesOf } from '../../../model/versions.ts';
import { command, file } from '../../../../host/ask.ts';
import { contentOf } from '../../../../host/content.ts';
import type { Observation } from '../../../../host/observation.ts';
import { quoteAll } from '../../../../host/quote.ts';
import { runShell } from '../../../../modules/contract/change.ts';
import type { Plan, Seen } from '../../../../modules/contract/define.ts';
import { adminKubeconfig } from '../../../../modules/contract/kubernetes.ts';
import { choice, required, text, withDefault } from '../../../../modules/contract/params.ts';
import { plan, refuse } from '../../../../modules/contract/plan.ts';
import { imageIn, manifestQueryOf, manifestText, starting } from '../../../control-plane/host/control-plane.ts';
import {
  kubeadmVersion,
  settingsParams,
  sourceNeeds,
  type Sources,
  sourcesOf,
} from '../../../kubeadm-config/host/kubeadm-render.ts';
import { rollbackMessage } from '../../../model/rollback-message.ts';
import { kubeletOrderRestored } from '../../../kubeadm-config/host/kubelet-flag-order.ts';
import { kubectlQuery } from '../../../objects/kubectl.ts';
import { defineStep } from '../../../model/step.ts';
import * as observed from './observed.ts';
import { controlPlaneRecovered, controlPlaneReplaced, savedPath, written } from './reconfigure.ts';

const params = z.strictObject({
  state: required(
    choice(['upgraded', 'emulating', 'checked', 'started']),
    '`upgraded` replaces all static pods and restarts kubelet. `emulating` replaces only the components of Kubernetes, which behave as `stored_version`. `checked` fails if a flag rules that out. `started` starts what an interrupted run has left stopped',
  ),
  stored_version: withDefault(text(), '', "The version in kubeadm's ConfigMap"),
  ...settingsParams,
});
type Params = z.output<typeof params>;

const ofKubernetes = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const;

const saved = file(savedPath('control-plane'));
const alphaGates = command(
  [
    'sh',
    '-c',
    String.raw`all=$(kubectl --kubeconfig=${adminKubeconfig} --request-timeout=20s get --raw=/metrics) || exit
printf '%s\n' "$all" | sed -n 's/^kubernetes_feature_enabled{name="\(.*\)",stage="ALPHA".*/\1/p'`,
  ],
  { answers: [{ code: 0, lines: String.raw`^\w+$` }], timeoutMs: 60_000 },
);
const etcdImages = kubectlQuery(adminKubeconfig, [
  '--namespace=kube-system',
  'get',
  'pods',
  '--selector=component=etcd',
  '--output=jsonpath={.items[*].spec.containers[0].image}',
]);

/** Returns the settings from which kubeadm renders the new version. */
function rendering(p: Params): Params {
  const { cluster, stored_version: stored } = p;
  if (p.state === 'upgraded' || seriesOf(stored) === seriesOf(cluster.kubernetes_version))
    return { ...p, state: 'upgraded' };
  const flag = { name: emulationFlag, value: seriesOf(stored) };
  const { apiServer, controllerManager, scheduler } = cluster.kubeadm_config;
  const sections = Object.entries({ apiServer, controllerManager, scheduler }).map(
    ([name, section]) => [name, { ...section, extraArgs: [...(section?.extraArgs ?? []), flag] }] as const,
  );
  return {
    ...p,
    state: 'upgraded',
    cluster: { ...cluster, kubeadm_config: { ...cluster.kubeadm_config, ...Object.fromEntries(sections) } },
  };
}

function queries(p: Params, sources: Sources, seen: Seen): readonly Observation[] {
  if (p.state === 'checked') return [alphaGates];
  if (p.state === 'started') return [saved, ...observed.liveQueries(p)];
  const live = [...observed.fileQueries(p, sources, seen), ...observed.liveQueries(p), saved, etcdImages];
  if (live.some((one) => seen.maybe(one) === undefined) || seen(kubeadmVersion).code !== 0) return live;
  return [...live, observed.renderQueryOf(rendering(p), sources, seen)];
}

function checking({ cluster }: Params, seen: Seen): Plan {
  const gates = seen(alphaGates);
  const found = ofKubernetes.flatMap((one) =>
    unemulatedFlags(sectionOf(cluster, one).extraArgs ?? [], gates.stdout.split('\n')).map((flag) => `${one} ${flag}`),
  );
  if (found.length === 0) return plan([], { why: 'no flag rules out an emulation' });
  return refuse(
    `An emulated version has no alpha features, so these flags rule out a reversible upgrade: ${found.join(', ')}`,
    { help: 'Remove them, or upgrade without --reversible' },
  );
}

/** Runs the phases that write kubelet's files. The cluster stores the new version only after the control plane has worked. */
function kubeletConfigured({ cluster: { kubernetes_version: wanted }, stored_version: stored }: Params) {
  const words = sameVersion(stored, wanted)
    ? ['node', '--skip-phases=preflight,control-plane,addon']
    : ['apply', wanted, '--yes', '--skip-phases=preflight,control-plane,upload-config,bootstrap-token,addon'];
  const script = `mkdir -p ${patchesDirectory} && kubeadm upgrade ${quoteAll(words)} --patches=${patchesDirectory}`;
  return runShell(script, { summary: 'write the files of the new kubelet', timeoutMs: 300_000 });
}

const tagOf = (image = ''): string => image.split('@')[0]?.split(':').at(-1) ?? '';
const manifestsOf = (some: readonly Component[], seen: Seen) =>
  new Map(some.map((one) => [one, manifestText(one, seen) ?? '']));

function replacing(p: Params, sources: Sources, seen: Seen): Plan {
  const [wanted, kubeadm] = [p.cluster.kubernetes_version, seen(kubeadmVersion).stdout.trim()];
  if (seriesOf(kubeadm) !== seriesOf(wanted))
    return refuse(`Expected kubeadm ${wanted}, found ${kubeadm || 'none'}. Install it first`);
  const node = observed.comparedNode(rendering(p), sources, seen);
  if (typeof node === 'string') return refuse(node);
  const former = manifestsOf(p.state === 'upgraded' ? componentsIn(p.cluster) : ofKubernetes, seen);
  const rendered = node.wanted.manifests;
  const [etcd = '', nextEtcd = ''] = [former, rendered].map((all) => tagOf(imageIn(all.get('etcd') ?? '')));
  const replaced = [...rendered].filter(([one]) => former.has(one) && !(one === 'etcd' && isOlder(nextEtcd, etcd)));
  const comparisons = node.comparisons.filter(({ target }) => replaced.some(([one]) => one === target));
  const obstacles = comparisons.flatMap((one) =>
    changesOf(one, true).flatMap((change) => fixedSetting(one.target, change) ?? []),
  );
  if (obstacles.length > 0) return refuse(obstacles.join('\n'));
  const kubelet = node.comparisons.filter(({ target }) => target === 'kubelet' && p.state === 'upgraded');
  const { kubeletFlags } = observed.liveDocuments(p, sources, seen);
  return plan([
    controlPlaneReplaced({
      former,
      manifests: new Map([...former, ...replaced]),
      configureKubelet:
        p.state === 'upgraded' ? [kubeletConfigured(p), ...kubeletOrderRestored(kubeletFlags)] : undefined,
      // etcd keeps its old storage format while one member has the old version: https://etcd.io/docs/v3.6/upgrades/upgrade_3_6/
      restoresEtcd:
        seen(etcdImages)
          .stdout.split(' ')
          .filter((image) => tagOf(image) === etcd).length > 1,
      records: [...comparisons, ...kubelet].flatMap((one) =>
        written(recordPath(one.target), contentOf(recordText(one.wanted))),
      ),
      seconds: p.cluster.return_seconds,
    }),
  ]);
}

const disrupted = {
  upgraded: ['etcd', 'api_server'],
  emulating: ['api_server'],
  checked: ['nothing'],
  started: ['nothing'],
} as const;

/** Takes the place of the phase "control-plane" of "kubeadm upgrade", which restarts each component on its own. */
export default defineStep({
  name: 'control_plane_upgrade',
  summary: 'Restarts a control plane once, with the manifests that the installed kubeadm renders, and with a rollback',
  params,
  convergence: ({ state }) => (state === 'checked' ? 'reads' : state === 'started' ? 'converges' : 'always'),
  needs: (p: Params) => sourceNeeds(p),
  observe: (p, seen, inputs) => queries(p, observed.withKubeletDefaults(p, sourcesOf(p, inputs), seen), seen),
  plan: (p, seen, inputs) => {
    if (p.state === 'checked') return checking(p, seen);
    const stopped = componentsIn(p.cluster).filter((one) => !seen(manifestQueryOf(one)).exists);
    const seconds = p.cluster.return_seconds;
    const start = seen(saved).exists
      ? [controlPlaneRecovered(manifestsOf(componentsIn(p.cluster), seen), seconds)]
      : starting(manifestsOf(stopped, seen), seconds);
    const made =
      p.state === 'started'
        ? plan([])
        : replacing(p, observed.withKubeletDefaults(p, sourcesOf(p, inputs), seen), seen);
    return made.kind === 'plan' ? plan([...start, ...made.changes]) : made;
  },
  result: ({ state }, _seen, _made, done) => {
    const last = done.at(-1);
    if (last?.status !== 'failed' || state === 'started') return {};
    return { failed: true, msg: rollbackMessage('The control plane', last.stderr, 'components') };
  },
  interim: ({ state }) =>
    state === 'checked'
      ? undefined
      : {
          state: 'control plane stopped for an upgrade',
          ...(state !== 'started' && { end: { state: 'started' } }),
          isOver: true,
        },
  waitsFor: () => 'the control plane restarts',
  disrupts: ({ state }) => disrupted[state],
  mayDisrupt: (p) => disrupted[p?.state ?? 'upgraded'],
});
