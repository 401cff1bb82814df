import { expect } from 'vitest';
import { label } from '../../src/cluster/network/steps/network_proof/pods.ts';
import type { TestLab } from './lab.ts';

/** Prints one line for each thing that a playbook could change. A host may lack any of these programs. */
const inventory = String.raw`exec 2>/dev/null
places='/etc /opt /usr/local /var/lib/hlb /var/lib/kubelet/config.yaml /var/lib/kubelet/kubeadm-flags.env'
# Every run takes the lock of the host.
find $places -xdev ! -path /var/lib/hlb ! -path '/var/lib/hlb/lock*' -printf 'path %p %y %m %U:%G %l\n'
find $places -xdev ! -path '/var/lib/hlb/lock*' -type f -exec md5sum {} +
dpkg-query --show --showformat='package ${'$'}{Package} ${'$'}{Version} ${'$'}{Status}\n'
rpm --query --all
systemctl list-unit-files --no-legend --state=enabled,masked
ignored='user@|systemd-|dbus|polkit'
# Without a configuration, kubelet exits at once, and systemd starts it again every 10 s.
[ -e /var/lib/kubelet/config.yaml ] || ignored="$ignored|kubelet"
systemctl list-units --no-legend --plain --type=service --state=running | cut -d' ' -f1 | grep -vE "^($ignored)" |
  while read -r unit; do echo "unit $unit $(systemctl show --property=InvocationID --value "$unit")"; done
if [ -S /run/containerd/containerd.sock ]; then
  running() { ctr --namespace k8s.io tasks list | grep RUNNING; }
  # The pods of the smoke test are deleted without a grace period, so kubelet stops them after the playbook has ended.
  # https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination-forced
  smoke_test=$(ctr --namespace k8s.io containers list --quiet 'labels."io.kubernetes.pod.name"~="^${label}-"')
  for _ in $(seq 15); do
    [ -n "$smoke_test" ] && running | grep -qF "$smoke_test" || break
    sleep 1
  done
  running
fi
grep -H . /proc/sys/net/ipv4/ip_forward
true`;

async function stateOf(lab: TestLab, hosts: readonly string[]): Promise<ReadonlySet<string>> {
  const answers = await Promise.all(hosts.map(async (host) => ({ host, ...(await lab.sh(host, inventory)) })));
  for (const { stdout } of answers) expect(stdout).toContain('path /etc/passwd');
  return new Set(answers.flatMap(({ host, stdout }) => stdout.split('\n').map((line) => `${host}: ${line}`)));
}

/**
 * Runs `work`, and expects that the hosts have the same files in /etc, /opt and /usr/local, and the same packages, holds,
 * units, running services and containers as before. Returns the result of `work`.
 */
export async function unchanged<T>(
  lab: TestLab,
  work: () => Promise<T>,
  hosts: readonly string[] = lab.hosts.map(({ name }) => name),
): Promise<T> {
  const before = await stateOf(lab, hosts);
  const result = await work();
  const after = await stateOf(lab, hosts);
  const gone = [...before].filter((line) => !after.has(line));
  const added = [...after].filter((line) => !before.has(line));
  expect({ gone, added }).toEqual({ gone: [], added: [] });
  return result;
}
