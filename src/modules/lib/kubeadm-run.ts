import type { Change } from '../../host/change.ts';
import { contentOf } from '../../host/content.ts';
import { quoteAll } from '../../host/quote.ts';
import { writeFile } from '../../module/change.ts';
import type { Seen } from '../../module/define.ts';
import { markOf, unfinishedMark } from '../../module/kubeadm-progress.ts';

/** Writes the mark. An existing one keeps its time, by which `kubeadm_attempt` recognizes the files that kubeadm has made. */
export function marking(what: 'init' | 'join', seen: Seen): readonly Change[] {
  if (markOf(seen.maybe) === what) return [];
  return [
    { kind: 'make-directory', path: '/var/lib/kubelet', parents: true, quiet: true },
    writeFile(unfinishedMark, contentOf(`${what}\n`), { mode: 0o644, quiet: true }),
  ];
}

/** Runs kubeadm under a lock on the mark, by which a later run sees that it is still at work. Success removes the mark. */
export const markedScript = (argv: readonly string[]): string =>
  `flock --nonblock --close ${unfinishedMark} ${quoteAll(argv)} && rm -f ${unfinishedMark}`;

export const skipFlag = (phases: readonly string[]): readonly string[] =>
  phases.length === 0 ? [] : [`--skip-phases=${[...new Set(phases)].join(',')}`];
