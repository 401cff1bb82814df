import { z } from 'zod';
import { addTo } from '../../core/lists-by-key.ts';
import { documentIn } from '../kubeadm-config/fields.ts';
import type { ComponentState } from '../state.ts';
import { replacingMember } from './etcd-health.ts';
import { Repair, repairing } from './finding.ts';
import type { NodeView, Rule } from './rule.ts';

/** Returns why the components cannot be restarted; undefined if each has a manifest. */
export function manifestObstacle(components: readonly ComponentState[]): string | undefined {
  const names = components.filter(({ manifest }) => manifest === 'absent').map(({ name }) => name);
  return names.length === 0
    ? undefined
    : `/etc/kubernetes/manifests has no manifest of ${names.join(', ')}. Put it back, or replace the control plane`;
}

/** How the programs of Kubernetes and etcd reject their command line. */
const wrongFlag = /unknown (shorthand )?flag|flag provided but not defined|invalid (argument|value) .* for/;

function manifestProblem({ name, manifest }: ComponentState, { state: { health } }: NodeView): string | undefined {
  if (manifest === 'absent') return `/etc/kubernetes/manifests has no manifest of ${name}`;
  const path = `/etc/kubernetes/manifests/${name}.yaml`;
  if (health?.damaged_manifests.includes(name) === true) return `${path} is not the YAML of a pod`;
  const crash = health?.crashes[name] ?? '';
  return wrongFlag.test(crash) ? `${name} rejects a flag of ${path}: ${crash}` : undefined;
}

/** Only the manifest of etcd knows the version that has written its data, so hlb does not write that one again. */
export const brokenManifest: Rule = (view) => {
  const { components } = view.state;
  return (components.answered ? components.value : []).flatMap((component) => {
    const problem = manifestProblem(component, view);
    if (problem === undefined) return [];
    const { data: repair } = Repair.safeParse(component.name);
    return repair === undefined
      ? replacingMember(view, `${problem}. Put the right one back if you have it`)
      : repairing(repair, `${problem}. Correct that, or let hlb write it again from the inventory`);
  });
};

const Named = z.object({ metadata: z.object({ name: z.string(), namespace: z.string().default('default') }) });

/**
 * Returns the files that define the same pod as another one. kubelet reads every file without a leading dot, also a backup:
 * https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/
 */
export function rivalManifests(manifests: Readonly<Record<string, string>>): string[] {
  const files = new Map<string, string[]>();
  for (const [file, text] of Object.entries(manifests)) {
    const pod = documentIn(text, Named)?.metadata;
    if (pod !== undefined) addTo(files, `${pod.namespace}/${pod.name}`, file);
  }
  return [...files.values()].filter((all) => all.length > 1).flat();
}

export const rivalsText = (files: readonly string[]): string =>
  `${files.join(', ')} in /etc/kubernetes/manifests define the same pod, so kubelet may run the copy instead of a changed manifest. Move the copy to another directory`;

export const duplicateManifests: Rule = ({ state: { health } }) =>
  health?.rival_manifests && { kind: 'broken', reason: rivalsText(health.rival_manifests) };
