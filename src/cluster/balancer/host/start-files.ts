import { attempt, file } from '../../../host/ask.ts';
import type { Observation } from '../../../host/observation.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { manifestsDirectory } from '../../../modules/contract/kubernetes.ts';
import { textOf, textQuery } from '../../../modules/lib/probe.ts';
import { configName, layoutOf, type Placement } from '../../model/balancer-layout.ts';
import { findApiBackend } from '../haproxy/api-backend.ts';
import { supportFilesIn } from '../haproxy/config.ts';

// The files that haproxy reads only when it starts, so that a running balancer hides their loss.

const configQuery = (placement: Placement) => textQuery(`${layoutOf(placement).directory}/${configName}`);

const supportOf = (placement: Placement, seen: Seen) =>
  supportFilesIn(textOf(seen, configQuery(placement)), layoutOf(placement).inside).map(({ name, hash }) => ({
    query: attempt(file(`${layoutOf(placement).directory}/${name}`, { hashes: ['sha256'] })),
    hash,
  }));

export const startFileQueries = (placement: Placement, seen: Seen): readonly Observation[] => [
  configQuery(placement),
  ...supportOf(placement, seen).map(({ query }) => query),
];

/** Returns the paths of those that are missing or damaged. `port` is that of the balancer's clients. */
export function unusableStartFiles(placement: Placement, port: number, seen: Seen): string[] {
  const config = configQuery(placement);
  const { path } = config.of;
  if (!findApiBackend({ path, text: textOf(seen, config) }, port).ok) return [path];
  return supportOf(placement, seen).flatMap(({ query, hash }) => {
    const found = seen(query);
    const isWhole = found.answered && found.fact.exists && found.fact.hashes.sha256?.startsWith(hash) === true;
    return isWhole ? [] : query.of.path;
  });
}

export const kubeVipManifest = file(`${manifestsDirectory}/kube-vip.yaml`);
