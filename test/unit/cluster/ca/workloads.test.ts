import { describe, expect, it } from 'vitest';
import { Controllers, caReaders, Pods, trustMark } from '../../../../src/cluster/certificates/workloads.ts';

const token = { projected: { sources: [{ serviceAccountToken: {} }, { configMap: { name: 'kube-root-ca.crt' } }] } };

const pod = (namespace: string, kind: string, owner: string, { volumes = [token], phase = 'Running' } = {}) => ({
  metadata: {
    namespace,
    name: `${owner}-x`,
    labels: { 'pod-template-hash': '5d' },
    ownerReferences: [{ kind, name: owner }],
  },
  spec: { volumes },
  status: { phase },
});
const controller = (namespace: string, kind: string, name: string, spec: object = {}) => ({
  kind,
  metadata: { namespace, name },
  spec: { template: { metadata: {} }, ...spec },
});
const readers = (pods: readonly object[], controllers: readonly object[], kept: readonly string[] = []) =>
  caReaders(Pods.parse({ items: pods }).items, Controllers.parse({ items: controllers }).items, kept);

describe('The pods that must learn a new CA', () => {
  it('restart through their workloads, those of kube-system first', () => {
    const marked = { template: { metadata: { annotations: { [trustMark]: 'ab' } } } };
    expect(
      readers(
        [pod('apps', 'ReplicaSet', 'web-5d'), pod('kube-system', 'DaemonSet', 'kube-proxy')],
        [controller('apps', 'Deployment', 'web'), controller('kube-system', 'DaemonSet', 'kube-proxy', marked)],
      ),
    ).toEqual({
      workloads: [
        { namespace: 'kube-system', object: 'daemonset/kube-proxy', trusts: 'ab' },
        { namespace: 'apps', object: 'deployment/web', trusts: '' },
      ],
      left: [],
    });
  });

  it('are not those without a token, or that have ended', () => {
    const pods = [
      pod('apps', 'StatefulSet', 'db', { volumes: [] }),
      pod('apps', 'Job', 'once', { phase: 'Succeeded' }),
    ];
    expect(readers(pods, [controller('apps', 'StatefulSet', 'db')])).toEqual({ workloads: [], left: [] });
  });

  it('are named if a partition keeps some pods of their StatefulSet', () => {
    const db = (partition: number) =>
      readers(
        [pod('apps', 'StatefulSet', 'db')],
        [
          controller('apps', 'StatefulSet', 'db', {
            updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition } },
          }),
        ],
      );
    expect(db(1)).toEqual({ workloads: [], left: ['apps/db-x'] });
    expect(db(0).left).toEqual([]);
  });

  it('are named if nothing replaces them, or if the operator keeps their namespace', () => {
    const pods = [
      pod('apps', 'Job', 'long'),
      pod('apps', 'StatefulSet', 'db'),
      pod('apps', 'ReplicaSet', 'paused-5d'),
      pod('kept', 'DaemonSet', 'agent'),
    ];
    const controllers = [
      controller('apps', 'StatefulSet', 'db', { updateStrategy: { type: 'OnDelete' } }),
      controller('apps', 'Deployment', 'paused', { paused: true }),
      controller('kept', 'DaemonSet', 'agent'),
    ];
    expect(readers(pods, controllers, ['kept'])).toEqual({
      workloads: [],
      left: ['apps/long-x', 'apps/db-x', 'apps/paused-5d-x', 'kept/agent-x'],
    });
  });
});
