import { perObject } from '../../core/memo.ts';
import { randomWordsOf } from '../../core/redact-needles.ts';
import { type DataObject, type Json, jsonFields } from '../../core/value.ts';
import { secretFields } from '../../module/arguments.ts';
import type { RunOptions } from '../options.ts';
import type { Call } from './call.ts';

/** The result fields with output of a program, a file or a server. Other fields repeat arguments, such as paths. */
const answers = ['stdout', 'stderr', 'content', 'json'] as const;

/**
 * Registers the result fields that a module's `returns` marks as secret, so that they are redacted everywhere. With
 * `no_log`, any answer may hold a secret that a later task shows: registers all that looks random.
 */
export function registerSecrets(
  { task, hidden }: Call,
  result: DataObject,
  { onSecret }: Pick<RunOptions, 'onSecret'>,
): void {
  for (const name of secretFields(task.module.returns)) {
    const value = result[name];
    if (typeof value === 'string' && value !== '') onSecret(value);
  }
  if (!hidden) return;
  const fields = jsonFields(result);
  const texts = answers.flatMap((name) => textsIn(fields[name] ?? null));
  for (const word of texts.flatMap(randomWordsOf)) onSecret(word);
}

const warnedTasks = perObject((_run: RunOptions) => new Set<Call['task']>());

/** Warns once for each task whose module has to pass a secret as an argument of a program. */
export function warnOfExposure(task: Call['task'], params: unknown, options: RunOptions): void {
  const exposed = task.module.exposes?.(params);
  if (exposed?.words.some((word = '') => options.hasSecret(word)) !== true || warnedTasks(options).has(task)) return;
  warnedTasks(options).add(task);
  const message = `"${task.action}" passes a secret as an argument, which every user of the host can read. ${exposed.instead}`;
  options.emit({ type: 'warning', at: options.clock.now(), message, place: task.at });
}

function textsIn(value: Json): readonly string[] {
  if (typeof value === 'string') return [value];
  return value === null || typeof value !== 'object' ? [] : Object.values(value).flatMap(textsIn);
}
