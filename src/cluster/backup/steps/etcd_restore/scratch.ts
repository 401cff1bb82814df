import { posix } from 'node:path';
import { z } from 'zod';
import { parseGoJson } from '../../../../host/go-json.ts';
import { quote } from '../../../../host/quote.ts';
import { fullImageName } from '../../../model/image-name.ts';
import { etcdutlFunction, needsRoom } from '../../../etcd/host/etcd-files.ts';

/** The defaults name localhost, which the image cannot resolve. */
const listeners = [
  '--listen-peer-urls=http://127.0.0.1:2380',
  '--listen-client-urls=http://127.0.0.1:2379',
  '--advertise-client-urls=http://127.0.0.1:2379',
].join(' ');

/** The controller manager renews its Lease every two seconds, so its version tells two states of the cluster apart. */
const witnesses = '/(configmaps/kube-system/kubeadm-config|leases/kube-system/kube-controller-manager)$';

/**
 * Restores a snapshot beside its file, serves it, and prints a line with the number of keys for each kind. Then it prints
 * as JSON one Secret and one ConfigMap of each encryption key, and the witnesses. The container has a network
 * of its own, so it reaches no member of the cluster, and nothing on the host reaches it.
 */
export function reading(path: string, image: string): string {
  const folder = posix.dirname(path);
  return String.raw`umask 077
data=${quote(`${folder}/scratch`)} id=hlb-scratch-etcd
k() { ctr --namespace=k8s.io "$@"; }
clean() { k tasks delete --force $id; k containers delete $id; rm -rf -- "$data" "$data".*; } >/dev/null 2>&1
clean
trap clean EXIT
trap 'exit 1' HUP INT TERM
${etcdutlFunction(image, [folder])}
${needsRoom(2, quote(path), quote(folder))}
u snapshot restore ${quote(path)} --data-dir="$data" >&2 || exit
k run --rm --mount="type=bind,src=$data,dst=/data,options=rbind:rw" ${quote(fullImageName(image))} $id etcd --data-dir=/data ${listeners} </dev/null >"$data.log" 2>&1 &
tries=0
until k tasks exec --exec-id="keys-$tries" $id etcdctl --command-timeout=120s get / --prefix --keys-only >"$data.keys" 2>/dev/null; do
tries=$((tries + 1))
[ $tries -lt 60 ] && kill -0 $! 2>/dev/null || { echo 'etcd does not serve the snapshot:' >&2; tail -n 5 "$data.log" >&2; exit 1; }
sleep 1
done
awk -F / 'NF > 2 { n[$3 ~ /\./ ? $4 "." $3 : $3]++ } END { for (kind in n) print "objects", kind, n[kind] }' "$data.keys"
get() { tries=$((tries + 1)); k tasks exec --exec-id="keys-$tries" $id etcdctl --command-timeout=120s get "$@" </dev/null; }
root=$(sed -n 's|/configmaps/kube-system/kubeadm-config$||p' "$data.keys" | head -n 1)
for kind in secrets configmaps; do
get "$root/$kind/" --prefix -w fields >"$data.values" || exit
awk -F '"' '$2 == "Key" { key = $4 } $2 == "Value" { match($4, /^k8s:enc:[^:]*:[^:]*:[^:]*:/); if (!seen[substr($4, 1, RLENGTH)]++) print key }' "$data.values"
done >"$data.samples"
grep -E '${witnesses}' "$data.keys" >>"$data.samples"
while IFS= read -r key; do get -w json -- "$key" || exit; done <"$data.samples" >"$data.values"
cat "$data.values"`;
}

/** etcd keeps the Nodes under their former name. */
export const objectsIn = (stdout: string): Readonly<Record<string, number>> =>
  Object.fromEntries(
    [...stdout.matchAll(/^objects (\S+) (\d+)$/gm)]
      .map(([, kind = '', count]) => [kind === 'minions' ? 'nodes' : kind, Number(count)] as const)
      .toSorted(([one], [other]) => (one < other ? -1 : 1)),
  );

const bytes = z.string().transform((text) => Buffer.from(text, 'base64'));
const Range = z.object({
  kvs: z.array(z.object({ key: bytes.transform(String), value: bytes, mod_revision: z.int() })),
});

export const storedIn = (stdout: string) =>
  stdout.split('\n').flatMap((line) => Range.safeParse(parseGoJson(line)).data?.kvs ?? []);

/** Returns the resourceVersion of each witness, by its name for kubectl. */
export const versionsIn = (stored: ReturnType<typeof storedIn>): Readonly<Record<string, number>> =>
  Object.fromEntries(
    stored.flatMap(({ key, mod_revision }) => {
      const name = new RegExp(witnesses).exec(key)?.[1]?.replace('/kube-system', '');
      return name === undefined ? [] : [[name, mod_revision]];
    }),
  );
