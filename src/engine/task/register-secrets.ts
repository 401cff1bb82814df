import type { Failure } from '../../core/failure.ts';
import { confidentialFields } from '../../core/redact-kubernetes.ts';
import { randomWordsOf } from '../../core/redact-needles.ts';
import { hasCredential } from '../../core/url-secrets.ts';
import { type DataObject, isJsonObject, type Json, jsonFields, textsIn } from '../../core/value.ts';
import { secretFields } from '../../modules/contract/arguments.ts';
import { refused } from '../failures.ts';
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
  for (const name of secretFields(task.module.returns))
    for (const value of [result[name]].flat()) if (typeof value === 'string' && value !== '') onSecret(value);
  if (task.module.returnsConfidential === true && task.register !== undefined)
    for (const secret of confidentialTexts(jsonFields(result))) onSecret(secret);
  if (!hidden) return;
  const fields = jsonFields(result);
  const texts = answers.flatMap((name) => textsIn(fields[name] ?? null));
  for (const word of texts.flatMap(randomWordsOf)) onSecret(word);
}

/** In characters. The Secrets in which helm stores its releases are far longer, and would fill the redactor. */
const longestRegistered = 8192;

/** Returns what a later task could show of the `confidentialFields`: the base64 of a Secret, and all that looks random. */
function confidentialTexts(value: Json): readonly string[] {
  if (value === null || typeof value !== 'object') return [];
  const inner = Object.values(value).flatMap(confidentialTexts);
  if (!isJsonObject(value)) return inner;
  const own = confidentialFields(value).flatMap((name) =>
    textsIn(value[name] ?? null)
      .filter((text) => text.length <= longestRegistered)
      .flatMap((text) =>
        name === 'data' ? [text, ...randomWordsOf(Buffer.from(text, 'base64').toString())] : randomWordsOf(text),
      ),
  );
  return [...own, ...inner];
}

/** Refuses a task whose module would have to pass a secret as an argument of a program. */
export function exposureFailure(task: Call['task'], params: unknown, { hasSecret }: RunOptions): Failure | undefined {
  const exposed = task.module.exposes?.(params);
  if (exposed === undefined) return undefined;
  const { urls, values = [], instead } = exposed;
  if (!urls.some((url = '') => hasCredential(url, hasSecret)) && !values.some(hasSecret)) return undefined;
  const message = `"${task.action}" would pass a secret as an argument, which every user of the host can read`;
  return refused(message, task.at, `${instead}. If the value is no secret, take it out of the vault`);
}
