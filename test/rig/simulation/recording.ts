import { ok } from '../../../src/core/result.ts';
import type { Session, Step, StepResult, Transport } from '../../../src/host/session.ts';

// A recording holds what the hosts of a lab with one worker answered during one run. The state of that worker is the number
// of changes that it has had so far, and the control planes share one such number.

/** The worker whose answers stand for those of all workers. */
export const modelWorker = 'w1';

export interface RecordedAnswer {
  /** The number of changes before the answer. */
  readonly changes: number;
  readonly code: number;
  /** Each character is one byte. */
  readonly stdout: string;
  readonly stderr: string;
}

/** The answers in the order of time, by `keyOf`. */
export type Recording = Record<string, RecordedAnswer[]>;

export const workerName = /\bw\d+\b/g;

/** Returns the worker that a round trip is about: its host, or else the Node that it names. Empty if there is none. */
export function workerOf(host: string, steps: readonly Step[]): string {
  const own = steps.filter((step) => !isLock(step));
  return [host, ...own.map(({ script }) => script)].join(' ').match(workerName)?.[0] ?? '';
}

export const isLock = ({ script }: Step): boolean => script.includes('echo "held $hlb_i"');

/** A run confirms each of its locks once a minute. Like the probe, that depends on the clock, so neither side counts it. */
export const isRenewal = ([first, second]: readonly Step[]): boolean =>
  first !== undefined && second === undefined && isLock(first) && first.script.includes('echo "lost ');

export const isProbe = ({ script }: Step): boolean => script.includes('# hlb-probe');

/** The entry of a run has its times, so no recorded answer would match. */
export const isHistory = ({ script }: Step): boolean => script.startsWith('# hlb-history');

/** Changes follow a confirmation of the lock. Only the command of a reboot is sent alone. */
export function isChange([first, second]: readonly Step[]): boolean {
  if (first === undefined) return false;
  return first.script.startsWith('( sleep 1;') || (isLock(first) && first.fatal && second !== undefined);
}

/** Leaves out what differs between runs: the worker, the id of the run, and the number of requests of a probe. */
export function keyOf(host: string, script: string): string {
  return `${host}\n${script}`
    .replace(/( '?sh'? \S+) '?\d+'?(?= '?[01]'? '?(?:endpoint|service)\b)/, '$1')
    .replaceAll(workerName, modelWorker)
    .replaceAll(/\d{8}T\d{6}-[\da-f]{6}(-step-\d+)?/g, 'RUN');
}

/** Passes everything on to the real hosts, and adds their answers to `recording`. */
export function recordingTo(recording: Recording, real: Transport): Transport {
  const changes = new Map<string, number>();
  const note = (key: string, before: number, result: StepResult | undefined): void => {
    if (result?.status !== 'done') return;
    const [stdout = '', stderr = ''] = [result.stdout, result.stderr].map((one) => Buffer.from(one).toString('latin1'));
    // Only the last answer in a state is replayed: it is the one that the run went on with.
    const earlier = (recording[key] ?? []).filter((one) => one.changes !== before);
    recording[key] = [...earlier, { changes: before, code: result.code, stdout, stderr }];
  };
  const recorded = (host: string, session: Session, onRenewal: () => void): Session => ({
    user: session.user,
    run: async (steps, options) => {
      if (isRenewal(steps)) onRenewal();
      const worker = workerOf(host, steps);
      const before = changes.get(worker) ?? 0;
      if (isChange(steps)) changes.set(worker, before + 1);
      const results = await session.run(steps, options);
      for (const [at, step] of steps.entries())
        if (results.ok && !isLock(step) && !isProbe(step)) note(keyOf(host, step.script), before, results.value[at]);
      return results;
    },
  });
  const sessions = new WeakMap<Session, Session>();
  return {
    connect: async (target, signal) => {
      const connection = await real.connect(target, signal);
      if (!connection.ok || target.connection === 'local') return connection;
      // The probe's own session asks by the clock, on a few nodes. Simulated work takes no time, so neither side counts it.
      let byTheClock = 0;
      return ok({
        ...connection.value,
        roundTrips: () => connection.value.roundTrips() - byTheClock,
        session: async (become, purpose) => {
          const session = await connection.value.session(become, purpose);
          if (purpose !== undefined) byTheClock += 1;
          if (!session.ok || purpose !== undefined) return session;
          const own = sessions.get(session.value) ?? recorded(target.name, session.value, () => (byTheClock += 1));
          sessions.set(session.value, own);
          return ok(own);
        },
      });
    },
  };
}
