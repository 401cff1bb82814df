import pLimit from 'p-limit';
import { type ApiNode, type FoundCluster, isControlPlane } from '../../cluster/adoption/found.ts';
import { noControlPlane } from '../../cluster/adoption/recognize.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { err, ok, type Result } from '../../core/result.ts';
import type { JsonObject } from '../../core/value.ts';
import { inOrder } from '../../report/counted.ts';
import type { Passwords } from '../play/passwords.ts';
import { problem } from '../problem.ts';
import { ask, isUnreachable } from '../read-only/ask.ts';
import type { Hosts } from './import.ts';
import { apiObjects } from './installation.ts';
import { type Hints, loginsFor, withoutLoop } from './logins.ts';
import { addressIn, type Around, type Reach, type Reached, withLogins } from './reach.ts';
import type { Unreached } from './report.ts';

export interface Nodes {
  readonly found: FoundCluster;
  readonly hosts: Hosts;
  readonly logins: ReadonlyMap<string, JsonObject>;
  readonly unreached: readonly Unreached[];
  readonly passwords: Passwords;
  readonly signal: AbortSignal;
}

/** A name or an address may lead to another machine, so the kubelet there must act as this Node. */
async function reachNode(
  name: string,
  logins: readonly JsonObject[],
  reach: (login: JsonObject) => ReturnType<Reach>,
): Promise<Result<Reached, readonly string[]>> {
  const tried: string[] = [];
  for (const login of logins) {
    const reached = await reach(login);
    if (reached.ok && reached.value.host.nodeName === name) return ok(reached.value);
    const why = reached.ok ? `that host is ${reached.value.host.nodeName}` : reached.error.message;
    tried.push(`${addressIn(login)}: ${why}`);
  }
  return err(tried);
}

/** Asks one control plane for the Nodes, logs in to all of them, and runs `work` while they are connected. */
export function withNodes(hints: Hints, around: Around, work: (nodes: Nodes) => Promise<number>): Promise<number> {
  const contact = withoutLoop(hints.contact);
  const address = addressIn(contact);
  return withLogins([contact], around, async (reachFirst, { refuse, passwords }) => {
    const stop = (code: number, message: string, help?: string): number => {
      refuse([problem('cli/no-cluster', message, help)]);
      return code;
    };
    const first = await reachFirst(contact, []);
    if (!first.ok) {
      const { message, help, reason } = first.error;
      const noSsh = 'A node of Talos has no SSH, and hlb does not manage Talos';
      const code = isUnreachable(first.error) ? exitCodes.unreachable : exitCodes.failed;
      const advice = reason === 'unreachable' ? [help, noSsh].filter(Boolean).join('. ') : help;
      return stop(code, message.includes(address) ? message : `${address}: ${message}`, advice);
    }
    const other = noControlPlane(first.value.host);
    if (other !== undefined) return stop(exitCodes.failed, `${address} ${other.message}`, other.help);
    const answer = await ask(first.value.shell, apiObjects);
    const api = answer.ok ? answer.value : err(answer.error.message);
    if (!api.ok) {
      const help = `On ${address}, "kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes" must work. Expired certificates are a common cause: "kubeadm certs check-expiration"`;
      return stop(exitCodes.failed, `Cannot read the cluster on ${address}: ${api.error}`, help);
    }
    const { stored, proxyEndpoint, members } = api.value;
    const byName = new Map(api.value.nodes.map((node) => [node.metadata.name, node]));
    const own = first.value.host.nodeName;
    const missing = [own, ...hints.given.keys()].find((name) => !byName.has(name));
    if (missing !== undefined)
      return stop(
        exitCodes.failed,
        `The cluster has no Node "${missing}"`,
        `Its Nodes are ${[...byName.keys()].join(', ')}`,
      );
    const nodes = [own, ...inOrder(byName.keys()).filter((name) => name !== own)].flatMap(
      (name) => byName.get(name) ?? [],
    );
    const loginsOf = (node: ApiNode) => (node.metadata.name === own ? [contact] : loginsFor(node, hints));
    const candidates = nodes.map((node) => ({ name: node.metadata.name, api: node, logins: loginsOf(node) }));
    const all = candidates.flatMap(({ logins }) => logins);
    return withLogins(all, { ...around, passwords }, async (reach, { signal }) => {
      const limit = pLimit(around.options.forks);
      const tried = await limit.map(candidates, async (one) => ({
        ...one,
        result: await reachNode(one.name, one.logins, (login) => reach(login, [proxyEndpoint])),
      }));
      if (tried[0]?.result.ok === false)
        return stop(exitCodes.unreachable, `Cannot read ${tried[0].result.error.join('; ')}`);
      const read = tried.map((one) => ({
        name: one.name,
        api: one.api,
        isVouchedFor: one.name === own || members.includes(one.name),
        host: one.result.ok ? one.result.value.host : undefined,
      }));
      const guessed = (login: JsonObject = {}): JsonObject => ({ ...first.value.login, ...login });
      return work({
        found: {
          nodes: [...read.filter(isControlPlane), ...read.filter((one) => !isControlPlane(one))],
          stored,
          proxyEndpoint,
        },
        hosts: {
          limit,
          shells: new Map(tried.flatMap(({ name, result }) => (result.ok ? [[name, result.value.shell]] : []))),
        },
        logins: new Map(
          tried.map(({ name, logins, result }) => [name, result.ok ? result.value.login : guessed(logins[0])]),
        ),
        unreached: tried.flatMap(({ name, result }) => (result.ok ? [] : [{ name, tried: result.error }])),
        passwords,
        signal,
      });
    });
  });
}
