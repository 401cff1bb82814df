import { kubesprayReason, kubesprayTrace } from '../../adoption/kubespray.ts';
import { file } from '../../../host/ask.ts';
import type { Plan, Seen } from '../../../module/define.ts';
import { refuse } from '../../../module/plan.ts';

export const kubesprayQuery = file(kubesprayTrace);

/** For the modules with which playbooks begin on a node. */
export const kubesprayRefusal = (seen: Seen): Plan | undefined =>
  seen(kubesprayQuery).exists
    ? refuse(kubesprayReason, { help: `If Kubespray no longer manages this host, remove ${kubesprayTrace}` })
    : undefined;
