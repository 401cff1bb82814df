import { z } from 'zod';
import type { CommandFact, CommandQuery } from '../../host/observation.ts';
import { type Answer, answered, unanswered } from '../model/snapshot.ts';
import { versionIn, versionText } from '../model/versions.ts';
import { kubectlObject, kubectlQuery } from './kubectl.ts';

/** The version of Kubernetes that kubeadm has stored in the cluster. */

export const clusterVersionQuery = (kubeconfig: string): CommandQuery =>
  kubectlQuery(kubeconfig, ['--namespace=kube-system', 'get', 'configmap', 'kubeadm-config', '-o', 'json']);

const ConfigMap = z.looseObject({ data: z.looseObject({ ClusterConfiguration: z.string() }) });

export function clusterVersionOf(fact: CommandFact): Answer<string> {
  const config = kubectlObject(fact, ConfigMap);
  if (!config.ok) return unanswered(`kubectl did not read the configuration of the cluster: ${config.error}`);
  const version = versionIn(/^kubernetesVersion: .*$/m.exec(config.value?.data.ClusterConfiguration ?? '')?.[0] ?? '');
  return version === undefined
    ? unanswered('The configuration of the cluster names no version')
    : answered(versionText(version));
}
