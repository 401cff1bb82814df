import { z } from 'zod';
import { defragmentationReason, sizeText } from '../rules.ts';
import type { EtcdStorage } from '../../model/snapshot.ts';
import { etcdctlFunction } from '../../control-plane/host/etcdctl.ts';
import { runShell } from '../../../modules/contract/change.ts';
import type { Plan } from '../../../modules/contract/define.ts';
import { choice, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { storageOf, storageQuery } from '../host/etcd-storage.ts';
import { defineStep } from '../../model/step.ts';

const params = z.strictObject({
  state: withDefault(
    choice(['checked', 'compacted', 'defragmented', 'disarmed']),
    'checked',
    '`checked` only reports. `compacted` drops the old revisions on all members. `defragmented` shrinks the database of this host, which blocks its member meanwhile. `disarmed` ends the alarm NOSPACE if all members are below the quota',
  ),
});
type Params = z.output<typeof params>;

const e = 'e --command-timeout=600s';

const etcdctl = (summary: string, script: string): Plan =>
  plan([runShell(`${etcdctlFunction()}\n${script}`, { summary, timeoutMs: 610_000, touches: ['etcd'] })]);

function disarming({ no_space: isArmed, members, quota }: EtcdStorage): Plan {
  if (!isArmed) return plan([], { why: 'etcd has no alarm NOSPACE' });
  const full = members.find(({ size }) => size >= quota);
  if (full === undefined) return etcdctl('disarm the alarm NOSPACE', `${e} alarm disarm`);
  return refuse(`Expected less than the quota of ${sizeText(quota)} on ${full.address}, found ${sizeText(full.size)}`, {
    help: 'Delete objects, such as Events, which works in spite of the alarm. Then run this again',
  });
}

function planFor(p: Params, storage: EtcdStorage): Plan {
  switch (p.state) {
    case 'checked':
      return plan([], { why: 'asking changes nothing' });
    case 'compacted':
      // Without writes the revision stays, so an interrupted run may have compacted it.
      return etcdctl(
        `compact etcd to revision ${storage.revision}`,
        `said=$(${e} compact --physical ${storage.revision} 2>&1) || case $said in *'has been compacted'*) ;; *) echo "$said" >&2; exit 1;; esac`,
      );
    case 'defragmented':
      return etcdctl('defragment the member of etcd', `${e} defrag`);
    case 'disarmed':
      return disarming(storage);
  }
}

const blocks = (p: Params | undefined): boolean => p === undefined || p.state === 'defragmented';

/** https://etcd.io/docs/v3.6/op-guide/maintenance/ */
export default defineStep({
  name: 'etcd_defragment',
  summary: 'Reports whether etcd needs a defragmentation, compacts it, defragments one member, or disarms NOSPACE',
  params,
  returns: z.object({
    reason: z.string().meta({ description: 'Why a defragmentation was due before the task; empty if none was' }),
    no_space: z.boolean().meta({ description: 'Whether etcd had the alarm NOSPACE before the task' }),
    sizes: z.array(z.string()).meta({ description: 'The address and the size of each member before the task' }),
  }),
  convergence: ({ state }) => (state === 'checked' ? 'reads' : state === 'disarmed' ? 'converges' : 'always'),
  observe: () => [storageQuery],
  plan: (p, seen) => {
    const storage = storageOf(seen(storageQuery));
    if (storage.answered) return planFor(p, storage.value);
    return refuse(storage.reason, { help: 'Run this on a control plane whose etcd runs, see "hlb status"' });
  },
  result: (_p, seen) => {
    const storage = storageOf(seen(storageQuery));
    if (!storage.answered) return {};
    return {
      reason: defragmentationReason(storage.value) ?? '',
      no_space: storage.value.no_space,
      sizes: storage.value.members.map(({ address, size }) => `${address}: ${sizeText(size)}`),
    };
  },
  // The API server uses only the member on its host.
  disrupts: (p, made) => (blocks(p) && made.kind === 'plan' ? ['etcd', 'api_server'] : ['nothing']),
  mayDisrupt: (p) => (blocks(p) ? ['etcd', 'api_server'] : ['nothing']),
});
