import { addTo } from '../../core/lists-by-key.ts';
import { someOf } from '../../core/some-of.ts';
import { fieldName, valueText } from '../kubeadm-config/describe.ts';
import { fieldsOf, kubeletConfigIn, leaves, Mapping, podEntries } from '../kubeadm-config/fields.ts';
import { components } from '../model/components.ts';
import { addressOf, type FoundCluster, isControlPlane, podsOn, type ReachedNode, reachedOf } from './found.ts';

/** Replaces a node's own name and addresses, which differ by right. */
function withoutOwn(node: ReachedNode, text: string): string {
  const own = [addressOf(node) ?? node.name, ...node.host.addresses, node.name];
  const pattern = own.map((one) => one.replaceAll('.', String.raw`\.`)).join('|');
  return text.replaceAll(new RegExp(String.raw`(?<![\w.-])(${pattern})(?![\w.-])`, 'g'), 'ITSELF');
}

/** Lists the fields of manifests and kubelets in which the control planes differ from each other. */
export function unequalControlPlanes({ nodes }: FoundCluster): readonly string[] {
  const controlPlanes = reachedOf(nodes).filter(isControlPlane);
  return [...components, 'kubelet' as const].flatMap((target) => {
    const all = controlPlanes.map((node) => {
      const pod = podsOn(node.host).get(`${target}.yaml`);
      const ofKubelet = target === 'kubelet' ? leaves(kubeletConfigIn(node.host.kubeletConfig, Mapping) ?? {}) : [];
      return { node, fields: fieldsOf(pod === undefined ? ofKubelet : podEntries(pod)) };
    });
    return [...new Set(all.flatMap(({ fields }) => [...fields.keys()]))].flatMap((field) => {
      const texts = all.map(({ node, fields }) => ({ node, text: valueText(fields.get(field), field) }));
      const isEqual = (form: (node: ReachedNode, text: string) => string): boolean =>
        new Set(all.map(({ node, fields }) => form(node, JSON.stringify(fields.get(field) ?? null)))).size === 1;
      if (isEqual((_, text) => text) || isEqual(withoutOwn)) return [];
      const hosts = new Map<string, string[]>();
      for (const { node, text } of texts) addTo(hosts, text, node.name);
      return [
        `${fieldName(target, field)}: ${[...hosts].map(([text, names]) => `${text} on ${someOf(names)}`).join('; ')}`,
      ];
    });
  });
}
