import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { crc32, gzipSync } from 'node:zlib';
import { realClock } from '../clock.ts';
import { openVault, sealVault, vaultIdOf } from '../../../src/language/vault/cipher.ts';
import { readEvents } from '../../../src/engine/runs/read-events.ts';
import type { Diagnostic } from '../../../src/core/diagnostic.ts';
import type { Source } from '../../../src/core/source.ts';
import type { Value } from '../../../src/core/value.ts';
import { readLines } from '../../../src/engine/journal/lines.ts';
import { progressOf } from '../../../src/engine/journal/progress.ts';
import { compileExpression, compileTemplate } from '../../../src/language/expr/compile.ts';
import { evaluateExpression, evaluateTemplate } from '../../../src/language/expr/evaluate.ts';
import { findApiBackend } from '../../../src/cluster/balancer/haproxy/api-backend.ts';
import { parseConfig } from '../../../src/cluster/balancer/haproxy/parse.ts';
import { parseServersState } from '../../../src/cluster/balancer/haproxy/servers-state.ts';
import { parseStat } from '../../../src/cluster/balancer/haproxy/stats.ts';
import { newDraft } from '../../../src/project/inventory/draft.ts';
import { readIni } from '../../../src/project/inventory/ini.ts';
import type { Reading } from '../../../src/project/inventory/reading.ts';
import { groupsDictionary, groupsOf } from '../../../src/project/inventory/relations.ts';
import { settle } from '../../../src/project/inventory/settle.ts';
import { readYaml } from '../../../src/project/inventory/yaml.ts';
import { createPage } from '../../../src/report/html/page.ts';
import { createFramedShell, type FrameOutcome } from '../../../src/host/transport/framed-shell.ts';
import { parseYaml } from '../../../src/language/yaml/parse.ts';
import { load } from '../../unit/project/playbook/harness.ts';
import { gatherInventory } from '../../unit/project/playbook/inventory.ts';
import { environment, placeIn } from '../expr-environment.ts';

/** A parser of untrusted or possibly damaged text. */
export interface Target {
  /** Valid texts, from which the inputs are generated. */
  readonly seeds: () => readonly string[];
  /** Reads one input. Throws if a rule is broken: every error is expected and has its place. */
  readonly read: (text: string) => void | Promise<void>;
}

const root = process.cwd();

function filesBelow(folder: string, ending: RegExp): readonly string[] {
  return readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => ending.test(name))
    .sort()
    .map((name) => readFileSync(join(root, folder, name), 'utf8'));
}

/** Returns the texts of the cases that compare hlb with Ansible. */
function casesBelow(folder: string): readonly string[] {
  return filesBelow(folder, /\.json$/).flatMap((text) =>
    [...text.matchAll(/"((?:[^"\\]|\\.)*)"/g)].map(([literal]) => String(JSON.parse(literal))),
  );
}

function expectPlaces(diagnostics: readonly Diagnostic[], { path, text }: Source): void {
  for (const { at, code, message } of diagnostics) {
    const isInside = at !== undefined && at.start >= 0 && at.start <= at.end;
    if (!isInside || (at.source.path === path && at.end > text.length))
      throw new Error(`${code} has no place in the text: ${message}`);
  }
}

const inventory = gatherInventory(['web', 'db']);
const variables = new Map<Value, Value>([
  ['x', 5n],
  ['name', 'web'],
  ['xs', [1n, 2n, 3n]],
  ['d', new Map<Value, Value>([['a', 'b']])],
]);

function readInventory(text: string, path: string): void {
  const source: Source = { path, text };
  const found: Diagnostic[] = [];
  const reading: Reading = {
    draft: newDraft(),
    report: (diagnostic) => found.push(diagnostic),
    decrypt: undefined,
    onSecret: undefined,
    places: new Map(),
    file: path,
  };
  if (path.endsWith('.yml')) readYaml(source, parseYaml(source), reading);
  else readIni(source, reading);
  const settled = settle(reading.draft, [path], { hosts: new Map(), groups: new Map(), playbooks: [] });
  groupsDictionary(settled);
  for (const host of settled.hosts.keys()) groupsOf(settled, host);
  expectPlaces(found, source);
}

/** Answers of a host: `MARKER` stands for the marker of the session. */
function readFrames(text: string): void {
  const [stdin, stdout, stderr] = [new PassThrough(), new PassThrough(), new PassThrough()];
  const pipe = { stdin, stdout, stderr, ended: new Promise<never>(() => {}), destroy: () => {} };
  const clock = { ...realClock, monotonic: () => 0 };
  const shell = createFramedShell(pipe, { runId: 'a', incarnation: 'a', key: 'a', lost: [], graceMs: 0 }, clock);
  const outcomes = new Map<number, FrameOutcome>();
  const frames = [1, 2, 3].map(() => {
    const id = shell.nextId();
    return {
      id,
      text: '',
      follows: id === 2,
      onBegin: (group: number | undefined) => {
        if (group !== undefined && !(Number.isSafeInteger(group) && group > 1))
          throw new Error(`${group} is no process group that could be ended`);
      },
      stops: (code: number) => code !== 0,
      onEnd: (outcome: FrameOutcome) => {
        if (outcomes.has(id)) throw new Error(`Step ${id} ended twice`);
        if (outcome.kind === 'ended' && !Number.isInteger(outcome.code))
          throw new Error(`Step ${id} ended with the code ${outcome.code}`);
        outcomes.set(id, outcome);
      },
    };
  });
  shell.send(frames, '');
  const bytes = Buffer.from(text.replaceAll('MARKER', shell.marker));
  for (let at = 0; at < bytes.length; at += 61) {
    stdout.emit('data', bytes.subarray(at, at + 61));
    stderr.emit('data', bytes.subarray(at, at + 61));
  }
  shell.destroy();
  if (outcomes.size !== frames.length) throw new Error('A step has no end');
}

const frames = [
  'MARKER S 100 100 1000 1000 /run/user/0/hlb\nMARKER B 1\nhello\nMARKER E 1 0\nMARKER B 2\nMARKER P 2 4711\nMARKER E 2 1 T\n',
  'MARKER B 1\nMARKER E 1 0\nMARKER B 2\nMARKER H 2\nMARKER E 2 0\nMARKER B 3\nlast\nMARKER E 3 0\n',
  'motd\nMARKER S 1 1 0 0\nMARKER B 1\nMARKER B 1\nMARKER E 1 143\nMARKER\n',
];

const at = 1_766_000_000_000;
const task = { id: 'site.yml#0/tasks/0', item: -1, arguments: 'ab' };
const handler = { key: 'site.yml#0/handlers/0', name: 'Restart' };
const journal = [
  {
    kind: 'run',
    version: 1,
    runId: 'a',
    at,
    playbooks: ['site.yml'],
    inventory: ['hosts'],
    inputs: { 'site.yml': 'ab' },
    by: { user: 'ann', host: 'laptop', pid: 1, started: '1' },
    pending: [{ ...handler, host: 'web1' }],
  },
  { kind: 'intent', at, host: 'web1', tasks: [task], changes: ['write /etc/motd'], notifies: { [task.id]: [handler] } },
  { kind: 'result', at, host: 'web1', task, outcome: 'changed' },
  { kind: 'notified', at, host: 'web1', task: task.id, handlers: [handler] },
  {
    kind: 'interim',
    at,
    host: 'web1',
    module: 'haproxy_server',
    state: 'server cp1',
    end: { name: 'cp1' },
    keywords: {},
  },
  { kind: 'batch', at, index: 0, total: 2, hosts: ['web1'] },
  { kind: 'handled', at, host: 'web1', key: handler.key },
  { kind: 'over', at, host: 'web1', module: 'haproxy_server', state: 'server cp1' },
  { kind: 'end', at, exitCode: 0, failed: [], unreachable: [], pending: [] },
];

const place = { path: 'site.yml', line: 3, column: 5, endLine: 3, endColumn: 9, text: '    - copy:' };
const playId = 'site.yml#0';
const counts = {
  ok: 0,
  changed: 1,
  unreachable: 0,
  failed: 1,
  skipped: 0,
  rescued: 0,
  ignored: 0,
  unknown: 0,
  roundTrips: 2,
};
const outcome = {
  at,
  taskId: task.id,
  host: 'web1',
  result: { rc: 1 },
  diffs: [{ subject: '/a', before: 'x', after: 'y' }],
};
const ended = { ignored: false, rescued: false, durationMs: 5, notified: ['Restart'] };
const events = [
  { type: 'run-start', at, runId: 'a', playbooks: ['site.yml'], check: false },
  { type: 'play-start', at, playId, name: 'One', hosts: ['web1'], strategy: 'linear', place },
  { type: 'batch-start', at, playId, kind: 'rolling', index: 0, total: 2, hosts: ['web1'] },
  {
    type: 'task-start',
    at,
    playId,
    taskId: task.id,
    kind: 'task',
    name: 'Write',
    module: 'copy',
    hosts: ['web1'],
    place,
  },
  { type: 'item-result', ...outcome, outcome: 'changed', label: 'one' },
  { type: 'host-result', ...outcome, ...ended, outcome: 'changed' },
  {
    type: 'host-result',
    ...outcome,
    ...ended,
    outcome: 'failed',
    failure: {
      reason: 'command-failed',
      message: 'It failed',
      retry: 'permanent',
      at: place,
      exitCode: 1,
      stderr: 'no',
    },
  },
  {
    type: 'api-backends',
    at,
    playId,
    nodes: [
      { node: 'web1', live: 3 },
      { node: 'web2', live: 'unknown' },
    ],
  },
  { type: 'guard-verdict', at, playId, guard: 'api_backends', verdict: 'pass', message: '3 live' },
  { type: 'handler-not-run', at, playId, name: 'Restart', hosts: ['web1'], place },
  {
    type: 'operation-plan',
    at,
    operation: 'reboot-nodes.yml',
    visits: [{ host: 'web1', evicts: true }],
    findings: [{ host: 'web1', kind: 'warning', reason: 'Careful' }],
    report: ['Nodes that are drained: web1'],
  },
  { type: 'warning', at, message: 'Careful', place },
  { type: 'run-end', at, durationMs: 5, hosts: { web1: counts }, exitCode: 2 },
];

/** Adds correct checksums to damaged lines, as a later version or an attacker would. */
function withChecksum(line: string): string {
  if (!line.endsWith('}') || line.includes('"crc"')) return line;
  const text = line.slice(0, -1);
  return `${text},"crc":"${crc32(text).toString(16).padStart(8, '0')}"}`;
}

const lines = (values: readonly object[]): string => values.map((one) => `${JSON.stringify(one)}\n`).join('');

export const targets: Readonly<Record<string, Target>> = {
  yaml: {
    seeds: () => [...filesBelow('playbooks', /\.yml$/), ...filesBelow('test/golden/diagnostics', /site\.yml$/)],
    read: (text) => {
      // The playbooks of a cluster miss their control planes in this inventory, which is no mistake of the text.
      const ofText = load(text, { inventory }).diagnostics.filter(({ code }) => code !== 'cluster/missing-hosts');
      expectPlaces(ofText, { path: 'site.yml', text });
    },
  },
  'inventory-yaml': {
    seeds: () => filesBelow('inventory', /\.ya?ml$/),
    read: (text) => readInventory(text, 'hosts.yml'),
  },
  'inventory-ini': {
    seeds: () => [
      '[web]\nweb[01:12] ansible_host=10.0.0.1 ansible_port=22\n\n[all:vars]\nx="a b"\n\n[site:children]\nweb\ndb\n\n[db]\ndb-[a:c]:2222 y=[1,2] # note\n',
      "localhost ansible_connection=local\nweb1 a='b c' b={'x': 1}\n[web]\nweb1\n[web:vars]\nport=80\nflag=True\n",
    ],
    read: (text) => readInventory(text, 'hosts'),
  },
  expr: {
    seeds: () => [
      ...casesBelow('test/oracle/expressions'),
      ...casesBelow('test/oracle/templates'),
      ...filesBelow('playbooks', /\.j2$/),
    ],
    read: (text) => {
      const source = placeIn(text);
      const env = environment(variables);
      const template = compileTemplate(text, source, { escapes: true });
      const expression = compileExpression(text, source);
      for (const compiled of [template, expression])
        expectPlaces(compiled.ok ? compiled.warnings : compiled.diagnostics, { path: 'text', text });
      if (template.ok) evaluateTemplate(template.value, env, { native: true });
      if (expression.ok) evaluateExpression(expression.value, env);
    },
  },
  frames: { seeds: () => frames, read: readFrames },
  haproxy: {
    seeds: () => [
      ...filesBelow('test/lab/never-empty', /\.cfg\.j2$/),
      ...filesBelow('test/fixtures/ha', /./),
      'global\n  stats socket /run/haproxy.sock mode 600\ndefaults\n  mode tcp\nfrontend api\n  bind 127.0.0.1:6443-6445,:::80\n  default_backend b\nbackend b\n  server cp1 10.0.0.1:6443 check # one\n  server "cp 2" [::1]:6443 weight 1\\ 0\n',
    ],
    read: (text) => {
      const source: Source = { path: 'haproxy.cfg', text };
      for (const result of [parseConfig(source), findApiBackend(source, 6443)])
        if (!result.ok) expectPlaces([{ code: 'ha/config', severity: 'error', ...result.error }], source);
      parseServersState(text);
      parseStat(text);
    },
  },
  vault: {
    seeds: () =>
      ['secret', 'a: 1\nb: 2\n'].map((text, index) =>
        sealVault(Buffer.from(text), {
          password: 'p',
          id: index === 0 ? 'default' : 'prod',
          salt: Buffer.alloc(32, 7),
        }),
      ),
    read: (text) => {
      vaultIdOf(text);
      openVault(text, 'p');
    },
  },
  journal: {
    seeds: () => [lines(journal), lines(journal.slice(0, 4))],
    read: (text) => {
      const read = readLines(text.split('\n').map(withChecksum).join('\n'));
      if (read.ok) progressOf(read.value);
      else if (!(read.error.line >= 1 && read.error.line <= text.split('\n').length)) throw new Error('No such line');
    },
  },
  events: {
    seeds: () => [lines(events)],
    read: async (text) => {
      const path = join(folder(), 'events.gz');
      const packed = gzipSync(text);
      // A log whose run was killed has no end.
      writeFileSync(path, text.length % 3 === 0 ? packed.subarray(0, -9) : packed);
      const page = createPage();
      for (const event of await readEvents(path)) page.emit(event);
      page.html(undefined);
    },
  },
};

let made: string | undefined;
const folder = (): string => (made ??= mkdtempSync(join(tmpdir(), 'hlb-fuzz-')));
