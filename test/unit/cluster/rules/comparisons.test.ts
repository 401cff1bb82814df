import { describe, expect, it } from 'vitest';
import * as balancer from '../../../../src/cluster/balancer/comparison-rules.ts';
import { unreachableKubelet } from '../../../../src/cluster/kubelet/unreachable.ts';
import { leftJoinTokens } from '../../../../src/cluster/membership/left-tokens.ts';
import { lostBridgeService } from '../../../../src/cluster/network/bridge-service.ts';

describe('a comparison', () => {
  it.each([
    ['the process of a balancer', 'migrate-balancers.yml', balancer.outdatedBalancer],
    ['kube-vip', 'configure.yml', balancer.changedKubeVip],
    ['the directory of the socket', 'bootstrap.yml', balancer.lostSocketDirectory],
  ])('of %s makes %s due only if it differs', (_subject, playbook, rule) => {
    expect(rule({ differs: true })).toEqual({ playbook, reason: expect.any(String) });
    expect(rule({ differs: false })).toBeUndefined();
  });
});

describe('the service of the pod network', () => {
  const same = { script: { differs: false }, unit: { differs: false }, service: { differs: false } };

  it.each(Object.keys(same))('makes bootstrap.yml due if its %s differs', (part) => {
    expect(lostBridgeService({ ...same, [part]: { differs: true } })?.playbook).toBe('bootstrap.yml');
    expect(lostBridgeService(same)).toBeUndefined();
  });
});

describe('join tokens', () => {
  it('make add-worker.yml due only if one is left', () => {
    expect(leftJoinTokens({ left: ['kubeadm-certs'] })?.playbook).toBe('add-worker.yml');
    expect(leftJoinTokens({ left: [] })).toBeUndefined();
  });
});

describe('a drained API server', () => {
  const drained = { differs: false, drained: ['cp2'], ready: ['cp1', 'cp2'] };

  it('makes return-to-service.yml due', () => {
    expect(balancer.drainedServers(drained)?.playbook).toBe('return-to-service.yml');
  });

  it.each([
    ['it is not ready', { ready: ['cp1'] }],
    ['the balancer differs from the inventory', { differs: true }],
    ['the balancer has not answered', { drained: null }],
  ])('is not reported if %s', (_case, change) => {
    expect(balancer.drainedServers({ ...drained, ...change })).toBeUndefined();
  });
});

describe('a kubelet that the API server cannot reach', () => {
  const asked = { problem: 'i/o timeout', allow: [], survey: [], requests: [], settings: [] };
  const judge = (change: Partial<Parameters<typeof unreachableKubelet>[0]>) =>
    unreachableKubelet({ ...asked, ...change }, 'w1');

  it('is a fault, with advice on the port', () => {
    expect(judge({})).toEqual({
      kind: 'broken',
      code: 'kubelet/unreachable',
      reason:
        'the API server cannot reach its kubelet, so "kubectl logs" and "kubectl exec" fail: i/o timeout. Check the port 10250 between the hosts, and the permissions of the API server',
    });
  });

  it('gets advice on its certificate after an error of TLS', () => {
    expect(judge({ problem: 'tls: internal error' })?.reason).toContain(
      'fail: tls: internal error. kubelet has no usable serving certificate. Look for its request with "kubectl get csr", and for serverTLSBootstrap in /var/lib/kubelet/config.yaml',
    );
  });

  it.each<[string, Parameters<typeof judge>[0]]>([
    ['it has answered', { problem: '' }],
    ['its debug endpoints are disabled', { problem: 'Error from server (MethodNotAllowed)' }],
    ['its code is allowed', { allow: ['kubelet/unreachable'] }],
    ['api/unproven is allowed', { allow: ['api/unproven'] }],
    ['a different host is broken', { survey: [{ host: 'cp1', kind: 'broken' }] }],
    ['its request for a certificate is pending', { requests: [{ host: 'w1', kind: 'due' }] }],
    ['a setting is pending', { settings: [{ host: 'w1', kind: 'due' }] }],
  ])('is not reported if %s', (_case, change) => {
    expect(judge(change)).toBeUndefined();
  });

  it('is reported beside findings that cannot be its cause', () => {
    const found = judge({
      allow: ['api/downtime'],
      survey: [{ host: 'w1', kind: 'due' }],
      requests: [{ host: 'w2', kind: 'due' }],
      settings: [{ host: 'w1', kind: 'drift' }],
    });
    expect(found?.code).toBe('kubelet/unreachable');
  });
});
