import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from 'vitest';
import { type Cluster, until } from '../../rig/cluster.ts';
import { anywhere } from '../applications.ts';
import { namesOf } from '../final-state.ts';
import { kubectl } from '../objects.ts';
import { exits, hlb, killedAt } from '../operator.ts';
import { areOff, cutPower, powerOn } from '../power.ts';
import { type Story, standard } from '../story.ts';

const nodes = namesOf(standard);
const folder = '/var/lib/ledger';

// The database acknowledges each write at once, and keeps it in memory until SIGTERM. So only a graceful stop saves it.
// The client writes without a pause, and fails its proof if the database stops first.
const database = `mkdir -p /www/cgi-bin; touch /data/ledger /memory/new
printf '#!/bin/sh\\necho $QUERY_STRING >>/memory/new; echo; echo ok\\n' >/www/cgi-bin/put; chmod +x /www/cgi-bin/put
trap 'kill $!; sleep 2; cat /memory/new >>/data/ledger; : >/memory/new; date +%s >/data/stopped; exit 0' TERM
httpd -f -p 8080 -h /www & wait`;
const sidecar = `trap 'date +%s >/data/sidecar-stopped; exit 0' TERM; sleep 86400 & wait`;
const client = `trap 'sleep 3; date +%s >/data/client-stopped; exit 0' TERM
while :; do n=$(cat /proc/sys/kernel/random/uuid)
for db in ledger-0 ledger-1; do timeout 3 wget -q -O - http://$db.ledger:8080/cgi-bin/put?$n | grep -q ok && echo $n >>/data/$db.acknowledged; done
sleep 1; done`;

const metadata = (name: string) => ({ name, labels: { part: 'ledger' } });
const shell = (script: string) => ({ name: 'main', image: 'busybox:1.37', command: ['sh', '-c', script] });
const data = { name: 'data', mountPath: '/data' };
const places = { 'ledger-0': 'w1', 'ledger-1': 'cp2' };

const objects = [
  ...Object.entries(places).map(([pod, node]) => ({
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: metadata(pod),
    spec: {
      capacity: { storage: '1Mi' },
      accessModes: ['ReadWriteOnce'],
      claimRef: { namespace: 'default', name: `data-${pod}` },
      local: { path: `${folder}/db` },
      nodeAffinity: {
        required: {
          nodeSelectorTerms: [
            { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: [node] }] },
          ],
        },
      },
    },
  })),
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: metadata('ledger'),
    spec: { clusterIP: 'None', selector: { app: 'ledger' } },
  },
  {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: metadata('ledger'),
    spec: {
      replicas: 2,
      serviceName: 'ledger',
      podManagementPolicy: 'Parallel',
      selector: { matchLabels: { app: 'ledger' } },
      template: {
        metadata: { labels: { app: 'ledger', part: 'ledger' } },
        spec: {
          ...anywhere,
          volumes: [{ name: 'memory', emptyDir: { medium: 'Memory' } }],
          initContainers: [{ ...shell(sidecar), name: 'sidecar', restartPolicy: 'Always', volumeMounts: [data] }],
          containers: [
            {
              ...shell(database),
              volumeMounts: [data, { name: 'memory', mountPath: '/memory' }],
              readinessProbe: { tcpSocket: { port: 8080 }, initialDelaySeconds: 20, periodSeconds: 2 },
              lifecycle: { preStop: { exec: { command: ['sh', '-c', 'echo ran >>/data/hooks'] } } },
            },
          ],
        },
      },
      volumeClaimTemplates: [
        {
          metadata: metadata('data'),
          spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Mi' } } },
        },
      ],
    },
  },
  // A pod without a controller would not survive a drain.
  {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: metadata('ledger-client'),
    spec: {
      nodeName: 'cp3',
      volumes: [{ name: 'data', hostPath: { path: folder } }],
      containers: [{ ...shell(client), volumeMounts: [data] }],
    },
  },
];

const linesAt = async (cluster: Cluster, host: string, name: string): Promise<readonly string[]> =>
  (await cluster.run(host, `cat ${folder}/${name}`)).stdout.split('\n').filter((line) => line !== '');

const acknowledged = (cluster: Cluster, pod: string) => linesAt(cluster, 'cp3', `${pod}.acknowledged`);

/** Lists every pod except the static ones, with its node and whether it is ready. */
async function placedPods(cluster: Cluster): Promise<readonly string[]> {
  const columns =
    '{.metadata.ownerReferences[0].kind} {.metadata.name} {.metadata.uid} {.spec.nodeName} {.status.conditions[?(@.type=="Ready")].status}';
  const listed = await kubectl(cluster, 'cp1', `get pods -A -o jsonpath='{range .items[*]}${columns}{"\\n"}{end}'`);
  return listed.split('\n').filter((line) => line !== '' && !line.startsWith('Node '));
}

/** Runs the work between writes to a StatefulSet, and expects every write and every pod back. */
async function withLedger(cluster: Cluster, work: () => Promise<void>): Promise<void> {
  for (const host of nodes) await cluster.ok(host, `rm -rf ${folder}; mkdir -p ${folder}/db`);
  const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects });
  await kubectl(cluster, 'cp1', `apply -f - <<'END'\n${list}\nEND`);
  try {
    for (const pod of Object.keys(places))
      await until(`writes to ${pod}`, 180_000, async () => (await acknowledged(cluster, pod)).length >= 3);
    const before = await placedPods(cluster);
    await work();
    expect(await placedPods(cluster)).toEqual(before);
    const [clientStopped] = await linesAt(cluster, 'cp3', 'client-stopped');
    for (const [pod, host] of Object.entries(places)) {
      const writes = await acknowledged(cluster, pod);
      const inMemory = await kubectl(cluster, 'cp1', `exec ${pod} -- cat /memory/new`);
      const saved = await linesAt(cluster, host, 'db/ledger');
      expect(saved.length).toBeGreaterThanOrEqual(3);
      expect(writes.filter((one) => !saved.includes(one) && !inMemory.includes(one))).toEqual([]);
      expect(await linesAt(cluster, host, 'db/hooks')).toContain('ran');
      const [stopped] = await linesAt(cluster, host, 'db/stopped');
      expect(Number(stopped) - 2).toBeGreaterThanOrEqual(Number(clientStopped));
      expect(Number(await linesAt(cluster, host, 'db/sidecar-stopped'))).toBeGreaterThanOrEqual(Number(stopped));
    }
    await exits(0, 'plan --exit-code');
  } finally {
    await cluster.run(
      'cp1',
      'kubectl --kubeconfig=/etc/kubernetes/admin.conf delete sts,pod,svc,pvc,pv -l part=ledger --timeout=90s',
    );
  }
}

const expectOff = (cluster: Cluster) => until('all machines to be off', 120_000, async () => areOff(cluster, nodes));

const shutdown: Story = {
  playbook: 'shutdown',
  isLong: true,
  outage: 'without clients',
  does: 'powers off a cluster with a StatefulSet, after a kill while its pods stop and one while its API servers stop; start.yml brings back every write and every pod',
  run: ({ cluster, timed }) =>
    withLedger(cluster, async () => {
      for (const task of ['Stop the pods with volume claims', 'Stop the API server']) {
        await killedAt({ task }, 'shutdown.yml', '--lock-timeout', '300');
        expect(await exits(3, 'plan')).toContain('a shutdown or a start has not finished');
      }
      expect(await exits(3, 'restart')).toContain('cluster/shut-down');
      await timed(() => exits(0, 'shutdown --lock-timeout 300'));
      await expectOff(cluster);
      expect(await exits(3, 'plan')).toContain('has powered the cluster off');
      expect(await exits(3, 'shutdown')).toContain('No node answers');
      await powerOn(cluster);
      expect(await exits(3, 'plan')).toMatch(/has stopped its control plane\n *hlb start\n/);
      await killedAt({ task: 'Wait until all nodes are ready' }, 'start.yml');
      await exits(0, 'start');
    }),
};

const start: Story = {
  playbook: 'start',
  isLong: true,
  outage: 'without clients',
  does: 'waits for a late worker before anything starts, and ends with every pod ready on its node; it also takes back an interrupted shutdown',
  run: ({ cluster, timed }) =>
    withLedger(cluster, async () => {
      await killedAt({ task: 'Stop the file servers' }, 'shutdown.yml');
      await exits(0, 'start --lock-timeout 300');
      await exits(0, 'shutdown');
      await expectOff(cluster);
      await powerOn(cluster);
      await cutPower(cluster, ['w1']);
      expect(await exits(3, 'start -e return_seconds=3')).toContain('--allow host/unreachable=w1');
      await timed(async () => {
        const starting = hlb(['start']);
        await sleep(45_000);
        await cluster.ok('cp1', '! test -e /etc/kubernetes/manifests/kube-scheduler.yaml');
        await powerOn(cluster);
        const ran = await starting;
        expect(ran.code, ran.stdout + ran.stderr).toBe(0);
      });
      expect((await hlb(['runs'])).stdout).toMatch(/ ok .* hlb shutdown -y/);
    }),
};

export const powerOff: readonly Story[] = [shutdown, start];
