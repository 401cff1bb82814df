import { textOf } from '../../core/bytes.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { http } from '../../host/ask.ts';
import type { Content } from '../../host/change.ts';
import type { HttpFact, HttpQuery, Observation } from '../../host/observation.ts';
import type { Seen } from '../../modules/contract/define.ts';

/** Returns a fact, or undefined while it has not been observed. */
export type Ask = Seen['maybe'];

/** For `observe` of a module whose questions depend on earlier answers: returns those that `examine` asks so far. */
export function askedBy(seen: Seen, examine: (ask: Ask) => unknown): readonly Observation[] {
  const asked: Observation[] = [];
  examine((observation) => {
    asked.push(observation);
    return seen.maybe(observation);
  });
  return asked;
}

export const downloadQuery = (url: string): HttpQuery => http(url, { timeoutMs: 120_000 });

export function downloadedText(url: string, { status, body, error }: HttpFact): Result<string, string> {
  if (status === 200) return ok(textOf(body));
  return err(`The host could not download ${url}: ${status === 0 ? (error ?? 'no answer') : `HTTP status ${status}`}`);
}

/** For a template, or a file that was asked for with `inMemory`. */
export function inputText(content: Content): string {
  if (content.kind !== 'bytes') throw new Error('The content of the file was not asked for');
  return textOf(content.bytes);
}
