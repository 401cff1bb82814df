import { z } from 'zod';
import { endpointText } from '../../../core/address.ts';
import { answerText } from '../haproxy/balancer-status.ts';
import { clusterCaQuery } from '../../model/certificate.ts';
import { bindsIn, configHash, parseVersion, renderConfig, versionProblem } from '../haproxy/config.ts';
import { listenersIn } from '../haproxy/parse.ts';
import { balancerWork, erasedEdits } from '../config-rules.ts';
import { Finding, onHost } from '../../model/finding.ts';
import { port } from '../../../host/ask.ts';
import type { Observation } from '../../../host/observation.ts';

import { defineModule, type Plan, type Seen } from '../../../modules/contract/define.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { type Params, params } from './haproxy_config/params.ts';
import { compared, editsBackup, mayErase, recordQueries, withDefaults } from './haproxy_config/compared.ts';
import { testStart } from './haproxy_config/test-start.ts';
import { configPath, foreignProblem, misreadProblem, serversOf, usersQuery } from './haproxy_config/servers.ts';
import {
  configOf,
  configQuery,
  currentText,
  examine,
  firstFiles,
  isOwnDirectory,
  lostSupportFiles,
  supportQueries,
  prepareMigration,
  queries,
  record,
  reloadWarnings,
  type Running,
  runningOf,
  servedQuery,
  foreignFile,
  trial,
  update,
  versionQuery,
  withCa,
} from './haproxy_config/protocol.ts';

/** Returns the parameters with the servers, the former ports and the CA of the next configuration. */
function settled(p: Params, seen: Seen): Params {
  const current = currentText(p, seen);
  const found = serversOf(p, seen, current);
  const servers = found.ok ? [...found.value] : p.servers;
  return withDefaults({ ...withCa(p, seen, current), servers, formerBinds: keptBinds(p, current) }, seen);
}

/** Returns where the current configuration listens for clients on the same address, but on another port. */
function otherPorts({ bind, port: wanted }: Params, current = ''): readonly string[] {
  const onAddress = endpointText(bind, 0).replace(/0$/, '');
  return bindsIn(current).filter((one) => one.startsWith(onAddress) && one !== endpointText(bind, wanted));
}

/** Returns the further addresses that the next configuration listens on. */
function keptBinds(p: Params, current: string | undefined): readonly string[] {
  const asked = p.other_ports.filter((other) => other !== p.port).map((other) => endpointText(p.bind, other));
  return [...new Set([...(p.keep_loaded ? otherPorts(p, current) : []), ...asked])];
}

/** Returns the addresses that the current configuration listens on and the next one does not. */
function closedBinds(p: Params, current: string | undefined): readonly string[] {
  const kept = keptBinds(p, current);
  return otherPorts(p, current).filter((one) => !kept.includes(one));
}

function loading(p: Params, seen: Seen): Plan {
  const found = serversOf(p, seen, currentText(p, seen));
  if (!found.ok)
    return refuse(found.error, { help: 'Repair the balancer of this node first, or give the whole list in "servers"' });
  const next = settled(p, seen);
  const misread = misreadProblem(next, renderConfig(configOf(next)));
  if (misread !== undefined) return refuse(misread, { help: 'Correct "lb_extra_lines" in the inventory' });
  const running = runningOf(p, seen);
  const theirs = foreignFile(p, seen);
  if (theirs !== undefined) return planForForeign(next, seen, theirs, running);
  const { edits, isPending } = comparison(p, seen);
  if (edits.length > 0 && !mayErase(p) && running !== undefined)
    return isPending ? editsRefusal(p, seen) : completed(next, seen, 'the hand edits of the configuration stay');
  const made = running === undefined ? planForStopped(next, seen) : planForRunning(next, seen, running);
  if (edits.length === 0 || made.kind === 'refuse') return made;
  // A hand edit may be the reason why the balancer does not run, and the node has no API without it.
  const { change, warning } = editsBackup(p);
  return { ...made, changes: [change, ...made.changes], warnings: [...made.warnings, warning] };
}

const comparison = (p: Params, seen: Seen) => compared(settled(p, seen), p.servers, seen);

function editsRefusal(p: Params, seen: Seen): Plan {
  const { reason, help } = erasedEdits(comparison(p, seen));
  return refuse(reason, { help });
}

const keepsEdits = (p: Params, seen: Seen): boolean =>
  !mayErase(p) && runningOf(p, seen) !== undefined && comparison(p, seen).edits.length > 0;

const isCurrent = (p: Params, seen: Seen): boolean => currentText(p, seen) === renderConfig(configOf(p));

const unknownFileProblem = (p: Params, seen: Seen): string | undefined =>
  isOwnDirectory(p, seen) ? undefined : foreignProblem(p, currentText(p, seen));

const isServed = (p: Params, seen: Seen): boolean => answerText(seen(servedQuery(p))) === configHash(configOf(p));

function completed(p: Params, seen: Seen, why: string): Plan {
  const changes = lostSupportFiles(p, seen);
  return plan(changes, changes.length === 0 ? { why } : {});
}

/** Plans for a balancer that hlb cannot reload, such as a pod that mounts its configuration as a single file. */
function planForForeign(p: Params, seen: Seen, theirs: string, running: Running): Plan {
  if (!p.migrate) {
    const what = p.placement === 'static_pod' ? `Pod "${p.pod}"` : 'The service haproxy';
    return refuse(`${what} is not hlb's: it reads "${theirs}", and cannot load hlb's configuration`, {
      help: 'Run playbooks/migrate-balancers.yml: node by node, hlb replaces it by its own, while a stand-in keeps the port open',
    });
  }
  if (isCurrent(p, seen)) return plan([], { why: 'the configuration waits for the manifest that mounts it' });
  return plan(prepareMigration(p, running?.container));
}

function planForStopped(p: Params, seen: Seen): Plan {
  if (seen(servedQuery(p)).status === 200) {
    const what = p.placement === 'static_pod' ? `container "${p.container}" of pod "${p.pod}"` : `unit "${p.unit}"`;
    return refuse(`A balancer answers on port ${p.health_port}, but the ${what} does not run`, {
      help: 'Without it the balancer cannot be asked to load a configuration. One that runs in another way, such as under systemd, is moved by playbooks/migrate-balancers.yml; otherwise see which process holds the port',
    });
  }
  if (isCurrent(p, seen)) return completed(p, seen, 'the configuration is as it should be; the balancer does not run');
  const foreign = unknownFileProblem(p, seen);
  return foreign === undefined ? plan(firstFiles(p)) : refuse(foreign, { help: foreignHelp });
}

function planForRunning(p: Params, seen: Seen, { container }: NonNullable<Running>): Plan {
  const problem = versionProblem(parseVersion(seen(versionQuery(container)).stdout));
  if (problem !== undefined) return refuse(problem, { help: 'Install a newer haproxy, or use a newer image' });
  const current = currentText(p, seen);
  const foreign = unknownFileProblem(p, seen);
  if (foreign !== undefined) return refuse(foreign, { help: foreignHelp });
  const closed = closedBinds(p, current);
  const users = closed.length === 0 ? '' : seen(usersQuery(closed)).stdout.trim();
  if (users !== '') {
    return refuse(`${closed.join(', ')} would be closed, and is still in use: ${users.replaceAll('\n', ', ')}`, {
      help: 'Run playbooks/move-endpoint.yml: it serves both ports until nothing uses the old one',
    });
  }
  if (isServed(p, seen) && isCurrent(p, seen)) return completed(p, seen, 'the balancer serves this configuration');
  const checks = [...examine(p, container), ...testStart(p, seen, container), ...trial(p, seen)];
  return plan([...checks, update(p, seen, container), record(p)], {
    warnings: [...reloadWarnings(p, seen), ...(listensElsewhere(p, seen) ? [elsewhere(p)] : [])],
  });
}

/**
 * Reports whether the next configuration listens on an address that may not be available. haproxy then closes the old
 * one for seconds, and the validation of the configuration does not detect that. A free port beside the current one is
 * available.
 */
function listensElsewhere(p: Params, seen: Seen): boolean {
  // The process then listens where it should, even if its file is damaged.
  if (isServed(settled(p, seen), seen)) return false;
  const text = currentText(p, seen) ?? '';
  const before = listenersIn({ path: configPath(p), text });
  const [api, health] = [endpointText(p.bind, p.port), endpointText('127.0.0.1', p.health_port)];
  const isFree = otherPorts(p, text).length > 0 && p.port >= 1024 && seen.maybe(port(p.port))?.listeners.length === 0;
  // The health port is free if nothing answers there.
  return (!before.includes(api) && !isFree) || (!before.includes(health) && seen(servedQuery(p)).status !== 0);
}

/** Returns the queries for a change of the port. */
function portQueries(p: Params, seen: Seen): readonly Observation[] {
  if (seen.maybe(configQuery(p)) === undefined) return [];
  const current = currentText(p, seen);
  const closed = closedBinds(p, current);
  return otherPorts(p, current).length === 0
    ? []
    : [port(p.port), ...(closed.length === 0 ? [] : [usersQuery(closed)])];
}

const elsewhere = (p: Params): string =>
  `haproxy does not listen on ${endpointText(p.bind, p.port)} yet, and no process can hand this port over, so the node may be without its balancer for seconds`;

const foreignHelp = 'Fix the file there, or move it away if it is not the balancer of the API';

/**
 * Changes the balancer's configuration on one node without losing connections and verifies that it is loaded. Never
 * changes the manifest of the pod.
 */
export default defineModule({
  name: 'haproxy_config',
  summary: "Writes the configuration of a node's API balancer, and loads it without losing a connection",
  examples: [
    'haproxy_config:\n  servers:\n    - {name: cp1, address: 192.0.2.11}\n    - {name: cp2, address: 192.0.2.12}\n    - {name: cp3, address: 192.0.2.13}',
    'haproxy_config:\n  placement: service\n  servers: "{{ backends }}"\n  min_up: 2',
  ],
  params,
  returns: z.object({
    path: z.string().meta({ description: 'Path of the configuration on the host' }),
    hash: z.string().meta({ description: 'Answer of /hlb-config after the configuration is loaded' }),
    servers: z.array(z.string()).meta({ description: 'Names of the servers' }),
    due: z.boolean().meta({ description: 'With `compared`: whether `loaded` would change anything' }),
    hand_edits: z.array(z.string()).meta({ description: 'With `compared`: the lines that were changed by hand' }),
    findings: z.array(Finding).meta({ description: 'With `compared`: what `hlb plan` lists' }),
  }),
  convergence: (p) => (p.state === 'unedited' ? 'reads' : 'converges'),
  observe: (p, seen) => [
    ...queries(p, seen),
    ...portQueries(p, seen),
    ...recordQueries(p, seen),
    ...(seen.maybe(clusterCaQuery) === undefined ? [] : supportQueries(withCa(p, seen, undefined))),
  ],
  plan: (p, seen) => {
    if (p.state === 'unedited')
      return keepsEdits(p, seen) ? editsRefusal(p, seen) : plan([], { why: 'no hand edit is at risk' });
    const made = loading(p, seen);
    const onlyReports = p.state === 'compared' && (made.kind === 'plan' || keepsEdits(p, seen));
    return onlyReports ? plan([], { why: 'comparing changes nothing' }) : made;
  },
  result: (p, seen, _plan, _done, _inputs, { host, diff }) => {
    const own = settled(p, seen);
    const made = p.state === 'compared' ? loading(p, seen) : undefined;
    const due = made !== undefined && (made.kind === 'refuse' || made.changes.length > 0);
    const found = made && comparison(p, seen);
    const work = found && balancerWork(found, { isDue: due, mayErase: mayErase(p), node: p.node, showsDiffs: diff });
    return {
      due,
      hand_edits: found?.edits.map(({ reason }) => reason) ?? [],
      findings: onHost(host, work ?? []),
      path: configPath(p),
      hash: configHash(configOf(own)),
      servers: own.servers.map((one) => one.name),
    };
  },
  // A reload hands the listener over, so it disrupts nothing.
  disrupts: (p, made, seen) =>
    made.kind === 'plan' && made.changes.some(({ kind }) => kind === 'transaction') && listensElsewhere(p, seen)
      ? ['balancer']
      : ['nothing'],
  mayDisrupt: () => ['nothing'],
  lists: (p, seen) => (keepsEdits(p, seen) ? undefined : settled(p, seen).servers),
  mayList: (p) => (p === undefined || p.keep_loaded ? 'unknown' : p.servers),
});
