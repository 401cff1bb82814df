import { expect, it } from 'vitest';
import upgrade from '../../../../src/cluster/configuration/steps/kubeadm_config/upgrade.ts';
import { fileFact, onNode, printed, recorded } from './recorded.ts';

const version = 'v1.34.3';
const running = /image: (\S+)/.exec(recorded(version, 'plain', 'etcd.yaml'))?.[1];
const words =
  'kubectl --kubeconfig=/etc/kubernetes/admin.conf --request-timeout=20s --namespace=kube-system get pods --selector=component=etcd';
const query = [...words.split(' '), '--output=jsonpath={.items[*].spec.containers[0].image}'];

async function scriptOf(state: string, images = '', ...facts: readonly object[]): Promise<string> {
  const { changes } = await onNode(
    { version, host: [printed(query, images), ...facts] },
    { state, stored_version: 'v1.33.4' },
    upgrade,
  );
  return JSON.stringify(changes[0]?.['do']);
}

it('a rollback keeps the new etcd unless another member is known to have the old one', async () => {
  expect(await scriptOf('upgraded', `${running} ${running} etcd:9.0.0`)).not.toContain('keep the new etcd');
  for (const images of [`${running} etcd:9.0.0 etcd:9.0.0`, ''])
    expect(await scriptOf('upgraded', images)).toContain('keep the new etcd');
});

it('a reversible upgrade restarts neither etcd nor kubelet', async () => {
  expect(await scriptOf('emulating')).toContain('stop kube-apiserver');
  expect(await scriptOf('emulating')).not.toMatch(/stop etcd|kubelet.service/);
});

it('only a container that starts after the old ones have stopped can count as a crash', async () => {
  expect(await scriptOf('emulating')).toMatch(
    /has stopped.*ps -a -q >(\S+\/containers).*start kube-apiserver.*--state exited[^;]*grep -vxFf \1/,
  );
});

it('the last member keeps the new etcd from its start, since it may join and fail afterwards', async () => {
  expect(await scriptOf('upgraded')).toMatch(/keep the new etcd.*start etcd/);
});

it('kubelet restarts only after its repeated flags have the order again that kubeadm may have lost', async () => {
  const flags = fileFact('/var/lib/kubelet/kubeadm-flags.env', 'KUBELET_KUBEADM_ARGS="--dns=b --dns=a"\n');
  expect(await scriptOf('upgraded', '', flags)).toMatch(/kubeadm upgrade.*restore the order.*kubelet.service/);
});
