import { haproxyBuild } from '../../../balancer/host/haproxy-build.ts';
import { prepares } from '../../../model/machine/inputs.ts';
import type { Programs } from '../../../model/machine/state.ts';
import { attempt, command } from '../../../../host/ask.ts';
import { kubeletKubeconfig } from '../../../../modules/contract/kubernetes.ts';
import { outputOf, type Probe, succeeds } from '../../../../modules/lib/probe.ts';
import type { Params, Part } from './part.ts';

const haproxyQuery = ({ cluster, node, before }: Params): Probe | undefined =>
  node.runs_balancer && cluster.lb_placement !== 'static_pod' && (prepares(before) || before === 'plan')
    ? attempt(haproxyBuild)
    : undefined;

/** Succeeds without output if a new host lacks age, and the repositories of dnf have answered that they lack it too. */
const ageScript = `[ ! -e ${kubeletKubeconfig} ] && ! command -v age >/dev/null && command -v dnf >/dev/null && dnf -q -y repoquery age`;

function ageQuery({ cluster, node, before }: Params): Probe | undefined {
  if (!prepares(before) || !node.is_control_plane || cluster.backup_hours === 0 || cluster.offline_folder !== '')
    return undefined;
  const options = { answers: 'any', env: cluster.proxy_environment, timeoutMs: 300_000 } as const;
  return attempt(command(['/bin/sh', '-c', ageScript], options));
}

export const programs: Part<Programs> = {
  observe: (p) => [haproxyQuery(p), ageQuery(p)].filter((query) => query !== undefined),
  read: (p, seen) => {
    const [haproxy, age] = [haproxyQuery(p), ageQuery(p)];
    return {
      haproxy: haproxy === undefined ? '' : outputOf(seen, haproxy),
      age_unavailable: age !== undefined && succeeds(seen, age) && outputOf(seen, age).trim() === '',
    };
  },
};
