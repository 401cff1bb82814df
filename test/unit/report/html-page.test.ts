import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import type { Event } from '../../../src/core/events.ts';
import { createPage } from '../../../src/report/html/page.ts';
import {
  apiRequests,
  commandFailure,
  counts,
  hostResult,
  placeOf,
  playStart,
  runEnd,
  runStart,
  taskStart,
} from './events.ts';

function pageOf(events: readonly Event[]): string {
  const page = createPage();
  for (const event of events) page.emit(event);
  return page.html();
}

/** The tags of a page in their order; fails where one is not closed by its own end. */
function tagsOf(page: string): readonly string[] {
  const open: string[] = [];
  const tags: string[] = [];
  const text = page.replace(/<script>.*<\/script>/s, '').replace(/<style>.*<\/style>/s, '');
  for (const [, end, name = '', self] of text.matchAll(/<(\/?)([a-z][a-z\d]*)[^<>]*?(\/?)>/g)) {
    if (end === '/') expect(open.pop()).toBe(name);
    else {
      tags.push(name);
      if (self !== '/' && name !== 'meta' && name !== 'input') open.push(name);
    }
  }
  expect(open).toEqual([]);
  return tags;
}

const backends = (at: number, ...live: readonly (number | 'unknown')[]): Event => ({
  type: 'api-backends',
  at,
  playId: 'p1',
  nodes: live.map((count, index) => ({ node: `n${index + 1}`, live: count })),
});

const failedRun: readonly Event[] = [
  runStart(),
  playStart(['w1', 'w2', 'w3']),
  taskStart('t1', 'Install', { hosts: ['w1', 'w2', 'w3'] }),
  ...['w1', 'w2', 'w3'].map((host) => hostResult('t1', host)),
  taskStart('t2', 'Configure', { hosts: ['w1', 'w2', 'w3'] }),
  hostResult('t2', 'w1'),
  hostResult('t2', 'w2'),
  hostResult('t2', 'w3', { outcome: 'failed', failure: commandFailure }),
  { type: 'handler-not-run', at: 0, playId: 'p1', name: 'restart', hosts: ['w3'], place: placeOf('apt') },
  runEnd({ w1: counts({ ok: 2 }), w2: counts({ ok: 2 }), w3: counts({ ok: 1, failed: 1 }) }, 2),
];

describe('the page of a run', () => {
  it('has the failures before the tasks, and only the tasks that failed are open', () => {
    const page = pageOf(failedRun);
    expect(page).toContain('<h1 class="verdict bad">site.yml: failed</h1>');
    expect([...page.matchAll(/<h2>([^<]+)/g)].map(([, heading]) => heading)).toEqual([
      'Failures',
      'Handlers that were notified and did not run',
      'Tasks',
      'Timeline',
    ]);
    expect([...page.matchAll(/<details open><summary>.*?<strong>([^<]+)/g)].map(([, name]) => name)).toEqual([
      'Configure',
    ]);
    expect(page).toContain('<dt class="ok">ok</dt><dd>w1, w2</dd>');
  });

  it('opens with the figure of the probe and the chart of backends, also before failures', () => {
    const page = pageOf([...failedRun.slice(0, -1), backends(0, 3), apiRequests(), ...failedRun.slice(-1)]);
    expect([...page.matchAll(/<h2>([^<]+)/g)].map(([, heading]) => heading).slice(0, 3)).toEqual([
      'API requests during the run: 12,480, none failed, slowest 0.4 s',
      'Live API backends of each node',
      'Failures',
    ]);
  });

  it('marks the lowest margin of a rollout in the row of its node', () => {
    const page = pageOf([
      runStart(),
      playStart(),
      backends(0, 3, 3, 3),
      backends(500, 3, 2, 3),
      backends(900, 3, 3, 3),
      runEnd({}),
    ]);
    expect(page).toContain('Lowest margin: 2 live API backends on n2');
    const [, row = ''] = /<div class="row"><span>n2<\/span><div class="cells">(.*?)<\/div>/.exec(page) ?? [];
    expect([...row.matchAll(/class="([^"]+)"[^>]*>([^<]+)/g)].map(([, look, live]) => `${live}: ${look}`)).toEqual([
      '3: live3',
      '2: live2 lowest',
      '3: live3',
    ]);
    expect(page).toContain('2 nodes had 3 all the time.');
  });

  it('shows where an unfinished run stopped, and its results until then', () => {
    const page = createPage();
    const begun = [runStart(), playStart(), taskStart('t1', 'Install'), hostResult('t1', 'w1', { at: 3000 })];
    for (const event of begun) page.emit(event);
    const html = page.html({ isRunning: false, interrupted: [{ host: 'w2', changes: ['run apt <nginx>'] }] });
    tagsOf(html);
    expect(html).toContain('site.yml: did not end');
    expect(html).toContain('its last event came 3.0 s later');
    expect(html).toContain('<li><strong>Install</strong> on w2 <span class="faint">site.yml:4:7</span></li>');
    expect(html).toContain('w2: run apt &lt;nginx&gt;');
    expect(html).toContain('<dt class="ok">ok</dt><dd>w1</dd>');
    expect(page.html({ isRunning: true, interrupted: [] })).toContain('site.yml: has not ended yet');
  });

  it('loads nothing, and lets a browser run its own script alone', () => {
    const page = pageOf(failedRun);
    expect(page).not.toMatch(/\b(src|href)=|url\(|@import|https?:/);
    const [, script = ''] = /<script>(.*)<\/script>/s.exec(page) ?? [];
    const sum = createHash('sha256').update(script).digest('base64');
    expect(page).toContain(`default-src 'none'; style-src 'unsafe-inline'; script-src 'sha256-${sum}'`);
  });

  it('shows what hosts and playbooks say as text, whatever it holds', () => {
    const evil = '</pre></script><img src=x onerror="alert(1)">\u001b<red>&amp;';
    const say = (text: string): readonly Event[] => [
      { type: 'run-start', runId: 'r', at: 0, playbooks: [text], check: false },
      { ...playStart([text]), name: text },
      taskStart('t1', text, { hosts: [text], module: 'debug' }),
      hostResult('t1', text, {
        outcome: 'failed',
        result: { msg: text, warnings: [text] },
        note: text,
        diffs: [{ subject: text, before: text, after: '' }],
        failure: { ...commandFailure, message: text, stderr: text, command: text, help: text },
      }),
      { type: 'warning', at: 0, message: text },
      { type: 'handler-not-run', at: 0, playId: 'p1', name: text, hosts: [text], place: placeOf('apt') },
      { type: 'api-backends', at: 0, playId: 'p1', nodes: [{ node: text, live: 3 }] },
      { type: 'api-backends', at: 1, playId: 'p1', nodes: [{ node: text, live: 2 }] },
      runEnd({ [text]: counts({ failed: 1 }) }, 2),
    ];
    const tags = tagsOf(pageOf(say(evil)));
    expect(tags).not.toContain('img');
    expect(tags.filter((tag) => tag !== 'span')).toEqual(
      tagsOf(pageOf(say('harmless'))).filter((tag) => tag !== 'span'),
    );
  });
});
