import { mkdirSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { kubeVipImage } from '../cluster/model/image-name.ts';
import { doubleLabel, imageVersions, runtimeDir, versionVariable } from './double-names.ts';
import { put } from './files.ts';
import { imagePath } from './images.ts';
import { copyProgram, loaderOf } from './libraries.ts';
import type { ImageSpec } from './oci.ts';

/**
 * Describes an image that contains almost nothing. Its program is a script for the runtime mounted at /opt/hlb-doubles.
 * The loader is linked to its usual path, and LD_LIBRARY_PATH points to the libraries.
 */
function doubleOf(
  base: string,
  name: string,
  reference: string,
  env: readonly string[],
  more: ImageSpec['fill'] = async () => {},
): ImageSpec {
  return {
    references: [reference],
    config: {
      Env: [imagePath, `LD_LIBRARY_PATH=${runtimeDir}/lib`, ...env],
      Entrypoint: [`/usr/local/bin/${name}`],
      WorkingDir: '/',
      Labels: { [doubleLabel]: name },
    },
    createdBy: `hlb lab: test double of ${name}`,
    fill: async (root) => {
      await more(root);
      mkdirSync(join(root, runtimeDir), { recursive: true });
      put(root, `usr/local/bin/${name}`, `#!${runtimeDir}/bin/node ${runtimeDir}/js/${name}.js\n`, 0o755);
      put(root, 'etc/nsswitch.conf', 'hosts: files\n');
      const loader = loaderOf(base);
      mkdirSync(join(root, dirname(loader)), { recursive: true });
      symlinkSync(`${runtimeDir}/lib/${loader.split('/').at(-1)}`, join(root, loader));
    },
  };
}

const components = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const;

/** Describes the images of the doubles, for hosts with the root file system `base`. */
export const doubleImages = (base: string): readonly ImageSpec[] => [
  ...imageVersions.flatMap((version) =>
    components.map((name) =>
      doubleOf(base, name, `registry.k8s.io/${name}:${version}`, [`${versionVariable}=${version}`]),
    ),
  ),
  doubleOf(base, 'kube-vip', kubeVipImage, [], async (root) => {
    // The tools have their own root, because they need the libraries of the host image. Those of the runtime may be
    // newer.
    for (const tool of ['/usr/bin/ip', '/usr/bin/arping']) await copyProgram(base, tool, join(root, 'tools'));
  }),
];
