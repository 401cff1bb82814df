import { describe, expect, it } from 'vitest';
import {
  firewalldWork,
  peerCommands,
  policyFile,
  runtimeOnly,
  serviceFile,
} from '../../../src/cluster/network/firewalld.ts';
import type { Firewalld, Zone } from '../../../src/cluster/model/machine/state.ts';
import { found, having } from './rules/judged.ts';
import { judged } from './rules/machine/machines.ts';
import { inventory } from './rules/states.ts';

const zone = (name: string, more: Partial<Zone> = {}): Zone => ({
  name,
  interfaces: [],
  sources: [],
  services: [],
  openings: [],
  ...more,
});

const fresh: Firewalld = {
  running: true,
  default_zone: 'public',
  interface: 'eth1',
  permanent: [zone('public'), zone('internal'), zone('trusted')],
  runtime: [zone('public'), zone('internal'), zone('trusted')],
  open_ports: [],
  files: {},
};

async function workOn(changes: Partial<Firewalld>, vars: object = {}) {
  const { cluster, node } = await inventory(vars);
  const work = firewalldWork(cluster, node('w1'), { ...fresh, ...changes });
  return { ...work, commands: work.commands.map((words) => words.join(' ')) };
}

describe('firewalld', () => {
  it('gets the service of hlb in its default zone, and trusts both subnets', async () => {
    expect(await workOn({})).toMatchObject({
      commands: [
        '--zone=public --add-service=hlb',
        '--zone=trusted --add-source=10.244.0.0/16',
        '--zone=trusted --add-source=10.96.0.0/12',
        '--zone=public --add-interface=eth1',
      ],
      reloads: true,
    });
  });

  it("opens only the zone that NetworkManager gave the node's interface", async () => {
    const runtime = [zone('public', { interfaces: ['eth0'] }), zone('internal', { interfaces: ['eth1'] })];
    const work = await workOn({ runtime });
    expect(work.commands[0]).toBe('--zone=internal --add-service=hlb');
    expect(JSON.stringify(work)).not.toContain('public');
  });

  it('also opens a zone whose sources contain the nodes', async () => {
    const permanent = [
      zone('work', { sources: ['ipset:nodes', '0.0.0.0/0'] }),
      zone('home', { sources: ['fd00::/8'] }),
    ];
    expect((await workOn({ permanent })).commands.filter((one) => one.endsWith('=hlb'))).toEqual([
      '--zone=public --add-service=hlb',
      '--zone=work --add-service=hlb',
    ]);
  });

  it('leaves a subnet in the zone that the operator chose', async () => {
    const { commands } = await workOn({ permanent: [zone('pods', { sources: ['10.244.0.0/16'] })] });
    expect(commands.join()).not.toContain('10.244');
  });

  it('forwards to the pods of both address families', async () => {
    const { files } = await workOn({}, { pod_subnet: '10.244.0.0/16,fd00:10::/56' });
    expect(files.find(({ path }) => path === policyFile)?.text).toContain(
      '<rule family="ipv6"><destination address="fd00:10::/56"/><accept/></rule>',
    );
  });

  it('is configured but not started if it only starts at the next boot', async () => {
    expect(await workOn({ running: false, runtime: [] })).toMatchObject({ files: { length: 3 }, reloads: false });
  });

  it('is not reloaded without permission if that would drop rules', async () => {
    const firewalld = { ...fresh, runtime: [zone('public', { openings: ['port 2222/tcp'] })] };
    expect(runtimeOnly(firewalld)).toEqual(['port 2222/tcp in the zone public']);
    expect(await judged({ w1: { firewalld } }, {}, 'join')).toMatchObject([{ host: 'w1', refuses: true }]);
    expect(await judged({ w1: { firewalld } }, { allow: ['change:firewalld.service'] }, 'join')).toEqual([]);
  });

  it.each([
    [{ network_plugin: 'calico' }, ['Calico requires it to be off']],
    [{ network_plugin: 'cilium', kube_proxy: false }, ['if Cilium replaces kube-proxy']],
    [{ network_plugin: 'cilium' }, []],
    [{ network_plugin: 'flannel' }, []],
  ])('gets a warning before a join if it can break the network plugin: %o', async (vars, reasons) => {
    expect(await judged({ w1: { firewalld: fresh } }, vars, 'join')).toMatchObject(
      reasons.map((text) => ({ host: 'w1', kind: 'warning', reason: expect.stringContaining(text) })),
    );
  });
});

describe('The ports of etcd and kubelet in firewalld', () => {
  const openToZone = { files: { [serviceFile]: '<service><port port="10250" protocol="tcp"/></service>' } };
  const rule = (address: string, service: string) =>
    `rule family="ipv4" source address="${address}" service name="hlb-${service}" accept`;

  async function commandsOn(host: string, openings: string[], isComplete = true) {
    const { cluster, node } = await inventory();
    const addresses = [
      ['w1', '192.0.2.11'],
      ['w2', '0.0.0.0/0'],
    ] as const;
    return peerCommands({ cluster, node: node(host) }, fresh, [zone('public', { openings })], {
      addresses,
      isComplete,
    });
  }
  const ofControlPlanes = (service: string) => [1, 2, 3].map((last) => rule(`192.0.2.${last}`, service));
  const ofNodes = [...ofControlPlanes('kubelet'), rule('192.0.2.11', 'kubelet')];

  it('are closed to the zone on a new host, and on an existing one only with the setting', async () => {
    const opensToZone = async (...given: Parameters<typeof workOn>) =>
      (await workOn(...given)).files.some(({ path, text }) => path === serviceFile && text.includes('10250'));
    expect(await opensToZone({})).toBe(false);
    expect(await opensToZone({}, { firewalld_cluster_only: false })).toBe(true);
    expect(await opensToZone(openToZone)).toBe(true);
    expect(await opensToZone(openToZone, { firewalld_cluster_only: true })).toBe(false);
  });

  it('open to the control planes and to the nodes, and never to a range that a node claims', async () => {
    const added = [...ofControlPlanes('etcd'), ...ofNodes].map((one) => `--add-rich-rule=${one}`);
    expect(await commandsOn('cp1', [])).toEqual([['--zone=public', ...added]]);
  });

  it("close to a former node only if the API has listed the Nodes, and keep the operator's rules", async () => {
    const present = [...ofNodes, rule('192.0.2.99', 'kubelet'), rule('192.0.2.98', 'own')];
    expect(await commandsOn('w1', present)).toEqual([
      ['--zone=public', `--remove-rich-rule=${rule('192.0.2.99', 'kubelet')}`],
    ]);
    expect(await commandsOn('w1', present, false)).toEqual([]);
  });

  it('are one offer of "hlb plan" while they are open to the zone, and pending once the setting is given', async () => {
    const states = {
      cp2: having({ firewalld: 'zone' }),
      w1: having({ firewalld: 'zone' }),
      cp3: having({ firewalld: 'cluster' }),
    };
    expect(await found({ states })).toEqual([expect.stringMatching(/^optional cp1 -: firewalld .* on cp2, w1$/)]);
    expect(await found({ states, vars: { firewalld_cluster_only: false } })).toEqual([
      'due cp3 bootstrap.yml: firewalld_cluster_only: true -> false',
    ]);
  });
});
