import { answered, type NodeState } from '../../../../src/cluster/model/snapshot.ts';
import { down } from '../rules/judged.ts';

/** A control plane whose shutdown has begun. */
export const marked: Partial<NodeState> = { open_operation: { kind: 'shutdown' } };

/** A control plane whose components a shutdown has stopped. */
export const stopped: Partial<NodeState> = {
  ...marked,
  ...down,
  components: answered(
    ['etcd', 'kube-apiserver'].map((name) => ({ name, manifest: 'stopped', started_at: null, files: [] })),
  ),
};
