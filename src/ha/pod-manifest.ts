import { file } from '../host/ask.ts';
import type { FileFact } from '../host/observation.ts';
import { configName, podLayout } from './layout.ts';

/** Reads the manifest of the balancer's static pod. */
export const manifestQuery = (pod: string) =>
  file(`/etc/kubernetes/manifests/${pod}.yaml`, { contentLimit: 64 * 1024 });

/**
 * Returns the single file that a pod mounts as its configuration, as older balancer pods did
 * (`/etc/kubernetes/haproxy-apiserver-lb.cfg`). The container keeps the inode of that file: it never sees a replacement
 * by rename, and a reload serves the old content without an error. The file in another directory than hlb's counts too.
 */
export function mountedFile(manifest: FileFact | undefined): string | undefined {
  if (manifest?.exists !== true || manifest.content === undefined) return undefined;
  const found = new TextDecoder().decode(manifest.content).matchAll(/\bpath:\s*["']?(\/[^\s"',}]*[^\s"',}/])/g);
  const paths = Array.from(found, ([, path = '']) => path);
  const single = paths.find((path) => path.endsWith('.cfg'));
  if (single !== undefined || paths.includes(podLayout.directory)) return single;
  const directory = paths.find((path) => /^\/(etc|opt|srv|usr)\/.*haproxy/.test(path));
  return directory === undefined ? undefined : `${directory}/${configName}`;
}
