import { firewalldService, ownFirewalldFiles } from '../../../network/firewalld.ts';
import type { Firewalld, Zone } from '../../../model/machine/state.ts';
import { prepares } from '../../../model/machine/inputs.ts';
import type { Seen } from '../../../../modules/contract/define.ts';
import { outputOf, probe, succeeds } from '../../../../modules/lib/probe.ts';
import type { Params, Part } from './part.ts';

type Given = Omit<Params, 'cluster'>;

const running = probe('systemctl', 'is-active', '--quiet', 'firewalld.service');
const enabled = probe('systemctl', 'is-enabled', '--quiet', 'firewalld.service');
const defaultZone = probe('sed', '-n', 's/^DefaultZone=//p', '/etc/firewalld/firewalld.conf');
const permanent = probe('firewall-offline-cmd', '--list-all-zones');
const runtime = probe('firewall-cmd', '--list-all-zones');
const service = probe('firewall-cmd', `--info-service=${firewalldService}`);
const addresses = probe('ip', '-o', 'address');
const defaultRoute = probe('ip', 'route', 'show', 'default');
const ownFiles = ownFirewalldFiles.map((path) => ({ path, query: probe('cat', path) }));

const wordsOf = (block: string, key: string): string[] =>
  new RegExp(`^ +${key}:(.*)$`, 'm').exec(block)?.[1]?.match(/\S+/g) ?? [];

/** A zone begins with its name on a line without indentation. Rich rules and forwarded ports follow a tab. */
const zonesIn = (text: string): Zone[] =>
  text.split(/^(?=\S)/m).flatMap((block) => {
    const name = /^\S+/.exec(block)?.[0];
    if (name === undefined || !/^ +target:/m.test(block)) return [];
    const listed = ['sources', 'services', 'ports', 'protocols'].flatMap((key) =>
      wordsOf(block, key).map((word) => `${key.slice(0, -1)} ${word}`),
    );
    return {
      name,
      interfaces: wordsOf(block, 'interfaces'),
      sources: wordsOf(block, 'sources'),
      services: wordsOf(block, 'services'),
      openings: [...listed, ...(block.match(/(?<=^\t).*\S/gm) ?? [])],
    };
  });

function interfaceOf({ node }: Given, seen: Seen): string {
  const lines = outputOf(seen, addresses).split('\n');
  const own = lines.find((line) => line.includes(` ${node.node_address}/`))?.split(/\s+/)[1];
  return own ?? / dev (\S+)/.exec(outputOf(seen, defaultRoute))?.[1] ?? '';
}

/** Null without a firewalld. Each of its programs takes half a second, so only a host that has one is asked further. */
export const firewalld: Part<Firewalld | null, Given> = {
  observe: ({ before }, seen) => {
    if (!prepares(before)) return [];
    const first = [running, enabled];
    if (!first.some((query) => succeeds(seen, query))) return first;
    const files = ownFiles.map(({ query }) => query);
    const live = succeeds(seen, running) ? [runtime, service] : [];
    return [...first, defaultZone, permanent, addresses, defaultRoute, ...files, ...live];
  },
  read: (p, seen) => {
    if (!prepares(p.before) || !(succeeds(seen, running) || succeeds(seen, enabled))) return null;
    const runs = succeeds(seen, running);
    return {
      running: runs,
      default_zone: outputOf(seen, defaultZone).trim() || 'public',
      interface: interfaceOf(p, seen),
      permanent: zonesIn(outputOf(seen, permanent)),
      runtime: runs ? zonesIn(outputOf(seen, runtime)) : [],
      open_ports: runs ? wordsOf(outputOf(seen, service), 'ports') : [],
      files: Object.fromEntries(ownFiles.map(({ path, query }) => [path, outputOf(seen, query)])),
    };
  },
};
