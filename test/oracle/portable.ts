import { execFileSync } from 'node:child_process';
import { userInfo } from 'node:os';
import { afterAll } from 'vitest';

/** What makes the results of tasks the same on every machine, so that Ansible's can be recorded. */

const { username, uid, gid } = userInfo();
const group = execFileSync('id', ['-gn'], { encoding: 'utf8' }).trim();

/** The fields in which modules name the owner of a file, with their values for the user who runs the tests. */
const ofThisUser: ReadonlyMap<string, unknown> = new Map<string, unknown>([
  ['owner', username],
  ['pw_name', username],
  ['uid', uid],
  ['group', group],
  ['gr_name', group],
  ['gid', gid],
]);

/** What `stat` and `find` tell of the file system, or learn from the programs `file` and `lsattr` where a machine has them. */
const ofThisMachine = ['attr_flags', 'attributes', 'block_size', 'blocks', 'charset', 'dev', 'mimetype', 'version'];
/** Each file system counts them in its own way. */
const ofDirectories = ['size', 'nlink'];

/** The fields of a result. Where it describes a file: with `ME` for the user who runs the tests, and nothing else of the machine. */
export function portableFields(result: object): readonly (readonly [string, unknown])[] {
  const fields = new Map<string, unknown>(Object.entries(result));
  if (!['mode', 'uid', 'gid'].every((key) => fields.has(key))) return [...fields];
  const isDirectory = fields.get('state') === 'directory' || fields.get('isdir') === true;
  // The size of a link is the length of its target, which often begins with the temporary folder.
  const isLink = fields.get('state') === 'link' || fields.get('islnk') === true;
  const leftOut = new Set([
    ...(fields.has('isdir') ? ofThisMachine : []),
    ...(isDirectory ? ofDirectories : []),
    ...(isLink ? ['size'] : []),
  ]);
  return [...fields]
    .filter(([key]) => !leftOut.has(key))
    .map(([key, value]) => [key, ofThisUser.has(key) && ofThisUser.get(key) === value ? 'ME' : value]);
}

/** The modes of new files are compared, so a test file sets the umask for as long as it runs. */
export function useCommonUmask(): void {
  const before = process.umask(0o022);
  afterAll(() => void process.umask(before));
}
