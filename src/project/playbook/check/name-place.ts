import type { Location } from '../../../core/source.ts';

/**
 * Returns the location of the key before a value. Returns the location of the value if no key with that name precedes
 * it.
 */
export function placeOfKey(name: string, value: Location): Location {
  const before = value.source.text.slice(0, value.start);
  const found = new RegExp(`(?:^|[\\s{,])["']?(${name})["']?\\s*:(?:\\s|[!&][^\\s]*|#[^\\n]*|["'|>])*$`).exec(
    before.slice(Math.max(0, before.length - longest)),
  );
  if (found === null) return value;
  const start = before.length - found[0].length + found[0].indexOf(name);
  return { source: value.source, start, end: start + name.length };
}

/** The maximum number of characters to search between a key and its value. */
const longest = 2000;

/** Returns the location of the name after `register:`, or of the whole task if it is not found. */
export function placeOfRegister(name: string, task: Location): Location {
  const found = new RegExp(`\\bregister["']?\\s*:\\s*["']?(${name})\\b`).exec(
    task.source.text.slice(task.start, task.end),
  );
  if (found === null) return task;
  const start = task.start + found.index + found[0].length - name.length;
  return { source: task.source, start, end: start + name.length };
}
