import { z } from 'zod';
import { parseGoJson } from '../../../host/go-json.ts';
import { kubeNodesOf, kubeNodesQuery } from '../../objects/node-states.ts';
import { type Ask, get, podsAt } from '../../workloads/host/workloads.ts';
import { Labels } from '../../workloads/state.ts';
import { recordName, ShutdownRecord } from '../record.ts';
import type { Storage } from '../rounds.ts';

const metadata = z.object({ namespace: z.string() });
const volumes = z.array(z.object({ hostPath: z.object({ path: z.string() }).optional() })).default([]);
const DaemonSet = z.object({ metadata, spec: z.object({ template: z.object({ spec: z.object({ volumes }) }) }) });
const Service = z.object({
  metadata,
  spec: z.object({ selector: Labels.default({}), ports: z.array(z.object({ port: z.int() })).default([]) }),
});

const filePorts = { smb: 445, nfs: 2049, iscsi: 3260 };

function storageAt(ask: Ask): Storage {
  // Every CSI driver registers with kubelet through this folder.
  const drivers = get(ask, 'the DaemonSets', DaemonSet, 'daemonsets', '--all-namespaces').filter(({ spec }) =>
    spec.template.spec.volumes.some(({ hostPath }) => /\/plugins_registry\/?$/.test(hostPath?.path ?? '')),
  );
  const servers = get(ask, 'the Services', Service, 'services', '--all-namespaces').filter(
    ({ spec }) =>
      Object.keys(spec.selector).length > 0 && spec.ports.some(({ port }) => Object.values(filePorts).includes(port)),
  );
  return {
    namespaces: drivers.map((one) => one.metadata.namespace),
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
