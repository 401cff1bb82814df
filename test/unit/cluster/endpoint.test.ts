import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { type EndpointKey, withEndpoint } from '../../../src/cluster/balancer/endpoint/configmaps.ts';
import { ConfigMaps, copiesOf, Workloads } from '../../../src/cluster/balancer/endpoint/copies.ts';
import { type MovingHost, moveObstacles, nodeMove } from '../../../src/cluster/balancer/endpoint/node.ts';
import { filesOfOperator } from '../../../src/cluster/kubeadm-config/needed-files.ts';

const [own, local, shared] = ['192.0.2.11:6443', '127.0.0.1:16443', '192.0.2.100:6443'];

type Changes = Partial<Omit<MovingHost, 'cluster' | 'node' | 'state' | 'kubeconfigs'>> & {
  readonly [Part in 'cluster' | 'node' | 'state']?: Partial<MovingHost[Part]>;
} & { readonly kubeconfigs?: Readonly<Record<string, string>> };

/** The only control plane of a cluster without an endpoint, whose inventory asks for static pods. */
const host = ({ cluster, node, state, kubeconfigs, ...rest }: Changes = {}): MovingHost => ({
  cluster: {
    api_port: 6443,
    endpoint: local,
    kubeadm_config: {},
    lb_placement: 'static_pod',
    lb_port: 16_443,
    vip_address: '',
    vip_name: '',
    ...cluster,
  },
  node: {
    allow: [],
    is_control_plane: true,
    is_node: true,
    lb_health_port: 16_444,
    node_address: '192.0.2.11',
    runs_balancer: true,
    ...node,
  },
  state: { api_ready: true, balancer: '', endpoint_answers: false, joined: true, problem: '', ...state },
  kubeconfigs: new Map(Object.entries(kubeconfigs ?? { admin: own, scheduler: own, kubelet: own })),
  noted: [],
  resolved: ['127.0.0.1'],
  listening: [],
  hasOwnBalancer: false,
  kubeVip: undefined,
  isAnnounced: false,
  endpointProblem: '',
  ...rest,
});

const withBalancer = {
  state: { balancer: 'static_pod' },
  hasOwnBalancer: true,
  listening: [16_443, 16_444],
  kubeconfigs: { admin: local, kubelet: own },
} satisfies Changes;
const toKubeVip = {
  cluster: { endpoint: shared, lb_placement: 'kube_vip', vip_address: '192.0.2.100' },
  node: { runs_balancer: false },
  resolved: ['192.0.2.100'],
} satisfies Changes;
const ownKubeVip = readFileSync('playbooks/roles/kube_vip/templates/kube-vip.yaml.j2', 'utf8').replace(
  '"{{ hlb_cluster.vip_address }}"',
  '"192.0.2.100"',
);
const foreignKubeVip = '    env:\n    - name: address\n      value: 192.0.2.100\n';

describe('The move of a node to another endpoint', () => {
  it('leaves the programs of a control plane with their own API server', () => {
    expect(nodeMove(host())).toMatchObject({
      former: [own],
      kubeconfigs: ['/etc/kubernetes/admin.conf'],
      restarts_kubelet: false,
      restarts: [],
      installs_balancer: true,
      closes_port: false,
    });
  });

  it('switches and restarts those that use the old endpoint', () => {
    const kubeconfigs = { scheduler: 'api:6443', kubelet: 'api:6443' };
    expect(nodeMove(host({ kubeconfigs }))).toMatchObject({ restarts_kubelet: true, restarts: ['kube-scheduler'] });
  });

  it('names an old endpoint that the settings do not keep in the certificate', () => {
    const kubeconfigs = { admin: 'api:6443' };
    const cluster = { kubeadm_config: { apiServer: { certSANs: ['api'] } } };
    const hosts = [host({ kubeconfigs }), host({ kubeconfigs, cluster }), host()];
    expect(hosts.map((one) => nodeMove(one).unlisted_names)).toEqual([['api'], [], []]);
  });

  it('knows the old endpoint from its note after the kubeconfigs have switched', () => {
    const move = nodeMove(host({ ...withBalancer, noted: [local, own] }));
    expect(move).toMatchObject({ former: [own], kubeconfigs: [], installs_balancer: false });
    expect(move.note.content).toBe(nodeMove(host()).note.content);
  });

  it('removes the balancer of a move that is taken back before the node has switched', () => {
    const back = { cluster: { endpoint: own, lb_placement: 'none' }, node: { runs_balancer: false } } as const;
    const kubeconfigs = { admin: own, kubelet: own };
    expect(
      nodeMove(host({ ...withBalancer, ...back, kubeconfigs, resolved: ['192.0.2.11'], noted: [local, own] })),
    ).toMatchObject({ former: [local], kubeconfigs: [], old_balancer: 'static_pod', closes_port: true });
  });

  it('finishes the installation of a balancer that does not run', () => {
    expect(nodeMove(host({ ...withBalancer, listening: [] })).installs_balancer).toBe(true);
  });

  it('keeps the balancer for another port', () => {
    expect(
      nodeMove(host({ ...withBalancer, cluster: { endpoint: '127.0.0.1:17443', lb_port: 17_443 } })),
    ).toMatchObject({
      opens_port: true,
      keeps_balancer: true,
      closes_port: true,
      old_balancer: '',
    });
  });

  it.each([
    [true, 'static_pod'],
    [false, ''],
  ])('removes an unused balancer only if hlb has configured it: %s', (hasOwnBalancer, removed) => {
    expect(nodeMove(host({ ...withBalancer, ...toKubeVip, hasOwnBalancer })).old_balancer).toBe(removed);
  });

  it.each<[string, Changes, string]>([
    ["hlb's", { kubeVip: ownKubeVip }, '192.0.2.100'],
    ["the operator's", { kubeVip: foreignKubeVip }, ''],
    ['still behind the new endpoint', { kubeVip: ownKubeVip, resolved: ['192.0.2.100'] }, ''],
  ])('decides about a kube-vip that is %s', (_, changes, removed) => {
    expect(nodeMove(host({ kubeconfigs: { admin: shared }, ...changes })).old_shared_address).toBe(removed);
  });

  const named = { ...toKubeVip, cluster: { ...toKubeVip.cluster, endpoint: 'api:6443', vip_name: 'api' } };

  it.each<Changes>([
    {},
    withBalancer,
    toKubeVip,
    { ...toKubeVip, kubeVip: foreignKubeVip, isAnnounced: true, state: { endpoint_answers: true } },
    { ...named, resolved: [] },
    { ...named, resolved: ['192.0.2.11'], node: { runs_balancer: false, allow: ['change:/etc/hosts'] } },
  ])('has no obstacle in case %#', (changes) => {
    expect(moveObstacles(host(changes))).toEqual([]);
  });

  it.each<[string, Changes]>([
    ['Port 16443 is in use', { listening: [16_443] }],
    ['runs as service', { ...withBalancer, state: { balancer: 'service' } }],
    ['hlb has not written', { state: { balancer: 'static_pod' } }],
    ['API server is not ready', { state: { api_ready: false } }],
    ['kubelet.conf', { kubeconfigs: {} }],
    [
      'cannot resolve api',
      { cluster: { endpoint: 'api:443', lb_placement: 'none' }, resolved: [], endpointProblem: 'no' },
    ],
    ['found: connection refused', { endpointProblem: 'connection refused' }],
    ['announces 192.0.2.99', { ...toKubeVip, kubeVip: foreignKubeVip.replace('100', '99') }],
    ['already answers', { ...toKubeVip, state: { endpoint_answers: true } }],
    ['--allow change:/etc/hosts', { ...named, resolved: ['192.0.2.11'] }],
  ])('is refused with "%s"', (text, changes) => {
    expect(moveObstacles(host(changes))).toEqual([expect.stringContaining(text)]);
  });
});

describe("The endpoint in kubeadm's ConfigMaps", () => {
  const place = (form: EndpointKey['form']): EndpointKey => ({
    name: 'map',
    namespace: 'kube-system',
    key: 'text',
    form,
  });
  const next = (form: EndpointKey['form'], text: string, endpoint = local, isConfigured = true) =>
    withEndpoint(place(form), text, { endpoint, isConfigured });
  const kind = 'kind: ClusterConfiguration\n';

  it('is added to a cluster that has none, and changes no other address', () => {
    const text = `${kind}etcd:\n  local:\n    extraArgs:\n    - name: listen-metrics-urls\n      value: http://127.0.0.1:2381\n`;
    expect(next('kubeadm', text)).toBe(`${text}controlPlaneEndpoint: ${local}\n`);
  });

  it('stays a text if it begins with a bracket', () => {
    const text = next('kubeadm', `${kind}controlPlaneEndpoint: api:6443\n`, '[fd00::1]:6443');
    expect(parse(text ?? '')).toMatchObject({ controlPlaneEndpoint: '[fd00::1]:6443' });
  });

  it('is replaced in a kubeconfig', () => {
    const text = 'clusters:\n- cluster:\n    server: https://AT\n  name: ""\n';
    expect(next('kubeconfig', text.replace('AT', own))).toBe(text.replace('AT', local));
  });

  it('needs no change without the default port, nor where the inventory has no endpoint', () => {
    expect(next('kubeadm', `${kind}controlPlaneEndpoint: api\n`, 'api:6443')).toBeUndefined();
    expect(next('kubeadm', kind, own, false)).toBeUndefined();
  });

  it('is not written into a damaged text', () => {
    expect([next('kubeadm', ''), next('kubeadm', 'a: ['), next('kubeconfig', kind)]).toEqual([null, null, null]);
  });
});

describe('Other copies of the old endpoint', () => {
  it('are found in variables and ConfigMaps', () => {
    const metadata = (name: string) => ({ name, namespace: 'kube-system' });
    const values = (address: string) => ({ KUBERNETES_SERVICE_HOST: address, KUBERNETES_SERVICE_PORT: '6443' });
    const workload = (name: string, address: string) => {
      const env = Object.entries(values(address)).map(([key, value]) => ({ name: key, value }));
      return {
        metadata: metadata(name),
        spec: { template: { spec: { containers: [{}], initContainers: [{ env }] } } },
      };
    };
    const workloads = Workloads.parse({ items: [workload('cilium', '192.0.2.11'), workload('other', '192.0.2.110')] });
    const { items } = ConfigMaps.parse({
      items: [
        { metadata: metadata('kubernetes-services-endpoint'), data: values('192.0.2.11') },
        { metadata: metadata('kube-router-cfg'), data: { kubeconfig: `    server: https://${own}\n` } },
        { metadata: metadata('cilium-config'), data: { 'k8s-api-server-urls': `https://${shared} https://${own}` } },
        { metadata: metadata('kube-proxy'), data: { kubeconfig: `    server: https://${own}\n` } },
        { metadata: metadata('monitoring'), data: { targets: own } },
      ],
    });
    expect(copiesOf([own], { workloads: [['DaemonSet', workloads]], configMaps: items })).toEqual([
      'DaemonSet kube-system/cilium',
      'ConfigMap kube-system/kubernetes-services-endpoint',
      'ConfigMap kube-system/kube-router-cfg',
      'ConfigMap kube-system/cilium-config',
    ]);
  });
});

describe('The files that a new control plane needs of its operator', () => {
  const configuration = `
apiServer:
  extraArgs:
  - {name: audit-policy-file, value: /audit/policy.yaml}
  - {name: audit-log-path, value: /var/log/kubernetes/audit.log}
  - {name: oidc-ca-file, value: /etc/kubernetes/pki/oidc.crt}
  - {name: client-ca-file, value: /etc/kubernetes/pki/ca.crt}
  extraVolumes:
  - {name: audit, hostPath: /etc/kubernetes/audit, mountPath: /audit, pathType: Directory}
  - {name: log, hostPath: /var/log/kubernetes, mountPath: /var/log/kubernetes, pathType: DirectoryOrCreate}
`;
  const needed = (...files: string[]) =>
    filesOfOperator({ control_plane_files: files, encryption_file: '/etc/kubernetes/keys.yaml' }, configuration);

  it('are those that flags and volumes name, by their path on the host', () => {
    expect(needed()).toEqual([
      '/etc/kubernetes/audit',
      '/etc/kubernetes/audit/policy.yaml',
      '/etc/kubernetes/pki/oidc.crt',
    ]);
  });

  it('leave out what the inventory ships', () => {
    expect(needed('audit/policy.yaml', 'pki/oidc.crt')).toEqual([]);
  });
});
