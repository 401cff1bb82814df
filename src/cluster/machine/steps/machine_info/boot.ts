import type { Boot } from '../../../model/machine/state.ts';
import { attempt, hostname, unit } from '../../../../host/ask.ts';
import type { Seen } from '../../../../modules/contract/define.ts';
import { bootFileQueries, inEffect, inEffectQueries, serviceLink, staleFiles } from '../../host/prerequisites.ts';
import { outputOf, probe, succeeds } from '../../../../modules/lib/probe.ts';
import type { Params, Part } from './part.ts';
import { otherValues, sysctlFilesQuery } from './sysctl-files.ts';

/** A host without systemd has no answer. */
const unitQuery = (name: string) => attempt(unit(name));
const tuned = unitQuery('tuned.service');

const servicesOf = ({ cluster }: Params): readonly string[] => [
  'containerd.service',
  'kubelet.service',
  ...(cluster.lb_placement === 'service' ? ['haproxy-apiserver-lb.service'] : []),
];

function fileStateOf(seen: Seen, query: typeof tuned): string {
  const found = seen(query);
  return found.answered ? found.fact.unitFileState : '';
}

/** Prints how modprobe would load the dependencies of the module, and then the module. */
const loading = (name: string) => probe('modprobe', '--show-depends', name);
const skips = (line: string): boolean => /^install (\S*\/)?(true|false)\b/.test(line);

function obstacleOf(seen: Seen, name: string): Boot['module_obstacles'] {
  const found = seen(loading(name));
  if (!found.answered) return [];
  if (found.fact.code === 1) return [{ name, obstacle: 'missing' }];
  const [own = '', ...dependencies] = found.fact.stdout.trim().split('\n').reverse();
  if (dependencies.some(skips)) return [{ name, obstacle: 'dependency' }];
  return skips(own) ? [{ name, obstacle: 'disabled' }] : [];
}

const fixedName = probe('grep', '-qs', 'hostname-override', '/var/lib/kubelet/kubeadm-flags.env');

function nextName(seen: Seen): string {
  const { current, static: saved } = seen(hostname());
  // With these names in /etc/hostname, the host gets its name from DHCP.
  const isUnset = ['', 'localhost', 'localhost.localdomain'].includes(saved);
  return isUnset || saved.toLowerCase() === current.toLowerCase() || succeeds(seen, fixedName)
    ? ''
    : saved.toLowerCase();
}

export const boot: Part<Boot> = {
  observe: (p) => [
    ...inEffectQueries(p.node),
    ...bootFileQueries(p),
    ...servicesOf(p).map(unitQuery),
    ...p.node.node_kernel_modules.map(loading),
    tuned,
    sysctlFilesQuery,
    hostname(),
    fixedName,
  ],
  read: (p, seen) => ({
    ...inEffect(p.node, seen),
    stale_files: [...staleFiles(p, seen), ...(seen(serviceLink).exists ? [] : [serviceLink])].map(({ path }) => path),
    disabled_units: servicesOf(p).filter((name) =>
      ['disabled', 'enabled-runtime'].includes(fileStateOf(seen, unitQuery(name))),
    ),
    other_values: otherValues(
      outputOf(seen, sysctlFilesQuery),
      p.node.node_sysctls,
      fileStateOf(seen, tuned) === 'enabled',
    ),
    module_obstacles: p.node.node_kernel_modules.flatMap((name) => obstacleOf(seen, name)),
    next_name: nextName(seen),
  }),
};
