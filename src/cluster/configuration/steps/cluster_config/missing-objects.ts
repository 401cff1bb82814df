import type { JsonObject } from '../../../../core/value.ts';
import { caText, certificateFingerprints, clusterCaQuery } from '../../../model/certificate.ts';
import type { Change } from '../../../../host/change.ts';
import type { Observation } from '../../../../host/observation.ts';
import { runShell } from '../../../../modules/contract/change.ts';
import type { Plan, Seen } from '../../../../modules/contract/define.ts';
import { adminKubeconfig } from '../../../../modules/contract/kubernetes.ts';
import { plan, refuse } from '../../../../modules/contract/plan.ts';
import { kubectlRun } from '../../../objects/kubectl.ts';
import { adminBinding, problemsToRepair } from '../../../control-plane/kubeadm-objects.ts';
import { inSystem } from '../../../objects/system-namespace.ts';
import { addOnWorkloads, NamedObject, nameOf, readObjects } from '../../../control-plane/host/kubeadm-objects.ts';
import { type Ask, queriesOf, readWith } from '../../../workloads/host/workloads.ts';
import { addOnsOf, rejection } from '../../../kubeadm-config/documents.ts';
import { dnsOverrides } from '../../../kubeadm-config/dns.ts';
import { textAt } from '../../../objects/kube-objects.ts';
import { Mapping } from '../../../kubeadm-config/fields.ts';
import type { Patch } from '../../../kubeadm-config/files.ts';
import {
  rejected,
  renderQuery,
  type SettingsParams,
  withKubeadmInput,
} from '../../../kubeadm-config/host/kubeadm-render.ts';
import { objectsPrintedIn } from '../../../kubeadm-config/stored.ts';
import { overridden } from './add-ons.ts';

// kubeadm renders all its objects, and hlb writes only those that the survey has found unusable. Its phases would also erase
// hand edits of the others.

/** kubeadm's input for the version that runs. */
export interface Rendering extends SettingsParams {
  readonly input: string;
  readonly patches: readonly Patch[];
}

const readerOf = (seen: Seen) => (ask: Ask) =>
  readObjects(ask, certificateFingerprints(caText(seen.maybe(clusterCaQuery))));

function renderQueryOf(p: Rendering) {
  // In a dry run, kubeadm looks for its kubeconfig in the directory of its output.
  const body = [
    `ln -s ${adminKubeconfig} out/admin.conf`,
    'phase upload-config all --dry-run',
    'phase bootstrap-token --dry-run',
    ...addOnsOf(p.cluster).map((one) => `echo ---; phase addon ${one} --print-manifest`),
  ];
  return renderQuery(p.input, p.patches, body.join('\n'));
}

function problemsOf(p: Rendering, seen: Seen) {
  const found = readWith(seen, readerOf(seen));
  if (!found.answered) return found.reason;
  return found.value.is_empty
    ? 'etcd has lost the data of the cluster. See "hlb plan"'
    : problemsToRepair(p.cluster, p.node.allow, found.value);
}

export function missingObjectQueries(p: Rendering, seen: Seen): readonly Observation[] {
  const problems = problemsOf(p, seen);
  const names = typeof problems === 'string' ? [] : problems.flatMap(({ objects }) => objects);
  const renders = names.length > 0 && !names.includes(adminBinding);
  return [clusterCaQuery, ...queriesOf(seen, readerOf(seen)), ...(renders ? [renderQueryOf(p)] : [])];
}

/** Only the first control plane has super-admin.conf. This login ends with the temporary directory. */
function bindingAdmins({ input, patches }: Rendering): Change {
  const body = `set -e
kubeadm kubeconfig user --config config.yaml --client-name hlb --org system:masters --validity-period 10m >login
kubectl --kubeconfig=login create ${adminBinding.replace('/', ' ')} --clusterrole=cluster-admin --group=kubeadm:cluster-admins --dry-run=client --output=json |
kubectl --kubeconfig=login auth reconcile --filename=-`;
  const { script, env } = withKubeadmInput(input, patches, body);
  return runShell(script, { env, summary: `write ${adminBinding}`, touches: ['kubernetes'] });
}

/** "auth reconcile" adds what a role or a binding lacks, and keeps what an operator has added. */
function writing(name: string, object: JsonObject): Change {
  const words = /^(cluster)?role/.test(name)
    ? ['auth', 'reconcile']
    : ['apply', '--server-side', '--field-manager=hlb', '--force-conflicts=true'];
  const { resourceVersion: _, ...metadata } = Mapping.parse(object['metadata']);
  // An apply keeps the fields that kubeadm's object lacks.
  const token = name.startsWith('serviceaccount/') && { automountServiceAccountToken: true };
  const stdin = JSON.stringify({ ...object, metadata, ...token });
  return kubectlRun(adminKubeconfig, [...words, '--filename=-'], { stdin, summary: `write ${name}` });
}

/** Pods read their ConfigMap when they start, and the token of a deleted ServiceAccount is not valid for a new one. */
function refreshing(
  { cluster }: Rendering,
  addOn: 'kube-proxy' | 'coredns',
  names: readonly string[],
  corefile: string,
): readonly Change[] {
  const stated = addOn === 'coredns' ? dnsOverrides(cluster, corefile) : (cluster.addon_overrides[addOn] ?? {});
  const workload = addOnWorkloads[addOn];
  const restarts = names.some((name) => /^(configmap|serviceaccount)\//.test(name));
  return [
    ...(restarts || names.includes(workload) ? overridden(addOn, stated) : []),
    ...(restarts ? [kubectlRun(adminKubeconfig, [...inSystem, 'rollout', 'restart', workload])] : []),
  ];
}

/** Each round may show more, such as the ConfigMap of a DaemonSet that was missing too. `written` keeps it from repeating. */
export function completing(p: Rendering, seen: Seen, written: readonly string[] = []): Plan {
  const problems = problemsOf(p, seen);
  if (typeof problems === 'string') return refuse(problems);
  const names = [...new Set(problems.flatMap(({ objects }) => objects))];
  if (names.length === 0) return plan([], { why: 'the cluster has the objects of kubeadm' });
  if (names.some((name) => written.includes(name)))
    return refuse(
      `hlb has written ${written.join(', ')}, and still finds: ${problems.map(({ text }) => text).join('; ')}`,
    );
  const then = {
    observe: (now: Seen) => missingObjectQueries(p, now),
    plan: (now: Seen) => completing(p, now, [...written, ...names]),
  };
  if (names.includes(adminBinding)) return plan([bindingAdmins(p)], { then });
  const { code, stdout, stderr } = seen(renderQueryOf(p));
  if (code === rejected) return refuse(rejection(stderr, { ...p.cluster.places, ...p.node.places }));
  const rendered = new Map(
    objectsPrintedIn(stdout).flatMap((object) => {
      const named = NamedObject.safeParse(object).data;
      return named === undefined ? [] : [[nameOf(named), object] as const];
    }),
  );
  const foreign = names.filter((name) => !rendered.has(name));
  if (foreign.length > 0)
    return refuse(`kubeadm does not create ${foreign.join(', ')}`, { help: 'Restore that with the tool that made it' });
  const namesFor = (addOn: string) => problems.flatMap(({ purpose, objects }) => (purpose === addOn ? objects : []));
  const corefile = textAt(rendered.get('configmap/coredns'), 'data', 'Corefile');
  const changes = [
    ...[...rendered].flatMap(([name, object]) => (names.includes(name) ? writing(name, object) : [])),
    ...addOnsOf(p.cluster).flatMap((addOn) => refreshing(p, addOn, namesFor(addOn), corefile)),
  ];
  return plan(changes, { then });
}
