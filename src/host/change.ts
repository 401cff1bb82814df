import type { Diff } from '../core/events.ts';
import type { JsonObject } from '../core/value.ts';
import type { Condition } from './condition.ts';
import type { Known } from './facts.ts';
import type { HashName } from './observation.ts';
import type { Packing } from './pack-script.ts';

/** A modification of a host. Each kind has one implementation in POSIX sh. */
export type Change =
  | WriteFile
  | FillFile
  | MakeDirectory
  | SetAttributes
  | MakeLink
  | Remove
  | Rename
  | CopyPath
  | Touch
  | Systemctl
  | Run
  | StartJob
  | Download
  | Unpack
  | Pack
  | WaitUntil
  | Reboot
  | Transaction;

/** The content of a file. Small contents are inline; the engine uploads large ones next to the target first. */
export type Content =
  | { readonly kind: 'bytes'; readonly bytes: Uint8Array; readonly sha256: string }
  | {
      readonly kind: 'handle';
      readonly sha256: string;
      readonly size: number;
      /** The path of the file on the controller. */
      readonly localPath: string;
    };

export interface Attributes {
  /** Permission bits. If absent, an existing file keeps its mode and a new file gets 0666 minus the umask. */
  readonly mode?: number;
  readonly owner?: string;
  readonly group?: string;
  /** Writes into the existing file if it cannot be replaced, such as a file that is a mount point in a container. */
  readonly inPlace?: boolean;
}

interface Common {
  /** Set for changes that do not count as "changed", such as a daemon-reload or a cache update. */
  readonly quiet?: boolean;
  /**
   * Applies the change only if the resource is still in the observed state. Otherwise the change is refused as stale.
   */
  readonly guard?: Guard;
}

/** A condition that the host checks in the same round trip, immediately before the change. */
export type Guard =
  | {
      readonly kind: 'file-hash';
      readonly path: string;
      readonly hash: HashName;
      /** The expected hash; `absent` if the file must not exist. */
      readonly value: string;
    }
  | { readonly kind: 'absent'; readonly path: string };

/** Writes a file atomically: temporary file in the same directory, attributes, fsync, validation, rename. */
export interface WriteFile extends Common, Attributes {
  readonly kind: 'write-file';
  readonly path: string;
  readonly content: Content;
  /** The validation command; `%s` stands for the temporary file. If it fails, the old file stays. */
  readonly validate?: readonly string[];
  /** Keeps the old file as `path.PID.DATE~`, Ansible's name for backups. */
  readonly backup: boolean;
  /** Writes to the target of a symlink instead of replacing the link. */
  readonly follow: boolean;
  /** Set for a file that its task removes again. It is not flushed to disk. */
  readonly temporary?: boolean;
}

/** Like `WriteFile`, for a content that never leaves the host. It is a no-op if the file has that content already. */
export interface FillFile extends Common, Attributes, Pick<WriteFile, 'path' | 'validate' | 'backup' | 'follow'> {
  readonly kind: 'fill-file';
  /** Writes the content to "$t". `drop MESSAGE` fails the change. */
  readonly script: string;
  /** The whole line for the plan. */
  readonly summary: string;
}

export interface MakeDirectory extends Common, Attributes {
  readonly kind: 'make-directory';
  readonly path: string;
  /** Creates missing parents with the same attributes. */
  readonly parents: boolean;
  /**
   * Creates the directory that a link at `path` leads to. Otherwise such a link is an error: in a user's home directory,
   * it could lead anywhere.
   */
  readonly follow?: boolean;
}

export interface SetAttributes extends Common, Attributes {
  readonly kind: 'set-attributes';
  readonly path: string;
  readonly recursive: boolean;
  /** A symbolic mode for `chmod`, such as `u+rwX,g-w`. Used instead of `mode`. */
  readonly symbolicMode?: string;
  readonly follow: boolean;
}

export interface MakeLink extends Common, Attributes {
  readonly kind: 'make-link';
  readonly path: string;
  readonly target: string;
  readonly hard: boolean;
  /** Replaces an existing file, link or empty directory. */
  readonly force: boolean;
}

export interface Remove extends Common {
  readonly kind: 'remove';
  readonly path: string;
  readonly recursive: boolean;
}

export interface Rename extends Common {
  readonly kind: 'rename';
  readonly from: string;
  readonly to: string;
}

/**
 * Copies within the host (`remote_src`), atomically like WriteFile. The attributes apply to a single file; files below
 * a directory keep theirs.
 */
export interface CopyPath extends Common, Attributes {
  readonly kind: 'copy-path';
  readonly from: string;
  readonly to: string;
  readonly recursive: boolean;
  readonly backup: boolean;
}

export interface Touch extends Common, Attributes {
  readonly kind: 'touch';
  readonly path: string;
  /** Seconds since the epoch; `now`, or `preserve` to keep the current time. */
  readonly mtime: number | 'now' | 'preserve';
  readonly atime: number | 'now' | 'preserve';
}

export interface Systemctl extends Common {
  readonly kind: 'systemctl';
  readonly verb:
    | 'start'
    | 'stop'
    | 'restart'
    | 'reload'
    | 'enable'
    | 'disable'
    | 'mask'
    | 'unmask'
    | 'daemon-reload'
    | 'daemon-reexec';
  /** Absent for verbs of the daemon itself, such as `daemon-reload`. */
  readonly unit?: string;
  /** Applies only until the next boot: in /run instead of /etc. */
  readonly runtime?: true;
  /** Counts as a change only if systemctl reports that it created or removed a link. */
  readonly mayBeDone?: true;
  readonly noBlock?: boolean;
  /** Replaces links that are in the way. */
  readonly force?: true;
  readonly scope: 'system' | 'user' | 'global';
}

/** Separates words; see `Run.program`. */
export const wordEnd = '\u001e';

/** Runs a command of the playbook, or a tool that a module uses. */
export interface Run extends Common {
  readonly kind: 'run';
  readonly command: { readonly argv: readonly string[] } | { readonly shell: string; readonly executable?: string };
  /** Words of `argv` that begin with `~` are paths, in which the host replaces the home directory. */
  readonly expandsHome?: true;
  readonly chdir?: string;
  readonly env: Readonly<Record<string, string>>;
  readonly stdin?: string;
  /** A file of the host to read instead. The engine uploads a long `stdin` to one. */
  readonly stdinPath?: string;
  /**
   * The program and, if the shell expands them, its arguments, as shell words. If the program does not exist, the
   * outcome is `not-started` instead of the shell's exit code, and stdout holds the expanded words, each followed by
   * `wordEnd`.
   */
  readonly program?: string;
  readonly timeoutMs?: number;
  /** The exit codes that count as success. Default: `[0]`. */
  readonly allowed?: readonly number[] | 'any';
  /** Checked again on the host immediately before the run: does nothing if `creates` matches or `removes` does not. */
  readonly creates?: string;
  readonly removes?: string;
  /** Set for package managers: how long the command waits while another program holds one of their locks. */
  readonly lockSeconds?: number;
  /** Set for long commands: they run independently of the connection. */
  readonly detach: boolean;
  /**
   * The resource keys that the command touches, such as `file:/etc/x` or `user:x`; `packages` stands for all packages, and
   * `services` for all that processes answer. Default: everything. With keys, the engine may fuse the change as it
   * fuses file changes.
   */
  readonly touches?: readonly string[];
  /** The whole line for the plan: a command such as `useradd deploy`, or an imperative. Default: `run COMMAND`. */
  readonly summary?: string;
  /** What `--diff` shows of it. */
  readonly diffs?: readonly Diff[];
  /** What check mode assumes after it, instead of forgetting what it touches. */
  readonly predicts?: {
    readonly facts: readonly Known[];
    /** A directory that it makes. */
    readonly directory?: string;
  };
}

/**
 * Starts a command in the background. Its result is written in the format of Ansible's `async`.
 * https://docs.ansible.com/ansible/latest/playbook_guide/playbooks_async.html
 */
export interface StartJob extends Common {
  readonly kind: 'start-job';
  /** The name of the result file. */
  readonly id: string;
  /** The directory of the result files, such as `~/.ansible_async`. Created if missing. */
  readonly directory: string;
  readonly run: Run;
  /** The time limit. The command and all its child processes are killed after it. */
  readonly limitMs: number;
  /** The fields of the result that are known in advance. */
  readonly known: JsonObject;
  /** Set if the command prints its whole result as JSON. */
  readonly printsResult?: true;
}

export interface Download extends Common, Attributes {
  readonly kind: 'download';
  readonly url: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly verifyTls: boolean;
  /** Ignores the proxy of the environment. */
  readonly direct?: true;
  readonly timeoutMs: number;
  readonly checksum?: { readonly hash: HashName; readonly value: string };
  readonly backup: boolean;
}

/** Unpacks an archive that is already on the host into a directory. */
export interface Unpack extends Common, Attributes {
  readonly kind: 'unpack';
  readonly archive: string;
  readonly into: string;
  readonly extraOptions: readonly string[];
  readonly exclude: readonly string[];
  readonly include: readonly string[];
}

/** Packs files of the host into an archive, or compresses one. Only a complete archive replaces the old one. */
export interface Pack extends Common, Attributes {
  readonly kind: 'pack';
  readonly packing: Packing;
  /** Removes what was packed, once the archive is in its place, and the directories that are then empty. */
  readonly removes: boolean;
}

/** Waits for a condition and fails on time-out. Never counts as changed. */
export interface WaitUntil extends Common {
  readonly kind: 'wait-until';
  readonly until: Condition;
  readonly timeoutMs: number;
  readonly intervalMs: number;
  /** The whole line for the plan, such as `wait until etcd answers`. Messages quote it and add no words to it. */
  readonly summary: `wait until ${string}`;
  /** A command to run on time-out; its output is added to the error, such as the last log lines of a pod. */
  readonly onTimeout?: readonly string[];
}

/** Reboots, and finishes when the host answers with a new boot id. */
export interface Reboot extends Common {
  readonly kind: 'reboot';
  readonly command: string;
  readonly preDelayMs: number;
  readonly postDelayMs: number;
  readonly timeoutMs: number;
  readonly testCommand: string;
  /** A command whose output changes with every boot. Default: reads the kernel's boot id. */
  readonly bootCommand?: string;
}

/** Runs `do`, then `verify`. If either fails, runs `undo`, and the change fails with both reasons. */
export interface Transaction extends Common {
  readonly kind: 'transaction';
  readonly summary: string;
  readonly do: readonly Change[];
  readonly verify: readonly WaitUntil[];
  readonly undo: readonly Change[];
  /**
   * A condition checked before `undo`. If it does not hold, nothing is undone, because the old state would be worse.
   */
  readonly undoIf?: WaitUntil;
}

/** The result of a change. */
export type ChangeOutcome =
  | {
      readonly status: 'done';
      readonly code: number;
      readonly stdout: string;
      readonly stderr: string;
      readonly durationMs: number;
      /** Set if nothing had to be done: `creates` or `removes` applied, or the download equals the existing file. */
      readonly noop?: boolean;
      /** The path of the backup. */
      readonly backup?: string;
    }
  | {
      readonly status: 'failed';
      readonly code: number;
      readonly stdout: string;
      readonly stderr: string;
      readonly durationMs: number;
      /** For `not-started`, the code is the errno: 2 if the program does not exist, 13 if it may not be executed. */
      readonly reason: 'exit-code' | 'timeout' | 'verify' | 'validate' | 'not-started' | 'no-directory';
    }
  /** The guard did not hold, so nothing was changed. */
  | { readonly status: 'stale'; readonly message: string }
  /** An earlier change failed. */
  | { readonly status: 'skipped' };
