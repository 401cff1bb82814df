import { decideContainerd } from '../../../cluster/containerd/decide.ts';
import { plainVersion } from '../../../cluster/containerd/release.ts';
import type { ContainerdState } from '../../../cluster/machine/containerd.ts';
import type { Seen } from '../../../module/define.ts';
import { asking, containerdHost } from '../../lib/containerd-host.ts';
import type { Params, Part } from './part.ts';

const unknown = { installed: '', wanted: '', problem: '', intrusions: [] };

const asked = ({ cluster, node }: Params, seen: Seen) =>
  asking(seen, (ask): ContainerdState['containerd'] => {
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

export const containerd: Part<ContainerdState> = {
  observe: (p, seen) => asked(p, seen).questions,
  read: (p, seen) => {
    const { value, missing } = asked(p, seen);
    return { containerd: missing === undefined ? value : { ...unknown, problem: missing } };
  },
};
