import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type BalancerConfig, configHash, renderConfig } from '../../../../src/cluster/balancer/haproxy/config.ts';
import { testConfig, testScript } from '../../../../src/cluster/balancer/haproxy/test-start.ts';
import { haproxyDefaults, type Tuning } from '../../../../src/cluster/model/settings/haproxy.ts';
import { answersAt } from '../../../../src/host/condition.ts';
import { selfSigned } from '../../../rig/certificate.ts';
import { until } from '../../../rig/cluster.ts';
import { freePort } from '../../../rig/sshd.ts';
import { askHaproxy } from '../../../rig/haproxy-socket.ts';
import { needs } from '../../../rig/selection.ts';

const binary = ['/usr/sbin/haproxy', '/usr/local/sbin/haproxy'].find((path) => existsSync(path));

/** Allows 2,000 open files. Root could raise that limit. */
const launcher = `prlimit --nofile=2000 ${process.getuid?.() === 0 ? 'setpriv --bounding-set=-sys_resource' : ''}`;

describe('a haproxy with settings', needs('haproxy', binary !== undefined), () => {
  const directory = mkdtempSync(join(tmpdir(), 'hlb-settings-'));
  const api = createServer(selfSigned(), (_, response) => response.end('ok'));
  let config: BalancerConfig;
  let tuning: Tuning;
  let balancer: ChildProcess;
  let log = '';
  const get = async (port: number, path: string) => (await fetch(`http://127.0.0.1:${port}${path}`)).text();

  beforeAll(async () => {
    const apiPort = await freePort();
    await once(api.listen(apiPort, '127.0.0.1'), 'listening');
    tuning = { ...haproxyDefaults, lb_metrics_port: await freePort() };
    config = {
      servers: [{ name: 'cp1', address: '127.0.0.1', port: apiPort }],
      bind: '127.0.0.1',
      port: await freePort(),
      healthPort: await freePort(),
      socket: join(directory, 'admin.sock'),
      stateFile: join(directory, 'servers.state'),
      maxConnections: 100,
      aliveStatuses: [200],
      tuning,
    };
    writeFileSync(config.stateFile, '1\n');
    writeFileSync(join(directory, 'haproxy.cfg'), renderConfig(config));
    balancer = spawn(binary ?? '', ['-W', '-db', '-f', join(directory, 'haproxy.cfg')]);
    balancer.stdout?.on('data', (chunk) => (log += String(chunk)));
    await until(
      'the balancer',
      15_000,
      async () => (await get(config.healthPort, '/hlb-config').catch(() => '')) !== '',
    );
  });

  afterAll(async () => {
    balancer.kill('SIGTERM');
    await once(balancer, 'exit');
    api.close();
    rmSync(directory, { recursive: true });
  });

  const sh = (script: string) =>
    new Promise<{ isOk: boolean; stderr: string }>((resolve) => {
      const env = { PATH: `${dirname(binary ?? '')}:${process.env['PATH']}` };
      execFile('sh', ['-c', script], { env }, (error, _, stderr) => resolve({ isOk: error === null, stderr }));
    });

  /** Runs the test start, and expects that it has left the balancer alone and its own port closed. */
  async function tried(changed: Partial<Tuning>, maxConnections = 100, timeoutMs = 10_000) {
    const place = { address: '127.0.0.1', port: await freePort() };
    const next = renderConfig({ ...config, maxConnections, tuning: { ...tuning, ...changed } });
    const [configFile, pidFile] = [join(directory, 'test.cfg'), join(directory, 'test.pid')];
    writeFileSync(configFile, testConfig(next, renderConfig(config), place));
    const answers = answersAt(`https://127.0.0.1:${place.port}/readyz`);
    const ran = await sh(testScript({ ...place, launcher, configFile, pidFile, until: answers, timeoutMs }));
    expect(await get(config.healthPort, '/hlb-config')).toBe(configHash(config));
    expect(await askHaproxy(config.socket, 'show info')).toContain('Maxconn: 220');
    await expect(get(place.port, '/')).rejects.toMatchObject({ cause: { code: 'ECONNREFUSED' } });
    return ran;
  }

  it('serves metrics, and logs connections to the API but no probes', async () => {
    await get(config.healthPort, '/healthz');
    expect(await get(tuning.lb_metrics_port, '/metrics')).toContain('haproxy_server_status{proxy="apiservers"');
    await sh(`curl -sk https://127.0.0.1:${config.port}/readyz`);
    await until('the line of the connection', 15_000, async () => log.includes(' api apiservers/cp1 '));
    expect(log.trim().split('\n')).toHaveLength(1);
  });

  it('passes the test start beside the balancer, also with the port of its metrics', async () => {
    expect(await tried({ lb_idle_timeout: '1h', lb_log: 'none' })).toEqual({ isOk: true, stderr: '' });
  });

  it("fails it in haproxy's words if the limit of open files is too low", async () => {
    expect(await tried({}, 5000)).toEqual({ isOk: false, stderr: expect.stringMatching(/ALERT.*FD limit/) });
  });

  it("fails it in haproxy's words if a new port is taken", async () => {
    const taken = config.servers[0]?.port ?? 0;
    expect(await tried({ lb_metrics_port: taken })).toEqual({
      isOk: false,
      stderr: expect.stringContaining('Address already in use'),
    });
  });

  it('fails it if an extra line rejects the clients', async () => {
    expect(await tried({ lb_extra_lines: { frontend: ['tcp-request content reject'] } }, 100, 300)).toEqual({
      isOk: false,
      stderr: expect.stringContaining('the API does not answer through it'),
    });
  });
});
