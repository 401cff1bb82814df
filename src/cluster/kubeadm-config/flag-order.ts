import type { Flag } from '../model/settings/types.ts';

/** Returns the flags that are repeated with values in an order that sorting would change. */
function unsortedFlags(flags: readonly Flag[]): readonly Flag[] {
  return flags.filter(({ name }) => {
    const values = flags.filter((one) => one.name === name).map(({ value }) => value);
    return values.toSorted().some((value, at) => value !== values[at]);
  });
}

export const unsortedWords = (flags: readonly Flag[]): readonly string[] =>
  unsortedFlags(flags).map(({ name, value }) => `--${name}=${value}`);

/**
 * Returns the patches that give repeated flags the operator's order, by the suffix of their file. Before v1.36, kubeadm
 * sorts such flags by value, although the order matters: the first `service-account-issuer` signs the tokens.
 *
 * The place of a flag in the command depends on kubeadm's defaults. So one patch deletes the flags by value, and the next
 * appends them: https://github.com/kubernetes/community/blob/master/contributors/devel/sig-api-machinery/strategic-merge-patch.md
 */
export function flagOrderPatches(container: string, flags: readonly Flag[]): readonly (readonly [string, object])[] {
  const words = unsortedWords(flags);
  if (words.length === 0) return [];
  return [
    [
      'order1+strategic.json',
      { spec: { containers: [{ name: container, '$deleteFromPrimitiveList/command': words }] } },
    ],
    ['order2+json.json', words.map((value) => ({ op: 'add', path: '/spec/containers/0/command/-', value }))],
  ];
}

/** No patch reaches the flags that kubeadm writes for a new kubelet. Returns why they would lose their order, if they would. */
export function kubeletOrderProblem(flags: readonly Flag[]): string | undefined {
  const [first] = unsortedFlags(flags);
  if (first === undefined) return undefined;
  return `Expected one value for "${first.name}" in kubelet_flags, found a list that kubeadm would sort when the node joins. Write the values as one string, separated by commas`;
}
