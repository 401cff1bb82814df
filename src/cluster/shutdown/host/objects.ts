import { posix } from 'node:path';
import { z } from 'zod';
import { parseGoJson } from '../../../host/go-json.ts';
import { kubeNodesOf, kubeNodesQuery } from '../../objects/node-states.ts';
import { type Ask, get, podsAt } from '../../workloads/host/workloads.ts';
import { Labels, Reference, titleOf } from '../../workloads/state.ts';
import { recordName, ShutdownRecord } from '../record.ts';
import type { Storage } from '../rounds.ts';

const metadata = z.object({ namespace: z.string() });
const volumes = z.array(z.object({ hostPath: z.object({ path: z.string() }).optional() })).default([]);
const DaemonSet = z.object({ metadata, spec: z.object({ template: z.object({ spec: z.object({ volumes }) }) }) });
const Service = z.object({
  metadata,
  spec: z.object({ selector: Labels.default({}), ports: z.array(z.object({ port: z.int() })).default([]) }),
});

const Volume = z.object({
  spec: z.object({ claimRef: Reference.prefault({}), csi: z.object({ driver: z.string() }).optional() }),
});

const filePorts = { smb: 445, nfs: 2049, iscsi: 3260 };

function storageAt(ask: Ask): Storage {
  // A CSI driver registers with kubelet through plugins_registry, and has its socket in a folder with its name.
  const drivers = get(ask, 'the DaemonSets', DaemonSet, 'daemonsets', '--all-namespaces')
    .map(({ metadata: { namespace }, spec }) => ({
      namespace,
      folders: spec.template.spec.volumes.map(({ hostPath }) => posix.basename(hostPath?.path ?? '')),
    }))
    .filter(({ folders }) => folders.includes('plugins_registry'));
  const ownVolumes = (drivers.length === 0 ? [] : get(ask, 'the volumes', Volume, 'persistentvolumes')).filter(
    ({ spec: { claimRef, csi } }) =>
      csi && drivers.some(({ namespace, folders }) => namespace === claimRef.namespace && folders.includes(csi.driver)),
  );
  const servers = get(ask, 'the Services', Service, 'services', '--all-namespaces').filter(
    ({ spec }) =>
      Object.keys(spec.selector).length > 0 && spec.ports.some(({ port }) => Object.values(filePorts).includes(port)),
  );
  return {
    namespaces: drivers.map(({ namespace }) => namespace),
    ownClaims: ownVolumes.map(({ spec }) => titleOf(spec.claimRef)),
    servers: servers.map((one) => ({ ...one.metadata, selector: one.spec.selector })),
  };
}

export const readPods = (ask: Ask) => ({ pods: podsAt(ask, {}), storage: storageAt(ask) });

export const nodesAt = (ask: Ask) =>
  ask('the nodes', kubeNodesQuery(undefined), (fact) => {
    const nodes = kubeNodesOf(fact, undefined);
    return nodes.answered ? [nodes.value] : undefined;
  })[0] ?? {};

const Stored = z.object({ data: z.object({ record: z.preprocess(parseGoJson, ShutdownRecord) }) });

export const recordAt = (ask: Ask): ShutdownRecord | undefined =>
  get(
    ask,
    `the ConfigMap ${recordName}`,
    Stored,
    'configmap',
    recordName,
    '--namespace=kube-system',
    '--ignore-not-found',
  )[0]?.data.record;
