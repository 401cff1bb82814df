import { posix } from 'node:path';
import { z } from 'zod';
import type { JsonObject } from '../../../core/value.ts';
import { externalEtcdFunctions } from '../../../ha/external-etcd.ts';
import { parseGoJson } from '../../../host/go-json.ts';
import { quote } from '../../../host/quote.ts';

/**
 * Saves a snapshot from the first member that answers a linearizable read, so that it is no stale one. The host may have
 * no etcdutl, but etcd ends every snapshot with the SHA-256 of its content. Prints that, the size, and the answer to the read.
 */
export const savingExternal = (path: string): string => String.raw`${externalEtcdFunctions}
umask 077; export LC_ALL=C
part=${quote(`${path}.part`)}
trap 'rm -f -- "$part" "$part.part"' EXIT
mkdir -p -- ${quote(posix.dirname(path))} || exit
if command -v etcdctl >/dev/null; then
count() { e "$1" get '' --from-key --keys-only --limit=1 -w json; }
save() { e "$1" snapshot save "$part" >&2; }
else
count() { ask -m 30 -d '{"key": "AA==", "range_end": "AA==", "count_only": true}' "$1/v3/kv/range"; }
save() { ask -d '{}' "$1/v3/maintenance/snapshot" | grep -o '"blob": *"[^"]*' | cut -d'"' -f4 | base64 -d >"$part"; }
fi
for url in $servers; do
keys=$(count "$url") && save "$url" || continue
sum=$(head -c -32 "$part" | sha256sum | cut -c 1-64)
[ "$sum" = "$(tail -c 32 "$part" | od -An -v -tx1 | tr -d ' \n')" ] || { echo "The snapshot of $url is incomplete" >&2; continue; }
echo "$sum $(wc -c <"$part") $keys"
mv -f -- "$part" ${quote(path)}; exit
done
echo "No member of etcd has sent a snapshot: $servers. If etcd runs without its JSON gateway, install etcdctl here" >&2; exit 1`;

const Range = z.object({ header: z.object({ revision: z.coerce.number() }), count: z.coerce.number() });

/** Returns undefined unless the script has saved a snapshot with keys. */
export function savedExternal(stdout: string): JsonObject | undefined {
  const [, sum = '', size, json = ''] = /^([0-9a-f]{64}) +(\d+) (.*)/s.exec(stdout) ?? [];
  const range = Range.safeParse(parseGoJson(json.trim())).data;
  return range && { hash: sum.slice(0, 8), revision: range.header.revision, keys: range.count, size: Number(size) };
}
