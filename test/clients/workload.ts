import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { tried } from '../../src/core/result.ts';
import { labExec } from '../../src/lab/lab.ts';
import type { LabIo, LabName } from '../../src/lab/options.ts';
import { labPlaces } from '../../src/lab/places.ts';
import { caught, LabProblem, problem } from '../../src/lab/problem.ts';
import { commandLine } from '../../src/lab/processes.ts';
import { labHosts } from '../../src/lab/shape.ts';
import { readState } from '../../src/lab/state.ts';

export const namespace = 'hlb-clients';
const image = 'docker.io/library/busybox:1.37';
/** The command of the probe pods. Its odd number identifies their processes on this machine. */
const probeCommand = ['sleep', '987654321'];

const manifest = `
apiVersion: v1
kind: Namespace
metadata: {name: ${namespace}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: client}
automountServiceAccountToken: false
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: client}
rules: [{apiGroups: [""], resources: [configmaps], verbs: [get, list, watch, create]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: client}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: client}
subjects: [{kind: ServiceAccount, name: client, namespace: ${namespace}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      serviceAccountName: client
      # A lab may have only one worker, and its drain needs another place for the pod.
      tolerations: [{key: node-role.kubernetes.io/control-plane, effect: NoSchedule}]
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector: {matchLabels: {app: web}}
      terminationGracePeriodSeconds: 15
      containers:
        - name: web
          image: ${image}
          command: [sh, -c, 'mkdir -p /www; hostname > /www/index.html; trap "exit 0" TERM; httpd -f -p 8080 -h /www & wait']
          readinessProbe: {httpGet: {port: 8080}, periodSeconds: 2, timeoutSeconds: 10}
          # An evicted pod goes on answering until kube-proxy on every node has stopped sending it connections.
          lifecycle: {preStop: {sleep: {seconds: 5}}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {minAvailable: 1, unhealthyPodEvictionPolicy: AlwaysAllow, selector: {matchLabels: {app: web}}}
---
# Clients run in the network of these pods, which no drain evicts.
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: probe}
spec:
  selector: {matchLabels: {app: probe}}
  template:
    metadata: {labels: {app: probe}}
    spec:
      serviceAccountName: client
      tolerations: [{operator: Exists}]
      terminationGracePeriodSeconds: 1
      containers: [{name: probe, image: "${image}", command: ${JSON.stringify(probeCommand)}}]
`;

/** Runs kubectl as the cluster's administrator and returns its output. Throws if it fails. */
type Kubectl = (args: readonly string[], input?: string) => Promise<string>;

/** Returns the kubectl of the first control plane on which it reaches a ready API server. */
async function livingKubectl(lab: Pick<LabName, 'name'>, io: LabIo): Promise<Kubectl> {
  const state = readState(labPlaces(io.env), lab.name);
  const hosts = state === undefined ? [] : labHosts(state.shape, state.index);
  const on =
    (host: string): Kubectl =>
    async (args, input = '') => {
      const argv = ['kubectl', '--kubeconfig=/etc/kubernetes/admin.conf', `--namespace=${namespace}`, ...args];
      const ran = await labExec(lab, host, argv, io, { input, timeoutMs: 240_000 });
      if (!ran.ok) throw new LabProblem(ran.error);
      if (ran.value.code === 0) return ran.value.stdout;
      const said = ran.value.stderr.trim();
      throw problem(
        'lab/command-failed',
        `Expected "kubectl ${args.join(' ')}" to succeed on "${host}", found: ${said}`,
      );
    };
  let last = 'it has no control plane';
  for (const { name } of hosts.filter((host) => host.group === 'control_plane')) {
    const ready = await caught(() => on(name)(['get', '--raw=/readyz', '--request-timeout=15s']));
    if (ready.ok) return on(name);
    last = ready.error.message;
  }
  throw problem(
    'lab/command-failed',
    `Expected a cluster that answers in the lab "${lab.name}", found none: ${last}`,
    'Run bootstrap.yml on the lab first',
  );
}

/**
 * Creates what the clients need in a lab's cluster, and waits until the workload answers. A second call changes nothing.
 * Call it before a snapshot of etcd that will be restored while clients run.
 */
export async function deployWorkload(lab: Pick<LabName, 'name'>, io: LabIo): Promise<void> {
  const kubectl = await livingKubectl(lab, io);
  await kubectl(['apply', '--filename=-'], manifest);
  await kubectl(['rollout', 'status', 'deployment/web', '--timeout=180s']);
  const page = `/api/v1/namespaces/${namespace}/services/web:80/proxy/`;
  for (let tries = 1; ; tries++) {
    const answer = await caught(() => kubectl(['get', `--raw=${page}`, '--request-timeout=5s']));
    if (answer.ok) return;
    if (tries === 15) throw new LabProblem(answer.error);
    await sleep(1000);
  }
}

/** What clients need to reach the cluster. */
export interface Access {
  readonly ca: string;
  readonly token: string;
  /** The origins of the Services `kubernetes` and `web`. */
  readonly apiService: string;
  readonly webService: string;
}

/** The token is stored in no Secret, so it outlasts a change of the encryption key and a restore of etcd. */
export async function accessTo(lab: Pick<LabName, 'name'>, io: LabIo): Promise<Access> {
  const kubectl = await livingKubectl(lab, io);
  const addressOf = async (...service: readonly string[]): Promise<string> => {
    const address = await kubectl(['get', 'service', ...service, '--output=jsonpath={.spec.clusterIP}']);
    return address.includes(':') ? `[${address}]` : address;
  };
  const [ca, token, api, web] = await Promise.all([
    kubectl(['get', 'configmap', 'kube-root-ca.crt', String.raw`--output=jsonpath={.data.ca\.crt}`]),
    kubectl(['create', 'token', 'client', '--duration=24h']),
    addressOf('kubernetes', '--namespace=default'),
    addressOf('web'),
  ]);
  return { ca, token: token.trim(), apiService: `https://${api}`, webService: `http://${web}` };
}

/** Returns the process of the probe pod on the host whose first process is `leader`, if it runs. */
export function probeOf(leader: number): number | undefined {
  return readdirSync('/proc')
    .map(Number)
    .filter((pid) => pid > 0 && commandLine(pid).join(' ').trim() === probeCommand.join(' '))
    .find((pid) => descendsFrom(pid, leader));
}

function descendsFrom(pid: number, ancestor: number): boolean {
  const status = tried(() => readFileSync(`/proc/${pid}/status`, 'utf8')) ?? '';
  const parent = Number(/^PPid:\s*(\d+)/m.exec(status)?.[1]);
  return parent === ancestor || (parent > 1 && descendsFrom(parent, ancestor));
}
