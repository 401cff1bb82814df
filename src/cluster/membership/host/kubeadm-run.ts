import { endpointText } from '../../../core/address.ts';
import { ofThisCluster } from '../../model/certificate.ts';
import type { Change } from '../../../host/change.ts';
import { contentOf } from '../../../host/content.ts';
import { crictlWords } from '../../../host/crictl.ts';
import { quoteAll } from '../../../host/quote.ts';
import { writeFile } from '../../../modules/contract/change.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { markOf, unfinishedMark } from '../../../modules/contract/kubeadm-progress.ts';
import { filledText, list, withDefault } from '../../../modules/contract/params.ts';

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

export const ignoredErrorsParam = withDefault(
  list(filledText()).refine((names) => !names.some((name) => name.toLowerCase() === 'all'), {
    error: 'Name the preflight errors to ignore: "all" also hides real conflicts',
  }),
  [],
  'Names of preflight errors to ignore; "all" hides real conflicts and is refused',
);

export const skipFlag = (phases: readonly string[]): readonly string[] =>
  phases.length === 0 ? [] : [`--skip-phases=${[...new Set(phases)].join(',')}`];

/**
 * Waits until the API server reports that it is ready, because kubeadm's exit code is not sufficient. The node may stay
 * NotReady, because it has no CNI plugin yet.
 */
export function apiServerReady(address: string, port: number): Change {
  const place = endpointText(address, port);
  return {
    kind: 'wait-until',
    until: {
      kind: 'successive',
      times: 2,
      of: { kind: 'http', url: `https://${place}/readyz`, statuses: [200], ...ofThisCluster, timeoutMs: 3000 },
    },
    timeoutMs: 120_000,
    intervalMs: 500,
    summary: `wait until the API server ${place} answers 200 at /readyz`,
    onTimeout: crictlWords('ps', '-a'),
  };
}
