import { stringify } from 'yaml';
import { z } from 'zod';
import { ClusterModel, NodeModel } from '../../cluster/model.ts';
import { clusterGroups } from '../../cluster/topology.ts';
import { endpointText } from '../../core/address.ts';
import { lastLines } from '../../core/last-lines.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { toJson } from '../../core/value.ts';
import { hostShell } from '../../engine/connection/open-shell.ts';
import type { Shell } from '../../engine/connection/shell.ts';
import type { RunContext } from '../../engine/context.ts';
import { answererFor } from '../../engine/controller/answerer.ts';
import { createAnswers, settle } from '../../engine/controller/ask.ts';
import { openPlay } from '../../engine/play/open-play.ts';
import { environmentOf } from '../../engine/variables/variables.ts';
import { quote, quoteAll } from '../../host/quote.ts';
import { kubectlWords } from '../../modules/lib/kubectl.ts';
import type { Play } from '../../playbook/tree.ts';
import { valueOf } from '../../vars/value-of.ts';
import { firstOk } from './first-ok.ts';

export interface ControlPlane {
  readonly name: string;
  readonly shell: Shell;
  readonly clusterName: string;
  /** The URLs of its API server: at the address that the nodes use, and at the one that ssh uses. */
  readonly servers: readonly string[];
  /** The URL of the address that the control planes share. Only the nodes may know its name. */
  readonly vip: string | undefined;
}

/** A control plane whose kubectl reaches the API, with what its admin.conf says about the cluster. */
export interface Contact extends ControlPlane {
  /** The URL of the API as the nodes use it. */
  readonly endpoint: string;
  readonly ca: string;
}

const Settings = z.object({ cluster: ClusterModel, node: NodeModel, reachedAt: z.coerce.string() });

/** A play that gives the control planes their variables. Its task never runs; an empty play would get a warning. */
export const controlPlanesPlay = stringify([
  {
    hosts: '{{ hlb_cluster.control_planes | map(attribute="name") | list }}',
    gather_facts: false,
    tasks: [{ ping: null }],
    vars: {
      hlb_kubeconfig: {
        cluster: '{{ hlb_cluster }}',
        node: '{{ hlb_node }}',
        reachedAt: '{{ ansible_host | default(inventory_hostname) }}',
      },
    },
  },
]);

/** Lists the hosts of `controlPlanesPlay`, without connecting. */
export async function controlPlanesOf(run: RunContext, play: Play): Promise<Result<readonly ControlPlane[], string>> {
  const opened = await openPlay(run, play);
  if (!opened.ok) return err(opened.error.message);
  const context = opened.value?.context;
  if (context === undefined) return err(`The inventory has no host in the group "${clusterGroups.controlPlane}"`);
  const batch = { play: context, hosts: context.hosts, size: context.hosts.length };
  const found: ControlPlane[] = [];
  for (const host of context.hosts) {
    const answers = createAnswers(answererFor(context, { file: play.at.source.path }));
    const env = environmentOf(batch, host, {}, answers);
    const read = await settle(() => valueOf('hlb_kubeconfig', env) ?? { kind: 'value', value: null }, answers);
    if (read.kind === 'failed') return err(`${host.name}: ${read.error.message}`);
    const { cluster, node, reachedAt } = Settings.parse(toJson(read.value));
    const urlOf = (address: string): string => `https://${endpointText(address, cluster.api_port)}`;
    found.push({
      name: host.name,
      shell: hostShell(host, batch),
      clusterName: cluster.cluster_name,
      servers: [...new Set([node.node_address, reachedAt])].map(urlOf),
      vip: cluster.lb_placement === 'kube_vip' ? urlOf(cluster.vip_address) : undefined,
    });
  }
  return ok(found);
}

const kubectl = quoteAll(kubectlWords('/etc/kubernetes/admin.conf', []));

/** Asks all control planes at once, so that a dead one costs no time. */
export function findContact(controlPlanes: readonly ControlPlane[]): Promise<Result<Contact, readonly string[]>> {
  const fields = '{.clusters[0].cluster.server} {.clusters[0].cluster.certificate-authority-data}';
  return firstOk(
    controlPlanes.map(async (controlPlane) => {
      const printed = await runOn(controlPlane, [
        `${kubectl} config view --minify --flatten --output=jsonpath=${quote(fields)}`,
        `${kubectl} --request-timeout=20s get --raw=/readyz >/dev/null`,
      ]);
      if (!printed.ok) return printed;
      const [endpoint = '', ca = ''] = printed.value.split(' ');
      if (!URL.canParse(endpoint) || ca === '') return err(`${controlPlane.name}: admin.conf lacks a server or a CA`);
      return ok({ ...controlPlane, endpoint, ca: Buffer.from(ca, 'base64').toString() });
    }),
  );
}

export interface CertificateSpec {
  /** The signing request as PEM. It holds no secret. */
  readonly request: string;
  readonly seconds: number;
  /** A group to bind to the role cluster-admin, under its own name. */
  readonly adminGroup: string | undefined;
}

/**
 * Has the cluster sign a request, so that its audit log shows who got a certificate. Returns the certificate as PEM.
 * https://kubernetes.io/docs/tasks/tls/certificate-issue-client-csr/
 */
export async function issueCertificate(
  contact: ControlPlane,
  { request, seconds, adminGroup }: CertificateSpec,
): Promise<Result<string, string>> {
  const signingRequest = {
    apiVersion: 'certificates.k8s.io/v1',
    kind: 'CertificateSigningRequest',
    metadata: { generateName: 'hlb-kubeconfig-' },
    spec: {
      request: Buffer.from(request).toString('base64'),
      signerName: 'kubernetes.io/kube-apiserver-client',
      expirationSeconds: seconds,
      usages: ['digital signature', 'client auth'],
    },
  };
  const piped = (object: object): string => `printf %s ${quote(JSON.stringify(object))} | ${kubectl}`;
  const printed = await runOn(contact, [
    ...(adminGroup === undefined ? [] : [`${piped(adminBinding(adminGroup))} apply --filename=- >/dev/null`]),
    `request=$(${piped(signingRequest)} create --filename=- --output=name)`,
    `${kubectl} certificate approve "$request" >/dev/null`,
    `${kubectl} wait "$request" --for='jsonpath={.status.certificate}' --timeout=60s >/dev/null`,
    `${kubectl} get "$request" --output='jsonpath={.status.certificate}'`,
  ]);
  return printed.ok ? ok(Buffer.from(printed.value, 'base64').toString()) : printed;
}

function adminBinding(group: string): object {
  const apiGroup = 'rbac.authorization.k8s.io';
  return {
    apiVersion: `${apiGroup}/v1`,
    kind: 'ClusterRoleBinding',
    metadata: { name: group, labels: { 'app.kubernetes.io/managed-by': 'hlb' } },
    roleRef: { apiGroup, kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: [{ apiGroup, kind: 'Group', name: group }],
  };
}

/** Runs commands until one fails, and returns their output. */
async function runOn({ name, shell }: ControlPlane, commands: readonly string[]): Promise<Result<string, string>> {
  const step = { script: commands.join(' &&\n'), fatal: false, timeoutMs: 90_000 };
  const session = await shell.session();
  const results = session.ok ? await session.value.run([step], { signal: shell.signal }) : session;
  if (!results.ok) return err(`${name}: ${results.error.message}`);
  const [result] = results.value;
  if (result?.status !== 'done') return err(`${name}: kubectl did not end within ${step.timeoutMs / 1000} s`);
  if (result.code === 0) return ok(Buffer.from(result.stdout).toString());
  return err(`${name}: ${lastLines(Buffer.from(result.stderr).toString(), 1) ?? `kubectl ended with ${result.code}`}`);
}
