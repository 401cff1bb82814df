import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { expect } from 'vitest';
import { z } from 'zod';
import { runningLeader } from '../../src/lab/host.ts';
import type { Cluster } from '../rig/cluster.ts';
import { kubectl } from './objects.ts';
import { io, labName, log } from './operator.ts';

// Workloads as clusters have them, mostly without a disruption budget. Each ends gracefully, so only the order of the
// evictions can lose a request.

export interface Application {
  readonly name: string;
  readonly replicas: number;
  readonly kind?: 'StatefulSet';
  readonly startSeconds?: number;
  readonly surge?: true;
  readonly budget?: true;
  /** Further fields of its pods. */
  readonly pod?: object;
}

export const anywhere = { tolerations: [{ key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' }] };

function objectsOf({ name, replicas, kind, startSeconds = 8, surge, budget, pod }: Application): readonly object[] {
  const [metadata, labels] = [{ name, labels: { part: 'applications' } }, { app: name }];
  const container = {
    name: 'web',
    image: 'busybox:1.37',
    command: [
      'sh',
      '-c',
      `trap "exit 0" TERM; hostname >/tmp/index.html; (sleep \${START:-${startSeconds}}; exec httpd -f -p 8080 -h /tmp) & wait`,
    ],
    envFrom: [{ configMapRef: { name, optional: true } }],
    readinessProbe: { httpGet: { port: 8080 }, periodSeconds: 2, timeoutSeconds: 10 },
    lifecycle: { preStop: { sleep: { seconds: 5 } } },
  };
  const selector = { matchLabels: labels };
  return [
    {
      apiVersion: 'apps/v1',
      kind: kind ?? 'Deployment',
      metadata: { ...metadata, annotations: surge && { 'hlb/surge': 'true' } },
      spec: { replicas, selector, template: { metadata: { labels }, spec: { containers: [container], ...pod } } },
    },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata,
      spec: { selector: labels, ports: [{ port: 80, targetPort: 8080 }] },
    },
    ...(budget
      ? [{ apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata, spec: { minAvailable: 1, selector } }]
      : []),
  ];
}

export const apply = (cluster: Cluster, host: string, items: readonly object[]): Promise<string> =>
  kubectl(
    cluster,
    host,
    `apply --filename=- <<'END'\n${JSON.stringify({ apiVersion: 'v1', kind: 'List', items })}\nEND`,
  );

/** With `node`, all new pods start there. Nothing ties them to it. */
export async function deploy(
  cluster: Cluster,
  host: string,
  all: readonly Application[],
  node?: string,
): Promise<void> {
  const others = `--selector=kubernetes.io/hostname!=${node}`;
  if (node !== undefined) await kubectl(cluster, host, `cordon ${others}`);
  await apply(cluster, host, all.flatMap(objectsOf));
  for (const { name, kind = 'Deployment' } of all) await kubectl(cluster, host, `rollout status ${kind}/${name}`);
  if (node !== undefined) await kubectl(cluster, host, `uncordon ${others}`);
}

export const removeApplications = (cluster: Cluster, host: string): Promise<string> =>
  kubectl(
    cluster,
    host,
    'delete deployments,statefulsets,services,pdb --selector=part=applications --cascade=foreground',
  );

/**
 * Sends four requests a second to each Service until stdin ends, and repeats none. It counts from the first answer of all of them.
 * Each DNS query (RFC 1035, 4.1) has a new source port. A random one may match the conntrack entry of an earlier query, which
 * leads to a pod that has exited until kube-proxy learns of that: https://github.com/kubernetes/kubernetes/issues/129617
 */
const client = `
const http = require('node:http'), dgram = require('node:dgram'), { once } = require('node:events');
const web = (host) => new Promise((done, fail) =>
  http.get({ host, agent: false, signal: AbortSignal.timeout(10000) }, (answer) => answer.on('data', (pod) => done(String(pod).trim())).on('error', fail)).on('error', fail));
const labels = 'kubernetes.default.svc.cluster.local.'.split('.').flatMap((label) => [label.length, ...Buffer.from(label)]);
const query = Buffer.from([0, 1, 1, 0, 0, 1, 0, 0, 0, 0, 0, 0, ...labels, 0, 1, 0, 1]);
let queries = 0;
async function dns(server) {
  const socket = dgram.createSocket('udp4').bind(20000 + (queries++ % 10000));
  socket.connect(53, server, () => socket.send(query));
  const [answer] = await once(socket, 'message', { signal: AbortSignal.timeout(10000) }).finally(() => socket.close());
  if (answer.readUInt16BE(6) === 0) throw { code: 'no record, response code ' + (answer[3] & 15) };
  return answer.subarray(-4).join('.');
}
const all = process.argv.slice(1).map((one) => one.split('=')).map(([name, address]) =>
  ({ name, ask: () => (name === 'kube-dns' ? dns : web)(address), sent: 0, lost: [], pods: new Set() }));
const first = (one, left = 100) => one.ask().catch((error) => left ? new Promise((go) => setTimeout(go, 200)).then(() => first(one, left - 1)) : Promise.reject(error));
Promise.all(all.map((one) => first(one))).then(() => {
  console.error('ready');
  const timer = setInterval(() => all.forEach((one) => {
    one.sent += 1;
    one.ask().then((pod) => one.pods.add(pod), (error) => one.lost.push(new Date().toISOString() + ' ' + error.code));
  }), 250);
  process.stdin.resume().on('end', () => clearInterval(timer));
  process.on('exit', () => console.log(JSON.stringify(all.map((one) => ({ ...one, lost: one.lost.length, examples: one.lost.slice(0, 3), pods: one.pods.size })))));
});`;

const Tally = z.object({
  name: z.string(),
  sent: z.int(),
  lost: z.int(),
  examples: z.array(z.string()),
  pods: z.int(),
});
export type Tally = z.output<typeof Tally>;

/** Runs a client of DNS and of each application in the network of a control plane. `pods` counts those that have answered. */
export async function requestsDuring(
  cluster: Cluster,
  host: string,
  work: () => Promise<unknown>,
): Promise<readonly Tally[]> {
  const output = "--output='jsonpath={range .items[*]}{.metadata.name}={.spec.clusterIP} {end}'";
  const lists = ['part=applications', 'k8s-app=kube-dns'].map((one) =>
    kubectl(cluster, host, `get services -A -l ${one} ${output}`),
  );
  const targets = (await Promise.all(lists)).join('').trim().split(' ');
  const network = `--net=/proc/${runningLeader({ name: labName }, host, io)}/ns/net`;
  const child = spawn('nsenter', [network, process.execPath, '--eval', client, ...targets], { timeout: 3_600_000 });
  const printed = text(child.stdout);
  expect(String(await once(child.stderr, 'data'))).toBe('ready\n');
  const began = Date.now();
  await work().finally(() => child.stdin.end());
  const least = (Date.now() - began) / 500;
  const tallies = z.array(Tally).parse(JSON.parse(await printed));
  for (const { name, sent, lost, pods, examples } of tallies) {
    log(`=== ${name}: ${lost} of ${sent} lost, ${pods} pods have answered ${examples.join(', ')}`);
    expect(sent, `the requests to ${name}`).toBeGreaterThan(least);
  }
  return tallies;
}

export const losers = (tallies: readonly Tally[]): readonly string[] =>
  tallies.flatMap(({ name, lost }) => (lost > 0 ? name : []));

/** For a story that drains `node`: puts workloads without a budget there, and expects that they move without a lost request. */
export async function withApplications(cluster: Cluster, node: string, work: () => Promise<unknown>): Promise<void> {
  const all: Application[] = [
    { name: 'packed', replicas: 2 },
    { name: 'surging', replicas: 1, surge: true },
  ];
  await deploy(
    cluster,
    'cp3',
    all.map((one) => ({ ...one, pod: anywhere })),
    node,
  );
  const tallies = await requestsDuring(cluster, 'cp3', work);
  await removeApplications(cluster, 'cp3');
  expect(losers(tallies)).toEqual([]);
  for (const { name, replicas } of all)
    expect(tallies.find((one) => one.name === name)?.pods, name).toBeGreaterThan(replicas);
}
