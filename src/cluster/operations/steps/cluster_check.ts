import { z } from 'zod';
import { obstaclesTo, steps } from '../step-obstacles.ts';
import { RuleCluster, RuleNode } from '../../model/rule.ts';
import { answered, notAsked } from '../../model/snapshot.ts';
import { choice, filledText, list, required, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { expirationQuery } from '../../certificates/host/certificates.ts';
import { apiParam, clusterParam, nodeParam } from '../../model/params.ts';
import { certificatesOf } from '../../survey/host/node-state.ts';
import { clockOffsetOf, clockQuery } from '../../machine/host/clock.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  before: required(
    choice(steps),
    '`maintenance`: the clock is right, the other members of etcd vote and no CA has expired. `join`: etcd can take a new member. `replacement`: a control plane takes the place of the leaving one',
  ),
  api: apiParam('The result of `cluster_info`'),
  joining: withDefault(list(filledText()), [], 'For `join` and `replacement`: the control planes that will join'),
  leaving: withDefault(list(filledText()), [], 'For `replacement`: the control planes that will leave'),
  cluster: clusterParam(RuleCluster),
  node: nodeParam(RuleNode),
});
type Params = z.output<typeof params>;

const readsClock = ({ before }: Params): boolean => before === 'maintenance';
const readsCertificates = ({ before, node }: Params): boolean => node.is_control_plane && before === 'maintenance';

export default defineStep({
  name: 'cluster_check',
  summary:
    'Checks that the next step of a playbook is safe on this node, and fails with all obstacles; changes nothing',
  params,
  observe: (p) => [...(readsClock(p) ? [clockQuery] : []), ...(readsCertificates(p) ? [expirationQuery] : [])],
  plan: (p, seen, _inputs, { now }) => {
    const obstacles = obstaclesTo(p.before, {
      ...p,
      clockOffset: readsClock(p) ? answered(clockOffsetOf(seen, now)) : notAsked,
      certificates: readsCertificates(p) ? certificatesOf(seen, now) : notAsked,
    });
    return obstacles.length === 0 ? plan([], { why: 'nothing forbids the step' }) : refuse(obstacles.join('\n'));
  },
});
