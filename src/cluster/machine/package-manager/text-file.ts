import { textOf } from '../../../core/bytes.ts';
import { file } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { contentOf } from '../../../host/content.ts';
import type { FileQuery } from '../../../host/observation.ts';
import { parentOf } from '../../../host/path.ts';
import { removePath, writeFile } from '../../../modules/contract/change.ts';
import type { Seen } from '../../../modules/contract/define.ts';

export const textQuery = (path: string): FileQuery => file(path, { follow: true, contentLimit: 1 << 20 });

/** Returns the content of a file without loss, also that of a binary one; undefined if there is none. */
export function textAt(path: string, seen: Seen): string | undefined {
  const fact = seen(textQuery(path));
  return fact.exists && fact.content !== undefined ? textOf(fact.content) : undefined;
}

/** Returns the changes that give a file this content. A new file gets `mode`, whatever the umask of root is. */
export function writeText(path: string, text: string, seen: Seen, mode = 0o644): readonly Change[] {
  const fact = seen(textQuery(path));
  if (textAt(path, seen) === text) return [];
  const write = writeFile(path, contentOf(text), fact.exists ? { follow: true } : { mode });
  if (fact.exists || !fact.parentMissing) return [write];
  return [{ kind: 'make-directory', path: parentOf(path), parents: true, mode: 0o755 }, write];
}

/** Returns the change that makes a file again what it was when it was observed. */
export function restoreText(path: string, seen: Seen): Change {
  const text = textAt(path, seen);
  return text === undefined ? removePath(path) : writeFile(path, contentOf(text), { follow: true });
}
