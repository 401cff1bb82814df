import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { refusalName } from '../../../src/cluster/network/policies.ts';
import podNetwork from '../../../src/cluster/network/steps/pod_network.ts';
import { answered } from '../../../src/cluster/model/snapshot.ts';
import { runCase } from '../../../src/modules/testing/api.ts';
import { Case } from '../../../src/modules/testing/case.ts';
import { found, having } from './rules/judged.ts';
import { inventory } from './rules/states.ts';

const got = (words: readonly string[], fact: object) => ({
  ask: { argv: ['kubectl', '--kubeconfig=/etc/kubernetes/admin.conf', '--request-timeout=20s', 'get', ...words] },
  fact,
});
const named = (kind: string, name: string, fact: object) =>
  got([kind, name, '--ignore-not-found', '--output=name'], fact);
const refusal = (fact: object) => named('validatingadmissionpolicybindings', refusalName, fact);
const [refusing, accepting] = [refusal({ stdout: `binding/${refusalName}\n` }), refusal({ stdout: '' })];
const bridge = (stdout: string) => named('clusterrolebinding', 'hlb:pod-network', { stdout });
const running = [
  bridge('binding/hlb:pod-network'),
  got(['nodes', '--output=json'], { stdout: '{"items": []}' }),
  got(['daemonsets', '--all-namespaces', '--output=json'], {
    stdout: JSON.stringify({
      items: [{ metadata: { name: 'kube-proxy', namespace: 'a' }, spec: { template: { spec: {} } } }],
    }),
  }),
  got(['configmap', 'kubeadm-config', '--namespace=kube-system', '--output=jsonpath={.data.*}'], {
    stdout: 'networking:\n  podSubnet: 10.244.0.0/16\n',
  }),
];

const Result = z.object({
  policy_refusal: z.string().optional(),
  findings: z.array(z.object({ kind: z.string(), playbook: z.string().optional(), reason: z.string() })),
});

/** Without `answers`, there is no cluster yet. */
async function decided(vars: object, answers?: readonly object[], more: object = {}) {
  const { cluster } = await inventory(vars);
  const params = JSON.parse(JSON.stringify({ cluster, cluster_exists: answers !== undefined, ...more }));
  const host =
    answers === undefined ? [{ ask: { kind: 'command' }, fact: { stdout: 'x86_64\n' } }] : [...answers, ...running];
  return Result.parse(runCase(podNetwork, Case.parse({ params, host })).result);
}

describe('The API of a new cluster', () => {
  it.each([
    [{}, 'present'],
    [{ network_plugin: 'flannel' }, 'present'],
    [{ network_plugin: 'flannel', network_plugin_values: { netpol: { enabled: true } } }, undefined],
    [{ network_plugin: 'cilium' }, undefined],
    [{ network_plugin: 'none' }, undefined],
    [{ accept_unenforced_policies: true }, undefined],
  ])('refuses a NetworkPolicy only if nothing would enforce it: %j', async (vars, state) => {
    expect((await decided(vars)).policy_refusal).toBe(state);
  });

  it('refuses it also if the first run was interrupted before the network', async () => {
    expect((await decided({}, [bridge('')])).policy_refusal).toBe('present');
  });

  it('names both settings', () => {
    const text = readFileSync('playbooks/roles/network/files/refuse-network-policies.yaml', 'utf8');
    for (const word of [`name: ${refusalName}`, '"network_plugin"', 'accept_unenforced_policies: true'])
      expect(text).toContain(word);
  });
});

describe('The API of an existing cluster', () => {
  it('gets no refusal unasked, also after a restore has removed the objects of the bridge', async () => {
    const w1 = {
      node_name: 'w1',
      joined: true,
      node_ips: '',
      addresses: [],
      networks: [],
      cni_files: ['10-hlb-bridge.conflist'],
    };
    expect((await decided({}, [])).policy_refusal).toBeUndefined();
    expect((await decided({}, [bridge('')], { hosts: [w1] })).policy_refusal).toBeUndefined();
  });

  it.each([
    [{ accept_unenforced_policies: false }, accepting, 'present', 'accepted -> refused'],
    [{ accept_unenforced_policies: true }, refusing, 'absent', 'refused -> accepted'],
    [{ network_plugin: 'none' }, refusing, 'absent', 'refused -> accepted'],
  ])('follows %j', async (vars, answer, state, change) => {
    expect((await decided(vars, [answer])).policy_refusal).toBe(state);
    expect((await decided(vars, [answer], { before: 'plan' })).findings).toEqual([
      { kind: 'due', playbook: 'bootstrap.yml', reason: `new NetworkPolicies: ${change}` },
    ]);
  });

  it('needs no change if it is too old for admission policies', async () => {
    const old = refusal({
      code: 1,
      stderr: 'error: the server doesn\'t have a resource type "validatingadmissionpolicybindings"',
    });
    expect(await decided({ network_plugin: 'none' }, [old], { before: 'plan' })).toEqual({ findings: [] });
  });
});

describe('A NetworkPolicy that exists', () => {
  const services = answered({
    unavailable: [],
    pods: [],
    newest: null,
    stale_dns: [],
    without_network: [],
    policies: ['shop/deny-all'],
  });
  const bridged = { cp1: having({ has_bridge: true }) };

  it('is one finding if nothing enforces it', async () => {
    expect(await found({ api: { services }, states: bridged })).toEqual([
      'optional cp1 -: the network plugin "bridge" does not enforce NetworkPolicy, so all traffic passes despite shop/deny-all',
    ]);
  });

  it('is none if the operator accepts that, or the cluster has another plugin', async () => {
    expect(await found({ api: { services }, states: bridged, vars: { accept_unenforced_policies: true } })).toEqual([]);
    expect(await found({ api: { services }, vars: { network_plugin: 'calico' } })).toEqual([]);
    expect(await found({ api: { services } })).toEqual([]);
  });
});
