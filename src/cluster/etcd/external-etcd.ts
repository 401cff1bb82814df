import { z } from 'zod';
import { parseGoJson } from '../../host/go-json.ts';

// An etcd that kubeadm does not run has no container here. hlb asks it as the API server on this host does: at its endpoints,
// with its certificate. Without etcdctl on the host, curl asks etcd's JSON gateway:
// https://etcd.io/docs/v3.6/dev-guide/api_grpc_gateway/

const manifestsOf = (name: string): string =>
  `/etc/kubernetes/manifests/${name}.yaml /etc/kubernetes/.hlb-stopped-${name}.yaml`;

/** A shell condition: the host has an API server, and no static pod of etcd. */
export const usesExternalEtcd = `! grep -qs . ${manifestsOf('etcd')} && grep -qs -e --etcd-servers= ${manifestsOf('kube-apiserver')}`;

/** Sets `servers` to the URLs of etcd, and defines `e URLS ARGUMENTS` for etcdctl and `ask ARGUMENTS` for curl. */
export const externalEtcdFunctions = String.raw`flag() { sed -n "s/^ *- \"\{0,1\}--etcd-$1=\([^\"]*\).*/\1/p" ${manifestsOf('kube-apiserver')} 2>/dev/null | tail -n 1; }
servers=$(flag servers | tr , ' ') ca=$(flag cafile) cert=$(flag certfile) key=$(flag keyfile)
e() { urls=$(echo $1 | tr ' ' ,); shift; env -i PATH="$PATH" ETCDCTL_API=3 etcdctl --endpoints="$urls" --cacert="$ca" --cert="$cert" --key="$key" --dial-timeout=2s "$@"; }
ask() { [ -z "$ca" ] || set -- --cacert "$ca" "$@"; [ -z "$cert" ] || set -- --cert "$cert" --key "$key" "$@"
curl -q -g -sSf --noproxy '*' --connect-timeout 2 "$@"; }`;

/** Prints the members, an empty line, and their health in the words of etcdctl. */
export const externalMembersScript = String.raw`${externalEtcdFunctions}
if command -v etcdctl >/dev/null; then
m=$(e "$servers" --command-timeout=3s member list) || exit
printf '%s\n\n' "$m"
e "$servers" --command-timeout=3s endpoint health --cluster 2>&1
exit 0
fi
for url in $servers; do m=$(ask -m 3 -d '{}' "$url/v3/cluster/member/list") && break; done
[ "$m" ] || { echo "no member lists the others at $servers. If etcd runs without its JSON gateway, install etcdctl here" >&2; exit 1; }
printf '%s\n\n' "$m"
for url in $(echo "$m" | grep -o '"clientURLs": *\[[^{}]*"\]' | grep -o 'https\{0,1\}://[^"]*'); do
{ said=$(ask -m 3 "$url/health" 2>&1); case $said in *'"health":"true"'*) echo "$url is healthy: yes";; *) echo "$url is unhealthy: $said";; esac; } &
done
wait; exit 0`;

const Members = z.object({
  members: z.array(
    z.object({
      ID: z.string().regex(/^\d+$/),
      name: z.string().default(''),
      peerURLs: z.array(z.string()).default([]),
      clientURLs: z.array(z.string()).default([]),
      isLearner: z.boolean().default(false),
    }),
  ),
});

/** Returns the gateway's list of members as etcdctl prints it. Any other text stays as it is. */
export function asMemberList(text: string): string {
  const members = text.startsWith('{') ? Members.safeParse(parseGoJson(text)).data?.members : undefined;
  if (members === undefined) return text;
  return members
    .map(({ ID, name, peerURLs, clientURLs, isLearner }) => {
      const status = name === '' ? 'unstarted' : 'started';
      return [BigInt(ID).toString(16), status, name, peerURLs.join(','), clientURLs.join(','), isLearner].join(', ');
    })
    .join('\n');
}
