import { authorityFiles, type BackupCluster, backupFormat, backupPaths } from '../contents.ts';
import type { Component } from '../../model/components.ts';
import { restoreMarkFile } from '../restore.ts';
import { RestoreMark } from '../../model/snapshot.ts';
import { file } from '../../../host/ask.ts';
import { parseGoJson } from '../../../host/go-json.ts';
import { quote, quoteAll } from '../../../host/quote.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { flagIn, manifestQueryOf, manifestText, stoppedQueryOf } from '../../control-plane/host/control-plane.ts';
import { dataInPod, dataOnHost, keysOnHost, needsChecksum } from '../../etcd/host/etcd-files.ts';
import { fileText } from '../../../host/content.ts';

export const layoutQueries = (['etcd', 'kube-apiserver'] as const).flatMap((one) => [
  manifestQueryOf(one),
  stoppedQueryOf(one),
]);

/** Returns the data directory of etcd and the file with the encryption keys; undefined if a manifest is damaged. */
export function layoutOf(seen: Seen) {
  const [data, keys] = [dataOnHost(seen), keysOnHost(seen)];
  if (data === undefined || keys === undefined) return undefined;
  const keysInPod = flagIn(manifestText('kube-apiserver', seen) ?? '', 'encryption-provider-config') ?? '';
  return { data: { inPod: dataInPod(seen), onHost: data }, keys: { inPod: keysInPod, onHost: keys } };
}
export type Layout = NonNullable<ReturnType<typeof layoutOf>>;

/** A shell word for a value in the manifest of a component, which may be stopped. */
const manifestWord = (component: Component, pattern: string): string =>
  String.raw`"$(cat ${manifestQueryOf(component).path} ${stoppedQueryOf(component).path} 2>/dev/null | sed -n 's/^ *${pattern}/\1/p' | head -n 1)"`;

/** A damaged snapshot, or that of an etcd that has begun again without data, would replace the good ones. `snapshot` is a shell word. */
export const holdsCluster = (snapshot: string): string => `${needsChecksum(snapshot)}
grep -qaF /configmaps/kube-system/kubeadm-config ${snapshot} ||
{ echo 'Expected the ConfigMap kubeadm-config in the snapshot: this etcd has lost the data of the cluster. See "hlb plan"' >&2; exit 1; }`;

/**
 * Adds the files and the manifest to the folder, which holds the snapshot as etcd.db, and packs all of it into
 * backup.tar.gz there. It reads the versions on the host, so that it stays right after an upgrade. `absent` are the
 * files of CAs that the cluster does without.
 */
export const packing = (
  folder: string,
  cluster: BackupCluster,
  { keys }: Layout,
  absent: readonly string[] = [],
): string => String.raw`umask 077
w=${quote(folder)}
rm -rf -- "$w/files"
${holdsCluster('"$w/etcd.db"')}
for f in ${authorityFiles.filter((path) => !absent.includes(path)).join(' ')}; do
[ -s "$f" ] || { echo "A backup needs $f, which this host lacks" >&2; exit 1; }
done
version=${manifestWord('kube-apiserver', String.raw`image: [^@]*:\(v[0-9.]*[0-9]\).*`)}
image=${manifestWord('etcd', String.raw`image: \([^ "]*\).*`)}
keys=${manifestWord('kube-apiserver', String.raw`- --encryption-provider-config=\(.*\)`)}
${keys.inPod === keys.onHost ? '' : `[ "$keys" != ${quote(keys.inPod)} ] || keys=${quote(keys.onHost)}`}
[ -z "$keys" ] || [ -s "$keys" ] || { echo "A backup needs the encryption keys in $keys, which this host lacks" >&2; exit 1; }
for f in ${quoteAll(backupPaths(cluster))} "$keys"; do
[ ! -e "$f" ] || find -L "$f" -path /etc/kubernetes/tmp -prune -o -type f -print || exit
done >"$w/list"
while IFS= read -r f; do mkdir -p -- "$w/files$(dirname -- "$f")" && cp -pL -- "$f" "$w/files$f" || exit; done <"$w/list"
printf '{"format": ${backupFormat}, "cluster_name": %s, "host": "%s", "created": "%s", "kubernetes_version": "%s", "etcd_image": "%s", "encryption_file": "%s"}\n' \
${quote(JSON.stringify(cluster.cluster_name))} "$(uname -n)" "$(date -u +%Y-%m-%dT%H:%M:%SZ)" "$version" "$image" "$keys" >"$w/manifest.json" || exit
(cd "$w" && find ./manifest.json ./etcd.db ./files -type f -exec sha256sum {} + >SHA256SUMS &&
tar -czf backup.tar.gz manifest.json SHA256SUMS etcd.db files) || exit`;

export const restoreMarkQuery = file(restoreMarkFile, { contentLimit: 8192 });

export const restoreMarkOf = (seen: Seen): RestoreMark | undefined =>
  RestoreMark.safeParse(parseGoJson(fileText(seen(restoreMarkQuery)) ?? '')).data;
