import { posix } from 'node:path';
import { command } from '../../../host/ask.ts';
import type { CommandFact } from '../../../host/observation.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import {
  flagIn,
  imageIn,
  manifestQueryOf,
  manifestText,
  stoppedQueryOf,
} from '../../control-plane/host/control-plane.ts';
import { components } from '../../model/components.ts';
import { type Answer, answered, unanswered, type Versions } from '../../model/snapshot.ts';
import { numbersIn, versionIn, versionText } from '../../model/versions.ts';
import { complaintOf } from '../../objects/kubectl.ts';
import { emulationFlag } from '../../releases/emulation.ts';

/** The versions of kubeadm, kubelet and the static pods on a host. */

export const programVersions = {
  kubeadm: command(['kubeadm', 'version', '-o', 'short'], { answers: 'any' }),
  kubelet: command(['kubelet', '--version'], { answers: 'any' }),
};
const versioned = components.filter((name) => name !== 'etcd');

export const versionQueries = [
  ...Object.values(programVersions),
  ...components.map(manifestQueryOf),
  stoppedQueryOf('etcd'),
];

function versionOf(program: string, fact: CommandFact): Answer<string> {
  const version = fact.code === 0 ? versionIn(fact.stdout) : undefined;
  if (version !== undefined) return answered(versionText(version));
  return unanswered(`${program} does not report its version: ${complaintOf(fact)}`);
}

export function versionsOf(seen: Seen): Answer<Versions> {
  const kubeadm = versionOf('kubeadm', seen(programVersions.kubeadm));
  if (!kubeadm.answered) return kubeadm;
  const kubelet = versionOf('kubelet', seen(programVersions.kubelet));
  if (!kubelet.answered) return kubelet;
  const pods = versioned.flatMap((name): readonly (readonly [string, string])[] => {
    const fact = seen(manifestQueryOf(name));
    const version = fact.exists ? versionIn(imageIn(new TextDecoder().decode(fact.content)) ?? '') : undefined;
    return version === undefined ? [] : [[name, versionText(version)]];
  });
  const server = seen(manifestQueryOf('kube-apiserver'));
  const emulated = server.exists && flagIn(new TextDecoder().decode(server.content), emulationFlag);
  const etcd = numbersIn(posix.basename(imageIn(manifestText('etcd', seen) ?? '') ?? ''))?.join('.');
  return answered({
    kubeadm: kubeadm.value,
    kubelet: kubelet.value,
    ...(emulated && { emulated }),
    ...(etcd && { etcd }),
    pods: server.exists ? Object.fromEntries(pods) : null,
  });
}
