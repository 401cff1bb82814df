/**
 * Begins a script that asks about the API as a node. It sets `endpoint`, and ends the script on a host that has not joined.
 * The kubelet of a control plane may use its own API server, so admin.conf counts there. scheduler.conf marks such a host,
 * also one that is retiring and no API server of the inventory.
 */
export const readEndpoint = String.raw`cd /etc/kubernetes 2>/dev/null && [ -e kubelet.conf ] || exit 0
[ -r kubelet.conf ] || { echo unreadable; exit 0; }
field() { sed -n "s/^[ -]*$1: *[\"']\{0,1\}\([^\"' ]*\).*/\1/p" "$2" | sed 1q; }
if [ -e scheduler.conf ] && [ -r admin.conf ]; then kubeconfig=admin.conf; else kubeconfig=kubelet.conf; fi
endpoint=$(field server "$kubeconfig")
[ -n "$endpoint" ] || exit 0`;

export const limitSeconds = 5;

/** Defines `request`, a curl with kubelet's credentials. They reach it through pipes, so they are in no file and in no argument. */
export const defineRequest = String.raw`command -v curl >/dev/null || { echo no-curl; exit 0; }
pem() { name=$(field "$1" kubelet.conf); if [ -n "$name" ]; then cat "$name"; else field "$1-data" kubelet.conf | base64 -d; fi; }
ca=$(pem certificate-authority) cert=$(pem client-certificate) key=$(pem client-key)
[ -n "$ca" ] && [ -n "$cert" ] && [ -n "$key" ] || { echo no-certificate; exit 0; }
request() { printf '%s\n' "$ca" | { printf '%s\n' "$cert" | { printf '%s\n' "$key" |
curl -q -g -s --noproxy '*' -m ${limitSeconds} -A hlb-probe --cacert /dev/fd/3 --cert /dev/fd/4 --key /dev/fd/0 "$@"; } 4<&0; } 3<&0; }`;

const obstacles = new Map([
  ['unreadable', 'the user may not read /etc/kubernetes/kubelet.conf'],
  ['no-curl', 'curl is not installed'],
  ['no-certificate', '/etc/kubernetes/kubelet.conf has no readable client certificate'],
]);

/** Returns why such a script has sent no request; undefined if it has. */
export const obstacleIn = (stdout: string): string | undefined => obstacles.get(stdout.trim());

/** https://curl.se/libcurl/c/libcurl-errors.html */
const curlErrors = new Map([
  ['6', 'the name does not resolve'],
  ['7', 'no connection'],
  ['28', `no answer in ${limitSeconds} s`],
  ['35', 'the TLS handshake failed'],
  ['52', 'the connection was cut'],
  ['55', 'the connection was cut'],
  ['56', 'the connection was cut'],
  ['58', "the node's certificate is not usable"],
  ['60', "the server's certificate is not valid"],
]);

export const curlError = (code: string): string => curlErrors.get(code) ?? `exit code ${code} of curl`;
