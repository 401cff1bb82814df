import type { Event } from '../../core/events.ts';
import { durationText } from '../duration.ts';
import { html, type Markup } from './markup.ts';
import { chartWidth } from './timeline.ts';

/** A chart of the phases of an operation, with a row below each for its batches of nodes. */
export function phasesChart(
  starts: readonly (Event & { readonly type: 'play-start' | 'batch-start' })[],
  from: number,
  to: number,
): Markup {
  const scale = chartWidth / Math.max(1, to - from);
  const rows = starts.map((one, index) => {
    const isPhase = one.type === 'play-start';
    const end = starts.find(({ type }, later) => later > index && (!isPhase || type === 'play-start'))?.at ?? to;
    const label = `${isPhase ? one.name : one.hosts.join(', ')}, ${durationText(end - one.at)}`;
    const width = Math.max(2, (end - one.at) * scale).toFixed(1);
    const bar = html`<path class="${isPhase ? 'cyan' : 'green'}" d="M${((one.at - from) * scale).toFixed(1)} 1h${width}v8h-${width}z"/>`;
    return html`<div class="row phase"><span class="${isPhase ? 'bold' : ''}">${label}</span><svg viewBox="0 0 ${chartWidth} 10" preserveAspectRatio="none" aria-hidden="true">${bar}</svg></div>\n`;
  });
  return html`<section><h2>Phases and nodes</h2>${rows}</section>\n`;
}
