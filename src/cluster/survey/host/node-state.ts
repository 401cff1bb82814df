import { endpointText } from '../../../core/address.ts';
import { attempt, containers, file, wait } from '../../../host/ask.ts';
import { answersAt } from '../../../host/condition.ts';
import type { Observation } from '../../../host/observation.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import {
  daysLeft,
  expirationOf,
  expirationQuery,
  offlineExpirationQuery,
} from '../../certificates/host/certificates.ts';
import { places } from '../../control-plane/certificate-places.ts';
import { manifestQueryOf, stoppedQueryOf } from '../../control-plane/host/control-plane.ts';
import { ofThisCluster } from '../../model/certificate.ts';
import { type Component, components } from '../../model/components.ts';
import { type Answer, answered, type Certificates, type ComponentState, unanswered } from '../../model/snapshot.ts';

/** The parts of a node's state, each with its questions, so that a module asks only for those that its rules read. */

/** Waits up to `seconds` for an API server that is starting. */
export const apiReadyQuery = (address: string, port: number, seconds: number) =>
  wait(answersAt(`https://${endpointText(address, port)}/readyz`, ofThisCluster), {
    timeoutMs: seconds * 1000,
    intervalMs: 500,
  });

const expirationFrom = (seen: Seen) => expirationOf(seen.maybe(offlineExpirationQuery) ?? seen(expirationQuery));

export function certificatesOf(seen: Seen, now: number): Answer<Certificates> {
  const found = expirationFrom(seen);
  if (!found.answered) return found;
  const { certificates, certificateAuthorities } = found.value;
  const leaves = certificates
    .filter(({ missing }) => !missing)
    .map((one) => ({ name: one.name, days: daysLeft(one, now), renewable: !one.externallyManaged }));
  const authorities = certificateAuthorities
    .filter(({ missing }) => !missing)
    .map((one) => ({ name: one.name, days: daysLeft(one, now) }));
  const undated = [...leaves, ...authorities].find(({ days }) => Number.isNaN(days));
  if (undated !== undefined) return unanswered(`kubeadm did not report when the certificate ${undated.name} expires`);
  return answered({ leaves, authorities });
}

const containersQuery = (component: Component) => attempt(containers(component));
const changeQuery = (path: string) => file(path, { follow: true, exact: true });

/** The questions of `componentsOf`, which include that of `certificatesOf`. */
export const componentQueries = (expiration = expirationQuery): readonly Observation[] => [
  expiration,
  ...components.flatMap((name) => [manifestQueryOf(name), stoppedQueryOf(name), containersQuery(name)]),
  ...Object.values(places).flatMap(({ path, component }) => (component === '' ? [] : [changeQuery(path)])),
];

/** Returns the components that kubeadm has made certificates for, in the order in which they restart. */
export function componentsOf(seen: Seen): Answer<ComponentState[]> {
  const found = expirationFrom(seen);
  if (!found.answered) return found;
  const used = found.value.certificates.flatMap(({ name, missing }) => (missing ? [] : (places[name] ?? [])));
  const states: ComponentState[] = [];
  for (const name of components) {
    const paths = used.filter(({ component }) => component === name).map(({ path }) => path);
    if (paths.length === 0) continue;
    const listed = seen(containersQuery(name));
    if (!listed.answered) return unanswered(listed.reason);
    const running = listed.fact.containers.find((one) => one.name === name && one.state === 'running');
    const elsewhere = seen(stoppedQueryOf(name)).exists ? 'stopped' : 'absent';
    states.push({
      name,
      manifest: seen(manifestQueryOf(name)).exists ? 'present' : elsewhere,
      started_at: running === undefined ? null : Math.ceil(running.createdAt),
      files: paths.map((path) => {
        const fact = seen(changeQuery(path));
        return { path, changed_at: fact.exists ? Math.floor(fact.mtime * 1000) : null };
      }),
    });
  }
  return answered(states);
}
