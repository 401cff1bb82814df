import { z } from 'zod';
import type { ContainerdNode } from './inputs.ts';
import { type Table, tomlText } from './toml.ts';

// https://github.com/containerd/containerd/blob/main/docs/hosts.md

export const defaultHostsDirectory = '/etc/containerd/certs.d';

type Registries = Pick<ContainerdNode, 'registries' | 'registry_mirrors'>;

/** Images of docker.io come from another host. */
const serverOf = (registry: string): string => (registry === 'docker.io' ? 'registry-1.docker.io' : registry);

export const credentialsOf = ({
  registries,
}: Registries): ReadonlyMap<string, { username: string; password: string }> =>
  new Map(
    Object.entries(registries).flatMap(([registry, { username, password }]) =>
      username === undefined || password === undefined ? [] : [[serverOf(registry), { username, password }] as const],
    ),
  );

const WithPasswords = z.record(z.string(), z.object({ password: z.coerce.string().optional() }).catch({})).catch({});

/** Returns the passwords in a value of `registries`, which need not be valid. */
export const passwordsIn = (registries: unknown): readonly string[] =>
  Object.values(WithPasswords.parse(registries)).flatMap(({ password }) => password ?? []);

/** The paths of the CA files on the controller, by registry. */
export const authoritiesOf = ({ registries }: Pick<Registries, 'registries'>): ReadonlyMap<string, string> =>
  new Map(
    Object.entries(registries).flatMap(([registry, { ca }]) => (ca === undefined ? [] : [[registry, ca] as const])),
  );

const registriesWithFiles = (node: Registries): readonly string[] => [
  ...new Set([
    ...Object.entries(node.registry_mirrors).flatMap(([registry, urls]) => (urls.length > 0 ? [registry] : [])),
    ...authoritiesOf(node).keys(),
  ]),
];

export const hasHostFiles = (node: Registries): boolean => registriesWithFiles(node).length > 0;

/** Returns the files below `directory` by path. containerd reads them at every pull. `read` returns the text of a CA file. */
export function hostFiles(
  node: Registries,
  directory: string,
  read: (path: string) => string,
): ReadonlyMap<string, string> {
  const authorities = authoritiesOf(node);
  const caPath = (registry: string): string => `${directory}/${registry}/hlb-ca.pem`;
  const ca = (registry: string): Table => (authorities.has(registry) ? { ca: caPath(registry) } : {});
  const mirror = (url: string): Table => ({
    capabilities: ['pull', 'resolve'],
    ...ca(url.split('/')[2] ?? ''),
    // Otherwise containerd appends /v2 to a path such as /v2/project.
    ...(/\/v2\/./.test(new URL(url).pathname) ? { override_path: true } : {}),
  });
  const hostsToml = (registry: string): string => {
    const mirrors = (node.registry_mirrors[registry] ?? []).map((url) => [url, mirror(url)] as const);
    // 1.6 rejects a file without a table "host".
    const host = mirrors.length > 0 ? Object.fromEntries(mirrors) : { [`https://${serverOf(registry)}`]: ca(registry) };
    return `# Written by hlb from "registry_mirrors" and "registries".\n${tomlText({ ...ca(registry), host })}`;
  };
  return new Map([
    ...[...authorities].map(([registry, path]) => [caPath(registry), read(path)] as const),
    ...registriesWithFiles(node).map((one) => [`${directory}/${one}/hosts.toml`, hostsToml(one)] as const),
  ]);
}
