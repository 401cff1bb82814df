import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { file } from '../../../src/host/ask.ts';
import { factOf } from '../../../src/host/facts.ts';
import { defineGuard } from '../../../src/modules/contract/guard.ts';
import { required, text } from '../../../src/modules/contract/params.ts';
import { folder, localHosts, type PlayOptions, runPlay } from '../../rig/run-play.ts';

/** Its verdict is always a pass, as that of a cluster with a reserve. The service works until the file `down` exists. */
const lenient = defineGuard({
  name: 'lenient',
  summary: 'Passes',
  examples: ['lenient'],
  params: z.strictObject({ down: required(text(), 'A file') }),
  variables: [],
  observe: ({ down }) => new Map([['h1', [file(down)]]]),
  verdict: () => ({ verdict: 'pass', message: 'enough', numbers: {} }),
  working: ({ down }, _, snapshot) => {
    const seen = snapshot.get('h1');
    return seen?.kind === 'seen' && factOf(seen.facts, file(down))?.exists === false ? ['the service'] : [];
  },
  patience: () => 0,
});

/** Returns the batches, pauses, refusals and warnings of a rollout on six hosts. */
async function rolled(rolling: string, optionsIn: (dir: string) => PlayOptions = () => ({})) {
  const { dir, remove } = folder({
    'site.yml': `- {hosts: all, gather_facts: false, rolling: {${rolling}}, tasks: [ping: {}]}\n`,
  });
  onTestFinished(remove);
  writeFileSync(join(dir, 'inventory'), `${localHosts(6, dir)}[db]\nh1\nh2\n[web]\nh2\nh4\nh5\nh6\n`);
  const { events, outcome } = await runPlay(dir, { guards: [lenient], ...optionsIn(dir) });
  const story = events.flatMap((event) => {
    if (event.type === 'batch-start') return event.hosts.join(' ');
    const isRefusal = event.type === 'guard-verdict' && event.verdict === 'refuse';
    return isRefusal || event.type === 'rollout-pause' || event.type === 'warning' ? event.message : [];
  });
  return { story, code: outcome.exitCode };
}

it.each([
  ['each', ['h1 h2', 'Pausing for 1ms after h1, h2', 'h3 h4', 'Pausing for 1ms after h3, h4', 'h5 h6']],
  ['first', ['h1 h2', 'Pausing for 1ms after h1, h2', 'h3 h4', 'h5 h6']],
])('a rollout pauses after %s batch, and never after the last', async (after, story) => {
  expect(await rolled(`batch: 2, pause: 1ms, pause_after: ${after}`)).toEqual({ story, code: 0 });
});

it('check mode only says where it would pause', async () => {
  const { story } = await rolled('batch: 3, pause: 10h', () => ({ check: true }));
  expect(story).toEqual(['h1 h2 h3', 'Would pause for 10h after h1, h2, h3', 'h4 h5 h6']);
});

it('a pause that would outlast the deadline ends the run at once', async () => {
  const { story, code } = await rolled('batch: 5, pause: 10h', () => ({ deadline: Date.now() + 3_600_000 }));
  expect([story.at(-1), code]).toEqual(['The deadline allows no further batch. Not begun: h6', 10]);
});

it('a rollout stops in its pause if something stops working, although the guard would pass', async () => {
  const guard = 'guard: {lenient: {down: "{{ playbook_dir }}/down"}}';
  const { story, code } = await rolled(`batch: 5, pause: 10h, ${guard}`, (dir) => ({
    onEvent: ({ type }) => {
      if (type === 'rollout-pause') writeFileSync(join(dir, 'down'), '');
    },
  }));
  expect([story.slice(2), code]).toEqual([
    [
      'The cluster has degraded during the pause. No longer ready: the service',
      'The rollout has stopped in its pause. Not begun: h6',
    ],
    3,
  ]);
});

it.each([
  ['groups: [{group: web, batch: 3}]', ['h2 h4 h5', 'h6', 'h1', 'h3']],
  ['batch: [1, 4], groups: [{group: web, batch: 50%}, {group: db}]', ['h2', 'h4 h5', 'h6', 'h1', 'h3']],
  ['batch: [1, 4], groups: [{group: all}, {group: db, batch: 1}]', ['h3', 'h4 h5 h6', 'h1', 'h2']],
])('with %s the batches are %j', async (rolling, story) => {
  expect(await rolled(rolling)).toEqual({ story, code: 0 });
});

it('a misspelt group stops the rollout before its first batch', async () => {
  expect(await rolled('groups: [{group: wbe}]')).toEqual({
    story: [expect.stringContaining('found "wbe". Did you mean "web"?')],
    code: 2,
  });
});
