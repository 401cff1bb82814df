import { posix } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { textOf } from '../../core/bytes.ts';
import { encryptionFlag, isEncryptionConfiguration, mountsIn, pathOnHost } from '../kubeadm-config/keys-path.ts';
import { documentIn, flagEntries, flagsOfPod, Mapping, podEntries } from '../kubeadm-config/fields.ts';
import { components } from '../model/components.ts';
import { sectionOf } from '../kubeadm-config/files.ts';
import { fileProblems } from '../rules/settings/files.ts';
import { type Draft, modelsOf, type ProjectFile } from './draft.ts';
import { type FoundCluster, podsOn } from './found.ts';
import { withUsable } from './import-steps.ts';

// The files that flags of the control plane name, such as an audit policy, and those that these files name in turn.

/** The contents of regular files by their path, for each control plane. */
export type ReadFiles = ReadonlyMap<string, ReadonlyMap<string, Uint8Array>>;

/** Returns the paths on the host of the files that are named so far. Ask again until it names no more. */
export function namedPaths(found: FoundCluster, draft: Draft, read: ReadFiles): readonly string[] {
  const { cluster } = modelsOf(draft);
  const [first] = found.nodes;
  const paths = components.flatMap((component) => {
    const pod = first?.host && podsOn(first.host).get(`${component}.yaml`);
    if (pod === undefined) return [];
    const volumes = mountsIn(podEntries(pod).map(([, value]) => value));
    const onHost = (path: string): readonly string[] =>
      volumes.some(({ mountPath }) => !posix.relative(mountPath, path).startsWith('..'))
        ? [pathOnHost(path, volumes)]
        : [];
    const imported = [encryptionFlag, ...(sectionOf(cluster, component).extraArgs ?? []).map(({ name }) => name)];
    const named = new Set(
      flagsOfPod(pod)
        .filter(({ name }) => imported.includes(name) && !/log-(path|file|outputs)$/.test(name))
        // --tls-sni-cert-key has "CERT,KEY:NAMES".
        .flatMap(({ value }) => value.split(/[,:](?!\/\/)/).filter((one) => one.startsWith('/'))),
    );
    // A set visits the members that are added while it is iterated.
    for (const path of named) {
      const text = textOf(read.get(first?.name ?? '')?.get(onHost(path)[0] ?? '') ?? new Uint8Array());
      const keys = /(?:path|file|certificate-authority|client-certificate|client-key)"?: *["']?([\w./-]+)/gi;
      for (const [, other = ''] of text.matchAll(keys)) named.add(posix.resolve(posix.dirname(path), other));
    }
    return [...named].flatMap(onHost);
  });
  return [...new Set(paths)];
}

const Harmless = z.object({
  kind: z
    .string()
    .regex(
      /^(Policy|(Admission|Authentication|Authorization|EgressSelector|KubeScheduler|PodSecurity|Tracing)?Configuration)$/,
    ),
});

/** Every file counts as a secret unless it is known to be none. */
function isSecret(text: string): boolean {
  if (/PRIVATE KEY|:\/\/\S*[@?]|\b(password|token|secret|[kK]ey-?[dD]ata)"?:/.test(text)) return true;
  return !/^\s*-----BEGIN (CERTIFICATE|PUBLIC KEY)-----/.test(text) && documentIn(text, Harmless) === undefined;
}

/** hlb or git would load such a file of the project as variables, code, a patch or a playbook. */
const isLoaded = (name: string, text: string): boolean =>
  /(^|\/)\.|^(group_vars|host_vars|patches|roles|collections|modules|library|playbooks|kube-vip)\/|^ansible\.cfg$/.test(
    name,
  ) ||
  (/^[^/]+\.yml$/.test(name) &&
    (['hlb.yml', 'inventory.yml'].includes(name) || documentIn(text, Mapping) === undefined));

const root = '/etc/kubernetes/';

/** Adds the files to the draft. `left` says which ones stay only on the hosts, and why. */
export function withFiles(
  draft: Draft,
  paths: readonly string[],
  read: ReadFiles,
): { readonly draft: Draft; readonly left: readonly string[] } {
  const { cluster } = modelsOf(draft);
  const left: string[] = [];
  const files: ProjectFile[] = [];
  for (const path of paths) {
    const [bytes, ...others] = [...read.values()].map((one) => one.get(path));
    if (bytes === undefined) continue;
    const [name, text] = [path.slice(root.length), textOf(bytes)];
    if (isEncryptionConfiguration(text)) {
      left.push(
        `The encryption keys in ${path} stay out of the project. A new control plane gets them from a running one`,
      );
      continue;
    }
    const [problem] = fileProblems(
      { ...cluster, control_plane_files: [name], kubeadm_patches: '' },
      { readFile: () => text, exists: () => true, list: () => [] },
    );
    const copy = 'Copy it to a new control plane yourself';
    if (!path.startsWith(root)) left.push(`${path} is outside ${root}, to which hlb ships files. ${copy}`);
    else if (problem?.code === 'cluster/blind-health-checks') left.push(`${problem.message}. ${problem.help}`);
    // kubeadm brings its own certificates to new control planes.
    else if (problem !== undefined) continue;
    else if (isLoaded(name, text)) left.push(`${path} would have another meaning in a project. ${copy}`);
    else if (others.some((one) => !isDeepStrictEqual(one, bytes)))
      left.push(`${path} is not the same on all control planes. Choose one, and list it in "control_plane_files"`);
    else files.push({ path: name, bytes, isSecret: isSecret(text) });
  }
  if (files.length === 0) return { draft, left };
  const names = files.map(({ path }) => path);
  const next = withUsable(draft, [[['control_plane_files'], names]]);
  return { draft: { ...next, files: [...next.files, ...files] }, left };
}

/** Says whose keys are in `encryption_file`. Without the flag in the inventory, hlb takes that file for its own. */
export function withKeys({ nodes: [first] }: FoundCluster, draft: Draft, read: ReadFiles): Draft {
  const bytes = read.get(first?.name ?? '')?.get(modelsOf(draft).cluster.encryption_file);
  const pod = first?.host && podsOn(first.host).get('kube-apiserver.yaml');
  if (bytes === undefined || pod === undefined) return draft;
  if (/name"?: "?hlb-\d/.test(textOf(bytes))) return withUsable(draft, [[['encrypt_secrets'], true]]);
  const flags = flagsOfPod(pod).filter(({ name }) => name.startsWith(encryptionFlag));
  return withUsable(draft, flagEntries(flags, ['kubeadm_config', 'apiServer', 'extraArgs']));
}
