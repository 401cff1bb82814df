import type { Span } from './redact-matcher.ts';

// Logs of other programs may hold secrets that nobody has registered, such as a deleted token. These patterns find them by their
// form. They also hide some harmless words, so they are only for text that leaves the operator's hands.

const secretName = String.raw`(?:pass(?:word|wd|phrase)|[_-]pass|secret|token|credentials?|auth|(?:api|access|secret|private|certificate|encryption)[_-]?key|key-data)`;

/** A quote has backslashes if the text is part of a JSON string. */
const anyQuote = String.raw`(?:\\{0,7}["'])`;
const value = String.raw`(?:(?<quote>${anyQuote})(?<quoted>.{0,2000}?)(?<!\\)\k<quote>|${anyQuote}?(?<bare>[^\s"]+))`;

const named = [
  String.raw`${secretName}${anyQuote}?[ \t]{0,20}[:=][ \t]{0,20}${value}`,
  String.raw`--[a-z-]{0,40}${secretName} ${value}`,
  // A variable of a container, as Go and as JSON print it.
  String.raw`${secretName},Value:(?<bare>.{1,2000}?),ValueFrom`,
  String.raw`${secretName}${anyQuote}, ?${anyQuote}value${anyQuote}: ?${value}`,
  String.raw`authorization\W{1,12}(?:basic|bearer) (?<bare>[^\s"']+)`,
].map((source) => new RegExp(source, 'dgi'));

const wellKnown = [
  // Each line of a key may have the prefix of a log, and the end may be cut off.
  /-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----(?:(?:(?!-----)[\s\S]){0,20000}-----END [A-Z ]{0,20}PRIVATE KEY-----|.*)/g,
  // A bootstrap token, a JSON web token, and a key of age.
  /(?<![a-z0-9])[a-z0-9]{6}\.[a-z0-9]{16}(?![a-z0-9])/g,
  /(?<![\w-])eyJ[\w-]{8,}\.[\w.-]+/g,
  /AGE-SECRET-KEY-[A-Z0-9-]+/g,
];

function namedSpans(text: string): readonly Span[] {
  return named.flatMap((pattern) =>
    [...text.matchAll(pattern)].flatMap(({ indices }) => {
      const [start = 0, end = 0] = indices?.groups?.['quoted'] ?? indices?.groups?.['bare'] ?? [];
      return /^((true|false|null|nil),?)?$/.test(text.slice(start, end)) ? [] : { start, end };
    }),
  );
}

/** Returns the values that follow a name such as "password", in a file of settings or a list of variables. */
export const namedSecretsIn = (text: string): readonly string[] =>
  namedSpans(text).map(({ start, end }) => text.slice(start, end));

/** The average length of the words and numbers in a text. It is about 2 in random text, and 4 or more in identifiers. */
const wordLength = (text: string): number => text.length / (text.match(/[A-Z]?[a-z]+|[A-Z]+|\d+/g)?.length ?? 1);

/** Hexadecimal digits do not count, because they are the ids of containers, pods, images and members of etcd. */
function looksRandom(run: string): boolean {
  const isPaddedBase64 = run.length >= 44 && run.length % 4 === 0 && /^[^_-]*=$/.test(run);
  if (isPaddedBase64 && wordLength(run) < 4.5) return true;
  const parts = run.split(/[+/=_-]/).filter((part) => !/^[\da-f]*$/.test(part));
  if (parts.some((part) => part.length >= 16 && wordLength(part) < 3.3)) return true;
  const mixedCase = parts.filter((part) => /[a-z]/.test(part) && /[A-Z]/.test(part)).join('');
  return mixedCase.length >= 20 && wordLength(mixedCase) < 3;
}

const spanOf = ({ 0: found, index }: RegExpExecArray): Span => ({ start: index, end: index + found.length });

/** Finds private keys, tokens, the values of names such as "password", and long random words, which include base64. */
export function credentialSpans(text: string): readonly Span[] {
  return [
    ...namedSpans(text),
    ...wellKnown.flatMap((pattern) => Array.from(text.matchAll(pattern), spanOf)),
    ...[...text.matchAll(/[\w+/-]{16,}={0,2}/g)].filter(([run]) => looksRandom(run)).map(spanOf),
  ];
}
