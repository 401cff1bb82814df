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
