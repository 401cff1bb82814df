import { z } from 'zod';
import { type Reading, readingContext, resultOf } from '../../cluster/model/reading.ts';
import type { Failure } from '../../core/failure.ts';
import { err, ok, type Result } from '../../core/result.ts';
import type { Shell } from '../../engine/connection/shell.ts';
import { observeStage } from '../../engine/task/observe.ts';
import type { Observation } from '../../host/observation.ts';
import { clusterEnvironment } from '../../host/proxy.ts';
import type { Module, Seen } from '../../modules/contract/define.ts';
import { plan } from '../../modules/contract/plan.ts';
import { seenIn } from '../../modules/contract/seen.ts';

/** Questions to a host, and what their answers mean. `observe` is called again while it names new ones. */
export interface Questions<T> {
  readonly observe: (seen: Seen) => readonly Observation[];
  readonly read: (seen: Seen) => T;
}

export type NoAnswer = Pick<Failure, 'message' | 'help'> & { readonly reason?: Failure['reason'] };

export const isUnreachable = ({ reason = 'aborted' }: NoAnswer): boolean =>
  ['unreachable', 'auth-failed', 'host-key-mismatch', 'connection-lost'].includes(reason);

/** Sends a host nothing but observations, so it cannot change one. */
export async function ask<T>(shell: Shell, { observe, read }: Questions<T>): Promise<Result<T, NoAnswer>> {
  const observed = await observeStage({ observe, plan: () => plan([]) }, new Map(), shell, clusterEnvironment);
  if (!observed.ok) return observed;
  const { facts, problem } = observed.value;
  return problem === undefined ? ok(read(seenIn(facts))) : err(problem);
}

/** Asks a host that may hang, or never stop answering. `answerLimit` is in MiB. */
export async function askWithin<T>(
  shell: Shell,
  limits: { readonly seconds: number; readonly answerLimit: number },
  questions: Questions<T>,
): Promise<Result<T, NoAnswer>> {
  const late = new AbortController();
  const seconds = limits.seconds * shell.timeoutFactor;
  const cancel = shell.clock.startTimer(seconds * 1000, () => late.abort(new Error('Deadline')));
  const signal = AbortSignal.any([shell.signal, late.signal]);
  const answer = await ask({ ...shell, answerLimit: limits.answerLimit, signal }, questions).finally(cancel);
  return late.signal.aborted ? err({ message: `no answer within ${seconds} s` }) : answer;
}

function noInputs(): never {
  throw new Error('A module that only reads a host has asked for a file of the controller');
}

/** The questions of a reading that needs no file of the controller. */
export function questionsIn<T>({ observe, read }: Reading<T>, host: string, now: number): Questions<T> {
  const context = readingContext(host, now);
  return { observe: (seen) => observe(seen, noInputs, context), read: (seen) => read(seen, noInputs, context) };
}

/** The questions of a module that only reads, with its result. */
export const questionsOf = (module: Module, given: object, host: string, now: number): Questions<unknown> =>
  questionsIn(resultOf(module, given, z.unknown()), host, now);
