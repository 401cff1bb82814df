import type { NodeBackends } from '../../core/events.ts';
import { sleepUnlessAborted } from '../connection/sleep.ts';
import type { BatchContext } from '../context.ts';

/** Reports the number of live API servers behind the balancers during a rollout. */
export interface BackendsReporter {
  /** Emits the numbers of these nodes if one of them has changed. */
  readonly seen: (nodes: readonly NodeBackends[]) => void;
  /** Reports what `sample` finds, repeatedly, while `work` runs. */
  readonly during: (sample: Sample, work: () => Promise<void>) => Promise<void>;
}

type Sample = () => Promise<readonly NodeBackends[]>;

const observeAgainMs = 2000;

export function createBackendsReporter({ play }: BatchContext): BackendsReporter {
  const { clock, emit, signal, check } = play.run.options;
  const reported = new Map<string, NodeBackends['live']>();
  const seen: BackendsReporter['seen'] = (nodes) => {
    if (nodes.every(({ node, live }) => reported.get(node) === live)) return;
    for (const { node, live } of nodes) reported.set(node, live);
    emit({ type: 'api-backends', at: clock.now(), playId: play.playId, nodes });
  };
  const follow = async (sample: Sample, over: AbortSignal): Promise<void> => {
    let pauseMs = observeAgainMs;
    while (await sleepUnlessAborted(clock, pauseMs, over)) {
      const began = clock.monotonic();
      const nodes = await sample();
      if (over.aborted) return;
      seen(nodes);
      // Ask slow hosts less often, to limit the load on them.
      pauseMs = Math.max(observeAgainMs, 10 * (clock.monotonic() - began));
    }
  };
  return {
    seen,
    during: async (sample, work) => {
      if (check || reported.size === 0) return work();
      const done = new AbortController();
      const following = follow(sample, AbortSignal.any([signal, done.signal]));
      try {
        await work();
      } finally {
        done.abort();
        await following;
      }
    },
  };
}
