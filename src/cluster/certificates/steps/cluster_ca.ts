import { z } from 'zod';
import { HostCa, newCaFile, rotationDirectory, type Round } from '../rotation.ts';
import { text } from '../../model/snapshot.ts';
import { endpointText } from '../../../core/address.ts';
import { caText, certificateFingerprints } from '../../model/certificate.ts';
import { command, directory, file } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { runShell } from '../../../modules/contract/change.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { caKeyQuery } from '../../../modules/contract/kubeadm-progress.ts';
import { kubeletConfig, kubeletKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { choice, int, withDefault } from '../../../modules/contract/params.ts';
import { planOr } from '../../../modules/contract/plan.ts';
import { clusterParam, nodeParam } from '../../model/params.ts';
import { manifestQueryOf, stoppedQueryOf } from '../../control-plane/host/control-plane.ts';
import { defineStep } from '../../model/step.ts';
import { generating, ofControlPlane, ofNode, proving } from './cluster_ca/scripts.ts';

const params = z.strictObject({
  state: withDefault(
    choice(['read', 'generated', 'control_plane', 'node', 'proven']),
    'read',
    '`generated` makes the new CA on this control plane, unless it has one. `control_plane` writes the files of the control plane for a round, and `node` those of kubelet; both must be restarted. `proven` fails unless the API server of the host refuses the old admin.conf',
  ),
  round: withDefault(
    int({ min: 1, max: 3 }),
    1,
    '1: both CAs are trusted. 2: the new one signs. 3: only the new one is trusted',
  ),
  cluster: clusterParam(z.object({ api_port: z.int() })),
  node: nodeParam(z.object({ node_address: z.string() })),
});
type Params = z.output<typeof params>;

const newCa = file(newCaFile, { contentLimit: 64 * 1024 });
const marks = directory(rotationDirectory, { depth: 1 });
const manifests = (['kube-apiserver', 'kube-controller-manager'] as const).flatMap((component) => [
  manifestQueryOf(component).path,
  stoppedQueryOf(component).path,
]);
/** Prints only paths, since kubelet.conf may hold a key. A worker has no manifests. */
const usedFiles = command(
  [
    'grep',
    '-shoE',
    '[A-Za-z-]*([Ff]ile|certificate|authority)(=|: )/[^"]*',
    ...manifests,
    kubeletKubeconfig,
    kubeletConfig,
  ],
  { answers: [{ code: 0 }, { code: 1 }, { code: 2 }] },
);

const roundOf = ({ round }: Params): Round => (round === 1 || round === 2 ? round : 3);

function changesOf(p: Params, seen: Seen): readonly Change[] {
  // A lost connection must not leave a certificate beside the key of the other CA.
  const running = (script: string, summary: string): readonly Change[] => [
    runShell(script, { summary, detach: true, timeoutMs: 300_000, touches: ['file:/etc/kubernetes'] }),
  ];
  switch (p.state) {
    case 'read':
      return [];
    case 'generated':
      return seen(newCa).exists ? [] : running(generating, 'make a new CA');
    case 'control_plane':
      return running(ofControlPlane(roundOf(p)), `write the files of the control plane for round ${p.round}`);
    case 'node':
      return running(ofNode(roundOf(p)), `write the files of kubelet for round ${p.round}`);
    case 'proven':
      return running(
        proving(`https://${endpointText(p.node.node_address, p.cluster.api_port)}`),
        'try the old admin.conf',
      );
  }
}

export default defineStep({
  name: 'cluster_ca',
  summary: "Reads how far a rotation of the cluster's CA has come on a host, or does one step of it; restarts nothing",
  params,
  returns: HostCa.extend({ folder: text('The folder that holds both CAs while the rotation lasts') }),
  convergence: ({ state }) => (state === 'read' ? 'reads' : state === 'generated' ? 'converges' : 'always'),
  observe: ({ state }) => [newCa, marks, caKeyQuery, ...(state === 'read' ? [usedFiles] : [])],
  plan: (p, seen) => planOr(changesOf(p, seen), 'no file has to change'),
  result: ({ state }, seen) => ({
    folder: rotationDirectory,
    next: certificateFingerprints(caText(seen(newCa)))[0] ?? '',
    done: seen(marks).entries.flatMap(({ path }) => /^(.+)\.done$/.exec(path)?.[1] ?? []),
    has_key: seen(caKeyQuery).exists,
    used_files: state === 'read' ? seen(usedFiles).stdout.split('\n').filter(Boolean) : [],
  }),
});
