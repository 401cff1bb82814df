import { stringify } from 'yaml';
import { z } from 'zod';
import { documentIn } from '../../kubeadm-config/fields.ts';
import { configurationOf, type Provider, plainText, providersIn } from '../keys.ts';
import { ok, type Result } from '../../../core/result.ts';
import { file } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { contentOf } from '../../../host/content.ts';
import { writeFile } from '../../../modules/contract/change.ts';
import type { FileFact, FileQuery } from '../../../host/observation.ts';
import { path, required } from '../../../modules/contract/params.ts';

export const pathParam = required(path(), 'The encryption configuration on the host');

export const fileQuery = (at: string): FileQuery => file(at, { follow: true, contentLimit: 64 * 1024 });

/** Returns the content of the file; undefined if there is none. Errors of the parser are dropped, since they quote keys. */
export const parsedKeys = (fact: FileFact): unknown =>
  fact.exists ? documentIn(new TextDecoder().decode(fact.content), z.unknown()) : undefined;

/** Returns the providers of the file; plain text if there is none. */
export const providersOf = (fact: FileFact): Result<readonly Provider[], string> =>
  fact.exists ? providersIn(parsedKeys(fact)) : ok(plainText);

/** The task needs `no_log` or `diff: false`, since `--diff` would show the keys. */
export const writeProviders = (at: string, providers: readonly Provider[]): Change =>
  writeFile(at, contentOf(stringify(configurationOf(providers))), { mode: 0o600 });
