import { z } from 'zod';
import { parseToml, valueAt } from '../../../containerd/toml.ts';
import { prepares } from '../../../model/machine/inputs.ts';
import type { System } from '../../../model/machine/state.ts';
import {
  architectureOf,
  cgroupControllers,
  kubernetesPrograms,
  modulePackageOf,
  proxyModules,
  systemPackages,
  toolPackages,
  tools,
} from '../../../model/machine/systems.ts';
import { attempt, command, file, system as systemFacts } from '../../../../host/ask.ts';
import type { Seen } from '../../../../modules/contract/define.ts';
import { outputOf, type Probe, probe, succeeds } from '../../../../modules/lib/probe.ts';
import type { Params, Part } from './part.ts';

export const facts = systemFacts(['hardware']);
const cgroupV2 = file('/sys/fs/cgroup/cgroup.controllers');
const controllers = probe('cat', cgroupV2.path);
const missingPrograms = probe(
  '/bin/sh',
  '-c',
  'for name; do command -v "$name" >/dev/null || echo "$name"; done',
  'sh',
  ...tools.map(({ program }) => program),
  ...kubernetesPrograms,
);
const containerdConfig = probe('containerd', 'config', 'dump');
const cloudSetup = probe('systemctl', 'is-enabled', '--quiet', 'nm-cloud-setup.service');
const etcdImage = probe('grep', '-sE', '^[ -]*image:', '/etc/kubernetes/manifests/etcd.yaml');
const kubeletArguments = probe('grep', '-sHvE', '^ *#', '/etc/default/kubelet', '/etc/sysconfig/kubelet');

const Facts = z.object({
  distribution: z.string().catch('unknown'),
  distribution_version: z.string().catch(''),
  os_family: z.string().catch(''),
  machine: z.string().catch('unknown'),
  kernel: z.string().catch(''),
  selinux: z.object({ status: z.string(), mode: z.string(), config_mode: z.string() }).partial().catch({}),
});

const families: Readonly<Record<string, System['family']>> = { Debian: 'debian', RedHat: 'rhel' };

/** Returns what chooses the packages and images of a machine. */
export function identityOf(answer: unknown): Pick<System, 'distribution' | 'version' | 'family' | 'architecture'> {
  const known = Facts.parse(answer);
  return {
    distribution: known.distribution,
    version: known.distribution_version,
    family: families[known.os_family] ?? 'other',
    architecture: architectureOf(known.machine),
  };
}

function selinuxOf(seen: Seen): System['selinux'] {
  const { status, mode, config_mode: atBoot } = Facts.parse(seen(facts)).selinux;
  if (status !== 'enabled') return 'disabled';
  return mode === 'enforcing' || atBoot === 'enforcing' ? 'enforcing' : 'permissive';
}

const isEnforced = ({ before, node }: Params, seen: Seen): boolean =>
  prepares(before) && node.is_node && selinuxOf(seen) === 'enforcing';

function labelsContainers(seen: Seen): boolean {
  const config = parseToml('the configuration', outputOf(seen, containerdConfig));
  const plugins = ['io.containerd.grpc.v1.cri', 'io.containerd.cri.v1.runtime'];
  return config.ok && plugins.some((plugin) => valueAt(config.value, ['plugins', plugin, 'enable_selinux']) === true);
}

/** An empty `node_kernel_modules` says that the host cannot load modules. */
function modulesOf({ before, node }: Params): readonly string[] {
  const loads = prepares(before) && node.is_node && node.node_kernel_modules.length > 0;
  return loads ? [...new Set([...node.node_kernel_modules, ...proxyModules])] : [];
}

const loadable = (name: string): Probe => probe('modprobe', '--dry-run', '--quiet', name);

/** Returns the package that the host needs for its missing modules, and the question whether dnf can find it. */
function lackOf(p: Params, seen: Seen) {
  const known = Facts.parse(seen(facts));
  const missing = modulesOf(p).filter((name) => !succeeds(seen, loadable(name)));
  if (families[known.os_family] !== 'rhel' || missing.length === 0) return undefined;
  const name = modulePackageOf(known.kernel);
  // The check of the offline folder looks for the package there.
  if (p.cluster.offline_folder !== '') return { name, missing, query: undefined };
  const options = { answers: 'any', env: p.cluster.proxy_environment, timeoutMs: 300_000 } as const;
  return { name, missing, query: attempt(command(['dnf', '-q', '-y', 'repoquery', name], options)) };
}

function modulePackage(p: Params, seen: Seen): System['module_package'] {
  const lack = lackOf(p, seen);
  if (lack === undefined) return null;
  const { name, missing, query } = lack;
  const isAnswered = query !== undefined && succeeds(seen, query);
  return { name, missing, offered: isAnswered ? outputOf(seen, query).includes('modules-extra') : null };
}

const argumentsIn = (lines: string): System['kubelet_arguments'] =>
  lines.split('\n').flatMap((line) =>
    [...line.matchAll(/(?<=[\s="'])--([\w-]+)(?:[= ](?!--)([^\s"']*))?/g)].map(([, name = '', value = '']) => ({
      file: line.slice(0, line.indexOf(':')),
      name,
      value,
    })),
  );

const wordsOf = (seen: Seen, query: Probe): readonly string[] =>
  succeeds(seen, query) ? (outputOf(seen, query).match(/\S+/g) ?? []) : [];

const missingControllers = (seen: Seen): string[] =>
  succeeds(seen, controllers) ? cgroupControllers.filter((name) => !wordsOf(seen, controllers).includes(name)) : [];

/** An offline folder has only the packages that the inventory names, and an empty `node_packages` forbids installations. */
const installsTools = ({ cluster, node }: Params): boolean =>
  cluster.offline_folder === '' && node.node_packages.length > 0;

export const system: Part<System> = {
  observe: (p, seen) => {
    const modules = modulesOf(p).map(loadable);
    const first = [
      facts,
      cgroupV2,
      cloudSetup,
      etcdImage,
      kubeletArguments,
      ...modules,
      ...(prepares(p.before) ? [controllers, missingPrograms] : []),
    ];
    if (first.some((query) => seen.maybe(query) === undefined)) return first;
    const offer = lackOf(p, seen)?.query;
    return [...first, ...(offer === undefined ? [] : [offer]), ...(isEnforced(p, seen) ? [containerdConfig] : [])];
  },
  read: (p, seen) => {
    const state: Omit<System, 'packages'> = {
      ...identityOf(seen(facts)),
      cgroup_version: seen(cgroupV2).exists ? 2 : 1,
      missing_controllers: missingControllers(seen),
      missing_programs: [...wordsOf(seen, missingPrograms)],
      selinux: selinuxOf(seen),
      confines_containers: isEnforced(p, seen) && labelsContainers(seen),
      cloud_setup: succeeds(seen, cloudSetup),
      module_package: modulePackage(p, seen),
      etcd: /:v?(\d+\.\d+\.\d+[\w.+-]*)["']?(?:@\S+)?\s*$/m.exec(outputOf(seen, etcdImage))?.[1] ?? '',
      kubelet_arguments: argumentsIn(outputOf(seen, kubeletArguments)),
    };
    const packages = [
      ...(p.node.is_node ? systemPackages(state) : []),
      ...(installsTools(p) ? toolPackages(state) : []),
    ];
    return { ...state, packages };
  },
};
