import { z } from 'zod';
import { file } from '../../../host/ask.ts';
import { fileText } from '../../../host/content.ts';
import { adminKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { defineStep } from '../../model/step.ts';
import { kubectlList, kubectlQuery, kubectlRun } from '../../objects/kubectl.ts';
import { Bindings, deletionWords, grantsIn, revokedGroupsFile } from '../access.ts';

const revokedGroups = file(revokedGroupsFile, { contentLimit: 4 << 20 });
const bindings = kubectlQuery(adminKubeconfig, ['get', 'clusterrolebindings', '--output=json']);

export default defineStep({
  name: 'revoked_access',
  summary: 'Deletes the bindings of revoked kubeconfigs that a restore has brought back',
  params: z.strictObject({}),
  returns: z.object({}),
  observe: (_p, seen) => (seen.maybe(revokedGroups)?.exists === true ? [revokedGroups, bindings] : [revokedGroups]),
  plan: (_p, seen) => {
    const groups = fileText(seen(revokedGroups))?.split('\n');
    if (groups === undefined) return plan([], { why: 'no kubeconfig was revoked' });
    const found = kubectlList(seen(bindings), Bindings);
    if (!found.ok) return refuse(`kubectl gave no answer: ${found.error}`, { help: 'See "hlb status"' });
    const revived = grantsIn(found.value).filter(({ group }) => groups.includes(group));
    if (revived.length === 0) return plan([], { why: 'no revoked kubeconfig has its binding' });
    const summary = `revoke again: ${revived.map(({ binding }) => binding).join(', ')}`;
    return plan([kubectlRun(adminKubeconfig, deletionWords(revived), { summary })]);
  },
});
