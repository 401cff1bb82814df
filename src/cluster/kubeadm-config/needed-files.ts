import { posix } from 'node:path';
import { z } from 'zod';
import type { ClusterModel } from '../model/settings/model.ts';
import { documentIn } from './fields.ts';

const Section = z
  .object({
    extraArgs: z.array(z.object({ name: z.string(), value: z.string().default('') })).default([]),
    extraVolumes: z
      .array(z.object({ hostPath: z.string(), mountPath: z.string(), pathType: z.string().default('') }))
      .default([]),
  })
  .prefault({});
const Sections = z.object({ apiServer: Section, controllerManager: Section, scheduler: Section });

const pki = { hostPath: '/etc/kubernetes/pki', mountPath: '/etc/kubernetes/pki' };
/** "kubeadm join" creates or downloads these. */
const ofKubeadm =
  /^\/etc\/kubernetes\/(pki\/(etcd\/)?(ca|sa|server|peer|apiserver(-kubelet-client|-etcd-client)?|front-proxy-(ca|client))\.(crt|key|pub)|(admin|scheduler|controller-manager)\.conf)$/;

const isBelow = (path: string, directory: string): boolean => path === directory || path.startsWith(`${directory}/`);

/**
 * Lists the paths without which a new control plane does not start with this ClusterConfiguration, and which neither
 * kubeadm nor hlb brings. kubeadm would add its member to etcd first.
 */
export function filesOfOperator(
  cluster: Pick<ClusterModel, 'control_plane_files' | 'encryption_file'>,
  clusterConfiguration: string,
): readonly string[] {
  const brought = [
    cluster.encryption_file,
    ...cluster.control_plane_files.map((path) => posix.join('/etc/kubernetes', path)),
  ];
  const paths = Object.values(documentIn(clusterConfiguration, Sections) ?? {}).flatMap(
    ({ extraArgs, extraVolumes }) => [
      ...extraVolumes
        .filter(({ pathType }) => ['File', 'Directory'].includes(pathType))
        .map(({ hostPath }) => hostPath),
      ...extraArgs
        .filter(({ name }) => /(file|config|certificate|key|authority)$/.test(name))
        .flatMap(({ value }) => {
          const volume = [...extraVolumes, pki].find(({ mountPath }) => isBelow(value, mountPath));
          return volume === undefined ? [] : [volume.hostPath + value.slice(volume.mountPath.length)];
        }),
    ],
  );
  return [...new Set(paths)].filter((path) => !ofKubeadm.test(path) && !brought.some((one) => isBelow(one, path)));
}
