import { z } from 'zod';
import { firewalldWork, peerCommands, type Peers } from '../../network/firewalld.ts';
import type { Firewalld } from '../../model/machine/state.ts';
import { answer, notAsked } from '../../model/snapshot.ts';
import { MachineCluster, MachineNode } from '../../model/machine/inputs.ts';
import { unmanagedInterfaces } from '../../model/machine/systems.ts';
import { file } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { contentOf } from '../../../host/content.ts';
import type { Observation } from '../../../host/observation.ts';
import { run, writeFile } from '../../../modules/contract/change.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { bool, withDefault } from '../../../modules/contract/params.ts';
import { planOr, refuse } from '../../../modules/contract/plan.ts';
import { clusterParam, computed, nodeParam } from '../../model/params.ts';
import { defineStep } from '../../model/step.ts';
import { firewalld } from './machine_info/firewalld.ts';
import { outputOf, probe, succeeds } from '../../../modules/lib/probe.ts';

const Addressed = z.object({ addresses: z.array(z.string()) });

const params = z.strictObject({
  nodes: withDefault(
    computed(answer(z.record(z.string(), Addressed), 'The Nodes by name')),
    notAsked,
    'The `nodes` of `cluster_info`',
  ),
  hosts: withDefault(computed(z.array(Addressed.extend({ node_name: z.string() }))), [], 'Results of `node_network`'),
  only_addresses: withDefault(bool(), false, 'Whether only the addresses in firewalld change, which needs no reload'),
  cluster: clusterParam(MachineCluster),
  node: nodeParam(MachineNode),
});
type Params = z.output<typeof params>;

const write = (path: string, text: string): Change => writeFile(path, contentOf(text), { mode: 0o644 });

const managerFolder = file('/etc/NetworkManager/conf.d', { follow: true });
const managerPath = `${managerFolder.path}/90-hlb.conf`;
const managerFile = probe('cat', managerPath);
const managerRuns = probe('systemctl', 'is-active', '--quiet', 'NetworkManager.service');
/** With "+=", the interfaces of the operator's files stay in the list. */
const managerText = `# Written by hlb. The network plugin manages these interfaces.
[keyfile]
unmanaged-devices+=${unmanagedInterfaces.map((name) => `interface-name:${name}`).join(';')}
`;

function networkManagerChanges({ node }: Params, seen: Seen): readonly Change[] {
  if (!node.is_node || !seen(managerFolder).exists || outputOf(seen, managerFile) === managerText) return [];
  const reload = run(['systemctl', 'reload', 'NetworkManager.service'], { touches: ['network-manager'] });
  return [write(managerPath, managerText), ...(succeeds(seen, managerRuns) ? [reload] : [])];
}

/** The kernel has this file if the policy of SELinux confines haproxy. It contains the present and the pending value. */
const haproxyBoolean = probe('cat', '/sys/fs/selinux/booleans/haproxy_connect_any');

/** The policy lets haproxy use only the ports of the web. */
function selinuxChanges({ cluster, node }: Params, seen: Seen): readonly Change[] {
  const isService = node.runs_balancer && cluster.lb_placement !== 'static_pod';
  if (!isService || !outputOf(seen, haproxyBoolean).startsWith('0')) return [];
  return [run(['setsebool', '-P', 'haproxy_connect_any', 'on'], { touches: ['selinux'] })];
}

function peersOf({ nodes, hosts }: Params): Peers {
  const all = [
    ...Object.entries(nodes.answered ? nodes.value : {}),
    ...hosts.map((one) => [one.node_name, one] as const),
  ];
  return {
    addresses: all.flatMap(([name, { addresses }]) => addresses.map((address) => [name, address] as const)),
    isComplete: nodes.answered,
  };
}

function firewalldChanges(p: Params, state: Firewalld): readonly Change[] {
  // A changed setting needs both the addresses and a reload. Without either, the ports stay open to whom they are.
  const { firewalld_cluster_only: _, ...withoutSetting } = p.cluster;
  const appliesSetting = !p.only_addresses && (p.nodes.answered || p.hosts.length > 0);
  const subject = { cluster: appliesSetting ? p.cluster : withoutSetting, node: p.node };
  const { files, commands, reloads } = p.only_addresses
    ? { files: [], commands: [], reloads: false }
    : firewalldWork(subject.cluster, p.node, state);
  const permanent = [...commands, ...peerCommands(subject, state, state.permanent, peersOf(p))];
  const live = state.running ? peerCommands(subject, state, state.runtime, peersOf(p)) : [];
  const runtime = reloads ? [['--reload']] : live;
  const options = { touches: ['firewalld'] };
  return [
    ...files.map(({ path, text }) => write(path, text)),
    ...permanent.map((words) => run(['firewall-offline-cmd', ...words], options)),
    // A reload keeps the connections.
    ...runtime.map((words) => run(['firewall-cmd', ...words], options)),
  ];
}

const questions = (p: Params, seen: Seen): readonly Observation[] => [
  managerFolder,
  managerFile,
  managerRuns,
  haproxyBoolean,
  ...firewalld.observe({ ...p, before: 'join' }, seen),
];

/** Turns nothing off, and changes nothing on a host that has none of the three. */
export default defineStep({
  name: 'node_system',
  summary: 'Configures the firewalld, NetworkManager and SELinux of a host so that they do not hinder the cluster',
  params,
  convergence: () => 'converges',
  observe: questions,
  plan: (p, seen, _inputs, context) => {
    for (const question of questions(p, seen)) {
      const answer = question.kind === 'attempt' ? seen(question) : undefined;
      if (answer?.answered === false) return refuse(`The system of the host cannot be read: ${answer.reason}`);
    }
    const state = firewalld.read({ ...p, before: 'join' }, seen, context);
    if (state !== null && (state.permanent.length === 0 || (state.running && state.runtime.length === 0)))
      return refuse('firewalld did not list its zones', { help: 'See "firewall-offline-cmd --check-config"' });
    const changes = [
      ...(state === null ? [] : firewalldChanges(p, state)),
      ...(p.only_addresses ? [] : [...networkManagerChanges(p, seen), ...selinuxChanges(p, seen)]),
    ];
    return planOr(changes, 'nothing of the system hinders the cluster');
  },
});
