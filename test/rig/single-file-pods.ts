import type { TestLab } from './lab.ts';

export const singleFileConfig = (servers: readonly string[]): string => `global
  log stdout format raw local0
  maxconn 2100
defaults
  mode tcp
  timeout connect 5s
  timeout client 30s
  timeout server 30s
frontend healthz
  bind *:16444
  mode http
  monitor-uri /healthz
frontend kubernetes-api
  bind 127.0.0.1:16443
  default_backend kubernetes-masters
backend kubernetes-masters
  option tcp-check
  default-server inter 1s fall 3 rise 1
${servers.map((address, at) => `  server cp${at + 1} ${address}:6443 check\n`).join('')}`;

export const singleFileManifest = `apiVersion: v1
kind: Pod
metadata:
  name: haproxy-apiserver-lb
  namespace: kube-system
spec:
  hostNetwork: true
  priorityClassName: system-node-critical
  priority: 2000001000
  terminationGracePeriodSeconds: 5
  containers:
  - name: haproxy
    image: docker.io/library/haproxy:lts
    imagePullPolicy: IfNotPresent
    volumeMounts:
    - {name: config, mountPath: /usr/local/etc/haproxy/haproxy.cfg, readOnly: true}
  volumes:
  - name: config
    hostPath: {path: /etc/kubernetes/haproxy-apiserver-lb.cfg, type: File}
`;

/**
 * Gives every host the first form of such balancers: a static pod that mounts its configuration as a single file. The
 * configuration has no stats socket and does not serve its list of servers.
 */
export async function runSingleFilePods(lab: TestLab): Promise<void> {
  const server = lab.hosts.find((one) => one.name === 'cp1')?.address ?? '';
  for (const { name } of lab.hosts) {
    const made = await lab.sh(
      name,
      `set -e
rm -r /etc/kubernetes/haproxy
cat >/etc/kubernetes/haproxy-apiserver-lb.cfg <<'END'
${singleFileConfig([server])}END
cat >/etc/kubernetes/manifests/haproxy-apiserver-lb.yaml <<'END'
${singleFileManifest}END
for try in $(seq 60); do
  # The former pod answers with its hash, and not at all while it stops.
  [ "$(curl -s -m 2 -o /dev/null -w '%{http_code}' http://127.0.0.1:16444/hlb-config)" != 503 ] || exit 0
  sleep 1
done
exit 1`,
    );
    if (made.code !== 0) throw new Error(`${name} has no such pod: ${made.stderr}`);
  }
}
