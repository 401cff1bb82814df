import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import { declaredHash, sessionsScript } from '../../../../src/cluster/balancer/haproxy/config.ts';
import haproxyConfig from '../../../../src/cluster/balancer/modules/haproxy_config.ts';
import { Finding } from '../../../../src/cluster/model/finding.ts';
import { HaproxySettings } from '../../../../src/cluster/model/settings/haproxy.ts';
import { Case, runCase } from '../../../../src/modules/testing/case.ts';

const directory = '/etc/haproxy-apiserver-lb';
const path = `${directory}/haproxy.cfg`;
const cp1 = { name: 'cp1', address: '192.0.2.11' };
const worker = { node_address: '192.0.2.21', is_node: true, is_control_plane: false };

interface Host {
  readonly file?: string;
  readonly record?: string;
  readonly isStopped?: boolean;
}

const fileFact = (name: string, content: string | undefined) => ({
  ask: { kind: 'file', path: `${directory}/${name}` },
  fact: content === undefined ? { exists: false } : { exists: true, content },
});

function run({ file, record, isStopped = file === undefined }: Host, settings: object = {}, params: object = {}) {
  const served = isStopped ? { status: 0 } : { status: 200, body: declaredHash(file ?? '') ?? '' };
  return runCase(
    haproxyConfig,
    Case.parse({
      params: { placement: 'service', servers: [cp1], node: { ...worker, ...settings }, ...params },
      host: [
        { ask: { kind: 'unit' }, fact: { activeState: isStopped ? 'inactive' : 'active', properties: {} } },
        fileFact('haproxy.cfg', file),
        fileFact('.applied.cfg', record),
        fileFact(sessionsScript.name, sessionsScript.text),
        { ask: { kind: 'file' }, fact: { exists: false } },
        { ask: { kind: 'glob' }, fact: { matches: [] } },
        { ask: { kind: 'port' }, fact: { listeners: [] } },
        { ask: { kind: 'haproxy' }, fact: { answers: [''] } },
        { ask: { kind: 'command' }, fact: { stdout: 'HAProxy version 2.6.12 2023/02/14\n' } },
        { ask: { kind: 'http' }, fact: served },
      ],
    }),
  );
}

const recordIn = (came: ReturnType<typeof run>): string =>
  z.string().parse(came.changes?.find((one) => one['path'] === `${directory}/.applied.cfg`)?.['content']);

/** Returns the configuration that a new balancer gets. */
const written = (settings: object = {}): string => recordIn(run({}, settings));

const findings = (host: Host, settings: object = {}, params: object = {}) =>
  z.object({ findings: z.array(Finding) }).parse(run(host, settings, { state: 'compared', ...params }).result).findings;

const planned = (host: Host, settings: object = {}, params: object = {}): readonly string[] =>
  findings(host, settings, params).map(({ kind, reason }) => `${kind}: ${reason}`);

/** What hlb wrote before haproxy had settings. */
const earlier = z
  .object({ host: z.array(z.object({ fact: z.object({ content: z.string().default('') }) })) })
  .parse(
    parse(
      readFileSync(join(import.meta.dirname, '../../../golden/modules/haproxy_config/finds-it-written.yml'), 'utf8'),
    ),
  )
  .host.map(({ fact }) => fact.content)
  .join('')
  .replace(/^[^]*(?=^# Written by hlb)/m, '');

describe('the settings of haproxy', () => {
  it('are listed with their old and new values', () => {
    const settings = { lb_idle_timeout: '1h', lb_log: 'errors', lb_metrics_port: 8405, lb_max_connections: 3000 };
    const file = written({ lb_extra_lines: { global: ['nbthread 1'] } });
    expect(planned({ file }, { ...settings, lb_extra_lines: { backend: 'retries 3\n' } })).toEqual([
      'due: haproxy lb_max_connections: 2100 -> 3000',
      'due: haproxy lb_idle_timeout: 24h -> 1h',
      'due: haproxy lb_log: connections -> errors',
      'due: haproxy lb_metrics_port: 0 -> 8405',
      'due: haproxy lb_extra_lines: removes "nbthread 1" in global',
      'due: haproxy lb_extra_lines: adds "retries 3" in backend apiservers',
    ]);
    expect(planned({ file: written(settings) }, settings)).toEqual([]);
    expect(planned({ file: written(settings) }, { ...settings, lb_metrics_address: '::1' })).toEqual([
      'due: haproxy lb_metrics_address: 192.0.2.21 -> ::1',
    ]);
  });

  it('are tested in a second haproxy before the reload, unlike a new list of servers', () => {
    const steps = (settings: object, params: object) =>
      run({ file: written() }, settings, params).changes?.flatMap(({ summary }) => summary ?? []);
    const test = 'test the next configuration in a second haproxy';
    expect(steps({}, { max_connections: 5000 })?.slice(-2)).toEqual([test, expect.stringMatching(/^load the bal/)]);
    expect(steps({}, { servers: [cp1, { name: 'cp2', address: '192.0.2.12' }] })).not.toContain(test);
  });

  it.each([
    { lb_idle_timeout: 3600 },
    { lb_idle_timeout: '25d' },
    { lb_connect_timeout: '0s' },
    { lb_extra_lines: { backend: ['server other 192.0.2.9:6443'] } },
    { lb_extra_lines: { backend: ['default-server ca-file /etc/old.crt'] } },
    { lb_extra_lines: { global: ['listen stats'] } },
    { lb_extra_lines: { global: ['nbthread 1\nlisten stats'] } },
    { lb_extra_lines: { sections: ['server other 192.0.2.9:6443'] } },
  ])('reject %j', (settings) => {
    expect(HaproxySettings.safeParse(settings).success).toBe(false);
  });

  it('refuse extra lines that would hide the servers from the guards', () => {
    expect(run({}, { lb_extra_lines: { global: ['.if defined(X)', '.endif'] } }).plan).toMatchObject({
      kind: 'refuse',
      reason: expect.stringContaining('at ".if defined(X)"'),
    });
  });
});

describe('a balancer of an earlier hlb', () => {
  const offer = expect.stringMatching(/^optional: its balancer closes a silent "kubectl exec"/);

  it('stays as it is, and is offered the new defaults', () => {
    expect(run({ file: earlier }).changes).toEqual([]);
    expect(planned({ file: earlier })).toEqual([offer]);
    const moved = run({ file: earlier }, {}, { servers: [{ name: 'cp2', address: '192.0.2.12' }] });
    expect(recordIn(moved)).toContain('timeout client 15m');
  });

  it('gets them with the first setting', () => {
    expect(planned({ file: earlier }, { lb_idle_timeout: '24h' })).toEqual([
      'due: haproxy lb_idle_timeout: 15m -> 24h',
      'due: haproxy lb_log: connections and health checks -> connections',
    ]);
  });

  it('shows the line of a hand edit, although it has no record', () => {
    const file = earlier.replace('client 15m', 'client 4h');
    const edit = `drift: ${path}:15 was changed by hand: timeout client 4h`;
    expect(planned({ file })).toEqual([edit, offer]);
    const moved = { port: 17443, ca_file: '/etc/new.crt', servers: [{ name: 'cp2', address: '192.0.2.12' }] };
    expect(planned({ file }, {}, moved).filter((one) => one.startsWith('drift'))).toEqual([edit]);
    expect(planned({ file }, { lb_log: 'errors' }).filter((one) => one.startsWith('drift'))).toEqual([edit]);
  });
});

describe("a hand edit of haproxy's configuration", () => {
  const record = written({ lb_log: 'errors' });
  const settings = { lb_log: 'errors' };
  const changed = `${record.replace('client 24h', 'client 4h').replace('  retries 2', '  retries 2\n  option abortonclose')}listen stats\n  bind :8404\n`;
  const host = { file: changed, record };

  it('is drift with its line, and stays', () => {
    const file = changed.replace('  noreuseport\n', '');
    expect(planned({ file, record }, settings)).toEqual([
      `drift: ${path}:14 was changed by hand: timeout client 4h`,
      `drift: ${path}:28 was added by hand: option abortonclose`,
      expect.stringMatching(/was added by hand: listen stats$/),
      expect.stringMatching(/was added by hand: bind :8404$/),
      `drift: ${path} had a line in "global" that was removed by hand: noreuseport`,
    ]);
    expect(run({ file, record }, settings).changes).toEqual([]);
  });

  it('makes hlb refuse a change, which it does not take for an edit', () => {
    expect(planned(host).filter((one) => /log/.test(one))).toEqual(['due: haproxy lb_log: errors -> connections']);
    const refusal = { kind: 'refuse', reason: expect.stringContaining('timeout client 4h') };
    expect(run(host).plan).toMatchObject(refusal);
    expect(run(host, settings, { state: 'unedited' }).plan).toMatchObject(refusal);
    expect(run({ file: record }, {}, { state: 'unedited' }).changes).toEqual([]);
  });

  it('is kept by the lines that the plan prints', () => {
    const keep = z.looseObject({}).parse(parse(findings(host, settings)[0]?.keep?.join('\n') ?? ''));
    expect(keep).toEqual({
      lb_idle_timeout: '4h',
      lb_extra_lines: { defaults: ['option abortonclose'], sections: ['listen stats', 'bind :8404'] },
    });
    expect(planned(host, { ...settings, ...keep }).filter((one) => !one.startsWith('due'))).toEqual([]);
    expect(recordIn(run(host, { ...settings, ...keep }))).toMatch(
      /client 4h[^]*abortonclose[^]*\nlisten stats\n {2}bind/,
    );
  });

  it.each([
    ['with the allowance', host, { allow: ['drift/balancer'] }],
    ['if the balancer does not run', { ...host, isStopped: true }, {}],
  ])('is erased %s, with a copy and a warning', (_when, on, allowing) => {
    const came = run(on, { ...settings, ...allowing });
    expect(came.changes?.[0]).toMatchObject({ kind: 'copy-path', from: path, to: `${path}.edited` });
    expect(came.plan).toMatchObject({ warnings: [expect.stringContaining('erases hand edits')] });
    expect(recordIn(came)).toBe(record);
  });

  it('shows no password', () => {
    const file = `${record}listen stats\n  stats auth admin:s3cret\nuserlist all\n  user a insecure-password s3cret\n`;
    const said = JSON.stringify([findings({ file, record }, settings), run({ file, record }).plan]);
    expect(said).toContain('stats auth HIDDEN');
    expect(said).not.toContain('s3cret');
  });

  it('is not a file that has lost its servers, which gets repaired', () => {
    const file = record.slice(0, record.indexOf('backend apiservers\n  balance'));
    expect(recordIn(run({ file, record }, settings))).toBe(record);
  });
});
