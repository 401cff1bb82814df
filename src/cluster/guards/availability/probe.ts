import { z } from 'zod';
import { command } from '../../../host/ask.ts';
import type { CommandQuery } from '../../../host/observation.ts';
import { curlError, defineRequest, limitSeconds, obstacleIn, readEndpoint } from '../../balancer/node-client.ts';

/** The ways in which the clients on a node reach the API: the endpoint in its kubeconfig, and the Service `kubernetes`. */
export const probePaths = ['endpoint', 'service'] as const;
export type ProbePath = (typeof probePaths)[number];

export interface ProbeSpec {
  readonly paths: readonly ProbePath[];
  /** The URL of the Service `kubernetes`. */
  readonly service: string;
  /** The number of requests on each path. The second failure ends a path early. */
  readonly requests: number;
  readonly pauseSeconds: 0 | 1;
}

export interface ProbeRequest {
  readonly path: ProbePath;
  readonly server: string;
  /** `repeated` is an answer of 429 with Retry-After, which clients repeat. */
  readonly outcome: 'answered' | 'repeated' | 'failed';
  readonly durationMs: number;
  /** Why the request failed, if it did. */
  readonly reason: string;
}

export interface ProbeAnswer {
  /** Empty on a host that has not joined. */
  readonly requests: readonly ProbeRequest[];
  /** Why a node cannot send requests. */
  readonly obstacle: string | undefined;
}

/** As in client-go: https://github.com/kubernetes/client-go/blob/v0.34.0/rest/request.go */
const mostRepeats = 10;

const expand = (parameter: string): string => `\${${parameter}}`;

/** Every node may read Services, and a GET without a resourceVersion is a quorum read in etcd. */
const script = String.raw`# hlb-probe
service=$1 requests=$2 pause=$3; shift 3
${readEndpoint}
${defineRequest}
get() { request -o /dev/null -D - -w '\n=%{http_code} %{time_total}' "$1/api/v1/namespaces/default/services/kubernetes"; }
ask() { sent=0 failed=0 repeats=0
while :; do
out=$(get "$2"); code=$?
last=${expand('out##*=')}
case "$code $last $out" in
'0 429 '*[Rr]etry-[Aa]fter:*) [ $((repeats += 1)) -gt ${mostRepeats} ] || { echo "$1 $2 repeated $last" && sleep 1 || exit; continue; };;
esac
echo "$1 $2 $code $last" || exit
case "$code $last" in '0 200 '*|'0 404 '*) ;; *) failed=$((failed + 1));; esac
[ $((sent += 1)) -lt "$requests" ] && [ "$failed" -lt 2 ] || return 0
repeats=0
[ "$pause" = 0 ] || sleep "$pause"
done; }
for path; do
if [ "$path" = service ]; then ask service "$service" & else ask endpoint "${expand('endpoint%/')}" & fi
done
wait`;

/** Sends requests from a node, on all paths at once. The program ends by itself, also if nobody waits for it. */
export function probeQuery({ paths, service, requests, pauseSeconds }: ProbeSpec): CommandQuery {
  return command(['sh', '-c', script, 'sh', service, String(requests), String(pauseSeconds), ...paths], {
    // Older versions of curl print times with the decimal comma of the locale.
    env: { LC_ALL: 'C' },
    timeoutMs: (requests + 2 * mostRepeats) * (limitSeconds + 1) * 1000,
  });
}

const Line = z.tuple([z.enum(probePaths), z.string(), z.string(), z.string(), z.coerce.number()]);

export function probeAnswer(stdout: string): ProbeAnswer {
  const requests = stdout.split('\n').flatMap((line): readonly ProbeRequest[] => {
    const parsed = Line.safeParse(line.split(' '));
    if (!parsed.success) return [];
    const [path, server, code, status, seconds] = parsed.data;
    const sent = { path, server, durationMs: Math.round(seconds * 1000) };
    if (code === 'repeated') return [{ ...sent, outcome: 'repeated', reason: '' }];
    // 404 also comes from etcd, after authentication and authorization.
    if (code === '0' && ['200', '404'].includes(status)) return [{ ...sent, outcome: 'answered', reason: '' }];
    const reason = code === '0' ? `status ${status}` : curlError(code);
    return [{ ...sent, outcome: 'failed', reason }];
  });
  return { requests, obstacle: obstacleIn(stdout) };
}
