import type { Certificates } from '../state.ts';

/** Whatever an expired certificate authority signs is not valid, and a restarted component would not be trusted. */
export function authoritiesObstacle(host: string, { authorities }: Certificates): string | undefined {
  const names = authorities.filter(({ days }) => days < 0).map(({ name }) => name);
  return names.length === 0
    ? undefined
    : `A certificate authority of ${host} has expired: ${names.join(', ')}. Replace it first, see https://kubernetes.io/docs/tasks/tls/manual-rotation-of-ca-certificates/`;
}
