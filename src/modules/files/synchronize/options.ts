import { err, ok, type Result } from '../../../core/result.ts';
import { type ModeSpec, modeProblem, parseMode, resolveMode } from '../../contract/mode.ts';
import type { TreeRule } from '../../contract/tree-filter.ts';
import { wordsOf } from '../../../language/python/shell-words.ts';
import { filterRule } from './filter-rule.ts';

/** How a tree is mirrored: the parameters of a task together with its options for rsync. */
export interface Mirroring extends Switches {
  /** The rules of `--exclude` and `--include`, in their order. */
  readonly rules: readonly TreeRule[];
  /** Applied one after another to the permission bits of the source. */
  readonly chmod: readonly ChmodRule[];
  /** The owner and group of everything, instead of those of the source. */
  readonly chown: { readonly owner?: string; readonly group?: string };
}

interface Switches {
  readonly recursive: boolean;
  /** Transfers directories without what is in them, where `recursive` is off. */
  readonly dirs: boolean;
  readonly links: boolean;
  readonly copyLinks: boolean;
  readonly perms: boolean;
  readonly times: boolean;
  readonly directoryTimes: boolean;
  readonly owner: boolean;
  readonly group: boolean;
  readonly numericIds: boolean;
  readonly delete: boolean;
  /** Deletes on the host also what the rules leave out. */
  readonly deleteLeftOut: boolean;
  readonly existingOnly: boolean;
  readonly newOnly: boolean;
  /** Makes all missing directories above the destination, and not only the last one. */
  readonly makePath: boolean;
}

interface ChmodRule {
  readonly of: 'directories' | 'files' | 'all';
  readonly mode: ModeSpec;
}

/** Returns the permission bits of a source after the rules of `--chmod`. */
export function chmodded({ chmod }: Mirroring, mode: number, isDirectory: boolean): number {
  return chmod
    .filter(({ of }) => of === 'all' || (of === 'directories') === isDirectory)
    .reduce((bits, rule) => resolveMode(rule.mode, bits, isDirectory), mode);
}

const archive = { recursive: true, links: true, perms: true, times: true, owner: true, group: true } as const;

/** What each option of rsync switches. */
const switches: Readonly<Record<string, Partial<Switches>>> = {
  archive,
  recursive: { recursive: true },
  dirs: { dirs: true },
  links: { links: true },
  'copy-links': { copyLinks: true },
  perms: { perms: true },
  times: { times: true },
  'omit-dir-times': { directoryTimes: false },
  owner: { owner: true },
  group: { group: true },
  'numeric-ids': { numericIds: true },
  delete: { delete: true },
  'delete-before': { delete: true },
  'delete-during': { delete: true },
  'delete-delay': { delete: true },
  'delete-after': { delete: true },
  'delete-excluded': { delete: true, deleteLeftOut: true },
  existing: { existingOnly: true },
  'ignore-existing': { newOnly: true },
  mkpath: { makePath: true },
  'no-recursive': { recursive: false },
  'no-links': { links: false },
  'no-perms': { perms: false },
  'no-times': { times: false },
  'no-owner': { owner: false },
  'no-group': { group: false },
  'no-r': { recursive: false },
  'no-l': { links: false },
  'no-p': { perms: false },
  'no-t': { times: false },
  'no-o': { owner: false },
  'no-g': { group: false },
};

const letters: Readonly<Record<string, string>> = {
  a: 'archive',
  r: 'recursive',
  d: 'dirs',
  l: 'links',
  L: 'copy-links',
  p: 'perms',
  t: 'times',
  O: 'omit-dir-times',
  o: 'owner',
  g: 'group',
  c: 'checksum',
  v: 'verbose',
  q: 'quiet',
  h: 'human-readable',
  i: 'itemize-changes',
  z: 'compress',
  P: 'progress',
  W: 'whole-file',
  S: 'sparse',
  D: 'devices',
  s: 'protect-args',
  H: 'hard-links',
  A: 'acls',
  X: 'xattrs',
  u: 'update',
  n: 'dry-run',
  b: 'backup',
  C: 'cvs-exclude',
  F: 'filter',
  e: 'rsh',
  f: 'filter',
  x: 'one-file-system',
  K: 'keep-dirlinks',
};

/** Options that only affect how rsync transfers files or what it prints, not the files on the host. */
const withoutEffect =
  /^(no-)?(motd|verbose|quiet|progress|stats|human-readable|itemize-changes|info|debug|out-format|checksum|compress|compress-level|compress-choice|skip-compress|partial|partial-dir|inplace|whole-file|W|delay-updates|timeout|contimeout|bwlimit|blocking-io|sparse|devices|specials|D|force|inc-recursive|implied-dirs|protect-args|secluded-args|temp-dir)$/;

const patterns = 'Write each pattern as --exclude=PATTERN, or keep what is not wanted out of the folder';
const connection = 'hlb has a connection to the host already; say how it connects in the inventory';

/** What to use instead of an option. */
const instead: Readonly<Record<string, string>> = {
  'exclude-from': patterns,
  'include-from': patterns,
  'files-from': patterns,
  filter: patterns,
  'cvs-exclude': patterns,
  rsh: connection,
  port: connection,
  'password-file': connection,
  'rsync-path': 'hlb runs no rsync on the host; set "become: true" to write as root',
  backup: 'Use the copy module with backup: true, which keeps the old file beside the new one',
  'dry-run': 'Use check_mode: true',
  'hard-links': 'hlb writes every file separately; create links with the file module and state: hard',
  update: 'Files of the controller always replace those of the host; with --ignore-existing they never do',
};

const valued = new Set(['exclude', 'include', 'chmod', 'chown', 'info', 'timeout', 'bwlimit', 'compress-level']);

/** A reason to refuse an option, and what to use instead. */
interface OptionProblem {
  readonly message: string;
  readonly help: string;
}

/** Adds the options for rsync to what the parameters ask for. Later options win, as with rsync. */
export function withOptions(start: Switches, given: readonly string[]): Result<Mirroring, string> {
  // Ansible puts them into one command line, so that one item may hold several words and quotes.
  const words = wordsOf(given.join(' '));
  if (!words.ok) return err(words.error);
  let found: Mirroring = { ...start, rules: [], chmod: [], chown: {} };
  for (let at = 0; at < words.value.length; at += 1) {
    const word = words.value[at] ?? '';
    for (const option of optionsIn(word)) {
      const [, name = '', equals, rest = ''] = /^([^=]*)(=?)(.*)$/s.exec(option) ?? [];
      const isApart = equals === '' && valued.has(name);
      const value = isApart ? (words.value[at + 1] ?? '') : rest;
      if (isApart) at += 1;
      const next = apply(found, name, value);
      if ('message' in next) return err(`${next.message}. ${next.help}`);
      found = next;
    }
  }
  return ok(found);
}

/** Returns the long names of the options in a word; what is no option is returned as it is. */
function optionsIn(word: string): readonly string[] {
  if (word.startsWith('--')) return [word.slice(2)];
  if (!/^-[A-Za-z]+$/.test(word)) return [word];
  return Array.from(word.slice(1), (letter) => letters[letter] ?? letter);
}

function apply(found: Mirroring, name: string, value: string): Mirroring | OptionProblem {
  const switched = switches[name];
  if (switched !== undefined) return { ...found, ...switched };
  if (withoutEffect.test(name)) return found;
  switch (name) {
    case 'exclude':
    case 'include':
      if (value === '' || /^([-+] |!$)/.test(value)) return problem(`--${name}=${value}`, patterns);
      return { ...found, rules: [...found.rules, filterRule(value, name === 'include')] };
    case 'chmod': {
      const rules = chmodRules(value);
      return typeof rules === 'string' ? { message: rules, help: '' } : { ...found, chmod: [...found.chmod, ...rules] };
    }
    case 'chown': {
      const [owner = '', group = ''] = value.split(':');
      return { ...found, chown: { ...(owner === '' ? {} : { owner }), ...(group === '' ? {} : { group }) } };
    }
    default:
      return problem(
        name.length > 1 ? `--${name}` : `-${name}`,
        instead[name] ??
          'hlb mirrors without rsync; for this option run rsync with the command module, delegated to localhost',
      );
  }
}

function problem(option: string, help: string): OptionProblem {
  return { message: `hlb does not have rsync's "${option}"`, help };
}

function chmodRules(value: string): readonly ChmodRule[] | string {
  const rules: ChmodRule[] = [];
  for (const part of value.split(',')) {
    const [, of = '', mode = ''] = /^([DF]?)(.*)$/s.exec(part) ?? [];
    const wrong = modeProblem(mode, false);
    if (wrong !== undefined) return `--chmod=${value}: ${wrong}`;
    rules.push({ of: of === 'D' ? 'directories' : of === 'F' ? 'files' : 'all', mode: parseMode(mode) });
  }
  return rules;
}
