/**
 * Returns a name as the runtime lists it: with its registry, and with either its digest or a tag.
 * https://github.com/distribution/reference/blob/main/normalize.go
 */
export function fullImageName(name: string): string {
  const [, registry = 'docker.io', rest = ''] = /^(?:(localhost|[^/]*[.:][^/]*)\/)?(.*)$/.exec(name) ?? [];
  const [, path = '', tag = ':latest', digest] = /^([^:@]*)(:[^@]*)?(@.*)?$/.exec(rest) ?? [];
  const library = registry === 'docker.io' && !path.includes('/') ? 'library/' : '';
  return `${registry}/${library}${path}${digest ?? tag}`;
}

export const isImageName = (name: string): boolean => /^\w[\w.:/@-]*$/.test(name);

/** Tags that never move, so that a node that joins later runs the same program as the others. */
export const haproxyTag = '3.2.26';
export const kubeVipImage = 'ghcr.io/kube-vip/kube-vip:v1.2.3';
