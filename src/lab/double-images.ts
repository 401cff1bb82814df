import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { kubeVipImage } from '../cluster/containerd/image-name.ts';
import { doubleLabel, imageVersions, runtimeDir, versionVariable } from './double-names.ts';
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
  env: Readonly<Record<string, string>>,
  more: ImageSpec['fill'] = async () => {},
): ImageSpec {
  const all = {
    PATH: '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin',
    LD_LIBRARY_PATH: `${runtimeDir}/lib`,
    ...env,
  };
  return {
    references: [reference],
    config: {
      Env: Object.entries(all).map(([key, value]) => `${key}=${value}`),
      Entrypoint: [`/usr/local/bin/${name}`],
      WorkingDir: '/',
      Labels: { [doubleLabel]: name },
    },
    createdBy: `hlb lab: test double of ${name}`,
    fill: async (root) => {
      await more(root);
      const program = join(root, 'usr/local/bin', name);
      mkdirSync(dirname(program), { recursive: true });
      mkdirSync(join(root, runtimeDir), { recursive: true });
      writeFileSync(program, `#!${runtimeDir}/bin/node ${runtimeDir}/js/${name}.js\n`, { mode: 0o755 });
      mkdirSync(join(root, 'etc'));
      writeFileSync(join(root, 'etc/nsswitch.conf'), 'hosts: files\n');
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
      doubleOf(base, name, `registry.k8s.io/${name}:${version}`, { [versionVariable]: version }),
    ),
  ),
  doubleOf(base, 'kube-vip', kubeVipImage, {}, async (root) => {
    // The tools have their own root, because they need the libraries of the host image. Those of the runtime may be
    // newer.
    for (const tool of ['/usr/bin/ip', '/usr/bin/arping']) await copyProgram(base, tool, join(root, 'tools'));
  }),
];
