import { credentialSpans } from './redact-forms.ts';
import { confidentialFields } from './redact-kubernetes.ts';
import { createMatcher, type Span } from './redact-matcher.ts';
import { needlesOf } from './redact-needles.ts';
import { createPieces } from './redact-pieces.ts';
import { isJsonList, type Json } from './value.ts';

/** The text that replaces a secret. */
export const placeholder = '********';

/** Replaces secrets in all output of the program. */
export interface Redactor {
  /**
   * Adds a secret. From now on it is replaced, as are its spellings from `needlesOf`. A secret of two or three
   * characters is replaced only as a separate word, since replacing it everywhere would reveal it; a single character
   * is not treated as a secret.
   */
  readonly register: (secret: string) => void;
  /** Replaces registered secrets, the passwords in URLs, and the data of a Secret in an error of the API. */
  readonly text: (text: string) => string;
  /** Also replaces whatever has the form of a secret. For the logs of other programs, in a file that others will read. */
  readonly strictText: (text: string) => string;
  /** Reports whether `text` would replace anything. */
  readonly finds: (text: string) => boolean;
  /** Replaces secrets in strings and keys at any depth, numbers that equal a secret, and the `confidentialFields`. */
  readonly json: (value: Json) => Json;
  /** Replaces each character of a secret by `*`, so that offsets into the text stay valid. */
  readonly cover: (text: string) => string;
  /** Returns a number that grows with every new secret. Text redacted at an older version may need redaction again. */
  readonly version: () => number;
}

export function createRedactor(): Redactor {
  const matcher = createMatcher();
  const pieces = createPieces();
  const secrets = new Set<string>();

  function register(secret: string): void {
    if (secrets.has(secret)) return;
    secrets.add(secret);
    for (const needle of needlesOf(secret)) matcher.add(needle);
    pieces.add(secret);
  }

  const spansIn = (text: string): readonly Span[] =>
    merged([...matcher.spansIn(text), ...pieces.spansIn(text), ...unregisteredSpans(text)]);

  function text(whole: string): string {
    return secrets.size === 0 && !marker.test(whole) ? whole : replace(whole, spansIn(whole), () => placeholder);
  }

  function json(value: Json): Json {
    if (typeof value === 'string') return text(value);
    if (typeof value === 'number') return secrets.has(String(value)) ? placeholder : value;
    if (value === null || typeof value !== 'object') return value;
    if (isJsonList(value)) {
      const hidden = pieces.itemsIn(value);
      return value.map((item, index) => (hidden.has(index) ? placeholder : json(item)));
    }
    const hidden = confidentialFields(value);
    return Object.fromEntries(
      Object.entries(value).map(([key, item]) => [text(key), json(hidden.includes(key) ? masked(item) : item)]),
    );
  }

  return {
    register,
    text,
    strictText: (whole) => replace(whole, merged([...spansIn(whole), ...credentialSpans(whole)]), () => placeholder),
    finds: (whole) => text(whole) !== whole,
    json: (value) => (secrets.size === 0 && !hasUnregistered(value) ? value : json(value)),
    cover: (whole) => replace(whole, spansIn(whole), ({ start, end }) => '*'.repeat(end - start)),
    version: () => secrets.size,
  };
}

/** The secrets that need no registration. */
const unregistered = [
  // In URLs: `http://user:password@host/`, a token in place of the user, and a completely percent-encoded URL.
  // The password ends at the last `@` before the path.
  /:\/\/[^\s/?#:@'"]*:([^\s/'"]+)@/g,
  /:\/\/([A-Za-z0-9_-]{20,})@/g,
  /%3A%2F%2F(?:(?!%3A|%2F|%40)[^\s&])*%3A((?:(?!%2F)[^\s&])+)%40/gi,
  // In the API's errors about a Secret: a rejected patch has the whole object, and a rejected apply the value that is no text.
  /kind Secret: .{0,100}?patch: Invalid value: (.*(?=": )"|.*)/g,
  /\.(?:stringData|data)\.\S{1,253}: expected string, got &value\.valueUnstructured\{Value:(.*(?=\})|.*)/g,
];

/** Every match of `unregistered` has one of these. */
const marker = /:\/\/|%2F%2F|kind Secret: |valueUnstructured/i;

/** Returns whether a value may have a secret that needs no registration. */
function hasUnregistered(value: Json): boolean {
  if (typeof value === 'string') return marker.test(value);
  if (value === null || typeof value !== 'object') return false;
  if (isJsonList(value)) return value.some(hasUnregistered);
  return (
    confidentialFields(value).length > 0 ||
    Object.keys(value).some(hasUnregistered) ||
    Object.values(value).some(hasUnregistered)
  );
}

/** Replaces every value at any depth, and keeps the keys. */
function masked(value: Json): Json {
  if (value === null || typeof value !== 'object') return placeholder;
  if (isJsonList(value)) return value.map(masked);
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, masked(item)]));
}

function unregisteredSpans(text: string): readonly Span[] {
  if (!marker.test(text)) return [];
  return unregistered.flatMap((pattern) =>
    Array.from(text.matchAll(pattern), (match) => {
      const [whole, secret = ''] = match;
      const start = match.index + whole.lastIndexOf(secret);
      return { start, end: start + secret.length };
    }),
  );
}

/** Sorts spans and merges those that overlap, so that no part of a secret remains visible. */
function merged(found: readonly Span[]): readonly Span[] {
  if (found.length < 2) return found;
  const spans: Span[] = [];
  for (const span of found.toSorted((a, b) => a.start - b.start || b.end - a.end)) {
    const last = spans.at(-1);
    if (last === undefined || span.start >= last.end) spans.push(span);
    else if (span.end > last.end) spans[spans.length - 1] = { start: last.start, end: span.end };
  }
  return spans;
}

function replace(text: string, spans: readonly Span[], by: (span: Span) => string): string {
  if (spans.length === 0) return text;
  let out = '';
  let at = 0;
  for (const span of spans) {
    out += text.slice(at, span.start) + by(span);
    at = span.end;
  }
  return out + text.slice(at);
}
