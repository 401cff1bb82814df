import { X509Certificate } from 'node:crypto';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { userName } from '../../engine/runs/process.ts';
import type { System } from '../../system/system.ts';
import { loadInput } from '../input/load.ts';
import { problem } from '../problem.ts';
import { withOwnPlay } from '../read-only/own-play.ts';
import { readOnlyRun } from '../read-only/run.ts';
import { clusterId, emptyConfig, withContext } from './config-text.ts';
import {
  adminGroup,
  type Contact,
  type ControlPlane,
  controlPlanesOf,
  controlPlanesPlay,
  findContact,
  issueCertificate,
} from './control-planes.ts';
import { destinationOf, freeName, saveContext } from './destination.ts';
import type { KubeconfigOptions } from './options.ts';
import {
  type Credentials,
  findServer,
  openTunnel,
  type RequestOptions,
  type Server,
  serverChoices,
  whyRejected,
} from './server.ts';
import { newSigningRequest } from './signing-request.ts';

interface Setting {
  readonly user: string;
  readonly options: KubeconfigOptions;
  readonly system: System;
  /** Writes a line to stderr, since stdout is for the kubeconfig. */
  readonly say: (line: string) => void;
  /** Aborted when the command ends, or is asked to. */
  readonly signal: AbortSignal;
}

const exitCodeOf: Readonly<Record<string, number>> = {
  'cli/no-api-server': exitCodes.unreachable,
  'cli/no-certificate': exitCodes.failed,
};

/** Runs `hlb kubeconfig`. The private key is made here, and goes nowhere but into the kubeconfig. */
export async function kubeconfig(options: KubeconfigOptions, system: System): Promise<number> {
  const input = withOwnPlay(await loadInput([], options, system), 'hlb kubeconfig', controlPlanesPlay);
  const user = options.name ?? userName();
  const diagnostics = nameProblems(user);
  const say = (line: string): void => system.err.write(input.redactor.text(`${line}\n`));
  const setting = { input, diagnostics, options: { ...options, forks: 1 }, system };
  return readOnlyRun(setting, async ({ run, signal, refuse }) => {
    const [play] = input.playbooks.flatMap((playbook) => playbook.plays);
    if (play === undefined) throw new Error('The play of hlb kubeconfig was not read');
    const controlPlanes = await controlPlanesOf(run, play);
    if (!controlPlanes.ok) return refuse([problem('cli/nothing-to-ask', controlPlanes.error)]);
    const ended = new AbortController();
    const own = { user, options, system, say, signal: AbortSignal.any([signal, ended.signal]) };
    const failure = await provide(controlPlanes.value, own).finally(() => ended.abort());
    if (failure === undefined || signal.aborted) return exitCodes.ok;
    const badInput = refuse([failure]);
    return exitCodeOf[failure.code] ?? badInput;
  });
}

function nameProblems(user: string): readonly Diagnostic[] {
  const refusal = (expected: string) => [
    problem('cli/user-name', `Expected ${expected}, found "${user}"`, 'Give one with --name'),
  ];
  // Without a colon, nobody gets the name of a component, such as system:kube-scheduler.
  if (!/^[\p{L}\d@._+-]+$/u.test(user)) return refusal('a user name of letters, digits and "@._+-"');
  return user === 'kube-apiserver-kubelet-client' ? refusal('a name other than that of the API server') : [];
}

/** Checks the file and the server first, so that the cluster signs nothing in vain. Returns why it failed. */
async function provide(controlPlanes: readonly ControlPlane[], setting: Setting): Promise<Diagnostic | undefined> {
  const { user, options, system, say, signal } = setting;
  const contact = await findContact(controlPlanes);
  if (!contact.ok) {
    const help = 'hlb needs root on a control plane, to use its admin.conf. "hlb status" shows the cluster';
    return problem('cli/no-api-server', listed('kubectl reaches the API on no control plane', contact.error), help);
  }
  const { ca, clusterName } = contact.value;
  const destination = destinationOf(options, system);
  const usual = options.context ?? `${user}@${clusterName}`;
  const names = options.context === undefined ? [usual, `${usual}-${clusterId(ca).slice(0, 6)}`] : [usual];
  const name = destination === undefined ? ok(usual) : freeName(destination, names, ca);
  if (!name.ok) return name.error;
  const requests = { ca, timeoutMs: options.timeout * 1000, signal };
  const server = await chooseServer(contact.value, controlPlanes, requests, setting);
  if (!server.ok) return server.error;
  const groups = await groupsOf(contact.value, setting);
  if (!groups.ok) return groups.error;
  const credentials = await newCredentials(contact.value, server.value, requests, { ...setting, groups: groups.value });
  if (!credentials.ok) return credentials.error;

  const context = { name: name.value, ca, server: server.value, credentials: credentials.value };
  if (destination === undefined) system.out.write(withContext(emptyConfig(), context));
  else {
    const failure = saveContext(destination, context);
    if (failure !== undefined) return failure;
    say(`Wrote ${destination.path}; its current context is "${context.name}".`);
  }
  const expires = new Date(new X509Certificate(credentials.value.cert).validTo);
  const until = `${expires.toISOString().slice(0, 16).replace('T', ' ')} UTC`;
  say(`${server.value.url} accepts "${user}" of ${groups.value.join(', ')} until ${until}.`);
  if (options.group === undefined) say(`To revoke it, run: kubectl delete clusterrolebinding ${bindingOf(user)}`);
  if (options.tunnel === undefined) return undefined;
  say('The tunnel is open until then, or until Ctrl-C. Use kubectl in another terminal.');
  // A timer counts no time in which a laptop sleeps, and cannot wait for months.
  while (!signal.aborted && system.clock.now() < expires.getTime())
    await system.clock.sleep(10_000, signal).catch(() => undefined);
  if (!signal.aborted) say('The certificate has expired, and the tunnel is closed.');
  return undefined;
}

async function chooseServer(
  contact: Contact,
  controlPlanes: readonly ControlPlane[],
  requests: RequestOptions,
  { options: { server, tunnel }, say, signal }: Setting,
): Promise<Result<Server, Diagnostic>> {
  const among = async (choices: readonly (readonly string[])[], help: string): Promise<Result<Server, Diagnostic>> => {
    const found = await findServer(choices, requests);
    if (found.ok) return found;
    return err(problem('cli/no-api-server', listed('This machine reaches no API server', found.error), help));
  };
  if (tunnel === undefined) {
    const apiServers = controlPlanes.flatMap(({ servers }) => servers);
    return among(
      server === undefined ? serverChoices(contact, apiServers) : [[server]],
      'Behind a jump host or a firewall, use --tunnel. If the API has another address, name it with --server',
    );
  }
  const opened = await openTunnel({
    port: tunnel === true ? 0 : tunnel,
    hosts: [...new Set([contact, ...controlPlanes].map(({ shell }) => shell))],
    endpoint: contact.endpoint,
    warn: (message) => say(`warning: ${message}`),
    signal,
  });
  if (opened.ok) return among([[opened.value]], 'The sshd of a control plane must have "AllowTcpForwarding yes"');
  return err(problem('cli/tunnel-port', `Cannot open the tunnel: ${opened.error}`, 'Name another port, or none'));
}

/** Returns a new key with its certificate, after the server has accepted them. */
async function newCredentials(
  contact: Contact,
  server: Server,
  requests: RequestOptions,
  { user, groups, options }: Setting & { readonly groups: readonly string[] },
): Promise<Result<Credentials, Diagnostic>> {
  const { key, request } = newSigningRequest(user, groups);
  const cert = await issueCertificate(contact, { request, seconds: options.validFor });
  if (!cert.ok) {
    const help = 'kube-controller-manager signs it: check that it runs, and that it has the key of the CA';
    return err(problem('cli/no-certificate', listed('The cluster issued no certificate', [cert.error]), help));
  }
  const credentials = { cert: cert.value, key };
  const why = await whyRejected(server, credentials, requests);
  if (why === undefined) return ok(credentials);
  const help = 'Check the clocks of the control planes, and that no proxy in between terminates TLS';
  return err(problem('cli/no-certificate', `${server.url} does not accept the new certificate: ${why}`, help));
}

/** A certificate cannot be revoked, but a binding can. With a binding for each person, that affects nobody else. */
const bindingOf = (user: string): string => `hlb:admin:${user}`;

async function groupsOf(contact: Contact, { user, options }: Setting): Promise<Result<readonly string[], Diagnostic>> {
  if (options.group !== undefined) return ok(options.group);
  const group = await adminGroup(contact, bindingOf(user));
  if (group.ok) return ok([group.value]);
  const help = `Inspect it with "kubectl get clusterrolebinding ${bindingOf(user)}". If you delete it, hlb creates a new one`;
  return err(problem('cli/no-certificate', listed(`Cannot make "${user}" an admin`, [group.error]), help));
}

function listed(title: string, reasons: readonly string[]): string {
  return [`${title}:`, ...reasons].join('\n  ');
}
