import { hlbDirectory } from '../../../kubeadm-config/files.ts';
import { prepares } from '../../../model/machine/inputs.ts';
import type { Occupants } from '../../../model/machine/state.ts';
import { sharedName } from '../../../model/machine/prerequisites.ts';
import { defaultPlace } from '../../../model/balancer-place.ts';
import { configName, podLayout, serviceLayout } from '../../../model/balancer-layout.ts';
import { directory, file } from '../../../../host/ask.ts';
import type { Observation } from '../../../../host/observation.ts';
import type { Seen } from '../../../../modules/contract/define.ts';
import {
  adminKubeconfig,
  bootstrapKubeconfig,
  kubeletConfig,
  manifestsDirectory,
  standaloneDropIn,
} from '../../../../modules/contract/kubernetes.ts';
import type { Inputs, Need } from '../../../../modules/contract/need.ts';
import { editableText, editQuery } from '../../../../modules/lib/edit-file.ts';
import { fileNeed, shippedPath } from '../../../kubeadm-config/host/kubeadm-render.ts';
import type { Params } from './part.ts';

const traces = [hlbDirectory, adminKubeconfig, bootstrapKubeconfig].map((path) => file(path));
const etcd = directory('/var/lib/etcd', { depth: 1 });
const hosts = editQuery('/etc/hosts');

function balancerFiles({ cluster, node }: Params): readonly string[] {
  if (!node.runs_balancer) return [];
  return cluster.lb_placement === 'static_pod'
    ? [`${podLayout.directory}/${configName}`, `${manifestsDirectory}/${defaultPlace.pod}.yaml`, standaloneDropIn]
    : [`${serviceLayout.directory}/${configName}`, '/etc/systemd/system/haproxy-apiserver-lb.service'];
}

/** These have no comment of hlb once kubeadm has begun. */
const nodeFiles = ({ cluster, node }: Params): readonly string[] => [
  ...(node.is_node ? [kubeletConfig] : []),
  ...(node.is_control_plane && cluster.lb_placement === 'kube_vip' ? [`${manifestsDirectory}/kube-vip.yaml`] : []),
];

const isOwn = (seen: Seen, path: string): boolean => editableText(seen(editQuery(path))).includes('# Written by hlb');

const shippedFiles = ({ cluster, node, before }: Params): readonly string[] =>
  prepares(before) && node.is_control_plane ? cluster.control_plane_files : [];
const shippedQuery = (name: string) => file(shippedPath(name), { follow: true, hashes: ['sha256'] });

/** Returns the paths of `control_plane_files` at which the host has a file with another content. */
const otherShippedFiles = (p: Params, seen: Seen, inputs: Inputs): readonly string[] =>
  shippedFiles(p).flatMap((name) => {
    const found = seen(shippedQuery(name));
    const { sha256 } = inputs(fileNeed(p.cluster, name)).content;
    return found.exists && found.hashes.sha256 !== sha256 ? [shippedPath(name)] : [];
  });

/** Unlike a `Part`, it also reads files of the controller. */
export const occupants = {
  needs: (p: Params): readonly Need[] => shippedFiles(p).map((name) => fileNeed(p.cluster, name)),
  observe: (p: Params): readonly Observation[] => {
    if (!prepares(p.before)) return [];
    const written = [...balancerFiles(p), ...nodeFiles(p)].map(editQuery);
    return [...traces, etcd, hosts, ...written, ...shippedFiles(p).map(shippedQuery)];
  },
  read: (p: Params, seen: Seen, inputs: Inputs): Occupants => {
    if (!prepares(p.before))
      return { begun: false, own_balancer: false, foreign_files: [], etcd_data: [], hosts_lines: [] };
    const begun = traces.some((one) => seen(one).exists);
    const name = sharedName(p.cluster);
    const isForeign = (path: string): boolean => seen(editQuery(path)).exists && !isOwn(seen, path);
    return {
      begun: begun || (nodeFiles(p).includes(kubeletConfig) && isOwn(seen, kubeletConfig)),
      own_balancer: balancerFiles(p).some((path) => isOwn(seen, path)),
      foreign_files: [
        ...balancerFiles(p).filter(isForeign),
        ...(begun ? [] : [...nodeFiles(p).filter(isForeign), ...otherShippedFiles(p, seen, inputs)]),
      ],
      etcd_data: seen(etcd).entries.flatMap(({ path }) => (path === 'lost+found' ? [] : [path])),
      hosts_lines: editableText(seen(hosts))
        .split('\n')
        .map((line) => line.replace(/#.*/, '').trim().split(/\s+/))
        .filter((words) => name !== '' && words.includes(name)),
    };
  },
};
