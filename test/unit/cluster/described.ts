import type { ClusterModel, NodeModel } from '../../../src/cluster/model/settings/model.ts';
import { readCluster } from '../../../src/project/inventory/cluster/read-cluster.ts';
import type { Surroundings } from '../../../src/project/inventory/host-scope.ts';
import { load } from '../project/inventory/fixture.ts';

export interface Described {
  readonly cluster: ClusterModel;
  readonly node: (name: string) => NodeModel;
}

export const nothingAround: Surroundings = {
  extra: new Map(),
  workingDirectory: '/',
  answer: () => undefined,
  now: () => 0,
  random: () => 0,
};

/** Returns `hlb_cluster` and `hlb_node` of an inventory. Throws if a setting is wrong. */
export async function modelOf(text: string): Promise<Described> {
  const loaded = await load({ 'hosts.yml': text });
  const { model, node, diagnostics } = readCluster(loaded.inventory, nothingAround);
  const [problem] = [...loaded.diagnostics, ...diagnostics];
  if (problem !== undefined) throw new Error(problem.message);
  return { cluster: model, node: (name) => node(name, nothingAround).model };
}
