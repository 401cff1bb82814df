import { describe, expect, it } from 'vitest';
import type { Event } from '../../../src/core/events.ts';
import { createRedactor } from '../../../src/core/redact.ts';
import { createRedactEvent } from '../../../src/core/redact-event.ts';
import { createPage } from '../../../src/report/html/page.ts';
import { createLinesView, createPhasesView, type LinesOptions } from '../../../src/report/lines.ts';
import { createNdjsonView } from '../../../src/report/ndjson.ts';
import type { View } from '../../../src/report/view.ts';
import { realClock } from '../../rig/clock.ts';
import { hostResult, operationPlan, playStart, runEnd, runStart, taskStart } from './events.ts';

type Show = (events: readonly Event[]) => Promise<string>;

const through =
  (create: (options: LinesOptions) => View, verbosity = 0): Show =>
  async (events) => {
    const texts: string[] = [];
    const view = create({ write: (text) => texts.push(text), color: false, verbosity });
    for (const event of events) view.emit(event);
    await view.end();
    return texts.join('');
  };

const views: Readonly<Record<string, Show>> = {
  'the folded log': through(createLinesView),
  'the verbose log': through(createLinesView, 1),
  'the view of phases': through((options) => createPhasesView(options, realClock)),
  '--json': through(({ write }) => createNdjsonView(write)),
  'the HTML report': (events) => {
    const page = createPage();
    for (const event of events) page.emit(event);
    return Promise.resolve(page.html());
  },
};

const runWith = (...report: readonly string[]): readonly Event[] => [
  runStart(),
  operationPlan(...report),
  playStart(),
  taskStart('t1', 'Drain', { hosts: ['w1'] }),
  hostResult('t1', 'w1', { outcome: 'changed' }),
  runEnd({}),
];

describe.each(Object.entries(views))('in %s, the plan of an operation', (_, show) => {
  it('has its lines in their order, before the first play', async () => {
    const text = await show(runWith('Nodes that are drained: w1', 'Will be interrupted: shop/cart'));
    expect(text).toMatch(/Nodes that are drained: w1[^]*Will be interrupted: shop\/cart[^]*Web servers/);
  });

  it('shows no secret', async () => {
    const redactor = createRedactor();
    redactor.register('hunter2-Swordfish');
    const text = await show(runWith('Will move: shop/hunter2-Swordfish').map(createRedactEvent(redactor, () => false)));
    expect(text).toContain('Will move: shop/********');
    expect(text).not.toContain('hunter2');
  });

  it('passes on no control character of a workload', async () => {
    const text = await show(runWith('Will move: shop/\u001b[2Jweb'));
    expect(text).toContain('[2Jweb');
    expect(text).not.toContain('\u001b');
  });
});
