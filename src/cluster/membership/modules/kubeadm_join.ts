import { stringify } from 'yaml';
import { z } from 'zod';
import { criSocket, kubeadmApi, kubeadmTimeouts } from '../../kubeadm-config/documents.ts';
import { endpointText } from '../../../core/address.ts';
import { jsonFields } from '../../../core/value.ts';
import { file, wait } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { contentOf } from '../../../host/content.ts';
import { kubeletCertificate } from '../../../host/kubelet-files.ts';
import { quote } from '../../../host/quote.ts';
import { runShell, writeFile } from '../../../modules/contract/change.ts';
import { defineModule, type Plan, type Seen } from '../../../modules/contract/define.ts';
import { hasJoined, isRegistered, progressQueries, unfinishedOf } from '../../../modules/contract/kubeadm-progress.ts';
import {
  bool,
  dict,
  filledText,
  float,
  int,
  json,
  optional,
  path,
  required,
  withDefault,
} from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import {
  bootstrapKubeconfig,
  kubeletKubeconfig,
  manifestsDirectory,
  preflightFlag,
  standaloneDropIn,
} from '../../../modules/contract/kubernetes.ts';
import { etcdPeerPort } from '../../model/components.ts';
import { apiServerReady, ignoredErrorsParam, markedScript, marking, skipFlag } from '../host/kubeadm-run.ts';

const params = z
  .strictObject({
    endpoint: withDefault(filledText(), '127.0.0.1:16443', "Where the cluster is reached: the node's own balancer"),
    token: required(filledText(), 'Bootstrap token, from kubeadm_token', { secret: true }),
    ca_cert_hash: required(filledText(), "Hash of the cluster's CA, from kubeadm_token"),
    control_plane: withDefault(bool(), false, 'Join as another control plane'),
    certificate_key: optional(filledText(), 'Key that decrypts the shared certificates; control planes need it', {
      secret: true,
    }),
    advertise_address: optional(filledText(), "The node's own address; control planes need it"),
    after: optional(
      filledText(),
      'Address of a control plane that joins at the same time. This join begins when the etcd of that one has started, or after two minutes',
    ),
    api_port: withDefault(int({ min: 1, max: 65535 }), 6443, 'Port of the API server'),
    node_registration: withDefault(
      dict(json()),
      { criSocket },
      "kubeadm's `nodeRegistration`: name, taints and kubelet's flags, as `kubeadm_config` reports them",
    ),
    patches: optional(path(), 'Directory on the host with patches for the static pods and for kubelet'),
    discovery_timeout: withDefault(
      filledText(),
      '30s',
      'Time limit for finding the cluster; without one, kubeadm waits 5 minutes if the token has expired',
    ),
    timeout_factor: withDefault(int({ min: 1 }), 1, "Multiplies kubeadm's other time limits"),
    ignore_preflight_errors: ignoredErrorsParam,
    timeout: withDefault(float(), 600, 'Seconds'),
  })
  .superRefine((p, context) => {
    const issue = (message: string, field: string): void =>
      context.addIssue({ code: 'custom', message, path: [field] });
    if (p.control_plane && p.certificate_key === undefined)
      issue('A control plane needs "certificate_key"', 'certificate_key');
    if (p.control_plane && p.advertise_address === undefined)
      issue('A control plane needs "advertise_address"', 'advertise_address');
  });
type Params = z.output<typeof params>;

const configPath = '/etc/kubernetes/.hlb-join.yaml';
const bootstrap = file(bootstrapKubeconfig);
const dropIn = file(standaloneDropIn);
const etcdManifest = file(`${manifestsDirectory}/etcd.yaml`);
const apiManifest = file(`${manifestsDirectory}/kube-apiserver.yaml`);
const joinFiles = [file(kubeletKubeconfig), bootstrap, apiManifest, etcdManifest];

/** https://kubernetes.io/docs/reference/config-api/kubeadm-config.v1beta4/#kubeadm-k8s-io-v1beta4-JoinConfiguration */
function configOf(p: Params): string {
  const controlPlane = {
    certificateKey: p.certificate_key,
    localAPIEndpoint: { advertiseAddress: p.advertise_address, bindPort: p.api_port },
  };
  return stringify(
    {
      apiVersion: kubeadmApi,
      kind: 'JoinConfiguration',
      discovery: { bootstrapToken: { apiServerEndpoint: p.endpoint, token: p.token, caCertHashes: [p.ca_cert_hash] } },
      timeouts: { ...kubeadmTimeouts(p.timeout_factor), discovery: p.discovery_timeout },
      nodeRegistration: jsonFields(p.node_registration),
      patches: p.patches === undefined ? undefined : { directory: p.patches },
      controlPlane: p.control_plane ? controlPlane : undefined,
    },
    { compat: 'yaml-1.1' },
  );
}

/**
 * Returns the phases that an earlier attempt has passed and that cannot run twice: the checks stop at its files, and
 * `kubelet-start` at its Node. All other phases keep what exists, a member of etcd too.
 */
function passedPhases(seen: Seen): readonly string[] {
  if (isRegistered(seen.maybe)) return ['preflight', 'kubelet-start'];
  return joinFiles.some((one) => seen(one).exists) ? ['preflight'] : [];
}

/**
 * etcd accepts one new member at a time, and kubeadm tries again only for a short time. A predecessor that has failed does not
 * stop this join.
 */
const turnQuery = (host: string) =>
  wait({ kind: 'tcp', host, port: etcdPeerPort, open: true, timeoutMs: 1000 }, { timeoutMs: 120_000, intervalMs: 250 });

/**
 * The kubelet of a control plane gets its certificate from its own API server, and doubles its pause after each attempt. A restart
 * ends that pause when the server is ready.
 */
function hurryKubelet(p: Params): string {
  const url = quote(`https://${endpointText(p.advertise_address ?? '', p.api_port)}/readyz`);
  return `until curl -q -g -skf --noproxy '*' -m 3 ${url}; do sleep 0.5; done; [ -e ${kubeletCertificate} ] || systemctl restart kubelet`;
}

const startKubelet: Change = { kind: 'systemctl', verb: 'start', unit: 'kubelet.service', scope: 'system' };

function join(p: Params, seen: Seen): Plan {
  const flags = [...skipFlag(passedPhases(seen)), ...preflightFlag(p.ignore_preflight_errors)];
  // The file contains the token and the key, so it is removed even if kubeadm fails.
  const argv = ['kubeadm', 'join', '--config', configPath, ...flags];
  const script = `${markedScript(argv)}; code=$?; rm -f ${configPath}; exit $code`;
  const beside = p.control_plane ? `{ ${hurryKubelet(p)}; } >/dev/null 2>&1 &\ntrap 'kill $! 2>/dev/null' EXIT\n` : '';
  return plan([
    ...marking('join', seen),
    ...(isRegistered(seen.maybe) ? [startKubelet] : []),
    { kind: 'make-directory', path: '/etc/kubernetes', parents: true },
    writeFile(configPath, contentOf(configOf(p)), { mode: 0o600 }),
    runShell(beside + script, {
      detach: true,
      timeoutMs: p.timeout * 1000,
      summary: `kubeadm join ${p.endpoint}${p.control_plane ? ' as a control plane' : ''}`,
    }),
    p.control_plane ? apiServerReady(p.advertise_address ?? '', p.api_port) : kubeletActive,
  ]);
}

const kubeletActive: Change = {
  kind: 'wait-until',
  until: {
    kind: 'all',
    of: [
      { kind: 'path', path: kubeletKubeconfig, present: true },
      { kind: 'unit', name: 'kubelet.service', activeState: 'active' },
    ],
  },
  timeoutMs: 60_000,
  intervalMs: 500,
  summary: 'wait until kubelet runs with the configuration of the cluster',
  onTimeout: ['journalctl', '-u', 'kubelet', '-n', '20', '--no-pager', '-o', 'cat'],
};

export default defineModule({
  name: 'kubeadm_join',
  summary: 'Joins a host to a cluster, as a worker or as another control plane',
  examples: [
    'kubeadm_join:\n  token: "{{ join.token }}"\n  ca_cert_hash: "{{ join.ca_cert_hash }}"',
    'kubeadm_join:\n  token: "{{ join.token }}"\n  ca_cert_hash: "{{ join.ca_cert_hash }}"\n  control_plane: true\n  certificate_key: "{{ join.certificate_key }}"\n  advertise_address: "{{ ansible_host }}"',
  ],
  params,
  returns: z.object({
    control_plane: z.boolean().meta({ description: 'Whether it joined as a control plane' }),
  }),
  farReaching: true,
  convergence: () => 'converges',
  observe: (p, seen, _inputs, { check }) => [
    bootstrap,
    dropIn,
    etcdManifest,
    apiManifest,
    ...progressQueries(seen.maybe),
    ...(p.after === undefined || check || seen.maybe(etcdManifest)?.exists !== false ? [] : [turnQuery(p.after)]),
  ],
  plan: (p, seen) => {
    const joined = hasJoined(seen.maybe);
    const complete = joined && (!p.control_plane || (seen(etcdManifest).exists && seen(apiManifest).exists));
    if (complete && !seen(bootstrap).exists) return plan([], { why: 'the host has joined already' });
    // kubelet completed the join of an interrupted kubeadm. Only the bootstrap kubeconfig is left.
    if (complete) return plan([{ kind: 'remove', path: bootstrapKubeconfig, recursive: false }]);
    if (seen(dropIn).exists) {
      return refuse(
        `"${standaloneDropIn}" is still there: it overrides the kubelet's start, and kubeadm would wait 4 minutes for it in vain`,
        {
          help: 'Run "kubelet_standalone" with "state: down" first',
        },
      );
    }
    const left = joinFiles.filter((one) => seen(one).exists);
    if (left.length > 0 && unfinishedOf(seen.maybe) !== 'join') {
      return refuse(
        `The host has files of a cluster, but not from an unfinished join: ${left.map(({ path }) => path).join(', ')}`,
        { help: '"hlb plan" says what the host needs' },
      );
    }
    return join(p, seen);
  },
  result: (p) => ({ control_plane: p.control_plane }),
  disrupts: (_, made) => (made.kind === 'plan' && made.changes.length > 0 ? ['node'] : []),
});
