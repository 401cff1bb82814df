import { defaultQuota } from '../../cluster/etcd/host/etcd-storage.ts';
import { endpointOf, type Route, routeOf } from '../../cluster/adoption/endpoint.ts';
import {
  addressesOf,
  addressOf,
  type FoundCluster,
  flagOf,
  hasApiServer,
  isControlPlane,
  reachedOf,
} from '../../cluster/adoption/found.ts';
import { unequalControlPlanes } from '../../cluster/adoption/unequal.ts';
import { rivalManifests, rivalsText } from '../../cluster/control-plane/rules.ts';
import { releaseOf, sameVersion, versionIn } from '../../cluster/model/versions.ts';
import { addTo } from '../../core/lists-by-key.ts';
import { isMemberAt } from '../../cluster/etcd/etcd-status.ts';
import { majorityOf } from '../../cluster/etcd/quorum.ts';
import { counted, inOrder, someNames } from '../../report/counted.ts';
import type { Health } from './health.ts';
import type { Imported } from './import.ts';

// The report on a cluster, as sections of sentences. report-text.ts prints it, and writes it as a page.

export interface Item {
  readonly tone: 'good' | 'notice' | 'bad' | 'plain';
  readonly text: string;
  /** Lines that are shown as they are, such as a line of the inventory. */
  readonly details?: readonly string[];
}

export interface Section {
  readonly title: string;
  readonly items: readonly Item[];
  /** For the picture on the page: the API servers that each kubelet reaches. */
  readonly routes?: readonly { readonly node: string; readonly servers: readonly string[] }[];
}

const item = (tone: Item['tone'], text: string, details: readonly string[] = []): Item => ({ tone, text, details });
/** Returns an item only if it has details to list. */
const listing = (tone: Item['tone'], text: string, details: readonly string[]): readonly Item[] =>
  details.length === 0 ? [] : [item(tone, text, details)];
const listed = (names: readonly string[]): string => someNames(inOrder(names), 5);

/** Returns one item for each text, with all hosts that have it. */
function byHost(all: readonly (readonly [host: string, item: Item])[]): readonly Item[] {
  const hosts = new Map<string, (readonly [string, Item])[]>();
  for (const one of all) addTo(hosts, one[1].text, one);
  return [...hosts].map(([text, some]) =>
    item(some[0]?.[1].tone ?? 'plain', `${listed(some.map(([host]) => host))}: ${text}`),
  );
}

const routeTexts: Readonly<Record<Route['through'], (servers: string) => string>> = {
  address: (servers) => `which is an address of ${servers}`,
  balancer: (servers) => `a balancer on the node itself, which forwards to ${servers}`,
  'shared address': (servers) => `an address that can move between ${servers}`,
  'outer balancer': (servers) =>
    `a balancer on other machines, through which ${servers} answered; hlb cannot see whether it is redundant itself`,
  unknown: () => 'behind which hlb cannot see: check that it forwards to every control plane, and is redundant itself',
};

function overview(found: FoundCluster, { down, answering }: Health): Section {
  const controlPlanes = found.nodes.filter(isControlPlane);
  const workers = found.nodes.length - controlPlanes.length;
  const unready = found.nodes.filter(
    ({ api }) => !api.status.conditions.some(({ type, status }) => type === 'Ready' && status === 'True'),
  );
  const routes = reachedOf(found.nodes).map((node): readonly [string, Item] => {
    const route = routeOf(found, node, node.host.endpoints.kubelet, answering);
    const { servers } = route;
    if (
      route.through === 'address' &&
      servers.join() === node.name &&
      node.host.endpoints.kubelet !== endpointOf(found)
    )
      return [node.name, item('plain', 'kubelet uses the API server of its own host')];
    const text = routeTexts[route.through](listed(servers));
    const tone = route.through === 'unknown' ? 'notice' : 'plain';
    return [node.name, item(tone, `kubelet uses ${node.host.endpoints.kubelet}, ${text}`)];
  });
  const posing = reachedOf(found.nodes).filter((node) => !isControlPlane(node) && hasApiServer(node.host));
  const disagreement =
    'its files and the cluster disagree: it has the manifest of an API server, but no role label and no member of etcd. hlb treats it as a worker. If you made it a control plane, label its Node node-role.kubernetes.io/control-plane and run "hlb adopt" again';
  return {
    title: 'The cluster',
    items: [
      item(
        'plain',
        `Kubernetes ${found.stored.kubernetesVersion} on ${counted(controlPlanes.length, 'control plane')} and ${counted(workers, 'worker')}`,
      ),
      ...byHost(posing.map(({ name }) => [name, item('bad', disagreement)])),
      ...byHost(routes),
      ...byHost(unready.map(({ name }) => [name, item('bad', 'the Node is not ready')])),
      ...byHost([...down].map(([name, why]) => [name, item('bad', `the API server is not ready: ${why}`)])),
    ],
  };
}

/** Says what the loss of one control plane does, from the path that each kubelet and each kube-proxy really uses. */
function failures(found: FoundCluster, { etcd, down, answering }: Health): Section {
  const controlPlanes = found.nodes.filter(isControlPlane);
  const nodes = reachedOf(found.nodes);
  const routesAt = (endpointOn: (node: (typeof nodes)[number]) => string) =>
    nodes.map((node) => ({ name: node.name, route: routeOf(found, node, endpointOn(node), answering) }));
  const kubelets = routesAt(({ host }) => host.endpoints.kubelet);
  const proxies = found.proxyEndpoint === '' ? [] : routesAt(() => found.proxyEndpoint);
  const total = found.nodes.length;
  const items = controlPlanes.map((failed): Item => {
    const { name } = failed;
    const others = controlPlanes.filter((one) => one !== failed && !down.has(one.name)).map((one) => one.name);
    const cutOff = (routes: typeof kubelets): readonly string[] =>
      routes
        .filter(({ route }) => route.servers.includes(name))
        .filter(({ route }) => !route.servers.some((one) => others.includes(one)))
        .map((one) => one.name);
    const lost = others.length === 0 ? found.nodes.map((one) => one.name) : cutOff(kubelets);
    const hasVictims = others.length === 0 || lost.some((one) => one !== name);
    const lostProxies = cutOff(proxies).filter((one) => one !== name && !lost.includes(one));
    const addresses = [...[addressOf(failed) ?? []].flat(), ...addressesOf(failed.api, 'InternalIP')];
    const voters = etcd.answered ? etcd.value.members.filter(({ learner }) => !learner) : [];
    const left = voters.filter((member) => member.healthy && !isMemberAt(member, addresses)).length;
    const who = lost.length === total ? `all ${total} nodes reach` : `${lost.length} of ${total} nodes reach`;
    const effects = [
      ...(hasVictims ? [total === 1 ? 'It is the only node' : `${who} the API only through ${name}`] : []),
      ...(lostProxies.length === 0
        ? []
        : [`kube-proxy on ${counted(lostProxies.length, 'node')} loses the API, and no longer updates Services`]),
      ...(voters.length > 0 && left < majorityOf(voters.length)
        ? [`etcd keeps ${left} of ${counted(voters.length, 'member')} and has no quorum, so the whole API is down`]
        : []),
    ];
    if (effects.length > 0) return item('bad', `${name}: ${effects.join('; ')}`);
    if (!etcd.answered) return item('notice', `${name}: no node depends on it alone, but the state of etcd is unknown`);
    const quorum = `etcd keeps ${left} of ${counted(voters.length, 'member')}`;
    return kubelets.some(({ route }) => route.through === 'unknown')
      ? item(
          'notice',
          `${name}: ${quorum}; the other nodes keep the API only if their endpoint forwards to ${listed(others)}`,
        )
      : item('good', `${name}: the other nodes keep the API, and ${quorum}`);
  });
  const unseen = found.nodes.filter(({ host }) => host === undefined).map(({ name }) => name);
  return {
    title: 'If a control plane fails',
    routes: kubelets.map(({ name, route }) => ({ node: name, servers: route.servers })),
    items: [...items, ...(unseen.length === 0 ? [] : [item('notice', `The endpoint of ${listed(unseen)} is unknown`)])],
  };
}

const dayOf = (seconds: number): string => new Date(seconds * 1000).toISOString().slice(0, 10);

function dates(found: FoundCluster, { certificates }: Health, now: number): Section {
  const end = (what: string, all: readonly { readonly name: string; readonly days: number }[], soon: number) =>
    all
      .toSorted((one, other) => one.days - other.days)
      .slice(0, 1)
      .map(({ name, days }) =>
        days < 0
          ? item('bad', `the ${what} ${name} has expired`)
          : item(
              days <= soon ? 'bad' : 'good',
              `the first ${what} expires in ${counted(days, 'day')}, on ${dayOf(now + days * 86_400)} (${name})`,
            ),
      );
  const ofHosts = [...certificates].flatMap(([host, answer]) =>
    (answer.answered
      ? [...end('certificate', answer.value.leaves, 90), ...end('CA', answer.value.authorities, 365)]
      : [item('notice', `the certificates are unknown: ${answer.reason}`)]
    ).map((one) => [host, one] as const),
  );
  const running = found.stored.kubernetesVersion;
  const minor = versionIn(running)?.minor ?? 0;
  const release = releaseOf(running);
  const version = (): Item => {
    if (minor > release.minor) return item('notice', `Kubernetes v1.${minor} is newer than this hlb knows`);
    if (minor < release.minor)
      return item('bad', `Kubernetes v1.${minor} has reached its end of life, and gets no security fixes`);
    return dayOf(now) > release.endOfLife
      ? item(
          'bad',
          `Kubernetes v1.${minor} reached its end of life on ${release.endOfLife}, and gets no security fixes`,
        )
      : item('good', `Kubernetes v1.${minor} gets fixes until ${release.endOfLife}`);
  };
  const mixed = found.nodes
    .map(({ name, api }) => [name, api.status.nodeInfo.kubeletVersion] as const)
    .filter(([, kubelet]) => !sameVersion(kubelet, running))
    .map(
      ([name, kubelet]) =>
        [name, item('notice', `mixed versions: kubelet is ${kubelet}, and the cluster ${running}`)] as const,
    );
  return { title: 'Certificates and the version', items: [...byHost(ofHosts), version(), ...byHost(mixed)] };
}

const mebibytes = (bytes: number): string => `${Math.ceil(bytes / 1024 ** 2)} MiB`;

function etcdSection({ nodes, stored }: FoundCluster, { etcd, etcdBytes: bytes }: Health): Section {
  const { external } = stored.etcd;
  const members = (): readonly Item[] => {
    if (!etcd.answered) return [item('notice', `The members are unknown: ${etcd.reason}`)];
    const { healthy, voting } = etcd.value;
    const spare = Math.max(0, healthy - majorityOf(voting));
    return [
      item(
        healthy < voting ? 'bad' : spare === 0 ? 'notice' : 'good',
        `Healthy members: ${healthy} of ${voting}; ${spare === 0 ? 'none' : spare} may fail`,
      ),
      ...etcd.value.members
        .filter((member) => !member.healthy)
        .map(({ name, id, problem }) => item('bad', `${name || id}: ${problem || 'it gives no answer'}`)),
    ];
  };
  const quota = Number(flagOf(nodes[0], 'etcd', 'quota-backend-bytes') ?? 0) || defaultQuota;
  const size = (): Item => {
    if (bytes === undefined) return item('notice', 'The API server does not report the size of the database');
    if (external !== undefined) return item('plain', `The database has ${mebibytes(bytes)}`);
    const percent = Math.ceil((100 * bytes) / quota);
    const text = `The database has ${mebibytes(bytes)}, ${percent}% of the ${mebibytes(quota)} at which etcd refuses writes`;
    return item(percent >= 80 ? 'bad' : 'good', text);
  };
  return {
    title: 'etcd',
    items: [
      ...(external === undefined ? [] : [item('plain', `It runs outside kubeadm: ${external.endpoints.join(', ')}`)]),
      ...members(),
      size(),
    ],
  };
}

function unequal(found: FoundCluster): readonly Section[] {
  if (reachedOf(found.nodes).filter(isControlPlane).length < 2) return [];
  const lines = unequalControlPlanes(found);
  const items =
    lines.length === 0
      ? [item('good', 'Their manifests and kubelets have the same settings')]
      : lines.map((line) => item('notice', line));
  return [{ title: 'Differences between the control planes', items }];
}

function helmReleases({ releases }: Health): readonly Section[] {
  const items = listing(
    'plain',
    'These releases stay yours. To let hlb manage one, add it to "addons" with its name and its namespace, and run "hlb apply --allow addon/takeover:NAME":',
    releases.map(
      ({ name, namespace, chart, version }) => `${name}: the chart ${chart} ${version} in the namespace ${namespace}`,
    ),
  );
  return items.length === 0 ? [] : [{ title: 'Helm releases', items }];
}

function nextUpgrade({ nodes }: FoundCluster, { next, obstacles }: Health, imported: Imported | undefined): Section {
  const copies = reachedOf(nodes).flatMap(({ name, host }) => {
    const files = rivalManifests(host.manifests);
    return files.length === 0 ? [] : [[name, item('bad', rivalsText(files))] as const];
  });
  const ofKubeadm = (): readonly Item[] => {
    if (imported === undefined) return [item('notice', 'hlb has not compared the nodes with what kubeadm would write')];
    const { erased, storedOnly } = imported;
    return [
      erased.length === 0
        ? item('good', 'The nodes have no hand edit that "kubeadm upgrade" would erase')
        : item(
            'bad',
            '"kubeadm upgrade" would erase these hand edits, unless you give it patches that make them:',
            erased,
          ),
      ...listing(
        'notice',
        '"kubeadm upgrade" would add these flags from its ConfigMap; the project does not have them:',
        storedOnly,
      ),
    ];
  };
  return {
    title: `The next upgrade, to ${next.replace(/\.\d+$/, '')}`,
    items: [
      ...ofKubeadm(),
      ...byHost(copies),
      ...obstacles.map((text) => {
        const [first = '', ...rest] = text.split('\n').map((line) => line.trim());
        return item('notice', first, rest);
      }),
      ...(obstacles.length + copies.length === 0 ? [item('good', 'No pod, flag, API or machine would stop it')] : []),
    ],
  };
}

/** `now` is in seconds since the epoch. */
export function clusterReport(
  found: FoundCluster,
  health: Health,
  imported: Imported | undefined,
  now: number,
): readonly Section[] {
  return [
    overview(found, health),
    failures(found, health),
    dates(found, health, now),
    etcdSection(found, health),
    ...unequal(found),
    ...helmReleases(health),
    nextUpgrade(found, health, imported),
  ];
}

export function importReport({ nodes }: FoundCluster, { fields, untouched, left, adopted }: Imported): Section {
  const reached = reachedOf(nodes);
  const compared = `kubeadm has rendered the project on ${counted(reached.length, 'node')}, and hlb has compared ${fields} values with what runs`;
  const offers = Object.values(adopted).some(({ offered }) => offered.length > 0);
  const registries = reached
    .filter(({ host }) => host.registries.length > 0)
    .map(({ name, host }) => {
      const text = `containerd keeps its own settings for ${host.registries.join(', ')}. New nodes get them only from "registry_mirrors" and "registries"`;
      return [name, item('notice', text)] as const;
    });
  const offer = 'What hlb would add by default is only offered: nothing happens before "hlb apply" or an upgrade';
  const isPlugin = reached.some(({ host }) => host.cniFiles.some((one) => !one.includes('hlb-bridge')));
  return {
    title: 'The import',
    items: [
      untouched.length === 0
        ? item('good', `${compared}: the project has all of them`)
        : item('plain', `${compared}: the project has all but those below`),
      ...listing(
        'bad',
        'The project cannot express these, since its settings are the same for all control planes, or hlb sets them itself. No playbook erases them: "hlb plan" lists them as drift, and an upgrade is refused until you have decided',
        untouched,
      ),
      ...left.map((text) => item('notice', text)),
      ...byHost(registries),
      ...(isPlugin ? [item('plain', 'The network plugin stays yours: hlb neither changes nor upgrades it')] : []),
      ...(offers ? [item('plain', offer)] : []),
    ],
  };
}

/** A node that hlb could not log in to. */
export interface Unreached {
  readonly name: string;
  /** One line for each address that was tried. */
  readonly tried: readonly string[];
}

export function unreachedReport(unreached: readonly Unreached[], hasProject: boolean): readonly Section[] {
  if (unreached.length === 0) return [];
  const items = unreached.map(({ name, tried }) =>
    item('bad', `${name}: its settings were not read`, [
      ...tried,
      ...(hasProject ? [`In inventory.yml, below "${name}:", fill in the line "ansible_host: ADDRESS"`] : []),
    ]),
  );
  const advice =
    'To import their settings too, run "hlb adopt" again for another folder, with --node NAME=USER@ADDRESS, --jump HOST or --host-key accept-new';
  return [{ title: 'Nodes that hlb could not log in to', items: [...items, item('plain', advice)] }];
}
