import type { DrainedNode } from '../../../../src/cluster/workloads/impact.ts';
import { type Budget, type Controller, type Pod, Progress } from '../../../../src/cluster/workloads/state.ts';

export const idle = {
  pods: [],
  controllers: [],
  budgets: [],
  webhooks: [],
  unmet: [],
  volumes: [],
  progress: Progress.parse({}),
  afterwards: 'returns',
  now: 1000,
} as const;
export const web = 'Deployment/shop/web';
export const drained = (n: number, ...allow: string[]): DrainedNode => ({
  name: `w${n}`,
  node_name: `n${n}`,
  allow,
  drain_timeout: 600,
  node_taints: [],
});

export const deployment = (replicas: number, changes: Partial<Controller> = {}): Controller => ({
  id: web,
  uid: 'web',
  replicas,
  matchLabels: { app: 'web' },
  recreates: false,
  isOrdered: false,
  surge: undefined,
  ...changes,
});

export const pod = (changes: Partial<Pod> = {}): Pod => ({
  namespace: 'shop',
  name: 'web-1',
  uid: changes.name ?? 'web-1',
  node: 'n1',
  labels: { app: 'web' },
  owner: { kind: 'Deployment', name: 'web' },
  isBatch: false,
  priority: 0,
  hasEmptyDir: false,
  claims: [],
  readySince: 1,
  endsAt: undefined,
  graceSeconds: 30,
  finalizers: [],
  isPending: false,
  isUnschedulable: false,
  problem: 'CrashLoopBackOff',
  requests: {},
  nodeSelector: {},
  nodeTerms: [],
  tolerations: [],
  spread: [],
  affinity: [],
  antiAffinity: [],
  hostPorts: [],
  scheduler: 'default-scheduler',
  hasDeviceClaims: false,
  ...changes,
});

export const budget = (changes: Partial<Budget> = {}): Budget => ({
  namespace: 'shop',
  name: 'web',
  selector: { matchLabels: { app: 'web' }, matchExpressions: [] },
  evictsUnhealthy: false,
  allowed: 1,
  healthy: 2,
  needed: 1,
  expected: 2,
  ...changes,
});
