import { crc32 } from 'node:zlib';
import { jsonOf } from '../../core/json-of.ts';
import { err, ok, type Result } from '../../core/result.ts';
import { type JournalRecord, journalRecord } from './record.ts';

/**
 * The checksum at the end of each line. It is the last property, so that the line is valid JSON for tools like `jq`.
 */
const ending = /,"crc":"([0-9a-f]{8})"\}$/;

/** Formats a record as a line of JSON, with a checksum of the text before it. */
export function toLine(record: JournalRecord): string {
  const text = JSON.stringify(record).slice(0, -1);
  return `${text},"crc":"${checksum(text)}"}\n`;
}

/** Reads a journal. Only the last line may be damaged; for any other, returns an error with its number, from 1. */
export function readLines(
  text: string,
): Result<readonly JournalRecord[], { readonly line: number; readonly message: string }> {
  const lines = text.split('\n');
  // The text after the last line break is empty, or an incomplete line.
  const remainder = lines.pop();
  const records: JournalRecord[] = [];
  for (const [index, line] of lines.entries()) {
    const record = readRecord(line);
    if (record !== undefined) records.push(record);
    else if (index === lines.length - 1 && remainder === '') return ok(records);
    else return err({ line: index + 1, message: 'The checksum does not match the line, or a later hlb wrote it' });
  }
  return ok(records);
}

/** Reads a line. Returns undefined if it is damaged. */
export function readRecord(line: string): JournalRecord | undefined {
  const found = ending.exec(line);
  if (found === null) return undefined;
  const text = line.slice(0, found.index);
  if (checksum(text) !== found[1]) return undefined;
  return journalRecord.safeParse(jsonOf(`${text}}`)).data;
}

/** Parses the text of a line. It may be invalid although its checksum is correct, by chance or because someone edited it. */
function checksum(text: string): string {
  return crc32(text).toString(16).padStart(8, '0');
}
