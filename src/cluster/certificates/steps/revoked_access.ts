import { z } from 'zod';
import { file } from '../../../host/ask.ts';
import { fileText } from '../../../host/content.ts';
import { adminKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { runShell } from '../../../modules/contract/change.ts';
import type { Plan, Seen } from '../../../modules/contract/define.ts';
import { choice, list, text, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { defineStep } from '../../model/step.ts';
import { kubectlList, kubectlQuery, kubectlRun } from '../../objects/kubectl.ts';
import { Bindings, deletionWords, grantsIn, notingRevoked, revokedGroupsFile } from '../access.ts';

const revokedGroups = file(revokedGroupsFile, { contentLimit: 4 << 20 });
const bindings = kubectlQuery(adminKubeconfig, ['get', 'clusterrolebindings', '--output=json']);

const params = z.strictObject({
  state: withDefault(
    choice(['enforced', 'listed', 'noted']),
    'enforced',
    '`enforced` deletes the bindings. `listed` only returns the groups, and `noted` gives them to a new node',
  ),
  groups: withDefault(list(text()), [], 'With `noted`: the groups that `listed` has returned'),
});

const groupsIn = (seen: Seen): readonly string[] =>
  (fileText(seen(revokedGroups)) ?? '').split('\n').filter((line) => line !== '');

function enforcing(seen: Seen): Plan {
  if (!seen(revokedGroups).exists) return plan([], { why: 'no kubeconfig was revoked' });
  const found = kubectlList(seen(bindings), Bindings);
  if (!found.ok) return refuse(`kubectl gave no answer: ${found.error}`, { help: 'See "hlb status"' });
  const groups = groupsIn(seen);
  const revived = grantsIn(found.value).filter(({ group }) => groups.includes(group));
  if (revived.length === 0) return plan([], { why: 'no revoked kubeconfig has its binding' });
  const summary = `revoke again: ${revived.map(({ binding }) => binding).join(', ')}`;
  return plan([kubectlRun(adminKubeconfig, deletionWords(revived), { summary })]);
}

export default defineStep({
  name: 'revoked_access',
  summary: 'Deletes the bindings of revoked kubeconfigs that a restore has brought back',
  params,
  returns: z.object({
    groups: z.array(z.string()).optional().meta({ description: 'With `listed`: the revoked groups' }),
  }),
  convergence: (p) => (p.state === 'listed' ? 'reads' : 'converges'),
  observe: (p, seen) =>
    p.state === 'enforced' && seen.maybe(revokedGroups)?.exists === true ? [revokedGroups, bindings] : [revokedGroups],
  plan: (p, seen) => {
    if (p.state === 'enforced') return enforcing(seen);
    const known = groupsIn(seen);
    const missing = p.state === 'noted' ? p.groups.filter((one) => !known.includes(one)) : [];
    if (missing.length === 0) return plan([], { why: 'the host knows all revocations' });
    return plan([runShell(notingRevoked(missing).join(' && '), { summary: 'note the revoked kubeconfigs' })]);
  },
  result: (p, seen) => (p.state === 'listed' ? { groups: [...groupsIn(seen)] } : {}),
});
