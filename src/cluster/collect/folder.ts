import { createHash } from 'node:crypto';
import {
  createReadStream,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import {
  type Contents,
  contentsFile,
  noContents,
  parseContents,
  type Stored,
  storedFiles,
} from '../offline/contents.ts';

/** For `sha256sum --check`, after the folder was carried to another machine. */
const checksumsFile = 'SHA256SUMS';
/** Holds what is being downloaded. It is in the folder, so that a rename completes the download. */
const partial = '.partial';

export async function sha256Of(path: string): Promise<string> {
  const hash = createHash('sha256');
  for await (const piece of createReadStream(path, { highWaterMark: 1024 * 1024 })) hash.update(piece);
  return hash.digest('hex');
}

/** An offline folder that is being filled. Its list is saved after each addition, so an interrupted run continues. */
export type Folder = ReturnType<typeof openFolder>;

const textOf = (path: string): string | undefined => (existsSync(path) ? readFileSync(path, 'utf8') : undefined);

/** Reports whether a folder is new, empty or an offline folder. hlb replaces files in it, so it must not be any other. */
export function isOwnFolder(path: string): boolean {
  if (!existsSync(path)) return true;
  const names = readdirSync(path).filter((name) => !name.startsWith('.') && name !== 'lost+found');
  // Other programs write files of both names, and one of the two may be damaged.
  const hasList = parseContents(textOf(join(path, contentsFile)) ?? '') !== undefined;
  const [firstChecksum = ''] = (textOf(join(path, checksumsFile)) ?? '').split('\n');
  return names.length === 0 || hasList || firstChecksum.endsWith(`  ${contentsFile}`);
}

/** If the list is damaged, nothing says where the files came from, and everything is collected again. */
export function openFolder(path: string) {
  mkdirSync(path, { recursive: true });
  let contents = parseContents(textOf(join(path, contentsFile)) ?? '') ?? noContents;
  const write = (name: string, text: string): void => {
    if (textOf(join(path, name)) === text) return;
    writeFileSync(join(path, `.${name}`), text);
    renameSync(join(path, `.${name}`), join(path, name));
  };
  const record = (change: Partial<Contents>): void => {
    contents = { ...contents, ...change };
    const text = `${JSON.stringify(contents, null, 2)}\n`;
    const own = { path: contentsFile, sha256: createHash('sha256').update(text).digest('hex') };
    write(contentsFile, text);
    write(checksumsFile, [own, ...storedFiles(contents)].map((file) => `${file.sha256}  ${file.path}\n`).join(''));
  };
  record({});
  return {
    path,
    contents: () => contents,
    record,
    isIntact: async (files: readonly Stored[]) => {
      for (const file of files) {
        const full = join(path, file.path);
        if (!existsSync(full) || (await sha256Of(full)) !== file.sha256) return false;
      }
      return true;
    },
    /** Calls `fill` with the path of an empty directory. What is left there is removed afterwards. */
    withPartial: async <T>(fill: (directory: string) => Promise<T>) => {
      const directory = join(path, partial);
      rmSync(directory, { recursive: true, force: true });
      mkdirSync(directory);
      return fill(directory).finally(() => rmSync(directory, { recursive: true, force: true }));
    },
    /** Moves a file or a directory to its place, and replaces what is there. */
    move: (from: string, to: string) => {
      mkdirSync(dirname(join(path, to)), { recursive: true });
      rmSync(join(path, to), { recursive: true, force: true });
      renameSync(from, join(path, to));
    },
    stored: async (file: string): Promise<Stored> => ({ path: file, sha256: await sha256Of(join(path, file)) }),
  };
}
