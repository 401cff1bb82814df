import { attempt, command, file } from '../../host/ask.ts';
import type { AttemptQuery, CommandQuery } from '../../host/observation.ts';
import type { Seen } from '../contract/define.ts';

export type Probe = AttemptQuery<CommandQuery>;

/** A host that is not prepared yet may lack any of these programs. */
export const probe = (...argv: readonly string[]): Probe => attempt(command(argv, { answers: 'any' }));

export function outputOf(seen: Seen, query: Probe): string {
  const found = seen(query);
  return found.answered ? found.fact.stdout : '';
}

/** False if the question has not been asked. */
export function succeeds(seen: Seen, query: Probe): boolean {
  const found = seen.maybe(query);
  return found?.answered === true && found.fact.code === 0;
}

export const textQuery = (path: string) => attempt(file(path, { follow: true, contentLimit: 256 * 1024 }));

/** Empty if the file is missing, or has not been read. */
export function textOf(seen: Seen, query: ReturnType<typeof textQuery>): string {
  const found = seen.maybe(query);
  return found?.answered === true && found.fact.exists ? new TextDecoder().decode(found.fact.content) : '';
}
