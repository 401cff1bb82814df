import type { Event, HostResult } from '../../core/events.ts';
import { addTo } from '../../core/lists-by-key.ts';
import { counted, inOrder } from '../counted.ts';
import { durationText } from '../duration.ts';
import { type ShownOutcome, shownOutcome } from '../outcomes.ts';
import { html, type Markup } from './markup.ts';

/** The width of a chart in SVG units. Browsers scale it to the page. */
export const chartWidth = 1000;

interface Bar extends Pick<HostResult, 'at' | 'durationMs'> {
  readonly task: string;
  readonly shown: ShownOutcome;
}

/** Creates a chart of the time that each host spent on tasks, with their outcomes. */
export function createTimeline() {
  const rows = new Map<string, Bar[]>();
  const names = new Map<string, string>();
  return {
    emit: (event: Event): void => {
      if (event.type === 'task-start') names.set(event.taskId, event.name);
      if (event.type !== 'host-result' || event.outcome === 'skipped') return;
      const { at, host, durationMs } = event;
      addTo(rows, host, { task: names.get(event.taskId) ?? '', at, durationMs, shown: shownOutcome(event) });
    },
    markup: (startedAt: number, endedAt: number): Markup => {
      const all = inOrder(rows.keys()).map((host) => rowMarkup(host, rows.get(host) ?? [], startedAt, endedAt));
      return html`<div class="rows">${all}</div>`;
    },
  };
}

function rowMarkup(host: string, row: readonly Bar[], startedAt: number, endedAt: number): Markup {
  const scale = chartWidth / Math.max(1, endedAt - startedAt);
  const bars = new Map<ShownOutcome, string[]>();
  for (const { at, durationMs, shown } of row) {
    const from = Math.max(0, (at - durationMs - startedAt) * scale);
    // Keep a visible gap between tasks, and a minimum width for very short ones.
    const width = Math.max(1, durationMs * scale - 0.5);
    addTo(bars, shown, `M${from.toFixed(1)} 1h${width.toFixed(1)}v8h-${width.toFixed(1)}z`);
  }
  const slowest = row.reduce((one, other) => (other.durationMs > one.durationMs ? other : one));
  const text = `${host}: ${counted(row.length, 'task')}, slowest: ${slowest.task} (${durationText(slowest.durationMs)})`;
  const paths = [...bars].map(([outcome, path]) => html`<path class="${outcome}" d="${path.join('')}"/>`);
  return html`<div class="row"><span>${host}</span><svg viewBox="0 0 ${chartWidth} 10" preserveAspectRatio="none" role="img" aria-label="${text}"><title>${text}</title>${paths}</svg></div>
`;
}
