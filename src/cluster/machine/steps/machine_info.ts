import { z } from 'zod';
import { decideContainerd } from '../../containerd/decide.ts';
import { plainVersion } from '../../containerd/release.ts';
import { MachineNode } from '../../model/machine/inputs.ts';
import {
  type ContainerdState,
  MachineState,
  type Network,
  type Packages,
  type System,
} from '../../model/machine/state.ts';
import { contentsFile } from '../../offline/contents.ts';
import { needsOf, OfflineCluster } from '../../offline/needs.ts';
import { allAddons } from '../../offline/addons.ts';
import { type Addon, isLocal } from '../../addons/addon.ts';
import { checksumIn } from '../../addons/files.ts';
import { select } from '../../offline/select.ts';
import { nothingSelected, type Selection } from '../../model/machine/offline-selection.ts';
import { targetOf } from '../../offline/system.ts';
import { heldPackages } from '../package-repository.ts';
import { textOf } from '../../../core/bytes.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import type { Inputs, Need } from '../../../modules/contract/need.ts';
import { bool, withDefault } from '../../../modules/contract/params.ts';
import { clusterParam, nodeParam, occasionParam } from '../../model/params.ts';
import { asking, containerdHost } from '../../containerd/host/containerd-host.ts';
import { addressQueries, hostAddresses, resolvedAddresses } from '../../network/host/host-addresses.ts';
import { aptManager } from '../package-manager/apt.ts';
import { managerOf } from '../package-manager/detect.ts';
import { managerQueries } from '../../../modules/lib/manager-name.ts';
import { dnfManager } from '../package-manager/dnf.ts';
import { textAt } from '../package-manager/text-file.ts';
import { probe, succeeds } from '../../../modules/lib/probe.ts';
import { ownKeysOf, ownRepositoryQueries, unusableRepositoryFile } from '../host/own-repository.ts';
import { lacksRestartGuards, restartGuardQueries } from '../host/restart-guards.ts';
import { defineStep } from '../../model/step.ts';
import { basics } from './machine_info/basics.ts';
import { boot } from './machine_info/boot.ts';
import { firewalld } from './machine_info/firewalld.ts';
import { occupants } from './machine_info/occupants.ts';
import type { Part } from './machine_info/part.ts';
import { programs } from './machine_info/programs.ts';
import { system } from './machine_info/system.ts';

const params = z.strictObject({
  before: occasionParam(),
  installs: withDefault(bool(), false, 'Whether maintenance needs the offline folder, as joins and upgrades always do'),
  cluster: clusterParam(OfflineCluster),
  node: nodeParam(MachineNode),
});
type Params = z.output<typeof params>;

const unknown = { installed: '', wanted: '', problem: '', intrusions: [] };

const asked = ({ cluster, node }: Params, seen: Seen) =>
  asking(seen, (ask): ContainerdState => {
    if (!node.is_node) return unknown;
    const host = containerdHost(ask);
    const installed = host.program?.version ?? '';
    // The text of a CA decides nothing here: its file has a name that only hlb uses.
    const decision = decideContainerd({ cluster, node, host, readAuthority: () => '' });
    if (decision.ok)
      return { installed, wanted: decision.value.version, problem: '', intrusions: [...decision.value.intrusions] };
    return {
      installed,
      wanted: plainVersion(node.containerd_version) || installed,
      problem: decision.error,
      intrusions: [],
    };
  });

const containerd: Part<ContainerdState, Params> = {
  observe: (p, seen) => asked(p, seen).questions,
  read: (p, seen) => {
    const { value, missing } = asked(p, seen);
    return missing === undefined ? value : { ...unknown, problem: missing };
  },
};

/** The URL of a proxy may contain a password, so only the exit code leaves the host. */
const proxyOnlyForCommands = probe(
  '/bin/sh',
  '-c',
  `grep -qsiE '^(export +)?https?_proxy=.*[a-z0-9]' /etc/environment && ! { systemctl show-environment; systemctl show --property=Environment containerd; } | grep -qi '_proxy='`,
);

const network: Part<Network> = {
  observe: ({ node }) => [...addressQueries(node.node_address), proxyOnlyForCommands],
  read: ({ node }, seen) => ({
    addresses: hostAddresses(seen) ?? null,
    resolved: resolvedAddresses(node.node_address, seen),
    proxy_only_for_commands: succeeds(seen, proxyOnlyForCommands),
  }),
};

/** Asks both package managers, which saves the round trip that would find out which one the host has. */
const queries = [aptManager({ env: {} }), dnfManager({ env: {} })].flatMap((manager) => [
  ...manager.installed(heldPackages).ask,
  ...manager.held.ask,
  ...ownRepositoryQueries(manager),
]);

const packages: Part<Packages> = {
  observe: () => [...managerQueries, ...queries, ...restartGuardQueries],
  read: (p, seen, { now }) => {
    const manager = managerOf(p.cluster, seen);
    const held = manager?.held.read(seen) ?? [];
    const versions = [...(manager?.installed(heldPackages).read(seen) ?? [])];
    const expires = (manager && ownKeysOf(manager, seen))?.expires ?? Number.POSITIVE_INFINITY;
    const unusable = manager && unusableRepositoryFile(manager, seen);
    return {
      kubernetes: versions.map(([name, version]) => ({ name, version, held: held.includes(name) })),
      own_repository: manager !== undefined && textAt(manager.ownKey, seen) !== undefined,
      ...(unusable !== undefined && { unusable_file: unusable }),
      key_days: Number.isFinite(expires) ? Math.floor((expires - now) / 86_400) : null,
      restarts_services: lacksRestartGuards(manager?.format, seen),
    };
  },
};

const usesFolder = ({ cluster, before, installs }: Params): boolean =>
  cluster.offline_folder !== '' && before !== 'plan' && (before !== 'maintenance' || installs);

const folderNeed = ({ cluster }: Params) =>
  ({ kind: 'tree', src: cluster.offline_folder, decrypt: false, mayBeAbsent: true, withBytes: contentsFile }) as const;

const addonNeed = ({ source }: Addon) => ({ kind: 'tree', src: source.location, decrypt: false }) as const;

/** The controller hashes the folder once for a run, and only for work that installs something. */
const folderNeeds = (p: Params): readonly Need[] =>
  usesFolder(p)
    ? [
        folderNeed(p),
        ...allAddons(p.cluster)
          .filter(({ source }) => isLocal(source))
          .map(addonNeed),
      ]
    : [];

/** Unlike the other parts, this one reads the controller. The machine's answers say what it needs from there. */
function selectionOf(p: Params, system: System, inputs: Inputs): Selection {
  if (!usesFolder(p)) return nothingSelected;
  const { files } = inputs(folderNeed(p));
  const list = files.find(({ relative }) => relative === contentsFile)?.content;
  const folder = {
    contents: list?.kind === 'bytes' ? textOf(list.bytes) : undefined,
    checksums: new Map(files.map(({ relative, content }) => [relative, content.sha256])),
  };
  const { packages } = system;
  const checksumOf = (addon: Addon): string => checksumIn(addon.source, inputs(addonNeed(addon)));
  return select(folder, needsOf(p.cluster, p.node, targetOf(system), { packages, checksumOf }));
}

export default defineStep({
  name: 'machine_info',
  summary: 'Reports the properties of a machine that matter to a node, for the rules of `machine_findings`',
  params,
  returns: MachineState,
  needs: (p: Params) => [...folderNeeds(p), ...occupants.needs(p)],
  observe: (p, seen) =>
    [
      // First, because it reads the clock.
      basics,
      boot,
      occupants,
      containerd,
      network,
      packages,
      system,
      programs,
      firewalld,
    ].flatMap((part) => part.observe(p, seen)),
  result: (p, seen, _plan, _done, inputs, context): MachineState => ({
    ...basics.read(p, seen, context),
    boot: boot.read(p, seen, context),
    occupants: occupants.read(p, seen, inputs),
    containerd: containerd.read(p, seen, context),
    network: network.read(p, seen, context),
    packages: packages.read(p, seen, context),
    system: system.read(p, seen, context),
    programs: programs.read(p, seen, context),
    offline: selectionOf(p, system.read(p, seen, context), inputs),
    firewalld: firewalld.read(p, seen, context),
  }),
});
