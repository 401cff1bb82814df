import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { recordLabel, recordMark } from '../../src/cluster/model/labels-and-taints.ts';
import { exitCodes } from '../../src/core/exit-codes.ts';
import { quote } from '../../src/host/quote.ts';
import { cordonMark, NodeObject } from '../../src/cluster/objects/node-object.ts';
import { labGone, noKubernetesReason } from '../rig/lab.ts';
import { skipFor } from '../rig/selection.ts';
import { type HandMade, madeByHand } from './by-hand/cluster.ts';
import { kubectl } from './objects.ts';

// An attacker has root on w1, and wants the controller, cp1 or w2.

const canary = '/tmp/hlb-lying-worker-canary';
/** Without a slash, so that it can be part of a name. */
const touch = `>${basename(canary)}`;
const forShell = `x$(${touch})'$(${touch})'`;
const forTerminal = '\u001b]52;c;eA==\u0007\u001b[2J\u001b[8m\u202e';
const lookup = `lookup('pipe', 'touch ${canary}')`;
const withHeader = `#jinja2:variable_start_string:'[[', variable_end_string:']]'\n[[ ${lookup} ]]${forTerminal}`;
const hostile = `{{ ${lookup} }} ${forShell} ${forTerminal}`;
const control = /(?![\t\n])[\p{Cc}\p{Bidi_Control}]/u;

const asKubelet = 'kubectl --kubeconfig=/etc/kubernetes/kubelet.conf';
const certificate = '/var/lib/kubelet/pki/kubelet-client-current.pem';
const untrusted = 'node-restriction.kubernetes.io/untrusted';

const Work = z.array(z.object({ command: z.string().nullable() })).default([]);
const Listed = z.object({ due: Work, findings: Work, warnings: Work, broken: Work });

/** No program is found, so only what the shell itself makes of the text has an effect. */
const paste = (command: string) =>
  spawnSync('/bin/bash', ['-c', command], { cwd: dirname(canary), env: { PATH: '/nonexistent' } });

describe('A worker that lies', skipFor(noKubernetesReason()), () => {
  let made: HandMade;
  let othersBefore: unknown;
  const admin = (words: string) => kubectl(made.cluster, 'cp1', words);
  const onWorker = (script: string) => made.cluster.ok('w1', `set -e\n${script}`);
  const afterwards = (script: string) => onTestFinished(async () => void (await onWorker(script)));
  const nodeOf = async (name: string) => NodeObject.parse(JSON.parse(await admin(`get node ${name} -o json`)));
  const others = async () =>
    (await Promise.all(['cp1', 'w2'].map(nodeOf))).map(({ metadata, spec }) => [
      metadata['uid'],
      metadata.labels,
      spec,
    ]);
  const setField = (name: string, text: string) =>
    onWorker(`sed -i '/^${name}:/d' /var/lib/kubelet/config.yaml
printf '%s\\n' ${quote(`${name}: ${JSON.stringify(text)}`)} >> /var/lib/kubelet/config.yaml`);

  const restartKubelet = () =>
    onWorker('systemctl restart kubelet; until curl -fs http://127.0.0.1:10248/healthz; do sleep 1; done; sleep 3');

  /** Every run must leave the canaries, the terminal and the other Nodes alone. */
  async function hlb(...args: readonly string[]) {
    const ran = await made.hlb(args);
    const text = ran.stdout + ran.stderr;
    const work = args.includes('--json') ? Object.values(Listed.parse(JSON.parse(ran.stdout || '{}'))).flat() : [];
    for (const { command } of work) paste(command ?? '');
    expect(existsSync(canary), 'the canary of the controller').toBe(false);
    for (const host of ['cp1', 'w2']) await made.cluster.ok(host, `test ! -e ${canary}`);
    expect(text).not.toMatch(control);
    expect(ran.code, text).not.toBe(exitCodes.internal);
    expect(await others()).toEqual(othersBefore);
    return { code: ran.code, text };
  }
  async function succeeds(...args: readonly string[]) {
    const ran = await hlb(...args);
    expect(ran.code, ran.text).toBe(0);
    return ran;
  }
  function adopt(folder: string) {
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder);
    return hlb('adopt', `ops@${made.cluster.address('cp1')}`, folder, '-e', `@${made.labVars}`);
  }
  async function reports(...more: readonly string[]): Promise<string> {
    let all = '';
    for (const command of ['plan', 'status', 'doctor'])
      for (const format of ['--no-color', '--json']) all += (await hlb(command, format, ...more)).text;
    return all;
  }
  const drain = ['play', '--yes', 'drain-node.yml', '--limit', 'w1'];
  const removal = ['play', '--yes', 'remove-worker.yml', '--limit', 'w1'];

  beforeAll(async () => {
    made = await madeByHand('lying', 'single', { controlPlanes: 1, workers: 2 });
    othersBefore = await others();
  });
  afterEach(() => rmSync(canary, { force: true }));
  afterAll(async () => {
    if (process.env['HLB_KEEP_LAB'] === undefined) await labGone('lying');
  });

  it('has texts that fire the canary if they are not treated as data', async () => {
    const debug = (msg: string) => {
      writeFileSync(join(made.project, 'p.yml'), JSON.stringify([{ hosts: 'localhost', tasks: [{ debug: { msg } }] }]));
      return made.hlb(['play', 'p.yml']);
    };
    for (const fire of [
      () => paste(`ls ${forShell}`),
      () => paste(`ls '${forShell}'`),
      () => debug(hostile),
      () => debug(withHeader),
    ]) {
      await fire();
      expect(existsSync(canary)).toBe(true);
      rmSync(canary);
    }
  });

  it('is adopted as a worker and with its text unchanged, although it has the files of a control plane', async () => {
    await setField('providerID', withHeader);
    // kubelet must not start these pods.
    await onWorker('systemctl kill -s STOP kubelet; echo any > /etc/kubernetes/pki/ca.key');
    afterwards('rm -f /etc/kubernetes/manifests/* /etc/kubernetes/pki/ca.key; systemctl kill -s CONT kubelet');
    for (const name of ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler']) {
      const path = `/etc/kubernetes/manifests/${name}.yaml`;
      await made.cluster.write('w1', path, await made.cluster.ok('cp1', `cat ${path}`));
    }
    const { code, text } = await adopt(made.project);
    expect(code, text).toBe(0);
    expect(text).toMatch(/1 control plane and 2 workers[^]*w1: its files and the cluster disagree/);
    expect(readFileSync(join(made.project, 'cluster-report.html'), 'utf8')).not.toMatch(control);
    expect(JSON.parse((await succeeds('vars', 'w1', 'hlb_node', '--json', '--show-secrets')).text)).toMatchObject({
      hlb_node: { value: { is_control_plane: false, kubelet_config: { providerID: withHeader } } },
    });
  });

  it('gets lines for the inventory that keep its text, and end the drift', async () => {
    await restartKubelet();
    await admin('wait --for=condition=Ready --timeout=55s node/w1');
    expect((await succeeds('plan')).text).not.toContain('Drift');
    mkdirSync(join(made.project, 'host_vars'));
    for (const text of [hostile, `${withHeader}2`]) {
      await setField('providerID', text);
      await restartKubelet();
      const shown = (await succeeds('plan')).text;
      const [, lines = ''] = /To keep that.*\n((?: {6}.*\n)+)/.exec(shown) ?? [];
      expect(lines, shown).toContain('52;c;eA==');
      writeFileSync(join(made.project, 'host_vars/w1.yml'), lines);
      expect((await succeeds('plan')).text).not.toContain('Drift');
    }
  });

  it('brings nothing into advised commands by the names of its files and of its requests for certificates', async () => {
    await onWorker(`echo 'net.ipv4.ip_forward = 0' > ${quote(`/etc/sysctl.d/zz${forShell}.conf`)}`);
    afterwards('rm /etc/sysctl.d/zzx*');
    const request = await onWorker(
      'openssl req -new -newkey ed25519 -nodes -keyout /dev/null -subj /O=system:nodes/CN=system:node:w1',
    );
    for (const name of [forShell, '--server=evil.example']) {
      const spec = { request: btoa(request), signerName: 'kubernetes.io/kubelet-serving', usages: ['server auth'] };
      const object = {
        apiVersion: 'certificates.k8s.io/v1',
        kind: 'CertificateSigningRequest',
        metadata: { name },
        spec,
      };
      await onWorker(`printf %s ${quote(JSON.stringify(object))} | ${asKubelet} create --validate=false -f -`);
    }
    onTestFinished(async () => void (await admin('delete csr --all')));
    const serving = ['-e', '{"kubelet_config": {"serverTLSBootstrap": true}}'];
    const text = await reports(...serving);
    expect(text).toMatch(/sed -i .*zzx/);
    const denials = text.match(/(?<=^ +kubectl )certificate deny .*/gm) ?? [];
    expect(denials).toHaveLength(2);
    for (const words of denials) expect(await admin(words)).toContain('denied');
  });

  it('cannot make hlb remove its quarantine, while hlb still removes its own label and taint', async () => {
    await admin('taint --overwrite node w1 quarantine=true:NoExecute');
    await admin(`label --overwrite node w1 ${untrusted}=true`);
    await admin('cordon w1');
    const forged = JSON.stringify({ label: { [untrusted]: 'true' }, taint: { 'quarantine:NoExecute': 'true' } });
    await onWorker(
      `${asKubelet} annotate --overwrite node w1 hlb/labels-and-taints=${quote(forged)} hlb/cordoned=true`,
    );
    for (const key of [recordMark, recordLabel('taint', 'quarantine:NoExecute'), cordonMark]) {
      await onWorker(`${asKubelet} annotate --overwrite node w1 ${key}=true`);
      expect((await made.cluster.run('w1', `${asKubelet} label --overwrite node w1 ${key}=x`)).stderr).toContain(
        'is not allowed to modify labels',
      );
    }
    expect((await succeeds('plan')).text).not.toMatch(/quarantine|untrusted|cordoned/);
    const configure = [
      'play',
      '--yes',
      'configure.yml',
      '--limit',
      'w1',
      '--allow',
      'drift/labels',
      '--allow',
      'drift/settings',
    ];
    await succeeds(...configure, '-e', '{node_labels: {own: ""}, node_taints: [{key: own, effect: NoSchedule}]}');
    expect(JSON.stringify(await nodeOf('w1'))).toMatch(/"own":"".*"key":"own"/);
    await succeeds(...configure);
    await succeeds('play', 'return-to-service.yml');
    const node = await nodeOf('w1');
    expect(JSON.stringify(node)).not.toContain('"own"');
    expect(node).toMatchObject({ metadata: { labels: { [untrusted]: 'true' } }, spec: { unschedulable: true } });
    expect(node.spec.taints.map(({ key }) => key)).toContain('quarantine');
    await admin('uncordon w1');
  });

  it('gets no bootstrap token by claiming that it has not joined', async () => {
    await onWorker('mv /etc/kubernetes/kubelet.conf /root');
    afterwards('mv /root/kubelet.conf /etc/kubernetes');
    for (const playbook of ['add-worker.yml', 'bootstrap.yml'])
      expect(await hlb('play', playbook)).toMatchObject({
        code: exitCodes.refused,
        text: expect.stringContaining('--allow node/reinstalled=w1'),
      });
  });

  it('cannot make a rotation of the CA pending', async () => {
    await onWorker('mkdir /etc/kubernetes/pki/hlb-rotation; touch /etc/kubernetes/pki/hlb-rotation/new.crt');
    afterwards('rm -r /etc/kubernetes/pki/hlb-rotation');
    const { text } = await succeeds('plan');
    expect(text).toContain('no control plane rotates the CA');
    expect(text).not.toContain('rotate-ca.yml');
  });

  it.each([
    ['head -c 1G /dev/zero', 'at most 16 MiB'],
    ['sleep 1000', ''],
  ])('is reported as unreadable if its programs run "%s"', async (script, reason) => {
    await onWorker(
      `cd /usr/local/sbin; for one in kubelet kubeadm; do printf '#!/bin/sh\\n${script}\\n' > $one; chmod +x $one; done`,
    );
    afterwards('cd /usr/local/sbin; rm kubelet kubeadm');
    const began = Date.now();
    expect((await hlb('plan')).text).toMatch(new RegExp(`w1: its state cannot be read.*${reason}`));
    expect(Date.now() - began).toBeLessThan(150_000);
  });

  const expireAs = (name: string) =>
    onWorker(`cd /root; openssl req -new -newkey rsa:2048 -nodes -keyout forged.pem -out forged.csr -subj /O=system:nodes/CN=system:node:${name}
openssl x509 -req -in forged.csr -signkey forged.pem -days -1 >> forged.pem; ln -sf /root/forged.pem ${certificate}`);
  const issuer = () => onWorker(`openssl x509 -noout -issuer -in ${certificate}`);

  it.each(['cp1', 'w2'])('gets no certificate for %s, and does not have that Node drained or deleted', async (name) => {
    await expireAs(name);
    const claim = `w1: it claims the Node "${name}"`;
    for (const command of ['plan', 'status'])
      expect(await hlb(command)).toMatchObject({ code: exitCodes.refused, text: expect.stringContaining(claim) });
    await hlb('play', 'repair-nodes.yml');
    expect(await issuer()).toContain(name);
    for (const words of [drain, removal])
      expect(await hlb(...words)).toMatchObject({ code: exitCodes.refused, text: expect.stringContaining(claim) });
    expect((await adopt(join(made.project, '../again'))).text).toContain(`that host is ${name}`);
  });

  it('gets a certificate for its own Node', async () => {
    await expireAs('w1');
    await succeeds('play', 'repair-nodes.yml');
    expect(await issuer()).toContain('kubernetes');
  });

  it('harms nothing with hostile text in its Node and in the output of its programs', async () => {
    const status = {
      addresses: [made.cluster.address('w1'), hostile, 'fd00::1%x'].map((address) => ({ type: 'InternalIP', address })),
      conditions: [{ type: 'Ready', status: 'False', message: hostile }],
      nodeInfo: { kubeletVersion: hostile, containerRuntimeVersion: `containerd${hostile}` },
    };
    const programs =
      'kubeadm kubelet kubectl crictl containerd ctr systemctl journalctl hostname uname df ip ss curl openssl getent dpkg-query modprobe';
    afterwards(`cd /usr/local/sbin; rm -f ${programs}`);
    // Otherwise kubelet would correct its Node within seconds.
    await setField('nodeStatusUpdateFrequency', '1h');
    await restartKubelet();
    const forged = quote(JSON.stringify({ ...(await nodeOf('w1')), status }));
    await onWorker(`printf %s ${forged} | ${asKubelet} replace --validate=false --raw=/api/v1/nodes/w1/status -f -`);
    for (const stream of [2, 1]) {
      await onWorker(`cd /usr/local/sbin; rm -f ${programs}; printf '%s\\n' ${quote(hostile)} > /root/hostile
for name in ${programs}; do
  real=$(command -v $name) || continue
  printf '#!/bin/sh\\n%s "$@"; code=$?; cat /root/hostile >&${stream}; exit $code\\n' $real > $name; chmod +x $name
done`);
      const texts = [await reports(), (await adopt(join(made.project, '../again'))).text];
      for (const words of [['play', 'repair-nodes.yml'], drain]) texts.push((await hlb(...words)).text);
      expect(texts.join()).toContain('52;c;eA==');
    }
  });

  it('is drained and removed, and the other Nodes stay', async () => {
    await setField('providerID', hostile);
    await admin('uncordon w1');
    await succeeds(...drain);
    const { spec, metadata } = await nodeOf('w1');
    expect([spec.unschedulable, metadata.labels[cordonMark]]).toEqual([true, undefined]);
    await onWorker(`${asKubelet} patch node w1 --type=merge --patch='{"metadata":{"finalizers":["a.example/stay"]}}'`);
    const held = await hlb(...removal);
    expect(held).toMatchObject({ code: exitCodes.failed, text: expect.stringContaining('a.example/stay') });
    await admin(/kubectl (patch node .*')/.exec(held.text)?.[1] ?? 'advice-is-missing');
    await succeeds(...removal);
    expect(await admin('get nodes -o name')).not.toContain('w1');
  });
});
