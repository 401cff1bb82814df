import { posix } from 'node:path';
import { z } from 'zod';
import { answersAt } from '../../../../host/condition.ts';
import { hasAddOn } from '../../../kubeadm-config/documents.ts';
import { isKubeletConfig, kubeletConfigIn, podIn } from '../../../kubeadm-config/fields.ts';
import { type Component, components } from '../../../model/components.ts';
import { instanceConfigQueries, isInstanceConfigDamaged } from '../../../kubelet/host/instance-config.ts';
import { dnsFlagOf } from '../../../kubelet/host/kubelet-process.ts';
import { rivalManifests } from '../../../control-plane/rules.ts';
import { scopeIn, serviceFile } from '../../../network/firewalld.ts';
import type { NodeHealth } from '../../../model/snapshot.ts';
import { isHaproxy } from '../../../model/settings/topology.ts';
import { defaultPlace, socketOf } from '../../../model/balancer-place.ts';
import { backendName } from '../../../balancer/haproxy/config.ts';
import { configName, type Placement, podLayout, serviceLayout } from '../../../model/balancer-layout.ts';
import { parseServersState } from '../../../balancer/haproxy/servers-state.ts';
import { addressQuery } from '../../../balancer/vip-status.ts';
import { attempt, command, containers, file, glob, haproxy, http, port, unit, wait } from '../../../../host/ask.ts';
import { crictl } from '../../../../host/crictl.ts';
import type { Observation } from '../../../../host/observation.ts';
import { quote } from '../../../../host/quote.ts';
import type { Seen } from '../../../../modules/contract/define.ts';
import { manifestsDirectory } from '../../../../modules/contract/kubernetes.ts';
import { fatalLine, healthOf, manifestQueryOf } from '../../../control-plane/host/control-plane.ts';
import { clockQuery } from '../../../machine/host/clock.ts';
import { kubeletFile } from '../../../kubelet/host/health.ts';
import { outputOf, probe, textOf, textQuery } from '../../../../modules/lib/probe.ts';
import { startFileQueries, unusableStartFiles } from '../../../balancer/host/start-files.ts';
import { dnsQuery } from '../../host/dns.ts';
import { errorText } from '../../host/logs.ts';
import { proofQueries, proofsOf } from './proofs.ts';
import type { HealthSubject } from './subject.ts';

/** The questions behind `health`. Those that explain a fault are asked only after an answer has shown the fault. */

/** df fails for a directory that does not exist, and lists the others. */
const disks = probe('df', '-Pk', '/var/lib/etcd', '/var/lib/containerd', '/var/lib/kubelet', '/etc/kubernetes');
/** Less than one layer of an image, and a quarter of a file of etcd's log. */
const leastFreeMb = 16;

function fullDiskOf(seen: Seen): NodeHealth['full_disk'] {
  const all = [...outputOf(seen, disks).matchAll(/ (\d+) +(\d+)% +(\/.*)$/gm)];
  const [, free, , path] = all.find(([, kib, used]) => Number(kib) < leastFreeMb * 1024 && Number(used) >= 95) ?? [];
  return path === undefined ? null : { path, free_mb: Math.floor(Number(free) / 1024) };
}

const kubeadmAges = probe('ps', '-C', 'kubeadm', '-o', 'etimes=');
const firewalldService = textQuery(serviceFile);
const containerd = attempt(unit('containerd'));
const units = { containerd, kubelet: attempt(unit('kubelet')) };
const balancerConfigs = [podLayout, serviceLayout].map(({ directory }) => file(`${directory}/${configName}`));
const balancerSocket = (placement: Placement) => socketOf({ ...defaultPlace, placement });

function serversQueries({ cluster: { lb_placement: placement } }: HealthSubject, seen: Seen) {
  if (!isHaproxy(placement)) return [];
  const signs = [...balancerConfigs, file(balancerSocket(placement))];
  const isInstalled = signs.some((sign) => seen.maybe(sign)?.exists === true);
  return isInstalled ? [attempt(haproxy(balancerSocket(placement), ['show servers state']))] : [];
}

const balancerQueries = ({ cluster: { lb_placement: placement } }: HealthSubject, seen: Seen) =>
  isHaproxy(placement) ? [file(balancerSocket(placement)), ...startFileQueries(placement, seen)] : [];

function runningBalancerOf(subject: HealthSubject, seen: Seen): Pick<NodeHealth, 'drained' | 'balancer_files'> {
  const { lb_placement: placement, lb_port: ownPort } = subject.cluster;
  const servers = serversQueries(subject, seen)
    .map((query) => seen(query))
    .flatMap((found) => (found.answered ? parseServersState(found.fact.answers[0] ?? '') : []))
    .filter(({ backend }) => backend === backendName);
  const drained = servers.filter(({ admin }) => admin !== 'ready').map(({ server }) => server);
  if (servers.length === 0 || !isHaproxy(placement)) return {};
  const unusable = unusableStartFiles(placement, ownPort, seen);
  return { drained, ...(unusable.length > 0 && { balancer_files: unusable }) };
}

const isKubeletConfigDamaged = (seen: Seen): boolean =>
  seen.maybe(kubeletFile)?.answered === true && !isKubeletConfig(textOf(seen, kubeletFile));

const KubeletDns = z.object({ clusterDNS: z.array(z.string()).default([]), clusterDomain: z.string().default('') });

const asksDns = ({ cluster, mayHaveJoined }: HealthSubject): boolean => mayHaveJoined && hasAddOn(cluster, 'coredns');

/** Asks the server that kubelet gives the pods, which may be a cache on the node. */
function dnsOf(subject: HealthSubject, seen: Seen) {
  // A node without an API has a finding that comes first, and the operator should not wait for this one too.
  if (subject.missedEndpoint && seen.maybe(endpointQuery(subject))?.met !== true) return undefined;
  const { clusterDNS: [configured] = [], clusterDomain: domain = '' } =
    kubeletConfigIn(asksDns(subject) ? textOf(seen, kubeletFile) : '', KubeletDns) ?? {};
  const server = dnsFlagOf(seen) ?? configured;
  return server === undefined || domain === ''
    ? undefined
    : { server, query: dnsQuery(server, domain, subject.seconds) };
}

const endpointQuery = ({ cluster, endpointSeconds = 0 }: HealthSubject) =>
  wait(answersAt(`https://${cluster.endpoint}/readyz`, { statuses: [200, 401, 403] }), {
    timeoutMs: endpointSeconds * 1000,
    intervalMs: 500,
  });

/** The manifests that kubelet sees. */
function manifestsOf({ readsComponents }: HealthSubject, seen: Seen): ReadonlyMap<Component, string> {
  return new Map(
    (readsComponents ? components : []).flatMap((name) => {
      const fact = seen.maybe(manifestQueryOf(name));
      return fact?.exists === true ? [[name, new TextDecoder().decode(fact.content)] as const] : [];
    }),
  );
}

const allManifests = attempt(glob(`${manifestsDirectory}/*`));

function manifestFiles(seen: Seen) {
  const found = seen.maybe(allManifests);
  return (found?.answered === true ? found.fact.matches : []).map(
    (path) => [posix.basename(path), textQuery(path)] as const,
  );
}

function crashQuery(component: Component) {
  const logs = `${crictl} ps --state exited -q --name '^${component}$' | head -n 1 | xargs -r ${crictl} logs --tail 300 2>&1`;
  return attempt(command(['sh', '-c', `${logs} | grep -E ${quote(fatalLine)} | head -n 1`], { timeoutMs: 10_000 }));
}

/** Between two crashes a component runs for a moment, so a restart of the last seconds does not count as running. */
function crashed(subject: HealthSubject, seen: Seen): readonly Component[] {
  const recently = (Number(seen.maybe(clockQuery)?.stdout) - 5) * 1000;
  return [...manifestsOf(subject, seen).keys()].filter((component) => {
    const listed = seen.maybe(attempt(containers(component)));
    const own = listed?.answered === true ? listed.fact.containers.filter(({ name }) => name === component) : [];
    return (
      own.length > 0 &&
      own.every(
        ({ state, attempt: restarts, createdAt }) => state !== 'running' || (restarts > 0 && createdAt > recently),
      )
    );
  });
}

function etcdQuery(subject: HealthSubject, seen: Seen) {
  const manifest = subject.isApiDown ? manifestsOf(subject, seen).get('etcd') : undefined;
  return manifest === undefined
    ? undefined
    : http(`${healthOf('etcd', manifest).url}?exclude=NOSPACE`, { timeoutMs: 3000, verifyTls: false });
}

function etcdProblemOf(subject: HealthSubject, seen: Seen): string {
  const query = etcdQuery(subject, seen);
  if (query === undefined) return '';
  const { status, body, error = '' } = seen(query);
  return status === 200 ? '' : new TextDecoder().decode(body).trim() || error || `it answers ${status}`;
}

const vipQueries = ({ cluster, readsComponents }: HealthSubject) =>
  cluster.lb_placement === 'kube_vip' && readsComponents ? [attempt(addressQuery(cluster.vip_address))] : [];

export function healthQueries(subject: HealthSubject, seen: Seen): readonly Observation[] {
  return [
    ...balancerConfigs,
    ...balancerQueries(subject, seen),
    ...serversQueries(subject, seen),
    port(subject.cluster.lb_port),
    kubeadmAges,
    ...(subject.mayHaveJoined
      ? [disks, ...Object.values(units), allManifests, kubeletFile, firewalldService, ...instanceConfigQueries]
      : []),
    ...manifestFiles(seen).map(([, query]) => query),
    ...proofQueries(subject, seen),
    ...[dnsOf(subject, seen)?.query, etcdQuery(subject, seen)].filter((query) => query !== undefined),
    ...(subject.missedEndpoint && subject.endpointSeconds !== undefined ? [endpointQuery(subject)] : []),
    ...crashed(subject, seen).map(crashQuery),
    ...vipQueries(subject),
  ];
}

/** `now` is in seconds. */
export function nodeHealth(subject: HealthSubject, seen: Seen, now: number): NodeHealth {
  const service = subject.mayHaveJoined ? seen(containerd) : undefined;
  const keepsExiting = Object.entries(subject.mayHaveJoined ? units : {}).flatMap(([name, query]) => {
    const found = seen(query);
    // After a boot, kubelet often exits once because containerd is still starting.
    const hasExitedBefore = found.answered && found.fact.properties['NRestarts'] !== '0';
    return hasExitedBefore && found.fact.subState === 'auto-restart' ? name : [];
  });
  const dns = dnsOf(subject, seen);
  const crashes = crashed(subject, seen).map((name) => [name, errorText(outputOf(seen, crashQuery(name)))] as const);
  const rivals = rivalManifests(
    Object.fromEntries(manifestFiles(seen).map(([name, query]) => [name, textOf(seen, query)])),
  );
  const ages = outputOf(seen, kubeadmAges)
    .match(/^ *\d{1,9}$/gm)
    ?.map(Number);
  return {
    ...proofsOf(subject, seen, [...manifestsOf(subject, seen).values()], now),
    ...(keepsExiting.length > 0 && { keeps_exiting: keepsExiting }),
    ...(subject.mayHaveJoined && isKubeletConfigDamaged(seen) && { kubelet_config_damaged: true }),
    ...(subject.mayHaveJoined &&
      isInstanceConfigDamaged(seen, subject.kubeletVersion) && { instance_config_damaged: true }),
    ...(ages && { kubeadm_seconds: Math.max(...ages) }),
    ...(textOf(seen, firewalldService) !== '' && { firewalld: scopeIn(textOf(seen, firewalldService)) }),
    ...(rivals.length > 0 && { rival_manifests: rivals }),
    ...runningBalancerOf(subject, seen),
    full_disk: subject.mayHaveJoined ? fullDiskOf(seen) : null,
    containerd_stopped:
      service?.answered === true && service.fact.loadState !== 'not-found' && service.fact.activeState !== 'active',
    balancer_stopped:
      balancerConfigs.some((config) => seen(config).exists) &&
      seen(port(subject.cluster.lb_port)).listeners.length === 0,
    endpoint_silent: subject.missedEndpoint && !seen(endpointQuery(subject)).met,
    holds_vip: vipQueries(subject).some((query) => outputOf(seen, query) !== ''),
    damaged_manifests: [...manifestsOf(subject, seen)].flatMap(([name, text]) =>
      podIn(text) === undefined ? name : [],
    ),
    crashes: Object.fromEntries(crashes.filter(([, text]) => text !== '')),
    etcd_problem: etcdProblemOf(subject, seen),
    dns: dns === undefined ? null : { server: dns.server, answers: seen(dns.query).met },
  };
}
