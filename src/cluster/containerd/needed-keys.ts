import type { TomlValue } from 'smol-toml';
import { isOlder, releaseOf } from '../model/versions.ts';
import { type Config, filesWith, type Key, keysOf, valueOf } from './config-files.ts';
import type { ContainerdSettings } from './inputs.ts';
import { credentialsOf, defaultHostsDirectory, hasHostFiles } from './registries.ts';
import { textsOf } from './toml.ts';

/** A key whose value has to change. */
export interface Edit {
  readonly key: Key;
  /** Undefined removes the key. */
  readonly value: TomlValue | undefined;
  /** For `hlb plan`. Without one, the edit only writes down a default, and is no reason to restart a running node. */
  readonly reason?: string;
  /** Set if the edit replaces a choice of the operator: why it must. */
  readonly replaces?: string;
}

/** What the running containerd must report. A value that is undefined is left to the operator. */
export interface Expected {
  readonly cgroupDriver?: string;
  readonly binDirectory?: string;
  readonly confDirectory?: string;
  readonly pause?: string;
  readonly hostsDirectory?: string;
}

export interface KeysView extends ContainerdSettings {
  readonly config: Config;
  readonly joined: boolean;
  /** The images that the node has. */
  readonly images: readonly string[];
  /** The registries whose credentials hlb wrote. */
  readonly ownCredentials: readonly string[];
}

interface Need {
  readonly edits: readonly Edit[];
  readonly expected?: Expected;
}

const textAt = (config: Config, key: Key): string | undefined => textsOf(valueOf(config, key))[0];

/** Sets a value that is no secret. */
function set(config: Config, key: Key, value: string | boolean): readonly Edit[] {
  const found = valueOf(config, key);
  if (found === value) return [];
  if (typeof found !== 'string' && typeof found !== 'boolean') return [{ key, value }];
  return [{ key, value, reason: `containerd ${key.slice(-3).join('.')}: ${found} -> ${value}` }];
}

const runcType = 'io.containerd.runc.v2';

/** Other runtimes keep their options, and those of another type, such as gVisor, have no such option. */
function cgroupDriver({ cluster, config }: KeysView): Need {
  const systemd = cluster.cgroup_driver === 'systemd';
  const legacy = ['containerd', 'default_runtime'];
  const name = textAt(config, ['containerd', 'default_runtime_name']) ?? 'runc';
  const named = [name, ...keysOf(config, ['containerd', 'runtimes']).filter((one) => one === 'runc' && one !== name)];
  const runtimes = [
    ...(textAt(config, [...legacy, 'runtime_type']) === undefined ? [] : [legacy]),
    ...named.map((one) => ['containerd', 'runtimes', one]),
  ].filter((key) => (textAt(config, [...key, 'runtime_type']) ?? runcType).startsWith('io.containerd.runc.'));
  const edits = runtimes.flatMap((key) => [
    // In 1.x, the table of a runtime replaces its defaults.
    ...(textAt(config, [...key, 'runtime_type']) === undefined ? set(config, [...key, 'runtime_type'], runcType) : []),
    ...set(config, [...key, 'options', 'SystemdCgroup'], systemd),
  ]);
  // This older key is often set by mistake, and then the CRI plugin of 1.x does not start.
  const mistaken = valueOf(config, ['systemd_cgroup']) === true ? set(config, ['systemd_cgroup'], false) : [];
  return { edits: [...edits, ...mistaken], expected: { cgroupDriver: cluster.cgroup_driver } };
}

const binDirectory = '/opt/cni/bin';
const confDirectory = '/etc/cni/net.d';
/** The default of Debian's package. Network plugins do not install their programs there. */
const debianBinDirectory = '/usr/lib/cni';

function programsOfPlugins({ cluster, config, joined }: KeysView): Need {
  const one = ['cni', 'bin_dir'];
  const several = ['cni', 'bin_dirs'];
  const takesSeveral = !isOlder(config.version, '2.1.0');
  const listed = takesSeveral ? textsOf(valueOf(config, several)) : [];
  const found = listed.length > 0 ? listed : textsOf(valueOf(config, one));
  const isChosen = found.some((directory) => directory !== debianBinDirectory);
  const expected = { binDirectory };
  if (found.some((directory) => directory.replace(/\/$/, '') === binDirectory)) return { edits: [], expected };
  // The operator's own plugin may have been installed where containerd looks.
  if (cluster.network_plugin === 'none' && (joined || isChosen)) return { edits: [] };
  if (takesSeveral) {
    const value = [binDirectory, ...found];
    const reason = found.length === 0 ? {} : { reason: `containerd cni.bin_dirs: adds ${binDirectory}` };
    const former = filesWith(config, one).length === 0 ? [] : [{ key: one, value: undefined }];
    // Debian's file keeps its key, with which an older containerd can read it too.
    if (isChosen || listed.length > 0 || found.length === 0)
      return { edits: [...former, { key: several, value, ...reason }], expected };
  }
  const replaces = `Its cni.bin_dir is ${found.join()}, and the network plugin installs its programs into ${binDirectory}`;
  return { edits: set(config, one, binDirectory).map((edit) => (isChosen ? { ...edit, replaces } : edit)), expected };
}

function configurationOfPlugins({ cluster, config }: KeysView): Need {
  const key = ['cni', 'conf_dir'];
  const found = textAt(config, key)?.replace(/\/$/, '') ?? confDirectory;
  if (found === confDirectory) return { edits: [], expected: { confDirectory } };
  if (cluster.network_plugin === 'none') return { edits: [] };
  const replaces = `Its cni.conf_dir is ${found}, and the network plugin writes its configuration into ${confDirectory}`;
  return { edits: set(config, key, confDirectory).map((edit) => ({ ...edit, replaces })), expected: { confDirectory } };
}

/**
 * Sets the pause image of kubeadm. One from a registry of the operator stays, and so does one that the node has already:
 * an upgrade of Kubernetes is no reason to restart containerd.
 */
function pauseImage({ cluster, config, images, joined }: KeysView): Need {
  const key = ['sandbox_image'];
  const repository = cluster.kubeadm_config.imageRepository ?? 'registry.k8s.io';
  const wanted = `${repository}/pause:${releaseOf(cluster.kubernetes_version).pause}`;
  const found = textAt(config, key);
  if (found === undefined) return { edits: set(config, key, wanted), expected: joined ? {} : { pause: wanted } };
  const isUsual = [repository, 'registry.k8s.io', 'k8s.gcr.io'].some((one) => found.startsWith(`${one}/pause:`));
  const pause = isUsual && !joined && !images.includes(found) ? wanted : found;
  return { edits: set(config, key, pause), expected: { pause } };
}

/** Returns the directory in which containerd looks for the hosts.toml of registries. */
export function hostsDirectoryOf(config: Config): string {
  const listed = textAt(config, ['registry', 'config_path'])?.split(':') ?? [];
  return listed[0]?.replace(/\/$/, '') ?? defaultHostsDirectory;
}

/** containerd rejects the older keys for mirrors and CAs beside `config_path`: https://github.com/containerd/containerd/issues/11041 */
function registryHosts({ node, config }: KeysView): Need {
  if (!hasHostFiles(node)) return { edits: [] };
  const key = ['registry', 'config_path'];
  const hostsDirectory = hostsDirectoryOf(config);
  const mirrored = keysOf(config, ['registry', 'mirrors']);
  const withTls = keysOf(config, ['registry', 'configs']).filter(
    (host) => valueOf(config, ['registry', 'configs', host, 'tls']) !== undefined,
  );
  const removed = (old: Key, names: readonly string[], setting: string): Edit => ({
    key: old,
    value: undefined,
    reason: `containerd ${old.join('.')}: removed`,
    replaces: `It has ${old.join('.')}, which containerd rejects beside the mirrors and CAs of the inventory. Move ${names.join(', ')} to "${setting}" first`,
  });
  const reason = `containerd registry.config_path: unset -> ${hostsDirectory}`;
  return {
    edits: [
      ...(mirrored.length === 0 ? [] : [removed(['registry', 'mirrors'], mirrored, 'registry_mirrors')]),
      ...withTls.map((host) => removed(['registry', 'configs', host, 'tls'], [host], 'registries')),
      ...(textAt(config, key) === undefined ? [{ key, value: hostsDirectory, reason }] : []),
    ],
    expected: { hostsDirectory },
  };
}

/** Unlike a header in hosts.toml, these keys also work with registries that hand out tokens, and for the pause image. */
function credentials({ node, config, ownCredentials }: KeysView): Need {
  const wanted = credentialsOf(node);
  const keyOf = (host: string): Key => ['registry', 'configs', host, 'auth'];
  const changed = [...wanted].filter(([host, given]) =>
    Object.entries(given).some(([name, value]) => valueOf(config, [...keyOf(host), name]) !== value),
  );
  const gone = ownCredentials.filter((host) => !wanted.has(host) && valueOf(config, keyOf(host)) !== undefined);
  return {
    edits: [
      ...changed.map(([host, value]) => ({
        key: keyOf(host),
        value,
        reason: `containerd: new credentials for ${host}`,
      })),
      ...gone.map((host) => ({ key: keyOf(host), value: undefined, reason: `containerd: no credentials for ${host}` })),
    ],
  };
}

/** Returns the keys that Kubernetes and the inventory need. All other keys are the operator's. */
export function neededKeys(view: KeysView): Required<Need> {
  const needs = [cgroupDriver, programsOfPlugins, configurationOfPlugins, pauseImage, registryHosts, credentials].map(
    (need) => need(view),
  );
  return {
    edits: needs.flatMap(({ edits }) => edits),
    expected: needs.reduce<Expected>((all, { expected }) => ({ ...all, ...expected }), {}),
  };
}
