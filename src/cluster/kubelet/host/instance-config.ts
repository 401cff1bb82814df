import { z } from 'zod';
import { kubeletFlagsFile, kubeletInstanceConfig } from '../../../host/kubelet-files.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { textOf, textQuery } from '../../../modules/lib/probe.ts';
import { documentIn } from '../../kubeadm-config/fields.ts';
import { versionIn } from '../../model/versions.ts';

const [instanceFile, flagsFile] = [textQuery(kubeletInstanceConfig), textQuery(kubeletFlagsFile)];
export const instanceConfigQueries = [instanceFile, flagsFile];

const InstanceConfig = z.object({ containerRuntimeEndpoint: z.string() });

/**
 * Reports whether "kubeadm upgrade" would not find the socket of the container runtime. The upgrade to 1.34 moves it from the
 * flags and the Node to instance-config.yaml, so that file may be missing while kubelet has the flag. See GetNodeRegistration
 * and WriteKubeletConfigFiles in kubeadm.
 */
export function isInstanceConfigDamaged(seen: Seen, kubeletVersion: string): boolean {
  const found = seen(instanceFile);
  if (!found.answered) return false;
  if (found.fact.exists) return documentIn(textOf(seen, instanceFile), InstanceConfig) === undefined;
  const hasFlag = textOf(seen, flagsFile).includes('--container-runtime-endpoint');
  return !hasFlag && (versionIn(kubeletVersion)?.minor ?? 0) >= 34;
}
