import { file } from '../../../host/ask.ts';
import { fileText } from '../../../host/content.ts';
import type { FileFact } from '../../../host/observation.ts';
import { configName, podLayout } from '../../model/balancer-layout.ts';

/** Reads the manifest of the balancer's static pod. */
export const manifestQuery = (pod: string) =>
  file(`/etc/kubernetes/manifests/${pod}.yaml`, { contentLimit: 64 * 1024 });

/**
 * Returns the configuration file of a pod that hlb cannot reload; undefined for hlb's own. Older balancer pods mount a single
 * file (`/etc/kubernetes/haproxy-apiserver-lb.cfg`), whose inode the container keeps: it never sees a replacement by rename,
 * and a reload serves the old content without an error. Other pods mount a directory, but not the one for hlb's sockets.
 */
export function mountedFile(manifest: FileFact | undefined): string | undefined {
  const found = (fileText(manifest) ?? '').matchAll(/\bpath:\s*["']?(\/[^\s"',}]*[^\s"',}/])/g);
  const paths = Array.from(found, ([, path = '']) => path);
  const single = paths.find((path) => path.endsWith('.cfg'));
  if (single !== undefined || paths.includes(podLayout.socketDirectory)) return single;
  const directories = paths.filter((path) => /^\/(etc|opt|srv|usr|var)\//.test(path));
  const directory = directories.find((path) => path.includes('haproxy')) ?? directories[0];
  return directory === undefined ? undefined : `${directory}/${configName}`;
}
