import { posix } from 'node:path';
import { z } from 'zod';
import { defaultPlace } from '../../model/balancer-place.ts';
import { criSocket } from '../../kubeadm-config/documents.ts';
import { containers, file, port, unit } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { contentOf, hashOf } from '../../../host/content.ts';
import { crictl, lastLogOf } from '../../../host/crictl.ts';
import type { FileFact, Observation } from '../../../host/observation.ts';
import { writeFile } from '../../../modules/contract/change.ts';
import type { Plan, Seen } from '../../../modules/contract/define.ts';
import {
  kubeletConfig,
  kubeletFlagsFile,
  kubeletKubeconfig,
  manifestsDirectory,
  standaloneDropIn,
} from '../../../modules/contract/kubernetes.ts';
import { bool, choice, int, required, text, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  state: required(
    choice(['up', 'down']),
    '`up`: run kubelet without a cluster until the pod runs; `down`: restore the former state, while the pod keeps running',
  ),
  port: withDefault(int({ min: 1, max: 65535 }), 16443, 'TCP port of 127.0.0.1 that the pod must answer on'),
  node_name: withDefault(text(), '', 'Name that the Node will have, if it may differ from the host name'),
  cgroup_driver: withDefault(choice(['systemd', 'cgroupfs']), 'systemd', 'Cgroup driver of the container runtime'),
  local_storage_isolation: withDefault(
    bool(),
    true,
    'Must be off if the root file system is an overlay, as in the lab',
  ),
});
type Params = z.output<typeof params>;

const unitQuery = unit('kubelet.service');
const configQuery = file(kubeletConfig, { hashes: ['sha256'] });
const dropInQuery = file(standaloneDropIn, { hashes: ['sha256'] });
const joinedQuery = file(kubeletKubeconfig);

/**
 * Returns a restrictive configuration: the kubelet's API listens only on the loopback address and rejects anonymous
 * requests. Webhook authentication and authorization are disabled, because they need a client for the API server.
 */
function configOf(p: Params): string {
  return `${[
    '# Written by hlb for the standalone kubelet; kubeadm writes its own when the node joins.',
    'apiVersion: kubelet.config.k8s.io/v1beta1',
    'kind: KubeletConfiguration',
    'address: 127.0.0.1',
    'authentication:',
    '  anonymous: {enabled: false}',
    '  webhook: {enabled: false}',
    'authorization: {mode: AlwaysAllow}',
    `cgroupDriver: ${p.cgroup_driver}`,
    `containerRuntimeEndpoint: ${criSocket}`,
    `staticPodPath: ${manifestsDirectory}`,
    // Swap and cgroup v1 were judged before the first change.
    'failSwapOn: false',
    'failCgroupV1: false',
    ...(p.local_storage_isolation ? [] : ['localStorageCapacityIsolation: false']),
  ].join('\n')}\n`;
}

/** The name of the Node is part of the identity of a static pod, which would otherwise be replaced at the join. */
const nameFlag = ({ node_name: name }: Params): string => (name === '' ? '' : `--hostname-override=${name}`);

function dropInOf(p: Params): string {
  return `# Written by hlb: kubelet without a cluster, until the balancer runs.\n[Service]\nExecStart=\nExecStart=/usr/bin/kubelet --config=${kubeletConfig}${nameFlag(p) === '' ? '' : ` ${nameFlag(p)}`}\n`;
}

function queries(p: Params): readonly Observation[] {
  const putBack = [joinedQuery, configQuery, dropInQuery];
  return p.state === 'down' ? putBack : [...putBack, unitQuery, containers(defaultPlace.pod), port(p.port)];
}

const daemonReload: Change = { kind: 'systemctl', verb: 'daemon-reload', scope: 'system', quiet: true };
const systemctl = (verb: 'restart' | 'stop'): Change => ({
  kind: 'systemctl',
  verb,
  unit: 'kubelet.service',
  scope: 'system',
});

function runs(p: Params, seen: Seen): boolean {
  const { containers: found } = seen(containers(defaultPlace.pod));
  const { listeners } = seen(port(p.port));
  return found.some((one) => one.name === defaultPlace.container && one.state === 'running') && listeners.length > 0;
}

const holds = (fact: FileFact, text: string): boolean => fact.exists && fact.hashes.sha256 === hashOf('sha256', text);

function up(p: Params, seen: Seen): Plan {
  if (seen(joinedQuery).exists) return plan([], { why: 'the node has joined: its kubelet runs the pod' });
  const { loadState } = seen(unitQuery);
  if (loadState !== 'loaded') {
    return refuse(`There is no kubelet.service on the host (systemd says "${loadState}")`, {
      help: 'Install the Kubernetes packages first',
    });
  }
  if (runs(p, seen) && !seen(dropInQuery).exists) return plan([], { why: 'the pod already runs without a kubelet' });
  const written = (query: typeof configQuery, text: string): readonly Change[] =>
    holds(seen(query), text)
      ? []
      : [
          { kind: 'make-directory', path: posix.dirname(query.path), parents: true },
          writeFile(query.path, contentOf(text), { mode: 0o644 }),
        ];
  return plan([
    ...written(configQuery, configOf(p)),
    ...written(dropInQuery, dropInOf(p)),
    // hlb finds the pod by the name in this file, until kubeadm replaces it.
    ...(nameFlag(p) === ''
      ? []
      : [
          writeFile(kubeletFlagsFile, contentOf(`KUBELET_KUBEADM_ARGS="${nameFlag(p)}"\n`), {
            mode: 0o644,
            quiet: true,
          }),
        ]),
    daemonReload,
    systemctl('restart'),
    {
      kind: 'wait-until',
      until: {
        kind: 'all',
        of: [
          { kind: 'container', pod: defaultPlace.pod, container: defaultPlace.container, stableMs: 3000 },
          { kind: 'tcp', host: '127.0.0.1', port: p.port, open: true, timeoutMs: 1000 },
        ],
      },
      timeoutMs: 120_000,
      intervalMs: 500,
      summary: `wait until the pod ${defaultPlace.pod} runs and 127.0.0.1:${p.port} answers`,
      onTimeout: [
        'sh',
        '-c',
        `${crictl} ps -a; ${lastLogOf(`'^${defaultPlace.container}$'`)}; journalctl -u kubelet -n 10 --no-pager -o cat`,
      ],
    },
  ]);
}

function down(p: Params, seen: Seen): Plan {
  if (!seen(dropInQuery).exists) return plan([], { why: 'the standalone drop-in is not there' });
  const removeDropIn: Change = { kind: 'remove', path: standaloneDropIn, recursive: false };
  // The run was interrupted between the join and this step, so kubelet must be restarted with kubeadm's own settings.
  if (seen(joinedQuery).exists) return plan([removeDropIn, daemonReload, systemctl('restart')]);
  const own = holds(seen(configQuery), configOf(p));
  return plan([
    systemctl('stop'),
    removeDropIn,
    ...(own ? [{ kind: 'remove', path: kubeletConfig, recursive: false } as const] : []),
    daemonReload,
  ]);
}

/**
 * Breaks a circular dependency: the balancer's static pod needs kubelet, kubelet needs the join, and the join needs the
 * balancer.
 */
export default defineStep({
  name: 'kubelet_standalone',
  summary:
    'Runs kubelet without a cluster until a static pod runs, then restores the former state while the pod keeps running',
  params,
  convergence: () => 'converges',
  observe: queries,
  plan: (p, seen) => (p.state === 'up' ? up(p, seen) : down(p, seen)),
  interim: (p) => ({
    state: 'kubelet without a cluster',
    ...(p.state === 'up' ? { end: { ...p, state: 'down' } } : {}),
    isOver: p.state === 'down',
  }),
  disrupts: (_, made) => (made.kind === 'plan' && made.changes.length > 0 ? ['node'] : []),
});
