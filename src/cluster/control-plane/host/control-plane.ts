import { z } from 'zod';
import { fileText } from '../../../host/content.ts';
import { pathOnHost } from '../../kubeadm-config/keys-path.ts';
import { documentIn } from '../../kubeadm-config/fields.ts';
import type { Component } from '../../model/components.ts';
import { endpointText } from '../../../core/address.ts';
import { ofThisCluster } from '../../model/certificate.ts';
import { file } from '../../../host/ask.ts';
import type { Change, WaitUntil } from '../../../host/change.ts';
import { answersAt, type Condition } from '../../../host/condition.ts';
import { crictl, crictlWords, lastLogOf } from '../../../host/crictl.ts';
import type { FileQuery } from '../../../host/observation.ts';
import { runShell } from '../../../modules/contract/change.ts';
import type { Disrupts, Seen } from '../../../modules/contract/define.ts';
import { manifestsDirectory } from '../../../modules/contract/kubernetes.ts';
import { endPods, type Places } from './end-pods.ts';
import { leavingService } from './leave-service.ts';

export function manifestQueryOf(component: Component): FileQuery {
  return file(`${manifestsDirectory}/${component}.yaml`, { contentLimit: 64 * 1024 });
}

/**
 * Returns what the failure of a component disrupts. An API server uses only the etcd on its own host, so it fails with
 * it.
 */
export function componentDisrupts(component: Component): readonly Disrupts[] {
  if (component === 'kube-apiserver') return ['api_server'];
  return component === 'etcd' ? ['etcd', 'api_server'] : ['nothing'];
}

/** Returns the image in a manifest of kubeadm, which has one container. */
export function imageIn(manifest: string): string | undefined {
  return /^\s*image: (\S+)/m.exec(manifest)?.[1];
}

/**
 * The manifest of a stopped component. It is next to the directory that kubelet reads, so that a rename stops and
 * restarts the pod.
 */
export function stoppedQueryOf(component: Component): FileQuery {
  return file(`/etc/kubernetes/.hlb-stopped-${component}.yaml`, { contentLimit: 64 * 1024 });
}

/** Returns the manifest of a component, even if `apiserver_restart` has stopped it; undefined if the host has none. */
export function manifestText(component: Component, seen: Seen): string | undefined {
  const [running, away] = [seen(manifestQueryOf(component)), seen(stoppedQueryOf(component))];
  return fileText(running) ?? fileText(away);
}

/** Returns the value of a flag in a manifest of kubeadm, which has one flag per line. */
export function flagIn(manifest: string, name: string): string | undefined {
  return new RegExp(`^\\s*- "?--${name}=([^"\\n]*?)"?\\s*$`, 'm').exec(manifest)?.[1];
}

const Mounts = z.object({
  spec: z.object({
    containers: z.array(
      z.object({
        volumeMounts: z
          .array(z.object({ name: z.string(), mountPath: z.string(), subPath: z.string().default('') }))
          .default([]),
      }),
    ),
    volumes: z.array(z.object({ name: z.string(), hostPath: z.object({ path: z.string() }).optional() })),
  }),
});

/**
 * Returns where the host has the path that a flag of a manifest names. A restore by hand usually changes only the hostPath.
 * The result is empty without the manifest or the flag, and undefined if the manifest is damaged, for example truncated.
 */
export function flagOnHost(manifest: string | undefined, name: string): string | undefined {
  if (manifest === undefined) return '';
  const spec = documentIn(manifest, Mounts)?.spec;
  const hostPaths = new Map(spec?.volumes.map((one) => [one.name, one.hostPath?.path]));
  const volumeMounts = spec?.containers[0]?.volumeMounts;
  if (!volumeMounts?.every((one) => hostPaths.has(one.name))) return undefined;
  const mounts = volumeMounts.flatMap(({ name: volume, mountPath, subPath }) => {
    const hostPath = hostPaths.get(volume);
    return hostPath === undefined ? [] : { mountPath, hostPath: `${hostPath}/${subPath}` };
  });
  const path = flagIn(manifest, name);
  return path ? pathOnHost(path, mounts) : '';
}

/** The lines in which the programs of Kubernetes and etcd say why they end. Usage texts and other logs follow them. */
export const fatalLine = String.raw`^(Error|error|panic|flag provided|invalid value)|command failed|"level":"(fatal|panic)"|^F[0-9]{4} |"Failed to start`;

type HttpCondition = Extract<Condition, { kind: 'http' }>;

/** Returns the condition that a component reports that it is healthy, according to the flags in its manifest. */
export function healthOf(component: Component, manifest: string): HttpCondition {
  const flag = (name: string, usual: string): string => flagIn(manifest, name) ?? usual;
  const at = (host: string, port: string, path: string): string => `https://${endpointText(host, port)}${path}`;
  switch (component) {
    case 'kube-apiserver': {
      const url = at(flag('advertise-address', '127.0.0.1'), flag('secure-port', '6443'), '/readyz');
      // If anonymous requests are disabled, a healthy API server returns 401.
      return {
        ...answersAt(url, { statuses: flag('anonymous-auth', 'true') === 'false' ? [200, 401] : [200] }),
        ...ofThisCluster,
      };
    }
    case 'etcd':
      return answersAt(
        `${flag('listen-metrics-urls', 'http://127.0.0.1:2381').split(',')[0]?.replace('//0.0.0.0', '//127.0.0.1')}/health`,
      );
    // The controller manager and the scheduler sign their certificates themselves.
    case 'kube-controller-manager':
      return answersAt(at(localOf(flag('bind-address', '127.0.0.1')), flag('secure-port', '10257'), '/healthz'));
    case 'kube-scheduler':
      return answersAt(at(localOf(flag('bind-address', '127.0.0.1')), flag('secure-port', '10259'), '/healthz'));
  }
}

const localOf = (address: string): string => (address === '0.0.0.0' || address === '::' ? '127.0.0.1' : address);

/** Succeeds only if crictl answers and lists no container. */
const goneScript = `c=$(${crictl} ps -q --name "^$1\\$") && [ -z "$c" ]`;

/** Waits until kubelet has stopped the container with this name, whose manifest is gone. */
export function stopped(component: string, seconds: number): WaitUntil {
  return {
    kind: 'wait-until',
    until: { kind: 'command', argv: ['sh', '-c', goneScript, 'sh', component], code: 0 },
    timeoutMs: seconds * 1000,
    intervalMs: 200,
    summary: `wait until ${component} has stopped`,
    onTimeout: crictlWords('ps', '--name', component),
  };
}

/**
 * Waits until the component itself reports that it is healthy, without using a balancer. Call it after `stopped`, so that
 * the answer comes from a new container.
 */
export function healthy(component: Component, manifest: string, seconds: number): WaitUntil {
  const check = healthOf(component, manifest);
  return {
    kind: 'wait-until',
    until: { kind: 'successive', times: 2, of: check },
    timeoutMs: seconds * 1000,
    intervalMs: 500,
    summary: `wait until ${component} runs and ${check.url} answers ${check.statuses.join(' or ')}`,
    onTimeout: ['sh', '-c', `${crictl} ps -a --name "$1"; ${lastLogOf('"^$1\\$"')}`, 'sh', component],
  };
}

/**
 * An API server uses only the etcd on its own host, and without it lets every request hang instead of refusing it. So etcd
 * stops after the other components, and starts before them.
 */
function inOrderOfStart(all: readonly Component[]): readonly (readonly Component[])[] {
  return [all.filter((one) => one === 'etcd'), all.filter((one) => one !== 'etcd')].filter((some) => some.length > 0);
}

const pathsOf = (component: Component): Places => ({
  component,
  running: manifestQueryOf(component).path,
  away: stoppedQueryOf(component).path,
});

/** kubelet takes the ended container of a pod that returns for a crash, and delays the second such start by 10 s or more. */
const forgetting = (some: readonly Component[]): Change =>
  runShell(`ids=$(${crictl} ps -a -q --name '^(${some.join('|')})$'); [ -z "$ids" ] || ${crictl} rm $ids`, {
    summary: `remove the ended containers of ${some.join(', ')}`,
    allowed: 'any',
    quiet: true,
  });

/**
 * If a changed manifest appears while kubelet still cleans up after the old pod, kubelet looks at it again only 10 to 15 s
 * later. It removes the folder of the old pod last. A pod of the cluster may have a container of that name, so the wait is short.
 * https://github.com/kubernetes/kubernetes/blob/v1.34.0/pkg/kubelet/pod_workers.go (allowPodStart)
 */
export const cleanedUp = (component: Component): Change =>
  runShell(
    `for n in $(seq 25); do set -- /var/lib/kubelet/pods/*/containers/${component}; [ -e "$1" ] || break; sleep 0.2; done`,
    { summary: `wait until kubelet has removed the old pod of ${component}`, quiet: true },
  );

/**
 * Stops components, whatever the state of kubelet. Their manifests leave kubelet's directory, so they stay stopped after a
 * reboot. Nothing else in hlb stops a component of a working cluster.
 */
export function stopping(all: readonly Component[], seconds: number): readonly Change[] {
  return inOrderOfStart(all)
    .toReversed()
    .flatMap((some) => [
      ...(some.includes('kube-apiserver') ? [leavingService] : []),
      endPods(some.map(pathsOf), seconds),
      ...some.map((one) => stopped(one, seconds)),
      forgetting(some),
    ]);
}

/** Puts the manifests of stopped components back, and starts kubelet if it does not run, without waiting. */
export function puttingBack(some: readonly Component[]): Change {
  const moves = some.map(pathsOf).map(({ running, away }) => `[ -e ${running} ] || mv ${away} ${running} || exit`);
  return runShell([...moves, 'systemctl start kubelet'].join('\n'), { summary: `start ${some.join(', ')}` });
}

/** Starts stopped components, which `manifests` lists with their texts, and waits until each is healthy. */
export function starting(manifests: ReadonlyMap<Component, string>, seconds: number): readonly Change[] {
  return inOrderOfStart([...manifests.keys()]).flatMap((some) => [
    puttingBack(some),
    ...some.map((one) => healthy(one, manifests.get(one) ?? '', seconds)),
  ]);
}
