import { crictl } from '../../../host/crictl.ts';
import { quote } from '../../../host/quote.ts';

const certificates = '/etc/kubernetes/pki/etcd';

/** kubeadm lets etcd listen on ::1 instead of 127.0.0.1 if the control plane has an IPv6 address. */
const ownEndpoint = `etcd=https://127.0.0.1:2379
! grep -qs -e '--listen-client-urls=.*//\\[::1]:2379' /etc/kubernetes/manifests/etcd.yaml || etcd='https://[::1]:2379'
`;

/**
 * Defines the shell function `e`, which runs etcdctl against one member, by default the one on this host. etcdctl is in
 * the image of etcd, which has no shell, so crictl runs it there. The script exits if no etcd runs on the host.
 */
export function etcdctlFunction(endpoint?: string): string {
  const flags = [
    `--endpoints=${endpoint === undefined ? '"$etcd"' : quote(endpoint)}`,
    `--cacert=${certificates}/ca.crt`,
    `--cert=${certificates}/server.crt`,
    `--key=${certificates}/server.key`,
    '--dial-timeout=2s',
    '--command-timeout=3s',
  ].join(' ');
  return `c=$(${crictl} ps -q --name '^etcd$') || exit
c=$(printf '%s\\n' "$c" | head -n 1)
[ "$c" ] || { echo 'no etcd container runs here' >&2; exit 1; }
${endpoint === undefined ? ownEndpoint : ''}e() { ${crictl} exec "$c" etcdctl ${flags} "$@"; }`;
}

/**
 * Returns the error message of etcdctl, without the retries that it logs as JSON before it and the messages that crictl
 * adds.
 */
export function etcdctlComplaint(stderr: string): string {
  const lines = stderr
    .split('\n')
    .filter((line) => line.trim() !== '' && !/^\{|^execing command|^WARN|^time=/.test(line));
  return lines.at(-1)?.replace(/^Error: /, '') ?? 'etcdctl gave no answer';
}
