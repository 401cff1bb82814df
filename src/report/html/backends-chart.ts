import type { Event, NodeBackends } from '../../core/events.ts';
import { addTo } from '../../core/lists-by-key.ts';
import { createBackends, lowestMarginText } from '../backends.ts';
import { counted, inOrder } from '../counted.ts';
import { durationText } from '../duration.ts';
import { html, type Markup } from './markup.ts';
import { chartWidth } from './timeline.ts';

type Live = NodeBackends['live'];

interface Span {
  readonly live: Live;
  readonly from: number;
}

/** A chart of the live API servers per node during a rollout. Highlights the lowest margin. */
export interface BackendsChart {
  readonly emit: (event: Event) => void;
  /** Returns undefined if no rollout of the run counted live API servers. */
  readonly markup: (startedAt: number, endedAt: number) => Markup | undefined;
}

export function createBackendsChart(): BackendsChart {
  const backends = createBackends();
  const spans = new Map<string, Span[]>();
  return {
    emit: (event) => {
      backends.emit(event);
      if (event.type !== 'api-backends') return;
      for (const { node, live } of event.nodes)
        if (spans.get(node)?.at(-1)?.live !== live) addTo(spans, node, { live, from: event.at });
    },
    markup: (startedAt, endedAt) => {
      const lowest = backends.seen()?.lowest;
      if (spans.size === 0) return undefined;
      const first = Math.min(...[...spans.values()].flatMap(([span]) => (span === undefined ? [] : [span.from])));
      const scale = chartWidth / Math.max(1, endedAt - first);
      // Nodes with a constant number are summarized in one line.
      const moved = inOrder([...spans].filter(([, known]) => known.length > 1).map(([node]) => node));
      const steady = new Map<Live, number>();
      for (const known of spans.values()) {
        const [span] = known;
        if (span !== undefined && known.length === 1) steady.set(span.live, (steady.get(span.live) ?? 0) + 1);
      }
      const rows = moved.map((node) => {
        const known = spans.get(node) ?? [];
        const cells = known.map(({ live, from }, index) => {
          const to = known[index + 1]?.from ?? endedAt;
          const isLowest = lowest !== undefined && lowest.node === node && lowest.at === from;
          const text = `${live} from ${durationText(from - startedAt)} to ${durationText(to - startedAt)}`;
          const share = Math.max(0, ((to - from) * scale) / chartWidth) * 100;
          return html`<span class="${liveClass(live, isLowest)}" style="flex-grow:${share.toFixed(2)}" title="${text}">${live === 'unknown' ? '?' : live}</span>`;
        });
        return html`<div class="row"><span>${node}</span><div class="cells">${cells}</div></div>
`;
      });
      const others = [...steady].map(
        ([live, count]) =>
          html`<p>${counted(count, 'node')} had ${live === 'unknown' ? 'no answer' : `${live}`} all the time.</p>`,
      );
      const margin =
        lowest === undefined
          ? html``
          : html`<p><strong>${lowestMarginText(lowest)}</strong>, ${durationText(lowest.at - startedAt)} after the start.</p>`;
      return html`${margin}<div class="rows">${rows}</div>${others}`;
    },
  };
}

function liveClass(live: Live, isLowest: boolean): string {
  const level = live === 'unknown' ? 'unknown' : live <= 2 ? `live${live}` : 'live3';
  return isLowest ? `${level} lowest` : level;
}
