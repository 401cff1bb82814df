import { setImmediate } from 'node:timers/promises';
import { z } from 'zod';
import { ok } from '../../../src/core/result.ts';
import type { Connection, Session, Step, StepResult, Transport } from '../../../src/host/session.ts';
import {
  isChange,
  isHistory,
  isLock,
  isProbe,
  isRenewal,
  keyOf,
  modelWorker,
  type Recording,
  workerName,
  workerOf,
} from './recording.ts';

export interface Simulation {
  readonly recording: Recording;
  /** The address that the recorded worker had. */
  readonly recordedAddress: string;
  /** The number of workers: w1, w2 and so on. */
  readonly workers: number;
}

/** The address of a simulated worker. Nothing connects to it. */
export function addressOf(worker: string): string {
  const number = Number(worker.slice(1));
  return `198.19.${Math.floor(number / 250)}.${1 + (number % 250)}`;
}

const NodeList = z.looseObject({ items: z.array(z.looseObject({ metadata: z.looseObject({ name: z.string() }) })) });
const isWorker = (name: string): boolean => name.match(workerName)?.[0] === name;
const notSimulated = (): never => {
  throw new Error('Simulated hosts answer only scripts');
};

/** Answers for all remote hosts from a recording. Each worker goes through the states of the recorded one on its own. */
export function replaying({ recording, recordedAddress, workers }: Simulation, real: Transport): Transport {
  const changes = new Map<string, number>();
  const names = Array.from({ length: workers }, (_, at) => `w${at + 1}`);
  const as = (worker: string, text: string): string =>
    text.replaceAll(workerName, worker).replaceAll(recordedAddress, addressOf(worker));

  /** Gives a list of Nodes an entry for each worker. */
  const withAllNodes = (text: string): string => {
    if (!text.startsWith('{')) {
      const lines = text.split('\n').filter((line) => line !== '');
      const model = lines.find((line) => line.startsWith(`${modelWorker} `)) ?? '';
      const others = lines.filter((line) => !isWorker(line.split(' ')[0] ?? ''));
      return `${[...others, ...names.map((name) => as(name, model))].join('\n')}\n`;
    }
    const { items } = NodeList.parse(JSON.parse(text));
    const textOf = (item: unknown): string => JSON.stringify(item, null, 4);
    const model = textOf(items.find(({ metadata }) => metadata.name === modelWorker));
    const others = items.filter(({ metadata }) => !isWorker(metadata.name)).map(textOf);
    return `{"items": [${[...others, ...names.map((name) => as(name, model))].join(',\n')}]}\n`;
  };

  const outputOf = ({ script }: Step, worker: string, recorded: string): string => {
    // A report of files has sizes and checksums, which must fit the content.
    if (/^set -- /m.test(script)) return recorded;
    if (/\bget'? '?nodes\b/.test(script) && worker === '') return withAllNodes(recorded);
    // The certificate of kubelet would give all workers the name of the recorded one.
    if (script.includes('echo name=') && worker !== '') return `name=${worker}\n`;
    // An old lease would mean that the scheduler has no leader.
    if (script.includes("'leases'")) return recorded.replaceAll(/(?<="renewTime": ")[^"]+/g, new Date().toISOString());
    const now = String(Math.floor(Date.now() / 1000));
    const timed = script.includes("'+%s'") ? recorded.replace(/^\d{10}$/m, now) : recorded;
    return worker === '' ? timed : as(worker, timed);
  };

  const answer = (host: string, worker: string, step: Step): StepResult => {
    const usual = usualAnswer(step);
    if (usual !== undefined) return usual;
    const script = worker === '' ? step.script : step.script.replaceAll(addressOf(worker), recordedAddress);
    const answers = recording[keyOf(host, script)] ?? [];
    const found = answers.findLast((one) => one.changes <= (changes.get(worker) ?? 0)) ?? answers[0];
    if (found === undefined) throw new Error(`The recording has no answer of ${host} to:\n${script}`);
    return done(found.code, outputOf(step, worker, found.stdout), found.stderr);
  };

  return simulatedHosts(real, async (host, steps) => {
    await setImmediate();
    const worker = workerOf(host, steps);
    const results = steps.map((step) => answer(host, worker, step));
    if (isChange(steps)) changes.set(worker, (changes.get(worker) ?? 0) + 1);
    return results;
  });
}

/** Returns the result of a step that has ended. Each character of its output is one byte. */
export const done = (code: number, stdout: string, stderr = ''): Extract<StepResult, { status: 'done' }> => ({
  status: 'done',
  code,
  stdout: Buffer.from(stdout, 'latin1'),
  stderr: Buffer.from(stderr, 'latin1'),
  durationMs: 0,
});

/** Answers the steps that are not recorded: a lock is always granted, the history is empty, and a probe always reaches the API. */
export function usualAnswer(step: Step): StepResult | undefined {
  if (isLock(step)) return done(0, 'held 1\n');
  if (isHistory(step)) return done(0, '');
  return isProbe(step) ? done(0, 'endpoint https://127.0.0.1:6443 0 200 0.010\n') : undefined;
}

/** Returns a transport in which `answer` serves the round trips of all remote hosts. */
export function simulatedHosts(
  real: Transport,
  answer: (host: string, steps: readonly Step[]) => Promise<readonly StepResult[]>,
): Transport {
  const connectionTo = (host: string): Connection => {
    let roundTrips = 0;
    const sessionFor = (purpose: string | undefined): Session => ({
      user: 'root',
      run: async (steps) => {
        if (purpose === undefined && !isRenewal(steps)) roundTrips += 1;
        return ok(await answer(host, steps));
      },
    });
    return {
      host,
      roundTrips: () => roundTrips,
      session: async (_, purpose) => ok(sessionFor(purpose)),
      upload: notSimulated,
      download: notSimulated,
      forward: notSimulated,
      close: async () => undefined,
    };
  };

  return {
    connect: async (target, signal) =>
      target.connection === 'local' ? real.connect(target, signal) : ok(connectionTo(target.name)),
  };
}
