import { command } from '../../../host/ask.ts';
import type { CommandQuery } from '../../../host/observation.ts';

/**
 * Prints, for each endpoint, the kubeconfigs that name it and the number of open connections to its port. `/proc/net/tcp`
 * has the local address, the remote address and the state of each connection; 01 is an open one.
 */
const script = `for at; do
port=$(printf '%04X' "\${at##*:}")
grep -lsF "server: https://$at" /etc/kubernetes/*.conf
cat /proc/net/tcp /proc/net/tcp6 2>/dev/null | awk -v port=":$port" '$4 == "01" && substr($2, length($2) - 4) == port { n++ } END { if (n) print n " connections" }'
done
exit 0`;

/** Asks what on the host still uses these endpoints, such as `127.0.0.1:16443`. Empty output means nothing. */
export function usersQuery(endpoints: readonly string[]): CommandQuery {
  return command(['sh', '-c', script, 'sh', ...endpoints], {
    answers: [{ code: 0, lines: String.raw`^(/etc/kubernetes/.+\.conf|\d+ connections)$` }],
  });
}
