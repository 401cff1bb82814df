import { endpointText } from '../../core/address.ts';
import { handEdits, type Work } from '../model/finding.ts';
import { haproxyDefaults } from '../model/settings/haproxy.ts';
import type { NodeModel } from '../model/settings/model.ts';
import type { Server } from './haproxy/config.ts';
import { type HandEdit, linesThatKeep } from './haproxy/hand-edits.ts';
import { shownLine } from './haproxy/lines.ts';

/** The configuration file of a balancer, compared with the inventory and with what hlb wrote last. */
export interface ComparedConfig {
  readonly path: string;
  readonly live: string;
  readonly wanted: string;
  /** Whether hlb has written the file, regardless of later edits. */
  readonly isOwn: boolean;
  /** Whether the inventory asks for another text than hlb wrote last. */
  readonly isPending: boolean;
  readonly hasEarlierDefaults: boolean;
  readonly servers: { readonly before: readonly Server[]; readonly after: readonly Server[] };
  readonly settings: readonly string[];
  readonly edits: readonly HandEdit[];
}

interface Circumstances {
  /** Whether update-backends.yml has work, which may also be a lost file or a configuration that is not loaded. */
  readonly isDue: boolean;
  readonly mayErase: boolean;
  readonly showsDiffs: boolean;
  readonly node: Pick<NodeModel, 'is_node' | 'is_control_plane'> | undefined;
}

const playbook = 'update-backends.yml';
const allow = 'drift/balancer';

const newDefaults: Work = {
  kind: 'optional',
  reason:
    'its balancer closes a silent "kubectl exec" or "kubectl logs -f" after 15 minutes, and logs its own health checks',
  advice: `set lb_idle_timeout: ${haproxyDefaults.lb_idle_timeout} and run "hlb apply", which reloads haproxy`,
};

function dueWork({ servers, settings, edits }: ComparedConfig, { mayErase, node }: Circumstances): readonly Work[] {
  const words = (all: readonly Server[]): string =>
    all
      .map(({ name, address, port }) => `${name} ${endpointText(address, port)}`)
      .sort()
      .join();
  const change: Work['change'] =
    node?.is_node === true
      ? { of: node.is_control_plane ? 'control plane' : 'worker', effect: 'reloads haproxy' }
      : undefined;
  const erased = mayErase ? edits : [];
  const hasOtherCause = words(servers.before) !== words(servers.after) || settings.length + erased.length === 0;
  const reasons: readonly Work[] = [
    ...(hasOtherCause ? [{ reason: 'its balancer has other API servers than the inventory, or other settings' }] : []),
    ...settings.map((one) => ({ reason: `haproxy ${one}`, ...(change && { change }) })),
    ...erased.map(({ reason }) => ({ reason: `erases a hand edit: ${reason}` })),
  ];
  return reasons.map((one) => ({ ...one, playbook, ...(mayErase && { allow }) }));
}

/** What `hlb plan` says about the configuration of a balancer: changes of the inventory, hand edits and new defaults. */
export function balancerWork(found: ComparedConfig, around: Circumstances): readonly Work[] {
  const { path, live, wanted, edits } = found;
  const reasons = around.mayErase ? [] : edits.map(({ reason }) => reason);
  const work = [
    ...(around.isDue ? dueWork(found, around) : []),
    ...handEdits(reasons, linesThatKeep(edits), allow).map((one) => ({ ...one, playbook })),
  ];
  // A file that hlb did not write may have any secret.
  const hasDiff = around.showsDiffs && found.isOwn && live !== wanted;
  const diffs = [{ subject: path, before: shownLine(live), after: shownLine(wanted) }];
  return [
    ...work.map((one, at) => (at === 0 && hasDiff ? { ...one, diffs } : one)),
    ...(found.hasEarlierDefaults ? [newDefaults] : []),
  ];
}

/** Returns the refusal of a change that would erase hand edits. */
export function erasedEdits({ edits }: ComparedConfig): { readonly reason: string; readonly help: string } {
  const keep = linesThatKeep(edits).map((line) => `  ${line}`);
  return {
    reason: ['A new configuration of haproxy would erase hand edits:', ...edits.map((one) => one.reason)].join(
      '\n    ',
    ),
    help: [
      ...(keep.length === 0
        ? []
        : ['To keep them, merge these lines into the inventory and run "hlb apply":', ...keep]),
      `To erase them, add "--allow ${allow}"`,
    ].join('\n'),
  };
}
