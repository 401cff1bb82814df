import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { isOwnFolder, openFolder } from '../../../../src/cluster/collect/folder.ts';
import { put } from '../../../../src/lab/files.ts';

function emptyFolder(): string {
  const path = mkdtempSync(join(tmpdir(), 'hlb-folder-'));
  onTestFinished(() => rmSync(path, { recursive: true }));
  return path;
}

describe.each([
  ['SHA256SUMS', `${'a'.repeat(64)}  debian.iso\n`],
  ['contents.json', '{"images": []}'],
])('A folder with another %s', (name, text) => {
  it("is the operator's", () => {
    const path = emptyFolder();
    put(path, name, text);
    expect(isOwnFolder(path)).toBe(false);
  });

  it('is a damaged offline folder if its second list is that of hlb', () => {
    const { path } = openFolder(emptyFolder());
    put(path, name, text);
    expect(isOwnFolder(path)).toBe(true);
  });
});
