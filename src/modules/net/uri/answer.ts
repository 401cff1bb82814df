import { STATUS_CODES } from 'node:http';
import { type Data, type DataObject, toData } from '../../../core/value.ts';
import type { ChangeOutcome } from '../../../host/change.ts';
import type { HttpFact } from '../../../host/observation.ts';
import { bytesOf, textOf } from '../../../core/bytes.ts';
import { redirectIn } from '../../../host/observe/http.ts';
import { attempt } from '../../../language/python/error.ts';
import { loadJson } from '../../../language/python/json-load.ts';
import { noAnswerText } from '../../lib/no-answer.ts';

/** A response, from an observation or from a run of curl. */
export interface Answer {
  /** The status code; -1 if there was no response. */
  readonly status: number;
  /** The reason phrase of the server. */
  readonly phrase?: string;
  /** Header names in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  /** Decoded by `textOf`. */
  readonly body: string;
  /** The final URL; undefined if there was no redirect. */
  readonly redirectedTo?: string;
  /** The reason why there was no response. */
  readonly error: string;
  readonly elapsedMs: number;
}

export function answerOfFact(fact: HttpFact): Answer {
  const headers = Object.entries(fact.headers).map(([name, value]) => [name.toLowerCase(), value]);
  return {
    status: fact.status === 0 ? -1 : fact.status,
    ...(fact.phrase === undefined ? {} : { phrase: fact.phrase }),
    headers: Object.fromEntries(headers),
    body: textOf(fact.body),
    ...(fact.redirectedTo === undefined ? {} : { redirectedTo: fact.redirectedTo }),
    error: fact.error ?? '',
    elapsedMs: 0,
  };
}

/** Parses the output of `curl -i`: the headers of all responses, then the body of the last one. */
export function answerOfRun(outcome: ChangeOutcome, url: string): Answer {
  const none = { status: -1, headers: {}, body: '', error: '', elapsedMs: 0 };
  if (outcome.status === 'stale' || outcome.status === 'skipped') return none;
  const heads: string[] = [];
  let rest = outcome.stdout;
  for (;;) {
    const head = /^HTTP\/[\d.]+ \d{3}[^\n]*\n(?:[^\r\n]+\r?\n)*\r?\n/.exec(rest)?.[0];
    if (head === undefined) break;
    heads.push(head);
    rest = rest.slice(head.length);
  }
  const head = heads.at(-1);
  if (head === undefined) return { ...none, error: outcome.stderr.trim(), elapsedMs: outcome.durationMs };
  const lines = head.split(/\r?\n/);
  const headers = lines.slice(1).flatMap((line) => {
    const colon = line.indexOf(':');
    return colon === -1 ? [] : [[line.slice(0, colon).toLowerCase(), line.slice(colon + 1).trim()]];
  });
  return {
    status: Number(/ (\d{3})/.exec(head)?.[1] ?? -1),
    phrase: /^HTTP\/\S+ \d{3} ?([^\r\n]*)/.exec(head)?.[1] ?? '',
    headers: Object.fromEntries(headers),
    body: rest,
    ...redirectIn(heads, url),
    error: outcome.status === 'failed' ? outcome.stderr.trim() : '',
    elapsedMs: outcome.durationMs,
  };
}

/** Returns the result fields of a response. */
export function answerFields(
  answer: Answer,
  url: string,
  wanted: { readonly statuses: readonly number[]; readonly content: boolean },
): DataObject {
  const isGood = wanted.statuses.includes(answer.status);
  const headers = Object.entries(answer.headers).map(([name, value]) => [name.replaceAll('-', '_'), value]);
  const type = answer.headers['content-type'] ?? '';
  const body = decoded(answer.body, type);
  const parsed = /\b(json|javascript)\b/i.test(type.replace('+', ' ')) ? jsonOf(body) : undefined;
  const cookies = cookiesOf(answer.headers['set-cookie']);
  const msg = messageOf(answer);
  const isError = answer.status === -1 || answer.status >= 300;
  const final = answer.redirectedTo ?? url;
  const { location: written } = answer.headers;
  const location = written !== undefined && URL.canParse(written, final) ? new URL(written, final).href : written;
  return {
    ...Object.fromEntries(headers),
    ...(location === undefined ? {} : { location }),
    url: final,
    status: answer.status,
    redirected: answer.redirectedTo !== undefined,
    elapsed: Math.round(answer.elapsedMs / 1000),
    // Python's urllib raises an exception for an error status, so Ansible then returns neither cookies nor the body.
    ...(isError
      ? {}
      : {
          cookies,
          cookies_string: Object.entries(cookies)
            .map(([name, value]) => `${name}=${value}`)
            .join('; '),
        }),
    ...(isError && isGood && !wanted.content ? { body } : {}),
    ...(parsed === undefined ? {} : { json: parsed }),
    ...(wanted.content || (!isGood && answer.status !== -1) ? { content: body } : {}),
    msg: isGood ? msg : `Status code was ${answer.status} and not [${wanted.statuses.join(', ')}]: ${msg}`,
    ...(isGood ? {} : { failed: true }),
  };
}

/** The characters from 0x80 to 0x9F. The decoder of Node 20 leaves them as they are. */
const windows1252 = '€\u0081‚ƒ„…†‡ˆ‰Š‹Œ\u008DŽ\u008F\u0090‘’“”•–—˜™š›œ\u009DžŸ';

/** Decodes a body in the charset of its `Content-Type`. Where Node does not know that, it stays as it is. */
function decoded(body: string, type: string): string {
  const charset = /;\s*charset\s*=\s*"?([^\s;",]+)/i.exec(type)?.[1]?.toLowerCase() ?? 'utf-8';
  if (/^(utf-?8|(us-)?ascii)$/.test(charset)) return body;
  // Decoders of the web take this name for windows-1252, Python does not.
  if (/^(iso[-_]8859-1|latin-?1|l1)$/.test(charset)) return Buffer.from(bytesOf(body)).toString('latin1');
  if (/^(windows-|cp)1252$/.test(charset))
    return Buffer.from(bytesOf(body))
      .toString('latin1')
      .replace(/[\x80-\x9F]/g, (char) => windows1252[char.charCodeAt(0) - 0x80] ?? char);
  const decoder = attempt(() => new TextDecoder(charset));
  return decoder.ok ? decoder.value.decode(bytesOf(body)) : body;
}

/** Returns the message in the wording of Python's urllib. */
function messageOf(answer: Answer): string {
  if (answer.status === -1) return noAnswerText(answer.error);
  if (answer.status < 300) return `OK (${answer.headers['content-length'] ?? 'unknown'} bytes)`;
  const phrase = answer.phrase === undefined || answer.phrase === '' ? STATUS_CODES[answer.status] : answer.phrase;
  return `HTTP Error ${answer.status}: ${phrase ?? ''}`.trimEnd();
}

/** Parses JSON as Python does: `1.0` stays a float, and an integer of 20 digits keeps all of them. */
function jsonOf(body: string): Data | undefined {
  const value = attempt(() => loadJson(body));
  return value.ok ? toData(value.value) : undefined;
}

function cookiesOf(header: string | undefined): Readonly<Record<string, string>> {
  const pair = /^\s*([^=;\s]+)=([^;]*)/.exec(header ?? '');
  return pair === null ? {} : { [pair[1] ?? '']: pair[2] ?? '' };
}
