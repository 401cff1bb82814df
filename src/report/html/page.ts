import { createHash } from 'node:crypto';
import type { ApiFigures, Event, RunEnd, RunStart } from '../../core/events.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { painter } from '../../core/paint.ts';
import { printable } from '../../core/printable.ts';
import { placeText } from '../../core/source.ts';
import { requestDetails, requestsText } from '../api-requests.ts';
import { counted, inOrder, someNames } from '../counted.ts';
import { durationText } from '../duration.ts';
import { createFailures } from '../failures.ts';
import { batchHeading, failureGroupText, planLines } from '../folded-log.ts';
import { outcomeLooks, outcomesByWeight, shownOutcome } from '../outcomes.ts';
import { changeCounts } from '../recap-text.ts';
import { createRecap, type Recap } from '../recap.ts';
import { outcomesText, rowDetails, taskName } from '../row-text.ts';
import { createTaskRows, type TaskRow } from '../task-rows.ts';
import { warningText } from '../warning-text.ts';
import { createBackendsChart } from './backends-chart.ts';
import { html, type Markup, markStyles, painted } from './markup.ts';
import { phasesChart } from './phases-chart.ts';
import { script } from './script.ts';
import { style } from './style.ts';
import { createTimeline } from './timeline.ts';

/** The HTML report of a run: a single file without external resources. */
export interface Page {
  readonly emit: (event: Event) => void;
  /** `open` is for a run whose events have no end. */
  readonly html: (open?: OpenRun) => string;
}

/** The state of a run that has not ended or was killed, apart from its events. */
export interface OpenRun {
  readonly isRunning: boolean;
  /** The changes that were sent to a host and have no result. */
  readonly interrupted: readonly { readonly host: string; readonly changes: readonly string[] }[];
}

const plain = painter(false);

interface Section {
  readonly heading: Markup;
  readonly parts: Markup[];
}

export function createPage(): Page {
  const rows = createTaskRows();
  const recap = createRecap();
  const failures = createFailures();
  const timeline = createTimeline();
  const chart = createBackendsChart();
  const sections: Section[] = [];
  let start: RunStart | undefined;
  let end: RunEnd | undefined;
  let requests: ApiFigures | undefined;
  let lastAt = 0;
  /** Of an operation: the cluster and its version. */
  let subject = '';
  const starts: Parameters<typeof phasesChart>[0][number][] = [];

  const add = (part: Markup): void => {
    if (sections.length === 0) sections.push({ heading: html`<h3>Before the first play</h3>`, parts: [] });
    sections.at(-1)?.parts.push(part);
  };

  return {
    emit: (event) => {
      lastAt = event.at;
      for (const view of [recap, failures, timeline, chart]) view.emit(event);
      for (const row of rows.emit(event)) add(taskMarkup(row));
      if (event.type === 'play-start' || event.type === 'batch-start') starts.push(event);
      if (event.type === 'play-start' && event.cluster) subject = `${event.cluster}, Kubernetes ${event.version}, `;
      if (event.type === 'run-start') start = event;
      else if (event.type === 'run-end') end = event;
      else if (event.type === 'api-requests') requests = event;
      else if (event.type === 'warning') add(preformatted(warningText(event, markStyles)));
      else if (event.type === 'operation-plan' && event.report.length > 0)
        add(preformatted(planLines(event, markStyles)));
      else if (event.type === 'batch-start')
        add(html`<h4>${batchHeading(event, plain)}</h4>
`);
      else if (event.type === 'play-start') {
        const { name, hosts, place } = event;
        sections.push({
          heading: html`<h3>${name} <span class="faint">${counted(hosts.length, 'host')}, ${placeText(place)}</span></h3>`,
          parts: [],
        });
      }
    },
    html: (open) => {
      const startedAt = start?.at ?? lastAt;
      const endedAt = end?.at ?? lastAt;
      const unfinished = end === undefined ? rows.running() : [];
      const groups = failures.groups();
      const backends = chart.markup(startedAt, endedAt);
      const title = `${subject}${start?.playbooks.map((path) => path.replace(/^.*\//, '')).join(', ') ?? 'hlb'}: ${verdictOf(end, open)}`;
      const body = [
        headerMarkup(title, start, end, recap, subject !== ''),
        requests === undefined ? html`` : requestsMarkup(requests),
        subject === '' ? html`` : phasesChart(starts, startedAt, endedAt),
        backends === undefined
          ? html``
          : html`<section><h2>Live API backends of each node</h2>${backends}</section>
`,
        end === undefined ? unfinishedMarkup(unfinished, open, startedAt, endedAt) : html``,
        groups.length === 0
          ? html``
          : html`<section><h2>Failures</h2>
${groups.map((group) => preformatted(failureGroupText(group, markStyles)))}</section>
`,
        end === undefined ? html`` : handlersMarkup(recap.recap(end).handlersNotRun),
        html`<section><h2>Tasks</h2>
<div class="bar" hidden><input type="search" aria-label="Filter tasks" placeholder="Filter tasks by name, host or text"><output aria-live="polite"></output><span class="faint"><kbd>/</kbd> filter <kbd>j</kbd> <kbd>k</kbd> next, previous</span></div>
${sections.map(
  ({ heading, parts }) => html`<section data-play>${heading}${parts}</section>
`,
)}${unfinished.filter((row) => row.results.length > 0).map(taskMarkup)}</section>
<section><h2>Timeline</h2><p class="faint">${durationText(endedAt - startedAt)} from left to right.</p>${timeline.markup(startedAt, endedAt)}</section>
`,
      ];
      return documentOf(title, body);
    },
  };
}

export function documentOf(title: string, body: readonly Markup[]): string {
  const sum = createHash('sha256').update(script).digest('base64');
  const policy = `default-src 'none'; style-src 'unsafe-inline'; script-src 'sha256-${sum}'`;
  const head = html`<meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="${policy}"><title>${title}</title>`;
  const { markup } = html`${body}`;
  return `<!doctype html>
<html lang="en"><head>${head.markup}
<style>${style}</style></head>
<body><main>
${markup}</main>
<script>${script}</script></body></html>
`;
}

function verdictOf(end: RunEnd | undefined, open: OpenRun | undefined): string {
  if (end === undefined) return open?.isRunning === true ? 'has not ended yet' : 'did not end';
  if (end.exitCode === exitCodes.ok) return 'passed';
  if (end.exitCode === exitCodes.refused) return 'refused';
  return end.exitCode === exitCodes.interrupted ? 'interrupted' : 'failed';
}

function headerMarkup(
  title: string,
  start: RunStart | undefined,
  end: RunEnd | undefined,
  recap: ReturnType<typeof createRecap>,
  hasPhases: boolean,
): Markup {
  const isGood = end?.exitCode === exitCodes.ok;
  const heading = html`<h1 class="verdict ${isGood ? 'good' : 'bad'}">${title}</h1>`;
  if (start === undefined || end === undefined)
    return html`<header>${heading}</header>
`;
  const summary = recap.recap(end);
  const { hosts, tasks, changedTasks, check } = summary;
  const changes = `${changeCounts(summary)}${check ? ' (check mode)' : ''}`;
  return html`<header>${heading}
<p>${counted(Object.keys(hosts).length, 'host')}, ${counted(tasks, 'task')}, ${changes}, ${durationText(end.durationMs)}, <time>${new Date(start.at).toISOString()}</time></p>
${
  changedTasks.length === 0 || hasPhases
    ? html``
    : html`<p>${check ? 'Would change' : 'Changed'}: ${changedTasks.join(', ')}</p>
`
}</header>
`;
}

function requestsMarkup(figures: ApiFigures): Markup {
  const details = requestDetails(figures).map((line) => html`<p>${line}</p>`);
  return html`<section><h2>${requestsText(figures)}</h2>${details}</section>
`;
}

/** Shows where an unfinished run is: tasks that lack results, and changes that may have begun. */
function unfinishedMarkup(
  rows: readonly TaskRow[],
  open: OpenRun | undefined,
  startedAt: number,
  lastAt: number,
): Markup {
  const tasks = rows
    .filter(({ waiting }) => waiting.size > 0)
    .map(
      ({ task, waiting }) =>
        html`<li><strong>${taskName(task)}</strong> on ${someNames(inOrder(waiting), 20)} <span class="faint">${placeText(task.place)}</span></li>`,
    );
  const changes = (open?.interrupted ?? []).flatMap(({ host, changes }) =>
    changes.map((change) => `${host}: ${printable(change)}`),
  );
  return html`<section><h2>Where the run ${open?.isRunning === true ? 'is' : 'stopped'}</h2>
<p>It began at <time>${new Date(startedAt).toISOString()}</time>, and its last event came ${durationText(lastAt - startedAt)} later.</p>
${tasks.length === 0 ? html`` : html`<p>No result came from these tasks, nor from those that were sent with them:</p><ul>${tasks}</ul>`}
${changes.length === 0 ? html`` : html`<p>Changes that may have begun:</p>${preformatted(changes)}`}</section>
`;
}

function handlersMarkup(handlers: Recap['handlersNotRun']): Markup {
  if (handlers.length === 0) return html``;
  const items = handlers.map(
    ({ name, hosts, place }) =>
      html`<li><strong>${name}</strong> on ${someNames(hosts, 20)} <span class="faint">${placeText(place)}</span></li>`,
  );
  return html`<section><h2>Handlers that were notified and did not run</h2><ul>${items}</ul></section>
`;
}

/** Formats a task. Its details are expanded if it failed. */
function taskMarkup(row: TaskRow): Markup {
  const { task, results } = row;
  const shown = new Set(results.map(shownOutcome));
  const worst = outcomesByWeight.find((one) => shown.has(one)) ?? 'ok';
  const details = rowDetails(row, markStyles);
  const hosts = outcomesByWeight
    .filter((one) => shown.has(one))
    .map((one) => {
      const names = results.filter((result) => shownOutcome(result) === one).map((result) => result.host);
      return html`<dt class="${one}">${outcomeLooks[one].word}</dt><dd>${inOrder(names).join(', ')}</dd>`;
    });
  const isOpen = worst === 'failed' || worst === 'unreachable';
  return html`<details${isOpen ? ' open' : ''}><summary><span class="${worst}" aria-hidden="true">${outcomeLooks[worst].symbol}</span> <strong>${taskName(task)}</strong> ${painted([outcomesText(row, markStyles)])}</summary>
<div><p class="faint">${placeText(task.place)}, ${durationText(Math.max(0, ...results.map((one) => one.durationMs)))} on the slowest host</p><dl>${hosts}</dl>${details.length === 0 ? html`` : preformatted(details)}</div></details>
`;
}

/** Makes the text focusable, so that long lines can be scrolled with the keyboard. */
function preformatted(lines: readonly string[]): Markup {
  return html`<pre tabindex="0">${painted(lines)}</pre>
`;
}
