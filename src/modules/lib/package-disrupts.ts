import { baseOf } from '../../host/path.ts';
import type { Disrupts, Plan } from '../contract/define.ts';

/** What an upgrade or removal of a package disrupts by restarting or stopping its programs. */
const takers: readonly { readonly names: RegExp; readonly disrupts: Disrupts }[] = [
  { names: /^(haproxy|keepalived)/, disrupts: 'balancer' },
  { names: /^etcd/, disrupts: 'etcd' },
  // A kubelet of another minor version recreates every static pod.
  { names: /^(kubelet|containerd|runc|crun|cri-o|docker|moby-)/, disrupts: 'node' },
];

/** Returns what changes to packages disrupt, by their names. For a file or URL, the start of its base name counts. */
export function packagesDisrupt(names: readonly string[]): readonly Disrupts[] {
  return takers.flatMap(({ names: taken, disrupts }) =>
    names.some((name) => taken.test(baseOf(name).toLowerCase()) || fits(name)) ? [disrupts] : [],
  );
}

/** Groups and patterns may match any package. */
const fits = (name: string): boolean => /^@|^[*?[]/.test(name);

/** Returns the packages that a plan passes to apt-get or dnf. */
export function packagesIn(planned: Plan): readonly string[] {
  if (planned.kind !== 'plan') return [];
  return planned.changes.flatMap((change): readonly string[] => {
    if (change.kind !== 'run' || !('argv' in change.command)) return [];
    const { argv } = change.command;
    const at = argv.findIndex((word) => ['install', 'upgrade', 'remove', 'build-dep'].includes(word));
    return at === -1 ? [] : argv.slice(at + 1).filter((word) => !word.startsWith('-'));
  });
}
