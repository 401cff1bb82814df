import { parseDocument } from 'yaml';
import { type Provider, plainText, providersIn } from '../keys.ts';
import { ok, type Result } from '../../../core/result.ts';
import { file } from '../../../host/ask.ts';
import type { FileFact, FileQuery } from '../../../host/observation.ts';
import { path, required } from '../../../module/params.ts';

export const pathParam = required(path(), 'The encryption configuration on the host');

export const fileQuery = (at: string): FileQuery => file(at, { follow: true, contentLimit: 64 * 1024 });

/** Returns the content of the file; undefined if there is none. Errors of the parser are dropped, since they quote keys. */
export function parsedKeys(fact: FileFact): unknown {
  const document = fact.exists ? parseDocument(new TextDecoder().decode(fact.content)) : undefined;
  return document?.errors.length === 0 ? document.toJS() : undefined;
}

/** Returns the providers of the file; plain text if there is none. */
export const providersOf = (fact: FileFact): Result<readonly Provider[], string> =>
  fact.exists ? providersIn(parsedKeys(fact)) : ok(plainText);
