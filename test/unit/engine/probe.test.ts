import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { z } from 'zod';
import { exitCodes } from '../../../src/core/exit-codes.ts';
import { ok } from '../../../src/core/result.ts';
import type { Transport } from '../../../src/host/session.ts';
import { defineGuard } from '../../../src/modules/contract/guard.ts';
import { bool, int, withDefault } from '../../../src/modules/contract/params.ts';
import { createTransport } from '../../../src/host/transport/transport.ts';
import { kubeconfigText } from '../../kubernetes-doubles/kubeconfig.ts';
import { selfSigned } from '../../rig/certificate.ts';
import { realClock } from '../../rig/clock.ts';
import { folder, runPlay } from '../../rig/run-play.ts';
import { requires } from '../../rig/selection.ts';

const [ofServer, ofNode] = [selfSigned(), selfSigned()];

const content = defineGuard({
  name: 'content',
  summary: 'Passes whatever happens',
  examples: ['content'],
  params: z.strictObject({
    downtime: withDefault(bool(), false, 'The API is down during a batch, as accepted'),
    patience: withDefault(int(), 0, 'Seconds'),
  }),
  variables: [],
  observe: () => new Map(),
  verdict: (p) => ({ verdict: 'pass', message: 'all is well', numbers: {}, ...(p.downtime && { downtime: true }) }),
  patience: (p) => p.patience,
});

/** Each host is this machine, with its own /etc/kubernetes. The Service has the port of the test's server. */
function hostsIn(dir: string, port: number): Transport {
  const real = createTransport({ clock: realClock, random: Math.random, onWarning: () => undefined });
  return {
    connect: async (target, signal) => {
      const connection = await real.connect(target, signal);
      if (!connection.ok) return connection;
      const moved = (script: string): string =>
        script.replaceAll('/etc/kubernetes', join(dir, target.name)).replaceAll(':443', `:${port}`);
      return ok({
        ...connection.value,
        session: async (become, purpose) => {
          const session = await connection.value.session(become, purpose);
          if (!session.ok) return session;
          return ok({
            user: session.value.user,
            run: (steps, options) =>
              session.value.run(
                steps.map((step) => ({ ...step, script: moved(step.script) })),
                options,
              ),
          });
        },
      });
    },
  };
}

interface Case {
  /** Shell text for each worker in turn. It runs in a folder in which the file `w1` holds the status for the endpoint of w1. */
  readonly work: string;
  readonly before?: Readonly<Record<string, string>>;
  readonly guard?: string;
  readonly disrupts?: string;
  readonly settings?: string;
  readonly check?: boolean;
  /** A node whose outage ends when the rollout waits for it. */
  readonly awaited?: string;
}

/** Rolls over two workers of a cluster whose API accepts only the nodes' certificate. */
async function roll({
  work,
  before = {},
  guard = '',
  disrupts = 'nothing',
  settings = '',
  check = false,
  awaited,
}: Case) {
  const { dir, remove } = folder({
    inventory: `[control_plane]\ncp1\n[workers]\nw1\nw2\n[all:vars]\nansible_connection=local\nservice_subnet=127.0.0.0/24\n${settings}\n`,
    'site.yml': `- hosts: workers
  gather_facts: false
  rolling: {batch: 1, guard: [content: {${guard}}]}
  tasks:
    - shell: ${JSON.stringify(`cd {{ playbook_dir }}/status; ${work}`)}
      disrupts: ${disrupts}
`,
    'status/.keep': '',
    ...Object.fromEntries(Object.entries(before).map(([name, status]) => [`status/${name}`, status])),
  });
  onTestFinished(remove);
  const asked: string[] = [];
  const tls = { ...ofServer, ca: ofNode.cert, requestCert: true };
  const server = createServer(tls, ({ url = '' }, response) => {
    const name = /^\/(.+)\/api\/v1\//.exec(url)?.[1] ?? 'service';
    asked.push(name);
    const path = join(dir, 'status', name);
    const statuses = (existsSync(path) ? readFileSync(path, 'utf8').trim() || '200' : '200').split(' ');
    const status = statuses[asked.filter((one) => one === name).length % statuses.length] ?? '';
    response.writeHead(Number.parseInt(status, 10), status.endsWith('r') ? { 'Retry-After': '1' } : {}).end('{}');
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void server.close());
  const { port } = z.object({ port: z.number() }).parse(server.address());
  const write = (host: string, file: string, endpoint: string, credentials: Record<string, string>): void => {
    const spec = { server: `https://127.0.0.1:${port}/${endpoint}`, ca: String(ofServer.cert), user: host };
    mkdirSync(join(dir, host), { recursive: true });
    writeFileSync(join(dir, host, file), kubeconfigText({ ...spec, credentials, style: 'kubelet' }));
  };
  const pem = join(dir, 'node.pem');
  writeFileSync(pem, Buffer.concat([ofNode.cert, ofNode.key]));
  const inFile = { 'client-certificate': pem, 'client-key': pem };
  write('cp1', 'kubelet.conf', 'own-server', inFile);
  write('cp1', 'admin.conf', 'cp1', {});
  write('cp1', 'scheduler.conf', 'own-server', {});
  write('w1', 'kubelet.conf', 'w1', inFile);
  write('w2', 'kubelet.conf', 'w2', {
    'client-certificate-data': ofNode.cert.toString('base64'),
    'client-key-data': ofNode.key.toString('base64'),
  });
  const { events, outcome } = await runPlay(dir, {
    guards: [content],
    transport: hostsIn(dir, port),
    check,
    onEvent: (event) => {
      if (awaited && event.type === 'guard-verdict' && event.verdict === 'wait')
        rmSync(join(dir, 'status', awaited), { force: true });
    },
  });
  const portless = (text: string): string => text.replaceAll(`:${port}`, '');
  return {
    dir,
    asked,
    exitCode: outcome.exitCode,
    figures: events.findLast((event) => event.type === 'api-requests'),
    batches: events.flatMap((event) => (event.type === 'batch-start' ? event.hosts : [])),
    warnings: events.flatMap((event) => (event.type === 'warning' ? portless(event.message) : [])),
    verdicts: events.flatMap((event) =>
      event.type === 'guard-verdict' && event.guard !== 'content' ? portless(`${event.verdict}: ${event.message}`) : [],
    ),
  };
}

/** Fails the endpoint of a node until the server has certainly been asked. */
const outage = (node: string): string =>
  `[ {{ inventory_hostname }} = w2 ] || { echo 503 >${node}; sleep 6; rm ${node}; }`;

describe('the probe of a rollout', requires('curl'), () => {
  it('asks on the paths of clients, never through a proxy, counts every request, and leaves no process', async () => {
    vi.stubEnv('https_proxy', 'http://127.0.0.1:1');
    vi.stubEnv('no_proxy', '');
    onTestFinished(() => void vi.unstubAllEnvs());
    const run = await roll({ work: 'sleep 2' });
    expect(run).toMatchObject({ exitCode: 0, warnings: [], verdicts: [] });
    expect(new Set(run.asked)).toEqual(new Set(['cp1', 'w1', 'w2', 'service']));
    expect(run.figures).toMatchObject({ requests: run.asked.length, failed: 0, withoutApi: [] });
    // The checks before and after the two batches send 9 requests.
    expect(run.asked.filter((one) => one === 'w1').length).toBeGreaterThan(9);
    expect(spawnSync('pgrep', ['-f', run.dir]).stdout.toString()).toBe('');
  });

  it('stops the rollout if pods lose the API while all guards pass', async () => {
    const run = await roll({ work: 'echo 503 >service' });
    expect(run).toMatchObject({ exitCode: exitCodes.refused, batches: ['w1'] });
    expect(run.verdicts).toEqual([
      expect.stringMatching(/^refuse: API requests fail from cp1 to https:\/\/127.0.0.1 \(status 503\); from w1 /),
    ]);
    expect(run.figures?.withoutApi.toSorted()).toEqual(['cp1', 'w1', 'w2']);
  });

  it('stops the rollout if only one request of five keeps failing', async () => {
    const run = await roll({ work: 'echo 200 200 200 200 500 >w2; sleep 10', guard: 'patience: 2' });
    expect(run).toMatchObject({ exitCode: exitCodes.refused, batches: ['w1'] });
  });

  it('counts failures that end with the batch, also on the node that runs the task, and goes on', async () => {
    const run = await roll({ work: outage('w1') });
    expect(run).toMatchObject({ exitCode: 0, batches: ['w1', 'w2'], verdicts: [] });
    expect(run.figures).toMatchObject({ withoutApi: ['w1'], failures: [{ node: 'w1', reason: 'status 503' }] });
  });

  it('counts failures during accepted downtime apart', async () => {
    const run = await roll({ work: outage('w2'), guard: 'downtime: true' });
    expect(run).toMatchObject({ exitCode: 0, figures: { failed: 0, withoutApi: ['w2'] } });
    expect(run.figures?.failedInDowntime).toBeGreaterThan(1);
  });

  it('waits for a node that the batch disrupts as a whole, and counts nothing there until it is back', async () => {
    const work = '[ {{ inventory_hostname }} = w2 ] || echo 503 >w1; sleep 2';
    const run = await roll({ work, disrupts: 'node', guard: 'patience: 30', awaited: 'w1' });
    expect(run).toMatchObject({ exitCode: 0, figures: { failed: 0, withoutApi: [] } });
    expect(run.verdicts).toEqual([
      'wait: API requests fail from w1 to https://127.0.0.1/w1 (status 503)',
      'pass: API requests succeed again',
    ]);
  });

  it('warns once of a path that fails before the first change, and goes on', async () => {
    const run = await roll({ work: 'true', before: { w2: '401' } });
    expect(run).toMatchObject({ exitCode: 0, batches: ['w1', 'w2'], figures: { failed: 0, withoutApi: ['w2'] } });
    expect(run.warnings).toEqual([
      expect.stringContaining('from w2 to https://127.0.0.1/w2 (status 401) fail already'),
    ]);
  });

  it('stops the rollout if a repaired path fails again', async () => {
    const work = 'if [ {{ inventory_hostname }} = w1 ]; then rm w1; else echo 503 >w1; fi';
    expect(await roll({ work, before: { w1: '401' } })).toMatchObject({ exitCode: exitCodes.refused });
  });

  it('repeats a 429 only if it has Retry-After', async () => {
    const repeated = await roll({ work: 'echo 200 200 429r >w1' });
    expect(repeated).toMatchObject({ exitCode: 0, figures: { failed: 0 } });
    expect(repeated.figures?.repeated).toBeGreaterThan(0);
    expect(await roll({ work: 'echo 429 >w1' })).toMatchObject({ exitCode: exitCodes.refused });
  });

  it('leaves the Service out if it may have no implementation and does not answer', async () => {
    const settings = 'kube_proxy=false\nnetwork_plugin=none';
    const run = await roll({ work: 'true', before: { service: '503' }, settings });
    expect(run).toMatchObject({ exitCode: 0, warnings: [], figures: { failed: 0, failedAsBefore: 0, withoutApi: [] } });
  });

  it('sends nothing in check mode', async () => {
    expect(await roll({ work: 'true', check: true })).toMatchObject({ exitCode: 0, asked: [], figures: undefined });
  });
});
