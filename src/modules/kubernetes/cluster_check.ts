import { z } from 'zod';
import { newCaFile } from '../../cluster/ca/rotation.ts';
import { obstaclesTo, steps } from '../../cluster/rules/obstacles.ts';
import { RuleCluster, RuleNode } from '../../cluster/rules/rule.ts';
import { answered, notAsked } from '../../cluster/state.ts';
import { file } from '../../host/ask.ts';
import { defineModule } from '../../module/define.ts';
import { choice, filledText, list, required, withDefault } from '../../module/params.ts';
import { plan, refuse } from '../../module/plan.ts';
import { expirationQuery } from '../lib/certificates.ts';
import { apiParam, clusterParam, nodeParam } from '../lib/cluster-params.ts';
import { certificatesOf, clockOffsetOf, clockQuery, versionQueries, versionsOf } from '../lib/node-state.ts';

const params = z.strictObject({
  before: required(
    choice(steps),
    '`changes`: the clock is right. `kubeadm`: also, no rotation of the CA is under way. `maintenance`: the clock is right, the other members of etcd vote and no CA has expired. `upgrade`: version skew, etcd, the Node and the CAs allow an upgrade. `kubeadm_upgrade`: version skew, etcd and the installed kubeadm do. `join`: etcd can take a new member. `replacement`: a control plane takes the place of the leaving one',
  ),
  api: apiParam('The result of `cluster_info`; `changes` and `kubeadm` do not need it'),
  joining: withDefault(list(filledText()), [], 'For `join` and `replacement`: the control planes that will join'),
  leaving: withDefault(list(filledText()), [], 'For `replacement`: the control planes that will leave'),
  cluster: clusterParam(RuleCluster),
  node: nodeParam(RuleNode),
});
type Params = z.output<typeof params>;

const readsClock = ({ before }: Params): boolean => ['changes', 'kubeadm', 'maintenance'].includes(before);
const readsVersions = ({ before }: Params): boolean => before === 'upgrade' || before === 'kubeadm_upgrade';
const readsCertificates = ({ before, node }: Params): boolean =>
  node.is_control_plane && (before === 'maintenance' || before === 'upgrade');

export default defineModule({
  name: 'cluster_check',
  summary:
    'Checks that the next step of a playbook is safe on this node, and fails with all obstacles; changes nothing',
  examples: ['cluster_check:\n  before: changes', 'cluster_check:\n  before: maintenance\n  api: "{{ cluster }}"'],
  params,
  returns: z.object({}),
  convergence: () => 'reads',
  observe: (p) => [
    ...(readsClock(p) ? [clockQuery] : []),
    ...(p.before === 'kubeadm' ? [file(newCaFile)] : []),
    ...(readsCertificates(p) ? [expirationQuery] : []),
    ...(readsVersions(p) ? versionQueries : []),
  ],
  plan: (p, seen, _inputs, { now }) => {
    const obstacles = obstaclesTo(p.before, {
      ...p,
      clockOffset: readsClock(p) ? answered(clockOffsetOf(seen, now)) : notAsked,
      rotatesCa: p.before === 'kubeadm' && seen(file(newCaFile)).exists,
      certificates: readsCertificates(p) ? certificatesOf(seen, now) : notAsked,
      versions: readsVersions(p) ? versionsOf(seen) : notAsked,
    });
    return obstacles.length === 0 ? plan([], { why: 'nothing forbids the step' }) : refuse(obstacles.join('\n'));
  },
  result: () => ({}),
  mayDisrupt: () => ['nothing'],
});
