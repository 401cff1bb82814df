import { z } from 'zod';
import type { JsonObject } from '../core/value.ts';
import type { Condition } from './condition.ts';

const text = z.string();
const texts = z.array(text).readonly();
const json: z.ZodType<JsonObject> = z.record(text, z.json());
const bytes: z.ZodType<Uint8Array> = z.instanceof(Uint8Array);
/** Without the explicit type, the published declarations lose the comments of the fields. */
const fields = <Shape extends z.ZodRawShape>(shape: Shape): z.ZodReadonly<z.ZodObject<Shape, z.core.$strict>> =>
  z.strictObject(shape).readonly();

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
const FileFact = z.discriminatedUnion('exists', [
  fields({
    exists: z.literal(false),
    /** True if the parent does not exist or is not a directory. */
    parentMissing: z.boolean(),
    /**
     * The nearest existing directory above the path, from which a new file inherits attributes. Absent if it cannot
     * be determined.
     */
    parent: fields({ mode: z.int(), gid: z.int(), group: text }).exactOptional(),
    /** Set if the path leads through a symlink, which may be dangling. */
    viaLink: z.literal(true).exactOptional(),
  }),
  fields({
    exists: z.literal(true),
    type: z.enum(['file', 'directory', 'link', 'fifo', 'socket', 'block', 'char']),
    /** Permission bits, at most 0o7777. */
    mode: z.int(),
    uid: z.int(),
    gid: z.int(),
    /** The user's name, or the uid as a string if it has no name. */
    owner: text,
    group: text,
    size: z.int(),
    /** Seconds since the epoch. */
    mtime: z.number(),
    atime: z.number(),
    ctime: z.number(),
    inode: z.int(),
    device: z.int(),
    links: z.int(),
    /** The target of a symlink, as stored in the link. */
    target: text.exactOptional(),
    /** The path that a followed symlink resolves to. */
    place: text.exactOptional(),
    /** Set if the path leads through a symlink. */
    viaLink: z.literal(true).exactOptional(),
    hashes: z.partialRecord(z.enum(['md5', 'sha1', 'sha256', 'sha512']), text).readonly(),
    /** Present if the content of a regular file was requested. */
    content: bytes.exactOptional(),
    /** Set if the fact is the prediction of a planned change. Times, inode, device and links are then 0. */
    predicted: z.literal(true).exactOptional(),
  }),
]);
export type FileFact = z.output<typeof FileFact>;

/** Asks for everything below a directory. */
export interface DirectoryQuery {
  readonly kind: 'directory';
  readonly path: string;
  /** 1 lists only the direct children. Default: no limit. */
  readonly depth?: number;
  readonly hashes: readonly HashName[];
}
const DirectoryFact = fields({
  exists: z.boolean(),
  /** Sorted by path, relative to the directory. The directory itself is not included. */
  entries: z.array(fields({ path: text, file: FileFact.options[1] })).readonly(),
});
export type DirectoryFact = z.output<typeof DirectoryFact>;

/** Asks for the paths that match a shell pattern (`creates`, `removes`). */
export interface GlobQuery {
  readonly kind: 'glob';
  readonly pattern: string;
}
const GlobFact = fields({
  matches: texts,
});

export interface UnitQuery {
  readonly kind: 'unit';
  /** Includes the suffix, such as `kubelet.service`. */
  readonly name: string;
  /** The systemd manager to ask. Default: the system's. */
  readonly scope?: 'user' | 'global';
}
const UnitFact = fields({
  loadState: text,
  activeState: text,
  subState: text,
  /**
   * The output of `systemctl is-enabled`: `enabled`, `disabled`, `static`, `masked`, …; empty if the unit does not
   * exist or has no file. For scripts in /etc/init.d: `enabled` or `disabled`.
   * https://www.freedesktop.org/software/systemd/man/latest/systemctl.html#is-enabled%20UNIT%E2%80%A6
   */
  unitFileState: text,
  needDaemonReload: z.boolean(),
  dropInPaths: texts,
  fragmentPath: text,
  mainPid: z.int(),
  /** All properties from `systemctl show`. */
  properties: z.record(text, text).readonly(),
});
export type UnitFact = z.output<typeof UnitFact>;

export interface PackageQuery {
  readonly kind: 'package';
  readonly name: string;
  readonly manager: 'apt' | 'dnf';
  /** Also asks the package index for installed packages (slow). By default only for missing ones. */
  readonly candidate?: true;
}
const PackageFact = fields({
  installed: z.boolean(),
  version: text.exactOptional(),
  /** The version that the package index offers; absent if there is none or the index was not asked. */
  candidate: text.exactOptional(),
  /** If `name` is a virtual package: an installed package that provides it. */
  providedBy: text.exactOptional(),
  held: z.boolean(),
  /** apt installed the package only for others, and removes it when they are gone. */
  automatic: z.literal(true).exactOptional(),
});
export type PackageFact = z.output<typeof PackageFact>;

export interface UserQuery {
  readonly kind: 'user';
  readonly name: string;
}
const UserFact = z.discriminatedUnion('exists', [
  fields({ exists: z.literal(false) }),
  fields({
    exists: z.literal(true),
    uid: z.int(),
    gid: z.int(),
    comment: text,
    home: text,
    shell: text,
    /** The names of all groups, the primary group first. */
    groups: texts,
    /** The hash from the shadow file; absent if the user may not read it. */
    passwordHash: text.exactOptional(),
    /** Days since the epoch; -1 if the account does not expire. */
    expires: z.int().exactOptional(),
    /** Password ages in days from the shadow file; -1 if not set. */
    passwordDays: fields({ min: z.int(), max: z.int(), warn: z.int(), inactive: z.int() }).exactOptional(),
  }),
]);
export type UserFact = z.output<typeof UserFact>;

export interface GroupQuery {
  readonly kind: 'group';
  readonly name: string;
}
const GroupFact = z.discriminatedUnion('exists', [
  fields({ exists: z.literal(false) }),
  fields({ exists: z.literal(true), gid: z.int(), members: texts }),
]);
export type GroupFact = z.output<typeof GroupFact>;

export interface MountsQuery {
  readonly kind: 'mounts';
  /** A mount point to resolve as well, because the kernel lists mount points without symlinks. */
  readonly at?: string;
}
const MountsFact = fields({
  mounts: z.array(fields({ source: text, target: text, type: text, options: text })).readonly(),
  /** The path of `at` with all symlinks resolved. */
  place: text.exactOptional(),
});

/** Asks for the active swap devices in /proc/swaps. */
export interface SwapQuery {
  readonly kind: 'swap';
}
const SwapFact = fields({
  active: z.array(fields({ device: text, type: text, kib: z.int() })).readonly(),
});

export interface SysctlQuery {
  readonly kind: 'sysctl';
  readonly name: string;
}
const SysctlFact = fields({
  /** White space is reduced to single spaces. Absent if the kernel has no such key. */
  value: text.exactOptional(),
});

export interface KernelModuleQuery {
  readonly kind: 'kernel-module';
  readonly name: string;
}
const KernelModuleFact = fields({
  loaded: z.boolean(),
  builtin: z.boolean(),
});

export interface HostnameQuery {
  readonly kind: 'hostname';
}
const HostnameFact = fields({
  current: text,
  /** The content of /etc/hostname; empty if the file does not exist. */
  static: text,
});

/** Asks for the listeners on a TCP port, from /proc/net/tcp and tcp6. */
export interface PortQuery {
  readonly kind: 'port';
  readonly port: number;
}
const PortFact = fields({
  /** The addresses of the listeners; `0.0.0.0` and `::` stand for any address. */
  listeners: texts,
});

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
const HttpFact = fields({
  /** 0 if there was no response. */
  status: z.int(),
  /** The reason phrase of the status line; absent if there is none. */
  phrase: text.exactOptional(),
  headers: z.record(text, text).readonly(),
  body: bytes,
  /** The final URL, if redirects were followed. */
  redirectedTo: text.exactOptional(),
  /** The reason why there was no response. */
  error: text.exactOptional(),
});
export type HttpFact = z.output<typeof HttpFact>;

/** Polls on the host until the condition holds or the time is over, in one round trip. */
export interface WaitQuery {
  readonly kind: 'wait';
  readonly until: Condition;
  readonly timeoutMs: number;
  readonly delayMs: number;
  readonly intervalMs: number;
}
const WaitFact = fields({
  met: z.boolean(),
  elapsedMs: z.number(),
  /** The last observed state, for the message. */
  last: text,
});
export type WaitFact = z.output<typeof WaitFact>;

/** Asks crictl for CRI containers and sandboxes. */
export interface ContainersQuery {
  readonly kind: 'containers';
  /** The pod's name. Default: all pods. */
  readonly pod?: string;
}
const ContainersFact = fields({
  sandboxes: z
    .array(
      fields({
        id: text,
        pod: text,
        namespace: text,
        uid: text,
        ready: z.boolean(),
        /** kubelet's `kubernetes.io/config.hash`. */
        configHash: text.exactOptional(),
      }),
    )
    .readonly(),
  containers: z
    .array(
      fields({
        id: text,
        sandboxId: text,
        name: text,
        pod: text,
        attempt: z.int(),
        state: z.enum(['running', 'exited', 'created', 'unknown']),
        image: text,
        /** The host's process id of the container's first process. Always positive for a running container, otherwise 0. */
        pid: z.int(),
        /** Milliseconds since the epoch. */
        createdAt: z.number(),
      }),
    )
    .readonly(),
});
export type ContainersFact = z.output<typeof ContainersFact>;

/** Sends commands to haproxy's stats socket and returns the answers in order. */
export interface HaproxyQuery {
  readonly kind: 'haproxy';
  readonly socket: string;
  readonly commands: readonly string[];
}
const HaproxyFact = fields({
  /** One answer per command; empty if the socket did not answer. */
  answers: texts,
  error: text.exactOptional(),
});
export type HaproxyFact = z.output<typeof HaproxyFact>;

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
const CommandFact = fields({
  code: z.int(),
  /** Decoded by `textOf`, so that a text that is edited and written back loses no bytes. */
  stdout: text,
  stderr: text,
});
export type CommandFact = z.output<typeof CommandFact>;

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
const IdentityFact = fields({
  uid: z.int(),
  gid: z.int(),
  owner: text,
  group: text,
  /** For example 0o022. */
  umask: z.int(),
});
export type IdentityFact = z.output<typeof IdentityFact>;

/** The fact for each kind of observation. Only cases of modules are parsed, to reject what no host could return. */
export const factSchemas = {
  file: FileFact,
  directory: DirectoryFact,
  glob: GlobFact,
  unit: UnitFact,
  package: PackageFact,
  user: UserFact,
  group: GroupFact,
  mounts: MountsFact,
  swap: SwapFact,
  sysctl: SysctlFact,
  'kernel-module': KernelModuleFact,
  hostname: HostnameFact,
  port: PortFact,
  http: HttpFact,
  wait: WaitFact,
  containers: ContainersFact,
  haproxy: HaproxyFact,
  command: CommandFact,
  system: json,
  identity: IdentityFact,
};
export type FactTable = { readonly [Kind in keyof typeof factSchemas]: z.output<(typeof factSchemas)[Kind]> };
export type PlainFact = FactTable[Question['kind']];
export type AnyFact = PlainFact | AttemptFact<PlainFact>;
export type FactOf<O extends Observation> =
  O extends AttemptQuery<infer Q>
    ? AttemptFact<FactTable[Q['kind']]>
    : O extends Question
      ? FactTable[O['kind']]
      : never;
