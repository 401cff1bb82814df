import type { JsonObject } from '../core/value.ts';
import type { Condition } from './condition.ts';

/** A question about the state of a host. Each kind has one implementation in POSIX sh and never changes the host. */
export type Observation = Question | AttemptQuery;

export type Question =
  | FileQuery
  | DirectoryQuery
  | GlobQuery
  | UnitQuery
  | PackageQuery
  | UserQuery
  | GroupQuery
  | MountsQuery
  | SwapQuery
  | SysctlQuery
  | KernelModuleQuery
  | HostnameQuery
  | PortQuery
  | HttpQuery
  | WaitQuery
  | ContainersQuery
  | HaproxyQuery
  | CommandQuery
  | SystemQuery
  | IdentityQuery;

/**
 * A question whose missing answer the module handles itself. If a host cannot answer any other question, the task fails
 * before anything is changed.
 */
export interface AttemptQuery<Q extends Question = Question> {
  readonly kind: 'attempt';
  readonly of: Q;
}
export type AttemptFact<F> =
  | { readonly answered: true; readonly fact: F }
  | {
      readonly answered: false;
      /** One sentence: the question and the unexpected answer. */
      readonly reason: string;
    };

export type HashName = 'md5' | 'sha1' | 'sha256' | 'sha512';

/** Asks about one path. Symlinks are not followed unless `follow` is set. */
export interface FileQuery {
  readonly kind: 'file';
  readonly path: string;
  readonly follow: boolean;
  /** The hashes to compute of a regular file. */
  readonly hashes: readonly HashName[];
  /**
   * The maximum size in bytes of a regular file whose content is returned; 0 returns no content. A larger file, or one
   * that the user may not read, leaves the question unanswered.
   */
  readonly contentLimit: number;
  /**
   * Also asks for attributes that cannot be predicted: times, inode, links. After a planned change of the file, the
   * answer is then unknown. Without `exact`, the question is answered with the predicted attributes, hashes and
   * content.
   */
  readonly exact?: true;
}
export type FileFact =
  | {
      readonly exists: false;
      /** True if the parent does not exist or is not a directory. */
      readonly parentMissing: boolean;
      /**
       * The nearest existing directory above the path, from which a new file inherits attributes. Absent if it cannot
       * be determined.
       */
      readonly parent?: { readonly mode: number; readonly gid: number; readonly group: string };
    }
  | {
      readonly exists: true;
      readonly type: 'file' | 'directory' | 'link' | 'fifo' | 'socket' | 'block' | 'char';
      /** Permission bits, at most 0o7777. */
      readonly mode: number;
      readonly uid: number;
      readonly gid: number;
      /** The user's name, or the uid as a string if it has no name. */
      readonly owner: string;
      readonly group: string;
      readonly size: number;
      /** Seconds since the epoch. */
      readonly mtime: number;
      readonly atime: number;
      readonly ctime: number;
      readonly inode: number;
      readonly device: number;
      readonly links: number;
      /** The target of a symlink, as stored in the link. */
      readonly target?: string;
      /** The path that a followed symlink resolves to. */
      readonly place?: string;
      readonly hashes: Readonly<Partial<Record<HashName, string>>>;
      /** Present if the content of a regular file was requested. */
      readonly content?: Uint8Array;
      /** Set if the fact is the prediction of a planned change. Times, inode, device and links are then 0. */
      readonly predicted?: true;
    };

/** Asks for everything below a directory. */
export interface DirectoryQuery {
  readonly kind: 'directory';
  readonly path: string;
  /** 1 lists only the direct children. Default: no limit. */
  readonly depth?: number;
  readonly hashes: readonly HashName[];
}
export interface DirectoryFact {
  readonly exists: boolean;
  /** Sorted by path, relative to the directory. The directory itself is not included. */
  readonly entries: readonly { readonly path: string; readonly file: Extract<FileFact, { exists: true }> }[];
}

/** Asks for the paths that match a shell pattern (`creates`, `removes`). */
export interface GlobQuery {
  readonly kind: 'glob';
  readonly pattern: string;
}
export interface GlobFact {
  readonly matches: readonly string[];
}

export interface UnitQuery {
  readonly kind: 'unit';
  /** Includes the suffix, such as `kubelet.service`. */
  readonly name: string;
  /** The systemd manager to ask. Default: the system's. */
  readonly scope?: 'user' | 'global';
}
export interface UnitFact {
  readonly loadState: string;
  readonly activeState: string;
  readonly subState: string;
  /**
   * The output of `systemctl is-enabled`: `enabled`, `disabled`, `static`, `masked`, …; empty if the unit does not
   * exist or has no file. For scripts in /etc/init.d: `enabled` or `disabled`.
   * https://www.freedesktop.org/software/systemd/man/latest/systemctl.html#is-enabled%20UNIT%E2%80%A6
   */
  readonly unitFileState: string;
  readonly needDaemonReload: boolean;
  readonly dropInPaths: readonly string[];
  readonly fragmentPath: string;
  readonly mainPid: number;
  /** All properties from `systemctl show`. */
  readonly properties: Readonly<Record<string, string>>;
}

export interface PackageQuery {
  readonly kind: 'package';
  readonly name: string;
  readonly manager: 'apt' | 'dnf';
  /** Also asks the package index for installed packages (slow). By default only for missing ones. */
  readonly candidate?: true;
}
export interface PackageFact {
  readonly installed: boolean;
  readonly version?: string;
  /** The version that the package index offers; absent if there is none or the index was not asked. */
  readonly candidate?: string;
  /** If `name` is a virtual package: an installed package that provides it. */
  readonly providedBy?: string;
  readonly held: boolean;
  /** apt installed the package only for others, and removes it when they are gone. */
  readonly automatic?: true;
}

export interface UserQuery {
  readonly kind: 'user';
  readonly name: string;
}
export type UserFact =
  | { readonly exists: false }
  | {
      readonly exists: true;
      readonly uid: number;
      readonly gid: number;
      readonly comment: string;
      readonly home: string;
      readonly shell: string;
      /** The names of all groups, the primary group first. */
      readonly groups: readonly string[];
      /** The hash from the shadow file; absent if the user may not read it. */
      readonly passwordHash?: string;
      /** Days since the epoch; -1 if the account does not expire. */
      readonly expires?: number;
      /** Password ages in days from the shadow file; -1 if not set. */
      readonly passwordDays?: {
        readonly min: number;
        readonly max: number;
        readonly warn: number;
        readonly inactive: number;
      };
    };

export interface GroupQuery {
  readonly kind: 'group';
  readonly name: string;
}
export type GroupFact =
  | { readonly exists: false }
  | { readonly exists: true; readonly gid: number; readonly members: readonly string[] };

export interface MountsQuery {
  readonly kind: 'mounts';
  /** A mount point to resolve as well, because the kernel lists mount points without symlinks. */
  readonly at?: string;
}
export interface MountsFact {
  readonly mounts: readonly {
    readonly source: string;
    readonly target: string;
    readonly type: string;
    readonly options: string;
  }[];
  /** The path of `at` with all symlinks resolved. */
  readonly place?: string;
}

/** Asks for the active swap devices in /proc/swaps. */
export interface SwapQuery {
  readonly kind: 'swap';
}
export interface SwapFact {
  readonly active: readonly { readonly device: string; readonly type: string; readonly kib: number }[];
}

export interface SysctlQuery {
  readonly kind: 'sysctl';
  readonly name: string;
}
export interface SysctlFact {
  /** White space is reduced to single spaces. Absent if the kernel has no such key. */
  readonly value?: string;
}

export interface KernelModuleQuery {
  readonly kind: 'kernel-module';
  readonly name: string;
}
export interface KernelModuleFact {
  readonly loaded: boolean;
  readonly builtin: boolean;
}

export interface HostnameQuery {
  readonly kind: 'hostname';
}
export interface HostnameFact {
  readonly current: string;
  /** The content of /etc/hostname; empty if the file does not exist. */
  readonly static: string;
}

/** Asks for the listeners on a TCP port, from /proc/net/tcp and tcp6. */
export interface PortQuery {
  readonly kind: 'port';
  readonly port: number;
}
export interface PortFact {
  /** The addresses of the listeners; `0.0.0.0` and `::` stand for any address. */
  readonly listeners: readonly string[];
}

/** Sends one HTTP request from the host. */
export interface HttpQuery {
  readonly kind: 'http';
  readonly url: string;
  readonly method: 'GET' | 'HEAD';
  readonly headers: Readonly<Record<string, string>>;
  readonly timeoutMs: number;
  readonly verifyTls: boolean;
  readonly caFile?: string;
  readonly clientCertFile?: string;
  readonly clientKeyFile?: string;
  readonly followRedirects: boolean;
  /** Set if the request must not go through the proxy of the host or of the task. */
  readonly direct?: true;
  /** Leaves out the middle of a longer answer. */
  readonly mostBytes?: number;
}
export interface HttpFact {
  /** 0 if there was no response. */
  readonly status: number;
  /** The reason phrase of the status line; absent if there is none. */
  readonly phrase?: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Uint8Array;
  /** The final URL, if redirects were followed. */
  readonly redirectedTo?: string;
  /** The reason why there was no response. */
  readonly error?: string;
}

/** Polls on the host until the condition holds or the time is over, in one round trip. */
export interface WaitQuery {
  readonly kind: 'wait';
  readonly until: Condition;
  readonly timeoutMs: number;
  readonly delayMs: number;
  readonly intervalMs: number;
}
export interface WaitFact {
  readonly met: boolean;
  readonly elapsedMs: number;
  /** The last observed state, for the message. */
  readonly last: string;
}

/** Asks crictl for CRI containers and sandboxes. */
export interface ContainersQuery {
  readonly kind: 'containers';
  /** The pod's name. Default: all pods. */
  readonly pod?: string;
}
export interface ContainersFact {
  readonly sandboxes: readonly {
    readonly id: string;
    readonly pod: string;
    readonly namespace: string;
    readonly uid: string;
    readonly ready: boolean;
    /** kubelet's `kubernetes.io/config.hash`. */
    readonly configHash?: string;
  }[];
  readonly containers: readonly {
    readonly id: string;
    readonly sandboxId: string;
    readonly name: string;
    readonly pod: string;
    readonly attempt: number;
    readonly state: 'running' | 'exited' | 'created' | 'unknown';
    readonly image: string;
    /** The host's process id of the container's first process. Always positive for a running container, otherwise 0. */
    readonly pid: number;
    /** Milliseconds since the epoch. */
    readonly createdAt: number;
  }[];
}

/** Sends commands to haproxy's stats socket and returns the answers in order. */
export interface HaproxyQuery {
  readonly kind: 'haproxy';
  readonly socket: string;
  readonly commands: readonly string[];
}
export interface HaproxyFact {
  /** One answer per command; empty if the socket did not answer. */
  readonly answers: readonly string[];
  readonly error?: string;
}

/** Runs a command. The module guarantees that it only reads. */
export interface CommandQuery {
  readonly kind: 'command';
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly timeoutMs: number;
  /** Unlike an argument, it may be long, and other users of the host cannot read it. */
  readonly stdin?: string;
  /**
   * The documented ways in which the program answers. Any other result leaves the question unanswered. Default: exit
   * code 0 with any output. `any` accepts every result.
   */
  readonly answers?: readonly CommandAnswer[] | 'any';
  /** The only resource that the answer depends on, as changes name it in `touches`. Default: anything. */
  readonly about?: string;
  /** Words that begin with `~` are paths, in which the host replaces the home directory. */
  readonly expandsHome?: true;
}
/** One documented result of a program. Patterns are JavaScript regular expressions. */
export interface CommandAnswer {
  readonly code: number;
  /** Every non-empty line of stdout must match. */
  readonly lines?: string;
  /** The minimum number of non-empty lines. */
  readonly least?: number;
  /** Some line of stdout or stderr must contain a match. */
  readonly says?: string;
}
export interface CommandFact {
  readonly code: number;
  /** Decoded by `textOf`, so that a text that is edited and written back loses no bytes. */
  readonly stdout: string;
  readonly stderr: string;
}

/** Asks for the facts of `gather_facts`, named as in `ansible_facts` without the prefix `ansible_`. */
export interface SystemQuery {
  readonly kind: 'system';
  /** The parts that cost the host processes of their own, of those that are wanted. */
  readonly parts: readonly SystemPart[];
}
export type SystemPart = 'hardware' | 'network';
export type SystemFact = JsonObject;

/**
 * Asks for the identity of the session's shell, which new files inherit. Every batch with a file question also returns
 * it, at no extra cost.
 */
export interface IdentityQuery {
  readonly kind: 'identity';
}
export interface IdentityFact {
  readonly uid: number;
  readonly gid: number;
  readonly owner: string;
  readonly group: string;
  /** For example 0o022. */
  readonly umask: number;
}

/** The type of the fact for each kind of observation. */
export interface FactTable {
  readonly file: FileFact;
  readonly directory: DirectoryFact;
  readonly glob: GlobFact;
  readonly unit: UnitFact;
  readonly package: PackageFact;
  readonly user: UserFact;
  readonly group: GroupFact;
  readonly mounts: MountsFact;
  readonly swap: SwapFact;
  readonly sysctl: SysctlFact;
  readonly 'kernel-module': KernelModuleFact;
  readonly hostname: HostnameFact;
  readonly port: PortFact;
  readonly http: HttpFact;
  readonly wait: WaitFact;
  readonly containers: ContainersFact;
  readonly haproxy: HaproxyFact;
  readonly command: CommandFact;
  readonly system: SystemFact;
  readonly identity: IdentityFact;
}
export type PlainFact = FactTable[Question['kind']];
export type AnyFact = PlainFact | AttemptFact<PlainFact>;
export type FactOf<O extends Observation> =
  O extends AttemptQuery<infer Q>
    ? AttemptFact<FactTable[Q['kind']]>
    : O extends Question
      ? FactTable[O['kind']]
      : never;
