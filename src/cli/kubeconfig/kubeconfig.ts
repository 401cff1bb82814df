import { X509Certificate } from 'node:crypto';
import { bindingName } from '../../cluster/certificates/access.ts';
import type { Diagnostic } from '../../core/diagnostic.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { userName } from '../../engine/runs/process.ts';
import type { System } from '../../system/system.ts';
import { loadInput } from '../input/load.ts';
import { problem } from '../problem.ts';
import { withOwnPlay } from '../read-only/own-play.ts';
import { readOnlyRun } from '../read-only/run.ts';
import { listAccess, listed, revokeAccess, type Setting } from './manage.ts';
import { accessIn, type Issued, otherBindings } from './access.ts';
import { bindRole, readAccess, recordCertificate } from './access-store.ts';
import { rightsText, timeText, untilText } from './access-text.ts';
import { clusterId, contextOfHost, emptyConfig, withContext } from './config-text.ts';
import {
  type Contact,
  type ControlPlane,
  controlPlanesPlay,
  findContact,
  issueCertificate,
  type Nodes,
  nodesOf,
  nodesPlay,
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
  serverOfEach,
  whyRejected,
} from './server.ts';
import { newSigningRequest } from './signing-request.ts';

const exitCodeOf: Readonly<Record<string, number>> = {
  'cli/no-api-server': exitCodes.unreachable,
  'cli/no-certificate': exitCodes.failed,
  'cli/access-remains': exitCodes.failed,
};

/** Runs `hlb kubeconfig`. The private key is made here, and goes nowhere but into the kubeconfig. */
export async function kubeconfig(options: KubeconfigOptions, system: System): Promise<number> {
  const playText = options.revoke === undefined ? controlPlanesPlay : nodesPlay;
  const input = withOwnPlay(await loadInput([], options, system), 'hlb kubeconfig', playText);
  const user = options.revoke ?? options.name ?? userName();
  const diagnostics = options.list === true || options.revoke !== undefined ? [] : nameProblems(user);
  const say = (line: string): void => system.err.write(input.redactor.text(`${line}\n`));
  const setting = { input, diagnostics, options: { ...options, forks: 1 }, system };
  return readOnlyRun(setting, async ({ run, signal, refuse }) => {
    const [play] = input.playbooks.flatMap((playbook) => playbook.plays);
    if (play === undefined) throw new Error('The play of hlb kubeconfig was not read');
    const nodes = await nodesOf(run, play);
    if (!nodes.ok) return refuse([problem('cli/nothing-to-ask', nodes.error)]);
    const ended = new AbortController();
    const own = { user, options, system, say, signal: AbortSignal.any([signal, ended.signal]) };
    const failure = await act(nodes.value, own).finally(() => ended.abort());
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

/** Returns why it failed. */
async function act(nodes: Nodes, setting: Setting): Promise<Diagnostic | undefined> {
  const contact = await findContact(nodes.controlPlanes);
  if (!contact.ok) {
    const help = 'hlb needs root on a control plane, to use its admin.conf. "hlb status" shows the cluster';
    return problem('cli/no-api-server', listed('kubectl reaches the API on no control plane', contact.error), help);
  }
  if (setting.options.list === true) return listAccess(contact.value, setting);
  if (setting.options.revoke !== undefined) return revokeAccess(contact.value, nodes, setting);
  return provide(contact.value, nodes.controlPlanes, setting);
}

/** Checks the server and the file first, so that the cluster signs nothing in vain. */
async function provide(
  contact: Contact,
  controlPlanes: readonly ControlPlane[],
  setting: Setting,
): Promise<Diagnostic | undefined> {
  const { user, options, system, say, signal } = setting;
  const { ca, clusterName } = contact;
  const requests = { ca, timeoutMs: options.timeout * 1000, signal };
  const server = await chooseServer(contact, controlPlanes, requests, setting);
  if (!server.ok) return server.error;
  const cluster = { ca, server: server.value, controlPlanes: serverOfEach(server.value, controlPlanes) };
  const destination = destinationOf(options, system);
  const usual = options.context ?? `${user}@${clusterName}`;
  const names = options.context === undefined ? [usual, `${usual}-${clusterId(ca).slice(0, 6)}`] : [usual];
  const name = destination === undefined ? ok(usual) : freeName(destination, names, cluster);
  if (!name.ok) return name.error;
  const groups = await groupsOf(contact, setting);
  if (!groups.ok) return groups.error;
  const credentials = await newCredentials(contact, server.value, requests, { ...setting, groups: groups.value });
  if (!credentials.ok) return credentials.error;
  const expires = new Date(new X509Certificate(credentials.value.cert).validTo);
  const report = await recorded(contact, { user, groups: groups.value, expires: expires.toISOString() }, setting);
  if (!report.ok) return report.error;

  const context = { ...cluster, name: name.value, credentials: credentials.value };
  if (destination === undefined) system.out.write(withContext(emptyConfig(), context));
  else {
    const failure = saveContext(destination, context);
    if (failure !== undefined) return failure;
    say(`Wrote ${destination.path}; its current context is "${context.name}".`);
  }
  say(`${server.value.url} accepts "${user}" until ${timeText(expires.toISOString())}.`);
  const others = [...context.controlPlanes].filter(([, { url }]) => url !== server.value.url);
  if (others.length > 0) {
    const contexts = others.map(([host]) => contextOfHost(context.name, host)).join(', ');
    say(`That is one control plane. While it is down, use another context: ${contexts}`);
  }
  for (const line of report.value) say(line);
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

async function groupsOf(contact: Contact, { user, options }: Setting): Promise<Result<readonly string[], Diagnostic>> {
  if (options.group !== undefined) return ok(options.group);
  const group = await bindRole(contact, options.role, user);
  if (group.ok) return ok([group.value]);
  const help = `Inspect it with "kubectl get clusterrolebinding ${bindingName(options.role, user)}". If you delete it, hlb creates a new one`;
  return err(
    problem('cli/no-certificate', listed(`Cannot give "${user}" the role ${options.role}`, [group.error]), help),
  );
}

/** Records a certificate before anybody gets it, so that the list lacks none. Returns the lines that say what it may do. */
async function recorded(
  contact: Contact,
  issued: Omit<Issued, 'cas'>,
  { user, options, system }: Setting,
): Promise<Result<readonly string[], Diagnostic>> {
  const failure = (why: string) =>
    err(problem('cli/no-certificate', listed('Cannot record the new certificate', [why]), 'Run the command again'));
  const state = await readAccess(contact, system.clock.now());
  if (!state.ok) return failure(state.error);
  const written = await recordCertificate(contact, state.value, issued);
  if (!written.ok) return failure(written.error);
  const role = options.group === undefined ? options.role : null;
  const stronger = accessIn(state.value).filter(
    (one) => one.name === user && one.role === 'admin' && role !== 'admin' && !one.expired,
  );
  return ok([
    `Its rights: ${rightsText({ role, groups: issued.groups, other_bindings: otherBindings(issued, state.value.bindings) })}`,
    role === null
      ? 'hlb cannot revoke it, because its rights come from your own bindings.'
      : `To revoke it, run: hlb kubeconfig --revoke ${user}`,
    ...stronger.map(
      (one) => `warning: an earlier kubeconfig of "${user}" keeps the role admin (valid until: ${untilText(one)})`,
    ),
  ]);
}
