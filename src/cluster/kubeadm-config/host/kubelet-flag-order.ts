import type { Run } from '../../../host/change.ts';
import { quote, quoteAll } from '../../../host/quote.ts';
import { runShell } from '../../../modules/contract/change.ts';
import { kubeletFlagsFile } from '../../../modules/contract/kubernetes.ts';
import type { Flag } from '../../model/settings/types.ts';
import { unsortedWords } from '../flag-order.ts';

/**
 * Returns the changes that give kubelet's repeated flags the order that they had `before`. `kubeadm upgrade` sorts their file
 * whenever it removes a flag from it. Only kubeadm knows which, so the old file cannot be put back.
 */
export function kubeletOrderRestored(before: readonly Flag[], path = kubeletFlagsFile): readonly Run[] {
  const words = unsortedWords(before);
  if (words.length === 0) return [];
  const script = String.raw`file=${quote(path)} wanted=$(printf '%s\n' ${quoteAll(words)})
flags() { sed -n 's/^KUBELET_KUBEADM_ARGS="\(.*\)"$/\1/p' "$file" | tr ' ' '\n' | grep -xF "$@" -e "$wanted"; }
[ "$(flags -c)" = ${words.length} ] && [ "$(flags)" != "$wanted" ] || exit 0
cp -p -- "$file" "$file.hlb-new" &&
printf 'KUBELET_KUBEADM_ARGS="%s"\n' "$({ flags -v; printf '%s\n' "$wanted"; } | paste -sd ' ' -)" >"$file.hlb-new" &&
mv -f -- "$file.hlb-new" "$file"`;
  return [runShell(script, { summary: "restore the order of kubelet's repeated flags" })];
}
