import { afterEach, describe, expect, it } from 'vitest';
import { z } from 'zod';
import type { Emit } from '../../../src/core/events.ts';
import { ok } from '../../../src/core/result.ts';
import type { Transport } from '../../../src/host/session.ts';
import { run } from '../../../src/modules/contract/change.ts';
import { defineModule } from '../../../src/modules/contract/define.ts';
import { plan } from '../../../src/modules/contract/plan.ts';
import { createTransport } from '../../../src/host/transport/transport.ts';
import { realClock } from '../../rig/clock.ts';
import { createPlays, tasks } from '../../rig/plays.ts';
import type { PlayOptions } from '../../rig/run-play.ts';

const { play, cleanUp } = createPlays();
afterEach(cleanUp);

/** Runs a playbook on four hosts, one after another. Returns the order of connecting to and leaving them, and the exit code. */
async function story(text: string, options: PlayOptions = {}): Promise<string> {
  const real = createTransport({ clock: realClock, random: Math.random, onWarning: () => undefined });
  const seen: string[] = [];
  const connect: Transport['connect'] = async (to, signal) => {
    const connection = await real.connect(to, signal);
    if (!connection.ok) return connection;
    seen.push(to.name);
    const close = (): Promise<void> => {
      seen.push(`-${to.name}`);
      return connection.value.close();
    };
    return ok({ ...connection.value, close });
  };
  const { outcome } = await play(text, { hosts: 4, forks: 1, transport: { connect }, ...options });
  return `${seen.join(' ')}: ${outcome.exitCode}`;
}

const task = '- file: {path: "{{ root }}", state: directory}';
const last = '- file: {path: "{{ root }}/last", state: directory}';
const toTheEnd = 'h1 h2 h3 h4 -h1 -h2 -h3 -h4: 0';

describe('a run on more hosts than --forks', () => {
  it('leaves a host after its last task, but keeps as many connections as --forks allows', async () => {
    const early = 'h1 h2 -h2 h3 -h3 h4 -h4 -h1: 0';
    expect(await story(tasks(`${task}\n${task}`))).toBe(early);
    expect(await story(tasks(`- block:\n    ${task}`))).toBe(early);
    expect(await story(tasks(task), { forks: 4 })).toMatch(/^(h\d ){4}-/);
  });

  it('holds all hosts to the end if others may need them, or if later tasks are not known', async () => {
    expect(await story(tasks(`${task}\n  delegate_to: "{{ inventory_hostname }}"`))).toBe(toTheEnd);
    expect(await story(tasks(`- block:\n    ${task}\n  always:\n    - debug:`))).toBe(toTheEnd);
    expect(await story(`${tasks(task)}${tasks('- debug:')}`)).toBe(toTheEnd);
    expect(await story(tasks(task, '  rolling: {batch: 1}\n'))).toBe(toTheEnd);
  });

  it('holds a host that has notified a handler', async () => {
    const handlers = '  handlers: [{name: Say it, debug: {msg: new}}]\n';
    const notifying = `${last}\n  when: inventory_hostname != 'h3'\n  notify: Say it`;
    expect(await story(`${tasks(`${task}\n${notifying}`)}${handlers}`)).toBe('h1 h2 h3 -h3 h4 -h1 -h2 -h4: 0');
  });

  it('holds a host with an interim state', async () => {
    const drain = defineModule({
      name: 'drain',
      summary: 'Takes a server out of use',
      examples: ['drain:'],
      params: z.strictObject({}),
      returns: z.object({}),
      convergence: () => 'always',
      interim: () => ({ state: 'server out of use', end: {}, isOver: false }),
      observe: () => [],
      plan: () => plan([run(['true'])]),
      result: () => ({}),
    });
    const draining = tasks("- drain:\n  when: inventory_hostname in ['h2', 'h3']\n- command: 'true'");
    expect(await story(draining, { modules: [drain] })).toBe('h2 h3 h1 -h1 h4 -h4 -h2 -h3: 0');
  });

  it('holds its hosts after an interrupt, since it may have to end interim states', async () => {
    const stop = new AbortController();
    const emit: Emit = (event) => {
      if (event.type === 'host-result' && event.host === 'h2') stop.abort();
    };
    expect(await story(tasks(task), { signal: stop.signal, emit })).toBe('h1 h2 -h1 -h2: 130');
  });

  it('connects again to a host that is needed after all', async () => {
    const handlers = '  handlers: [{name: Say it, command: "true", delegate_to: h2}]\n';
    const notifying = `${last}\n  when: inventory_hostname == 'h4'\n  notify: Say it`;
    expect(await story(`${tasks(`${task}\n${notifying}`)}${handlers}`)).toBe('h1 h2 -h2 h3 -h3 h4 h2 -h1 -h4 -h2: 0');
  });

  it('leaves the hosts of a batch at the end of the batch, whatever they did', async () => {
    const handlers = '  handlers: [{name: Say it, command: "true"}]\n';
    const notifying = `- block:\n    ${last}\n      notify: Say it\n  always:\n    - debug:`;
    expect(await story(`${tasks(notifying, '  serial: 2\n')}${handlers}`)).toBe('h1 h2 -h1 h3 h4 -h3 -h4 -h2: 0');
  });
});
