import { printable, printableLine } from '../../core/printable.ts';
import { placeholder } from '../../core/redact.ts';
import type { Result } from '../../core/result.ts';
import { tarGz } from '../../core/tar.ts';

/** A file of the archive as text or as the data of its JSON, or why it is missing. */
export interface Part {
  readonly path: string;
  readonly content: Result<string | object, string>;
}

export interface Bundle {
  /** The folder that the archive unpacks to. */
  readonly name: string;
  readonly version: string;
  readonly time: Date;
  readonly lines: number;
  readonly parts: readonly Part[];
  readonly warnings: readonly string[];
}

type Redact = (text: string) => string;

/** Returns what the reader of the archive must know, a line each. A host chooses the reasons, and so their length. */
export function notesOf({ parts, warnings }: Bundle, redact: Redact): readonly string[] {
  const missing = parts.flatMap(({ path, content }) => (content.ok ? [] : `${path} is missing: ${content.error}`));
  return [...missing, ...warnings].map((note) => printableLine(redact(note)).slice(0, 500));
}

const readme = (bundle: Bundle, redact: Redact): string =>
  [
    `Made at ${bundle.time.toISOString()} by hlb ${bundle.version}, with Node ${process.version} on ${process.platform}.`,
    '',
    'status.txt, status.json   what "hlb status" shows',
    'plan.json                 the findings of "hlb plan"',
    `hosts/HOST/PROGRAM.log    at most the last ${bundle.lines} lines`,
    '',
    `Secrets are replaced by ${placeholder}. The names and addresses of hosts, pods and users are not.`,
    ...notesOf(bundle, redact),
  ].join('\n');

/** JSON is redacted string by string, so that it stays valid and no escape hides a secret. */
function textOf(content: string | object, redact: Redact): string {
  if (typeof content === 'string') return printable(redact(content));
  return JSON.stringify(content, (_, value: unknown) => (typeof value === 'string' ? textOf(value, redact) : value), 2);
}

/** Packs the parts. No text enters the archive in another way than through `redact`. */
export function archiveOf(bundle: Bundle, redact: Redact): Uint8Array {
  const fileOf = (path: string, text: string) => ({
    relative: `${bundle.name}/${path}`,
    bytes: Buffer.from(`${text}\n`),
  });
  const files = bundle.parts.flatMap(({ path, content }) =>
    content.ok ? fileOf(path, textOf(content.value, redact)) : [],
  );
  return tarGz([fileOf('README.txt', readme(bundle, redact)), ...files], bundle.time);
}
