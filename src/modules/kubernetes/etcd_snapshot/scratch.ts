import { posix } from 'node:path';
import { quote } from '../../../host/quote.ts';
import { etcdutlFunction } from '../../lib/etcd-files.ts';

/** The defaults name localhost, which the image cannot resolve. */
const listeners = [
  '--listen-peer-urls=http://127.0.0.1:2380',
  '--listen-client-urls=http://127.0.0.1:2379',
  '--advertise-client-urls=http://127.0.0.1:2379',
].join(' ');

/**
 * Restores a snapshot beside its file, serves it, and prints a line with the number of keys for each kind. The container
 * has a network of its own, so it reaches no member of the cluster, and nothing on the host reaches it.
 */
export function counting(path: string, image: string): string {
  const folder = posix.dirname(path);
  return String.raw`umask 077
data=${quote(`${folder}/scratch`)} id=hlb-scratch-etcd
k() { ctr --namespace=k8s.io "$@"; }
clean() { k tasks delete --force $id; k containers delete $id; rm -rf -- "$data" "$data.log" "$data.keys"; } >/dev/null 2>&1
clean
trap clean EXIT
trap 'exit 1' HUP INT TERM
${etcdutlFunction(image, [folder])}
u snapshot restore ${quote(path)} --data-dir="$data" >&2 || exit
k run --rm --mount="type=bind,src=$data,dst=/data,options=rbind:rw" ${quote(image)} $id etcd --data-dir=/data ${listeners} </dev/null >"$data.log" 2>&1 &
tries=0
until k tasks exec --exec-id="keys-$tries" $id etcdctl --command-timeout=120s get / --prefix --keys-only >"$data.keys" 2>/dev/null; do
tries=$((tries + 1))
[ $tries -lt 60 ] && kill -0 $! 2>/dev/null || { echo 'etcd does not serve the snapshot:' >&2; tail -n 5 "$data.log" >&2; exit 1; }
sleep 1
done
awk -F / 'NF > 2 { n[$3 ~ /\./ ? $4 "." $3 : $3]++ } END { for (kind in n) print "objects", kind, n[kind] }' "$data.keys"`;
}

/** etcd keeps the Nodes under their former name. */
export const objectsIn = (stdout: string): Readonly<Record<string, number>> =>
  Object.fromEntries(
    [...stdout.matchAll(/^objects (\S+) (\d+)$/gm)]
      .map(([, kind = '', count]) => [kind === 'minions' ? 'nodes' : kind, Number(count)] as const)
      .toSorted(([one], [other]) => (one < other ? -1 : 1)),
  );
