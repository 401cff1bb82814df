import { z } from 'zod';
import { KeyState, keyName, nextRotation, restartsOfRotation } from '../keys.ts';
import { int, required } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  control_planes: required(z.array(KeyState).min(1), 'The results of `encryption_info` of all control planes'),
  rotate_after: required(int({ min: 0 }), 'Days until a key is replaced; 0 replaces it whatever its age'),
});

/** Sends nothing to the host. */
export default defineStep({
  name: 'encryption_rotation',
  summary: 'Decides whether the key that encrypts Secrets is replaced, and whether an earlier rotation continues',
  params,
  returns: z.object({
    due: z.boolean().meta({ description: 'Whether there is something to do' }),
    needs_flags: z.boolean().meta({ description: 'Whether it is due, and an API server does not reload the file yet' }),
    was_plain: z.boolean().meta({ description: 'Whether it is due, and etcd may have Secrets in plain text' }),
    key: z.string().meta({ description: 'Name of the key that all control planes get; empty if nothing is due' }),
    holder: z.string().meta({ description: 'The control plane that has this key, or that generates it' }),
  }),
  plan: (p, _seen, _inputs, { now }) => {
    const problems = p.control_planes.filter((one) => one.problem !== '').map((one) => `${one.host}: ${one.problem}`);
    if (problems.length === 0) return plan([], { why: nextRotation(p.control_planes, now, p.rotate_after).reason });
    return refuse(['hlb cannot replace the key on these control planes:', ...problems].join('\n'), {
      help: 'Rotate it by hand: https://kubernetes.io/docs/tasks/administer-cluster/encrypt-data/',
    });
  },
  result: (p, _seen, _plan, _done, _inputs, { now }) => {
    const rotation = nextRotation(p.control_planes, now, p.rotate_after);
    const due = rotation.next !== 'nothing';
    const { key, holder } =
      rotation.next === 'continue'
        ? rotation
        : { key: due ? keyName(now) : '', holder: p.control_planes[0]?.host ?? '' };
    return { due, ...restartsOfRotation(p.control_planes, due), key, holder };
  },
});
