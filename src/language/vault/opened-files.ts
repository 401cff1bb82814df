import { bytesOf } from '../../core/bytes.ts';
import type { Redactor } from '../../core/redact.ts';
import { decodeText, readingText } from '../../core/text-file.ts';
import type { Files } from '../../core/project-files.ts';
import { type Decrypt, isVaultText } from '../vars/vault.ts';
import type { YamlNode } from '../yaml/node.ts';
import { parseYaml } from '../yaml/parse.ts';

/** Wraps file access so that encrypted files are decrypted. `readFile` registers the strings in them as secrets. */
export function openedFiles(files: Files, decrypt: Decrypt | undefined, redactor: Redactor): Files {
  const read = (path: string, onOpened?: (text: string) => void): string | undefined => {
    const text = files.readFile(path);
    if (text === undefined || decrypt === undefined || !isVaultText(text)) return text;
    const opened = decrypt(text, { source: { path, text }, start: 0, end: 0 });
    if (!opened.ok) return text;
    const plain = decodeText(path, bytesOf(opened.value), 'vault');
    onOpened?.(plain);
    return plain;
  };
  return {
    ...files,
    readUnshown: (path) => {
      const text = readingText(() => read(path));
      return text.ok ? text.value : '';
    },
    readFile: (path) =>
      read(path, (text) => {
        const { root } = parseYaml({ path, text });
        for (const secret of textsIn(root, isPodPatch(root) ? 'name' : undefined)) redactor.register(secret);
      }),
  };
}

/** The names in a patch of kubeadm, such as "kube-apiserver", only say where its values belong. */
const isPodPatch = (root: YamlNode | undefined): boolean =>
  root?.kind === 'mapping' && root.entries.every(({ key, value }) => key.text === 'spec' && value.kind === 'mapping');

function textsIn(node: YamlNode | undefined, exceptKey: string | undefined): readonly string[] {
  if (node === undefined) return [];
  if (node.kind === 'scalar') return typeof node.value === 'string' ? [node.value] : [];
  const inner =
    node.kind === 'sequence'
      ? node.items
      : node.entries.flatMap(({ key, value }) => (key.text === exceptKey ? [] : value));
  return inner.flatMap((one) => textsIn(one, exceptKey));
}
