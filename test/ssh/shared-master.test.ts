import { spawn, spawnSync } from 'node:child_process';
import { chownSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeAll, afterAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Session, Target } from '../../src/host/session.ts';
import { busyOnce } from '../rig/clock.ts';
import { needs, skipFor } from '../rig/selection.ts';
import { noSshd, type Sshd, startSshd } from '../rig/sshd.ts';
import { startTcpProxy } from '../rig/tcp-proxy.ts';
import { brief, open, patient, runSteps, sessionOf, step, testTransport } from '../rig/transport.ts';
import { isRoot } from '../rig/users.ts';

describe('the connection that ssh keeps (ControlPersist)', skipFor(noSshd), () => {
  let sshd: Sshd;
  let dir: string;
  let socket: string;
  beforeAll(async () => {
    sshd = await startSshd();
    dir = mkdtempSync(join(tmpdir(), 'hlb-cm-'));
    socket = join(dir, `${sshd.port}`);
  });
  afterEach(async () => {
    ssh('-O', 'exit');
    rmSync(socket, { force: true });
    await expect.poll(() => sshd.children(), patient).toEqual([]);
  });
  afterAll(async () => {
    rmSync(dir, { recursive: true });
    await sshd[Symbol.asyncDispose]();
  });

  const keeping = ['-o', 'ControlMaster=auto', '-o', 'ControlPersist=60'];
  const kept = (args = keeping, changes: Partial<Target> = {}): Target =>
    sshd.target({ sshArgs: [...args, '-o', `ControlPath=${join(dir, '%p')}`], ...changes });
  const common = (): readonly string[] => {
    const options = [`UserKnownHostsFile=${sshd.knownHosts}`, `ControlPath=${socket}`].flatMap((one) => ['-o', one]);
    return ['-F', '/dev/null', '-p', `${sshd.port}`, '-l', sshd.user, '-i', sshd.keyFile, ...options];
  };
  /** The user's own ssh. */
  const ssh = (...args: string[]) => spawnSync('ssh', [...common(), ...args, '127.0.0.1'], { encoding: 'utf8' });
  const isOpen = (): boolean => ssh('-O', 'check').status === 0;
  /** Starts a step that goes on. */
  const begun = async (session: Session) => {
    const file = join('/home', sshd.user, 'began');
    rmSync(file, { force: true });
    const running = session.run([step(`: >${file}; sleep 1000`)]);
    await expect.poll(() => existsSync(file), patient).toBe(true);
    return { running };
  };
  const logins = (): number => sshd.log().split('Accepted publickey').length - 1;
  const loginsDuring = async (run: () => Promise<void>): Promise<number> => {
    const before = logins();
    await run();
    return logins() - before;
  };
  const echo = async (target: Target): Promise<void> => {
    await using opened = await open(target);
    expect((await runSteps(await sessionOf(opened.connection), [step('echo in')])).map(brief)).toEqual(['0:in\n|']);
  };

  it('is used again by the next run, which does not log in', async () => {
    expect(await loginsDuring(async () => echo(kept()))).toBe(1);
    expect(isOpen()).toBe(true);
    expect(await loginsDuring(async () => echo(kept()))).toBe(0);
    expect(isOpen()).toBe(true);
  });

  it.each([
    ['without ControlPersist', ['-o', 'ControlMaster=auto']],
    ['without ControlMaster', ['-o', 'ControlPersist=60']],
    ['where each use must be confirmed', ['-o', 'ControlMaster=autoask', '-o', 'ControlPersist=60']],
  ])('is not opened %s', async (_, args) => {
    await echo(kept(args));
    expect(existsSync(socket)).toBe(false);
  });

  it("is not opened by a run that does not check host keys, since the user's own ssh would trust it", async () => {
    await echo(kept(keeping, { hostKey: 'off' }));
    expect(existsSync(socket)).toBe(false);
  });

  it("is not opened by a run that accepts new keys into its own file, which the user's ssh does not read", async () => {
    await echo(kept(keeping, { hostKey: 'accept-new', knownHostsFile: '/dev/null' }));
    expect(existsSync(socket)).toBe(false);
  });

  it('is opened although the controller is busy for longer than a login may take', async () => {
    await using _ = await open(kept(keeping, { connectTimeoutMs: 3000 }), {
      clock: busyOnce(3500),
      connectAttempts: 1,
    });
    expect(isOpen()).toBe(true);
  });

  it('is opened once for runs that start at the same time, also with LogLevel QUIET', async () => {
    const target = kept([...keeping, '-o', 'LogLevel=QUIET'], { connectTimeoutMs: 3000 });
    await Promise.all([echo(target), echo(target), echo(target)]);
    expect(isOpen()).toBe(true);
  });

  it('is used when the user has opened it, also with ControlMaster=no', async () => {
    const before = logins();
    ssh('-f', '-N', '-M');
    await expect.poll(logins, patient).toBe(before + 1);
    expect(await loginsDuring(async () => echo(kept([])))).toBe(0);
    expect(isOpen()).toBe(true);
  });

  it('is not used when it belongs to another user', needs('root', isRoot), async () => {
    ssh('-f', '-N', '-M');
    chownSync(socket, 65_534, 65_534);
    await expect.poll(() => sshd.children(), patient).toHaveLength(1);
    await using _ = await open(kept());
    await expect.poll(() => sshd.children(), patient).toHaveLength(2);
  });

  it('is replaced if its master was killed and only the socket is left', async () => {
    const master = spawn('ssh', [...common(), '-N', '-M', '127.0.0.1'], { stdio: 'ignore' });
    await expect.poll(isOpen, patient).toBe(true);
    master.kill('SIGKILL');
    await expect.poll(isOpen, patient).toBe(false);
    expect(existsSync(socket)).toBe(true);
    await echo(kept());
    expect(isOpen()).toBe(true);
  });

  it.each([
    ['does not speak the protocol', 'HTTP/1.1 400 Bad Request\r\n\r\n'],
    ['does not answer', ''],
  ])('is left alone when what listens at its socket %s', async (_, words) => {
    const server = createServer((client) => client.write(words));
    await new Promise<void>((resolve) => {
      server.listen(socket, resolve);
    });
    expect(await loginsDuring(async () => echo(kept(keeping, { connectTimeoutMs: 1000 })))).toBe(1);
    server.close();
  });

  it('is not used if the folder of its socket does not exist', async () => {
    await echo(sshd.target({ sshArgs: [...keeping, '-o', `ControlPath=${join(dir, 'nowhere', '%p')}`] }));
  });

  it('leaves no files behind', async () => {
    const own = mkdtempSync(join(dir, 'tmp-'));
    vi.stubEnv('TMPDIR', own);
    onTestFinished(() => void vi.unstubAllEnvs());
    const opened = await Promise.all(Array.from({ length: 9 }, () => open(kept())));
    expect(readdirSync(own)).toHaveLength(9);
    await Promise.all(opened.map(({ connection }) => connection.close()));
    expect(readdirSync(own)).toEqual([]);
  });

  it('may end in the middle of a run, which then connects by itself', async () => {
    await using opened = await open(kept(), { graceMs: 300 });
    const session = await sessionOf(opened.connection);
    const { running } = await begun(session);
    ssh('-O', 'exit');
    expect(await running).toMatchObject({ ok: false, error: { reason: 'connection-lost' } });
    expect(await loginsDuring(async () => void (await runSteps(session, [step('echo on')])))).toBe(1);
    expect(isOpen()).toBe(false);
  });

  it('is given up when the host does not answer any more', async () => {
    await using cable = await startTcpProxy(sshd.port);
    const target = kept(keeping, { port: cable.port, hostKey: 'accept-new' });
    await using opened = await open(target, { keepaliveMs: 300, graceMs: 300 });
    const session = await sessionOf(opened.connection);
    const { running } = await begun(session);
    cable.pull();
    expect(await running).toMatchObject({
      ok: false,
      error: { reason: 'connection-lost', message: expect.stringContaining('does not answer any more') },
    });
    expect((await runSteps(session, [step('echo on')])).map(brief)).toEqual(['0:on\n|']);
    ssh('-S', join(dir, `${cable.port}`), '-O', 'exit');
  });

  it('is replaced when the host did not answer any more before the run, whatever ServerAliveInterval says', async () => {
    await using cable = await startTcpProxy(sshd.port);
    const target = kept([...keeping, '-o', 'ServerAliveInterval=60'], { port: cable.port, hostKey: 'accept-new' });
    await echo(target);
    cable.pull();
    await using opened = await open(target, { keepaliveMs: 300, becomeTimeoutMs: 5000 });
    expect((await runSteps(await sessionOf(opened.connection), [step('echo on')])).map(brief)).toEqual(['0:on\n|']);
    ssh('-S', join(dir, `${cable.port}`), '-O', 'exit');
  });

  it('is not used for another host, where ControlPath is the same for all', async () => {
    await using other = await startSshd({ like: sshd });
    const transport = testTransport();
    const portOf = async (target: Target): Promise<string> => {
      const connection = await transport.connect(target, new AbortController().signal);
      if (!connection.ok) throw new Error(connection.error.message);
      onTestFinished(async () => connection.value.close());
      const [answer] = await runSteps(await sessionOf(connection.value), [step('echo ${SSH_CONNECTION##* }')]);
      return brief(answer);
    };
    expect(await portOf(kept())).toBe(`0:${sshd.port}\n|`);
    const sshArgs = [...keeping, '-o', `ControlPath=${socket}`];
    expect(await portOf(other.target({ sshArgs }))).toBe(`0:${other.port}\n|`);
  });

  it('carries 20 MB both ways, and forwards to ports of the host', async () => {
    await using opened = await open(kept());
    const { connection } = opened;
    const path = `/home/${sshd.user}/big`;
    const bytes = Buffer.alloc(20_000_000, Buffer.from(Array.from({ length: 251 }, (_, byte) => byte)));
    expect(await connection.upload(bytes, path)).toMatchObject({ ok: true });
    const back = await connection.download(path);
    expect(back.ok && Buffer.compare(Buffer.from(back.value), bytes)).toBe(0);
    const stream = await connection.forward({ host: '127.0.0.1', port: sshd.port });
    if (!stream.ok) throw new Error(stream.error.message);
    for await (const chunk of stream.value) {
      expect(String(chunk)).toMatch(/^SSH-2.0/);
      break;
    }
  });

  it('carries many sessions, and those that the host refuses get their own connection', async () => {
    await echo(kept());
    const users = await Promise.all(Array.from({ length: 14 }, () => open(kept())));
    const own = await loginsDuring(async () => {
      const answers = await Promise.all(
        users.map(async ({ connection }) => runSteps(await sessionOf(connection), [step('echo in')])),
      );
      expect(answers.map(([one]) => brief(one))).toEqual(users.map(() => '0:in\n|'));
    });
    // sshd allows ten sessions.
    expect(own).toBeGreaterThanOrEqual(4);
    expect(own).toBeLessThan(14);
    await Promise.all(users.map(async (one) => one[Symbol.asyncDispose]()));
    expect(isOpen()).toBe(true);
  });
});
