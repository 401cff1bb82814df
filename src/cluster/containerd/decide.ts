import { posix } from 'node:path';
import { z } from 'zod';
import { err, ok, type Result } from '../../core/result.ts';
import { socketPath } from '../../host/crictl.ts';
import type { Intrusion } from '../model/machine/intrusion.ts';
import { architectures } from '../model/machine/systems.ts';
import { isOlder } from '../model/versions.ts';
import {
  type Config,
  criNames,
  filesWith,
  formatOf,
  loadConfig,
  newestFormat,
  type ReadFiles,
  valueOf,
  withFormat,
  withKey,
} from './config-files.ts';
import { type Effective, mismatches } from './effective.ts';
import type { ContainerdSettings } from './inputs.ts';
import { type Expected, hostsDirectoryOf, neededKeys } from './needed-keys.ts';
import { credentialsOf, hasHostFiles, hostFiles } from './registries.ts';
import { containerdDownloads, type Release, releaseDirectory, releaseFiles } from './release.ts';
import { textsOf, tomlText, valueAt, withValue } from './toml.ts';
import * as units from './units.ts';
import { jsonOf } from '../../core/json-of.ts';

export const defaultConfigPath = '/etc/containerd/config.toml';
export const stateDirectory = '/var/lib/hlb/containerd';
export const recordPath = `${stateDirectory}/record.json`;
/** Has each file as it was before hlb first changed it, below its own path. */
export const originalsDirectory = `${stateDirectory}/original`;

/** What hlb wrote, and so may change or remove without permission. */
const OwnRecord = z.object({
  files: z.array(z.string()).default([]),
  credentials: z.array(z.string()).default([]),
  /** The versions of the programs in /usr/local/bin. */
  programs: z.record(z.string(), z.string()).default({}),
});
type OwnRecord = z.output<typeof OwnRecord>;

/** What a host has of containerd. */
export interface ContainerdHost {
  readonly joined: boolean;
  /** As `uname -m` prints it. */
  readonly machine: string;
  readonly hasApt: boolean;
  /** The version of the distribution's package, on a host without containerd. Empty if the index does not have it. */
  readonly packageVersion: string;
  readonly hasDocker: boolean;
  readonly hasRunc: boolean;
  readonly unit: {
    readonly state: 'absent' | 'masked' | 'stopped' | 'running';
    /** The words of `ExecStart`. */
    readonly command: readonly string[];
    /** Whether a restart ends the containers. */
    readonly killsContainers: boolean;
    /** Running units that systemd restarts with it. */
    readonly dependents: readonly string[];
  };
  /** The program that the unit starts, or else the first in PATH. Undefined without one. */
  readonly program: { readonly path: string; readonly version: string } | undefined;
  /** Empty if containerd does not answer. */
  readonly runningVersion: string;
  /** Which of `releaseFiles` are in /usr/local/bin. */
  readonly localPrograms: readonly string[];
  readonly images: readonly string[];
  /** Undefined if it was not asked, or has not answered. */
  readonly effective: Effective | undefined;
  readonly servesCri: boolean;
  readonly read: ReadFiles;
}

export interface FileChange {
  readonly path: string;
  /** Undefined for a file that does not exist. */
  readonly before?: string | undefined;
  readonly after: string | undefined;
  readonly secret?: boolean;
  /** Whether hlb keeps a copy of the file as it was. */
  readonly isOperators?: boolean;
}

export interface Decision {
  /** Whether the distribution's package must be installed first. */
  readonly needsPackage: boolean;
  /** The version and the program that run afterwards. The version of a package may be unknown, and is then empty. */
  readonly version: string;
  readonly program: string;
  readonly configPath: string;
  readonly downloads: readonly Release[];
  readonly files: readonly FileChange[];
  /** Why containerd must restart, one sentence each. */
  readonly restarts: readonly string[];
  /** Changes that need no restart, one sentence each. */
  readonly updates: readonly string[];
  /** Whether the pods must leave a running node first. */
  readonly evicts: boolean;
  readonly intrusions: readonly Intrusion[];
  readonly expected: Expected;
}

export interface ContainerdView extends ContainerdSettings {
  readonly host: ContainerdHost;
  /** Returns the text of a CA file of the controller. */
  readonly readAuthority: (path: string) => string;
}

const textOfFile = (host: ContainerdHost, path: string): string | undefined => host.read(path).get(path);

/** Without a record, every file counts as the operator's. */
const recordOf = (host: ContainerdHost): OwnRecord =>
  OwnRecord.safeParse(jsonOf(textOfFile(host, recordPath) ?? '{}')).data ?? OwnRecord.parse({});

function configPathOf(command: readonly string[]): string {
  const words = command.flatMap((word) => (word.startsWith('-') ? word.split('=') : word));
  const at = words.findLastIndex((word) => ['--config', '-config', '-c'].includes(word));
  return (at === -1 ? undefined : words[at + 1]) ?? defaultConfigPath;
}

function downloadsOf({ node, host }: ContainerdView, record: OwnRecord): Result<readonly Release[], string> {
  if (node.containerd_version === '' && host.program !== undefined) return ok([]);
  const architecture = architectures[host.machine];
  const all = containerdDownloads(node, architecture ?? host.machine, !host.hasApt);
  const isInstalled = all.some((one) => one.program === 'containerd' && one.version === host.program?.version);
  const needed = all.filter(({ program, version }) => {
    const own = host.localPrograms.includes(program) ? record.programs[program] : undefined;
    if (program === 'containerd') return !isInstalled;
    // A containerd of the right version that hlb did not install keeps its runc.
    return own !== version && (!isInstalled || record.programs[program] !== undefined);
  });
  if (needed.length === 0 || architecture !== undefined) return ok(needed);
  return err(
    `hlb installs releases of containerd for amd64 and arm64, and the host is ${host.machine}. Install containerd yourself, and leave "containerd_version" empty`,
  );
}

const replacedFile = (name: string, why: string): Intrusion => ({ kind: 'file', name, action: 'replace', why });

function programIntrusions(host: ContainerdHost, downloads: readonly Release[], record: OwnRecord): Intrusion[] {
  const replaced = downloads
    .filter(({ program }) => record.programs[program] === undefined)
    .flatMap((one) => releaseFiles[one.program].map((file) => ({ ...one, file })))
    .filter(({ file }) => host.localPrograms.includes(file));
  const isNetworkPlugin = downloads.length > 0 && host.hasDocker && record.programs['containerd'] === undefined;
  const why = 'Docker runs on this containerd, and "containerd_version" names another one';
  return [
    ...replaced.map(({ program, version, file }) =>
      replacedFile(
        `${releaseDirectory}/${file}`,
        `hlb did not install it, and the inventory asks for ${program} ${version}`,
      ),
    ),
    ...(isNetworkPlugin ? [{ kind: 'unit', name: 'containerd.service', action: 'replace', why } as const] : []),
  ];
}

function unitFiles({ unit }: ContainerdHost, program: string, replaces: boolean): readonly FileChange[] {
  if (unit.state === 'absent') return [{ path: units.unitPath, after: units.unitText(program) }];
  const [started, ...args] = unit.command;
  return !replaces || started === program ? [] : [{ path: units.programDropIn, after: units.programDropInText(args) }];
}

function configProblem({ version, files }: Config): string | undefined {
  const newest = newestFormat(version);
  const tooNew = files.find((file) => formatOf(file) > newest);
  if (tooNew !== undefined)
    return `${tooNew.path} has version ${formatOf(tooNew)}, and containerd ${version} reads at most version ${newest}. Choose a newer "containerd_version", or move the file away`;
  const keys = [
    ['grpc', 'address'],
    ['plugins', 'io.containerd.server.v1.grpc', 'address'],
  ];
  const address = files.flatMap(({ table }) => keys.flatMap((key) => textsOf(valueAt(table, key)))).at(-1);
  if (address === undefined || [socketPath, `/var${socketPath}`].includes(address)) return undefined;
  return `containerd listens on ${address}, and kubelet expects it on ${socketPath}. Remove the address from its configuration`;
}

const needsRunc = (config: Config): boolean =>
  (valueOf(config, ['containerd', 'default_runtime_name']) ?? 'runc') === 'runc' &&
  valueOf(config, ['containerd', 'runtimes', 'runc', 'options', 'BinaryName']) === undefined;

function withCri(config: Config): Config {
  const files = config.files.map((file) => {
    const disabled = textsOf(file.table['disabled_plugins']);
    const others = disabled.filter((name) => !criNames.includes(name));
    if (others.length === disabled.length) return file;
    return { ...file, table: withValue(file.table, ['disabled_plugins'], others) };
  });
  return { ...config, files };
}

const changedFiles = (before: Config, after: Config) => after.files.filter((file) => !before.files.includes(file));

/** Decides about config.toml and its imports. */
function configured(view: ContainerdView, loaded: Config, record: OwnRecord) {
  const { host } = view;
  const enabled = withCri(loaded);
  const config = withFormat(enabled);
  const { edits, expected } = neededKeys({ ...view, ...host, config, ownCredentials: record.credentials });
  const edited = edits.reduce((next, { key, value }) => withKey(next, key, value), config);
  const secret = [...credentialsOf(view.node).keys()].flatMap((one) =>
    filesWith(edited, ['registry', 'configs', one, 'auth']),
  );
  const files = changedFiles(loaded, edited).map((file): FileChange => {
    const before = textOfFile(host, file.path);
    const kept = `# hlb has set the keys that Kubernetes needs, and keeps all others. The file as it was, with its comments:\n# ${originalsDirectory}${file.path}\n`;
    const head = before === undefined ? '# Written by hlb, which keeps the keys that you add.\n' : kept;
    const after = `${head}${tomlText(file.table)}`;
    return { path: file.path, before, after, secret: secret.includes(file), isOperators: before !== undefined };
  });
  const intrusions = edits.flatMap(({ key, replaces }) =>
    replaces === undefined ? [] : filesWith(config, key).map(({ path }) => replacedFile(path, replaces)),
  );
  const reasons = [
    ...changedFiles(loaded, enabled).map(({ path }) => `containerd: ${path} disables the CRI plugin`),
    ...edits.flatMap(({ reason }) => reason ?? []),
  ];
  return { files, intrusions, reasons, expected, hostsDirectory: hostsDirectoryOf(config) };
}

/** Returns the changes of files that belong to hlb as a whole. `found` has the present ones. */
function ownFiles(
  wanted: ReadonlyMap<string, string>,
  found: ReadonlyMap<string, string>,
  record: OwnRecord,
): readonly FileChange[] {
  const paths = [...new Set([...wanted.keys(), ...record.files.filter((path) => found.has(path))])];
  return paths
    .map((path) => ({
      path,
      before: found.get(path),
      after: wanted.get(path),
      secret: path.endsWith('.env'),
      isOperators: found.has(path) && !record.files.includes(path),
    }))
    .filter(({ before, after }) => before !== after);
}

/** A new hosts.toml also makes containerd ignore the certificates that the operator has put beside it. */
function registryIntrusions(files: readonly FileChange[], found: ReadonlyMap<string, string>): readonly Intrusion[] {
  return files.flatMap(({ path, before, isOperators }) => {
    if (posix.basename(path) !== 'hosts.toml') return [];
    const beside = [...found.keys()].filter(
      (one) => posix.dirname(one) === posix.dirname(path) && /\.ce?rt$/.test(one),
    );
    const names = before === undefined ? beside : isOperators ? [path] : [];
    const why = `The inventory has a mirror or a CA for ${posix.basename(posix.dirname(path))}`;
    return names.map((name) => replacedFile(name, why));
  });
}

/** Says how the running containerd differs from its files. */
function staleness(host: ContainerdHost, version: string, expected: Expected): readonly string[] {
  if (host.unit.state !== 'running') return ['containerd does not run'];
  if (!host.servesCri) return ['containerd does not serve the CRI'];
  return [
    ...(host.runningVersion === version ? [] : [`containerd ${version} is installed, and ${host.runningVersion} runs`]),
    ...(host.effective === undefined ? [] : mismatches(host.effective, expected)),
  ];
}

/** The files that the operator has put in place are judged before the package is installed. */
function beforePackage(view: ContainerdView): Result<Decision, string> {
  const { host } = view;
  const main = loadConfig(defaultConfigPath, '2.0.0', host.read);
  // Without an index of packages, the format of those files is the only hint at the version.
  const guessed = main.ok && main.value.files.some((file) => formatOf(file) > 2) ? '2.3.0' : '1.7.0';
  const program = { path: '/usr/bin/containerd', version: host.packageVersion || guessed };
  const decided = decideContainerd({ ...view, host: { ...host, program, hasRunc: true } });
  if (!decided.ok) return decided;
  const restarts = ['containerd is not installed'];
  return ok({ ...decided.value, needsPackage: true, version: host.packageVersion, restarts });
}

/** Compares the containerd of a host with the inventory. The error says why hlb cannot use it, and what to do. */
export function decideContainerd(view: ContainerdView): Result<Decision, string> {
  const { cluster, node, host } = view;
  if (host.unit.state === 'masked')
    return err('containerd.service is masked. To let hlb use it, run "systemctl unmask containerd"');
  if (host.program === undefined && node.containerd_version === '' && host.hasApt) return beforePackage(view);
  const record = recordOf(host);
  const downloads = downloadsOf(view, record);
  if (!downloads.ok) return downloads;
  const release = downloads.value.find(({ program }) => program === 'containerd');
  const version = release?.version ?? host.program?.version ?? '';
  if (isOlder(version, '1.6.0'))
    return err(`containerd is ${version}, and kubelet needs 1.6 or later. Set "containerd_version", or upgrade it`);
  const program = release === undefined ? (host.program?.path ?? '') : units.releaseProgram;
  const configPath = configPathOf(host.unit.command);
  const loaded = loadConfig(configPath, version, host.read);
  if (!loaded.ok) return err(`${loaded.error}. Correct the file, or move it away`);
  const problem = configProblem(loaded.value);
  if (problem !== undefined) return err(problem);
  // A node that has joined runs pods, so its unit finds a runc, perhaps with a PATH of its own.
  if (!host.joined && !host.hasRunc && downloads.value.length === 0 && needsRunc(loaded.value))
    return err('containerd starts pods with runc, and the host has none. Install runc');

  const config = configured(view, loaded.value, record);
  const wantedProxy = units.proxyFiles(cluster.proxy_environment);
  const proxy = ownFiles(wantedProxy, host.read(units.proxyPattern), record);
  const wantedHosts = hostFiles(node, config.hostsDirectory, view.readAuthority);
  const foundHosts =
    hasHostFiles(node) || record.files.length > 0 ? host.read(`${config.hostsDirectory}/*/*`) : new Map();
  const hosts = ownFiles(wantedHosts, foundHosts, record);
  const unit = unitFiles(host, program, release !== undefined);

  const changesProxy = proxy.some(
    ({ before = '', after = '' }) => units.withoutHosts(before) !== units.withoutHosts(after),
  );
  // containerd keeps the settings that it has read, so the loss would show only at its next start.
  const isLost =
    textOfFile(host, recordPath) !== undefined && !textOfFile(host, configPath)?.trim() && config.files.length > 0;
  const inFiles = [
    ...(isLost ? [`containerd: ${configPath} is missing or empty`] : []),
    ...downloads.value.map((one) => {
      const former = one.program === 'containerd' ? host.program?.version : record.programs[one.program];
      return former === undefined ? `${one.program} ${one.version}` : `${one.program} ${former} -> ${one.version}`;
    }),
    ...config.reasons,
    ...(changesProxy ? ['containerd: other settings for the HTTP proxy'] : []),
  ];
  const stale = staleness(host, version, config.expected);
  const unwritten = !host.joined && config.files.length > 0 ? ['containerd lacks keys that Kubernetes needs'] : [];
  const restarts = [inFiles, stale, unwritten].find((reasons) => reasons.length > 0) ?? [];
  const files = [...(restarts.length > 0 ? [...config.files, ...proxy, ...unit] : []), ...hosts];

  const next: OwnRecord = {
    files: [...wantedProxy.keys(), ...wantedHosts.keys()],
    credentials: [...credentialsOf(node).keys()],
    programs: { ...record.programs, ...Object.fromEntries(downloads.value.map((one) => [one.program, one.version])) },
  };
  const [before, after] = [textOfFile(host, recordPath), `${JSON.stringify(next)}\n`];
  const recorded = { path: recordPath, before, after };
  const restarted = restarts.length > 0 ? host.unit.dependents : [];
  return ok({
    needsPackage: false,
    version,
    program,
    configPath,
    downloads: downloads.value,
    files: files.length + downloads.value.length > 0 && before !== after ? [...files, recorded] : files,
    restarts,
    updates: hosts.map(({ path, after: text }) => `containerd: ${text === undefined ? 'removes' : 'writes'} ${path}`),
    // Containers outlive a restart, but keep the shim and the cgroups with which they were started.
    evicts:
      restarts.length > 0 &&
      host.unit.state === 'running' &&
      (downloads.value.length > 0 ||
        host.runningVersion !== version ||
        host.unit.killsContainers ||
        ![undefined, '', cluster.cgroup_driver].includes(host.effective?.cgroup_driver)),
    intrusions: [
      ...programIntrusions(host, downloads.value, record),
      ...config.intrusions,
      ...registryIntrusions(hosts, foundHosts),
      ...restarted.map(
        (name): Intrusion => ({
          kind: 'unit',
          name,
          action: 'stop',
          why: 'containerd must restart, and systemd restarts this unit with it',
        }),
      ),
    ],
    expected: config.expected,
  });
}
