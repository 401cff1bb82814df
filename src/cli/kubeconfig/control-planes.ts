import { endpointText } from '../../core/address.ts';
import { lastLines } from '../../core/last-lines.ts';
import { err, ok, type Result } from '../../core/result.ts';
import type { Shell } from '../../engine/connection/shell.ts';
import type { RunContext } from '../../engine/context.ts';
import { quote, quoteAll } from '../../host/quote.ts';
import { kubectlWords } from '../../cluster/objects/kubectl.ts';
import type { Play } from '../../project/playbook/tree.ts';
import { describedHosts, describingPlay } from '../read-only/described-hosts.ts';

/** Returns the first success without waiting for the other attempts, or all errors in the order of the attempts. */
export function firstOk<T, E>(attempts: readonly Promise<Result<T, E>>[]): Promise<Result<T, readonly E[]>> {
  return new Promise((resolve, reject) => {
    const errors = attempts.map(async (attempt) => {
      const result = await attempt;
      if (!result.ok) return [result.error];
      resolve(result);
      return [];
    });
    Promise.all(errors).then((all) => resolve(err(all.flat())), reject);
  });
}

export interface Host {
  readonly name: string;
  readonly shell: Shell;
}

export interface ControlPlane extends Host {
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

export const controlPlanesPlay = describingPlay('{{ hlb_cluster.control_planes | map(attribute="name") | list }}');

export const nodesPlay = describingPlay('{{ hlb_cluster.patterns.nodes }}');

export interface Nodes {
  readonly controlPlanes: readonly ControlPlane[];
  readonly workers: readonly Host[];
}

/** Lists the hosts of one of these plays, without connecting. */
export async function nodesOf(run: RunContext, play: Play): Promise<Result<Nodes, string>> {
  const hosts = await describedHosts(run, play);
  if (!hosts.ok) return hosts;
  const controlPlanes = hosts.value
    .filter(({ node }) => node.is_control_plane)
    .map(({ cluster, node, reachedAt, shell }) => {
      const urlOf = (address: string): string => `https://${endpointText(address, cluster.api_port)}`;
      return {
        name: node.name,
        shell,
        clusterName: cluster.cluster_name,
        servers: [...new Set([node.node_address, reachedAt])].map(urlOf),
        vip: cluster.lb_placement === 'kube_vip' ? urlOf(cluster.vip_address) : undefined,
      };
    });
  const workers = hosts.value.flatMap(({ node, shell }) => (node.is_control_plane ? [] : { name: node.name, shell }));
  return ok({ controlPlanes, workers });
}

export const kubectl = `NO_PROXY='*' ${quoteAll(kubectlWords('/etc/kubernetes/admin.conf', []))}`;
export const piped = (object: object): string => `printf %s ${quote(JSON.stringify(object))} | ${kubectl}`;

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
}

/**
 * Has the cluster sign a request, so that its audit log shows who got a certificate. Returns the certificate as PEM.
 * https://kubernetes.io/docs/tasks/tls/certificate-issue-client-csr/
 */
export async function issueCertificate(
  contact: ControlPlane,
  { request, seconds }: CertificateSpec,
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
  const printed = await runOn(contact, [
    `request=$(${piped(signingRequest)} create --filename=- --output=name)`,
    `${kubectl} certificate approve "$request" >/dev/null`,
    `${kubectl} wait "$request" --for='jsonpath={.status.certificate}' --timeout=60s >/dev/null`,
    `${kubectl} get "$request" --output='jsonpath={.status.certificate}'`,
  ]);
  return printed.ok ? ok(Buffer.from(printed.value, 'base64').toString()) : printed;
}

/** Runs commands until one fails, and returns their output. */
export async function runOn({ name, shell }: Host, commands: readonly string[]): Promise<Result<string, string>> {
  const step = { script: commands.join(' &&\n'), fatal: false, timeoutMs: 90_000 };
  const session = await shell.session();
  const results = session.ok ? await session.value.run([step], { signal: shell.signal }) : session;
  if (!results.ok) return err(`${name}: ${results.error.message}`);
  const [result] = results.value;
  if (result?.status !== 'done') return err(`${name}: kubectl did not end within ${step.timeoutMs / 1000} s`);
  if (result.code === 0) return ok(Buffer.from(result.stdout).toString());
  return err(`${name}: ${lastLines(Buffer.from(result.stderr).toString(), 1) ?? `kubectl ended with ${result.code}`}`);
}
