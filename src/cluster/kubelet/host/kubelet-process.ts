import { attempt, command } from '../../../host/ask.ts';
import { nodeNameWord } from '../../../host/crictl.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { kubeletFlagsFile } from '../../../modules/contract/kubernetes.ts';
import { type Answer, answered, type KubeletProcess, unanswered } from '../../model/snapshot.ts';
import { complaintOf } from '../../objects/kubectl.ts';

/**
 * Compares the kubelet that runs with the one that its unit would start. The unit and its environment may hold secrets, so
 * only the flags that tie kubelet to its Node and its cluster are printed.
 */
const script = String.raw`real() { [ -z "$2" ] || echo "$1 $(readlink -f "$2")"; }
flags() { grep -v '^ *[#;]' | grep -aoE -e '--(config|kubeconfig|hostname-override|node-ip|cluster-dns)[= ][^ "]*' | sed "s/^--/$1 /; s/=/ /"; }
pid=$(systemctl show --property MainPID --value kubelet) || exit
unit=$(systemctl cat kubelet 2>/dev/null)
start=$(printf '%s\n' "$unit" | sed -n 's/^ExecStart=[-+!@]*//p' | tail -n 1)
real next "$(printf '%s\n' $start | grep -m 1 '/kubelet$' || printf '%s\n' $start | head -n 1)"
real packaged "$(command -v /usr/bin/kubelet)"
real installed "$(command -v kubelet)"
echo "running $(readlink "/proc/$pid/exe")"
tr '\0' ' ' 2>/dev/null <"/proc/$pid/cmdline" | flags has
{ printf '%s\n' "$unit"; printf '%s\n' "$unit" | sed -n 's/^EnvironmentFile=-\{0,1\}//p' | xargs -r -n 1 awk 1; } 2>/dev/null | flags gets
cat ${kubeletFlagsFile} 2>/dev/null | flags file
echo "name "${nodeNameWord}
echo "boot $(cat /proc/sys/kernel/random/boot_id)"`;

export const kubeletProcessQuery = attempt(command(['/bin/sh', '-c', script], { answers: 'any' }));

/** Returns the first server of --cluster-dns of the running kubelet, which overrides its configuration. */
export function dnsFlagOf(seen: Seen): string | undefined {
  const found = seen.maybe(kubeletProcessQuery);
  return found?.answered === true ? /^has cluster-dns ([\da-f.:]+)/im.exec(found.fact.stdout)?.[1] : undefined;
}

/** `hasPackages` says whether hlb upgrades kubelet through its package. */
export function kubeletProcessOf(seen: Seen, hasPackages: boolean): Answer<KubeletProcess> {
  const found = seen(kubeletProcessQuery);
  if (!found.answered) return unanswered(found.reason);
  const lines = found.fact.stdout.split('\n');
  const valueOf = (key: string): string | undefined =>
    lines.findLast((line) => line.startsWith(`${key} `))?.slice(key.length + 1);
  const [boot, running = ''] = [valueOf('boot'), valueOf('running')];
  if (boot === undefined) return unanswered(complaintOf(found.fact));
  // A package manager renames the file of a program that it replaces, and a script runs as its interpreter.
  const isComparable = /kubelet[^/]*$/.test(running) && !running.endsWith(' (deleted)');
  return answered({
    installed: (hasPackages ? valueOf('packaged') : undefined) ?? valueOf('installed') ?? '',
    programs: [...new Set([isComparable ? running : [], valueOf('next') ?? []].flat())],
    lost_flags: ['config', 'kubeconfig', 'hostname-override', 'node-ip'].filter(
      (name) => valueOf(`has ${name}`) !== undefined && valueOf(`gets ${name}`) === undefined,
    ),
    node_ips: (valueOf('gets node-ip') ?? '').replaceAll("'", ''),
    has_own_node_ips: valueOf('gets node-ip') !== valueOf('file node-ip'),
    name: valueOf('name') ?? '',
    boot_id: boot,
  });
}

/** One word per line below a heading; none if kubelet does not run. */
export const kubeletCommandLine = command(
  [
    'sh',
    '-c',
    String.raw`echo words:; tr '\0' '\n' 2>/dev/null <"/proc/$(systemctl show --property MainPID --value kubelet)/cmdline"; true`,
  ],
  { answers: [{ code: 0, says: '^words:$' }] },
);
