import { z } from 'zod';
import { endpointText } from '../../../core/address.ts';
import { http } from '../../../host/ask.ts';
import type { Observation } from '../../../host/observation.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { kubeletConfig } from '../../../modules/contract/kubernetes.ts';
import { textOf, textQuery } from '../../../modules/lib/probe.ts';
import { kubeletConfigIn } from '../../kubeadm-config/fields.ts';

/** The questions to kubelet's health endpoint, whose address and port are in its configuration. */

const Health = z.object({ healthzBindAddress: z.string().default('127.0.0.1'), healthzPort: z.int().default(10248) });

export function kubeletHealthUrl(config: string): string {
  const { healthzBindAddress: address, healthzPort: port } = kubeletConfigIn(config, Health) ?? Health.parse({});
  return `http://${endpointText(['0.0.0.0', '::', ''].includes(address) ? '127.0.0.1' : address, port)}/healthz`;
}

export const kubeletFile = textQuery(kubeletConfig);

const healthQuery = (config: string) => http(kubeletHealthUrl(config), { timeoutMs: 5000 });

/** Reads kubelet's own port only if the default one does not answer, which saves most hosts a round trip. */
export const kubeletHealthQueries = (seen: Seen): readonly Observation[] => [
  healthQuery(''),
  ...(seen.maybe(healthQuery(''))?.status === 0 ? [kubeletFile, healthQuery(textOf(seen, kubeletFile))] : []),
];

export const isKubeletHealthy = (seen: Seen): boolean =>
  ['', textOf(seen, kubeletFile)].some((config) => seen.maybe(healthQuery(config))?.status === 200);
