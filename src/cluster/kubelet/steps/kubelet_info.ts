import { z } from 'zod';
import { Mapping } from '../../kubeadm-config/fields.ts';
import { filledText, required } from '../../../modules/contract/params.ts';
import { kubectlObject, kubectlQuery } from '../../objects/kubectl.ts';
import { defineStep } from '../../model/step.ts';
import { adminKubeconfig } from '../../../modules/contract/kubernetes.ts';

const params = z.strictObject({
  node_name: required(filledText(), 'Name of the Node'),
});

/** https://kubernetes.io/docs/tasks/administer-cluster/kubelet-config-file/#viewing-the-kubelet-configuration */
const queryOf = (p: z.output<typeof params>) =>
  kubectlQuery(adminKubeconfig, ['get', '--raw', `/api/v1/nodes/${encodeURIComponent(p.node_name)}/proxy/configz`]);

/** Does not fail without an answer: a kubelet whose serving certificate is not approved yet gives none. */
export default defineStep({
  name: 'kubelet_info',
  summary: 'Reports the configuration with which the kubelet of a node runs',
  params,
  returns: z.object({
    config: Mapping.nullable().meta({
      description: 'The KubeletConfiguration with all defaults; null without an answer',
    }),
    problem: z.string().meta({ description: 'Why there is no answer; empty otherwise' }),
  }),
  observe: (p) => [queryOf(p)],
  result: (p, seen) => {
    const answer = kubectlObject(seen(queryOf(p)), z.object({ kubeletconfig: Mapping }));
    if (answer.ok && answer.value !== undefined) return { config: answer.value.kubeletconfig, problem: '' };
    return { config: null, problem: answer.ok ? 'kubectl printed nothing' : answer.error };
  },
});
