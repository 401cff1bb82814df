import { spawn } from 'node:child_process';
import { setMaxListeners } from 'node:events';
import { access, constants, mkdtemp, rm, stat } from 'node:fs/promises';
import { connect } from 'node:net';
import { tmpdir, userInfo } from 'node:os';
import { dirname, join } from 'node:path';
import type { Clock } from '../../core/clock.ts';
import { err, messageOf, ok, type Result } from '../../core/result.ts';
import { codeOf, type SshConnectFailure } from './failures.ts';
import { createChannels } from './openssh-channels.ts';
import { aliveArguments, environmentOf, explainLogin, loginArguments, type OpensshOptions } from './openssh-link.ts';
import { outOfPatience } from './patience.ts';
import type { Link } from './pipe.ts';
import type { MasterSettings } from './ssh-settings.ts';

/**
 * Opens a link over the master connection that the user's ssh keeps for a host. Starts the master first if ssh would.
 * Returns undefined if hlb must connect by itself. Closing the link leaves the master open.
 */
export async function openSharedLink(
  options: OpensshOptions,
  master: MasterSettings,
): Promise<Result<Link | undefined, SshConnectFailure>> {
  const { target, clock } = options;
  let joined = await joinMaster(master.path, target.connectTimeoutMs, clock);
  if (joined === 'absent' && (await mayStart(options, master))) {
    const started = await startMaster(options, master);
    // After a refused login, hlb's own client tries again: it can ask for a passphrase and explain a wrong host key.
    const isRefused = !started.ok && ['auth-failed', 'host-key-mismatch'].includes(started.error.reason);
    if (!started.ok && !isRefused) return started;
    joined = await joinMaster(master.path, target.connectTimeoutMs, clock);
  }
  return ok(typeof joined === 'string' ? undefined : await createSharedLink(options, master, joined));
}

async function createSharedLink(options: OpensshOptions, master: MasterSettings, joined: Joined): Promise<Link> {
  const { target, settings, clock, keepaliveMs } = options;
  const dir = await mkdtemp(join(tmpdir(), 'hlb-'));
  const over = new AbortController();
  // Each client listens, and Node warns of more than ten.
  setMaxListeners(0, over.signal);
  let lost: string | undefined;
  const end = async (why: string): Promise<void> => {
    lost ??= why;
    over.abort();
    joined.leave();
    await rm(dir, { recursive: true, force: true });
  };
  void joined.ended.then(() => end('its master connection ended'));
  const { exec, forward, idle, hasAnswered, answer } = createChannels({
    name: target.name,
    address: target.address,
    socket: master.path,
    dir,
    env: await environmentOf(options, dir),
    lost: () => lost,
    // As with ssh, a command that the master refuses (MaxSessions) gets a connection of its own.
    alone: loginArguments(options),
    signal: over.signal,
  });

  /** Ends the link if the host does not answer. */
  const look = async (): Promise<void> => {
    const answered = new AbortController();
    void answer().then(() => answered.abort());
    await outOfPatience(clock, 2 * keepaliveMs, answered.signal).then(
      () => end('it does not answer any more'),
      () => undefined,
    );
  };

  /**
   * Checks whether the host still answers. A master with `ServerAliveInterval` does so itself, but may take minutes. hlb
   * checks once, since the connection may have died before the run, for example while a laptop slept.
   */
  const watch = async (): Promise<void> => {
    await clock.sleep(firstLookMs, over.signal);
    if (!hasAnswered()) await look();
    while (!master.isWatched) {
      await clock.sleep(keepaliveMs, over.signal);
      await look();
    }
  };
  watch().catch(() => undefined);

  return {
    user: settings.user,
    lost: () => lost,
    exec,
    forward,
    close: async () => {
      lost ??= 'it was closed';
      // Wait for the clients, which may still be sending the last commands to their shells.
      await Promise.race([idle(), clock.sleep(1000, over.signal).catch(() => undefined)]);
      await end('it was closed');
    },
  };
}

/** The delay before the first check. Short runs end before it. */
const firstLookMs = 1000;

/** A connection to the socket of a master. While it is open, the master does not end by `ControlPersist`. */
interface Joined {
  readonly ended: Promise<void>;
  readonly leave: () => void;
}

/** The hello of ssh's multiplexing protocol: its length, its type and version 4. */
const hello = Buffer.from([0, 0, 0, 8, 0, 0, 0, 1, 0, 0, 0, 4]);

/** Connects to a master. `unusable` is a socket of another user, or one that does not answer as a master. */
async function joinMaster(path: string, limitMs: number, clock: Clock): Promise<Joined | 'absent' | 'unusable'> {
  const file = await stat(path).catch(codeOf);
  if (file === 'ENOENT') return 'absent';
  if (typeof file !== 'object' || !file.isSocket() || file.uid !== userInfo().uid) return 'unusable';
  const socket = connect(path);
  const ended = new Promise<void>((resolve) => {
    socket.once('close', () => resolve());
  });
  const answered = new AbortController();
  const answer = await new Promise<'joined' | 'absent' | 'unusable'>((resolve) => {
    let seen = Buffer.alloc(0);
    socket.on('data', (chunk) => {
      if (seen.length >= hello.length) return;
      seen = Buffer.concat([seen, chunk]);
      // A longer hello lists extensions.
      if (seen.length >= hello.length) resolve(seen.subarray(4, 12).equals(hello.subarray(4)) ? 'joined' : 'unusable');
    });
    socket.once('error', (error) => resolve(codeOf(error) === 'ECONNREFUSED' ? 'absent' : 'unusable'));
    void ended.then(() => resolve('unusable'));
    outOfPatience(clock, limitMs, answered.signal).then(
      () => resolve('unusable'),
      () => undefined,
    );
    socket.write(hello);
  });
  answered.abort();
  if (answer === 'joined') return { ended, leave: () => socket.destroy() };
  socket.destroy();
  return answer;
}

async function mayStart({ target, settings }: OpensshOptions, { path, starts }: MasterSettings): Promise<boolean> {
  // The environment of the master would contain the password or passphrase, since ssh reads them from there.
  if (!starts || target.password !== undefined || target.passphrase !== undefined) return false;
  // The user's own ssh would later use this connection without a check of the host key.
  // With `hlb_known_hosts_file`, hlb also accepts a new key that the user's file does not have, or contradicts.
  if (target.hostKey === 'off' || (target.knownHostsFile !== undefined && settings.hostKey !== 'strict')) return false;
  return access(dirname(path), constants.W_OK).then(
    () => true,
    () => false,
  );
}

/** Starts a master, which goes to the background after the login and stays there for the time of `ControlPersist`. */
async function startMaster(
  options: OpensshOptions,
  { isWatched }: MasterSettings,
): Promise<Result<void, SshConnectFailure>> {
  const { target, env, clock, signal } = options;
  // `auto` also removes the socket of a master that was killed.
  const args = ['-N', '-T', '-o', 'ControlMaster=auto', ...(isWatched ? [] : aliveArguments(options))];
  const ssh = spawn('ssh', [...args, ...loginArguments(options), '--', target.address], {
    env,
    stdio: ['ignore', 'ignore', 'pipe'],
    detached: true,
  });
  let stderr = '';
  let why = 'it ended';
  const done = new AbortController();
  const result = await new Promise<Result<void, 'ended' | 'late'>>((resolve) => {
    ssh.stderr.on('data', (chunk: Buffer) => {
      stderr = (stderr + chunk.toString('utf8')).slice(-16_384);
      // Another run has started a master meanwhile, so this connection would stay in the foreground.
      if (stderr.includes('disabling multiplexing')) resolve(ok(undefined));
    });
    ssh.once('error', (error) => {
      why = `ssh cannot be started: ${messageOf(error)}`;
      resolve(err('ended'));
    });
    ssh.once('exit', (code) => {
      if (code === 0) resolve(ok(undefined));
    });
    ssh.once('close', () => resolve(err('ended')));
    outOfPatience(clock, target.connectTimeoutMs, AbortSignal.any([done.signal, signal])).then(
      () => resolve(err('late')),
      () => resolve(err('ended')),
    );
  });
  done.abort();
  ssh.kill();
  ssh.stderr.destroy();
  return result.ok ? result : explainLogin(options, result.error, stderr, why);
}
