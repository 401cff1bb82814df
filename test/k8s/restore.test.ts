import { randomBytes, randomUUID } from 'node:crypto';
import { copyFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Cluster } from '../rig/cluster.ts';
import { labGone, noKubernetesReason } from '../rig/lab.ts';
import { skipFor } from '../rig/selection.ts';
import { altered, backUp, type Key, newKey, reading, snapshotIn } from './backups.ts';
import { expectCluster } from './final-state.ts';
import { labWith } from './new-cluster.ts';
import { containersOf, kubectl } from './objects.ts';
import {
  changes,
  hasProject,
  killedAt,
  labName,
  projectFolder,
  refuses,
  snapshotFolder,
  succeeds,
} from './operator.ts';
import { standard, versions } from './story.ts';
import { manifests, withoutEtcd } from './worst-day/damage.ts';

// Restores that must not happen, that fail half way, or that meet an unusual layout. The story of etcd-restore.yml has the main case.

const keeps = process.env['HLB_KEEP_LAB'] !== undefined;
const playbook = 'etcd-restore.yml';
const keys = '/etc/kubernetes/enc/config.yaml';

describe('etcd-restore.yml', skipFor(noKubernetesReason()), () => {
  let cluster: Cluster;
  let key: Key;

  const onAll = (script: string) => Promise.all(standard.control.map((host) => cluster.ok(host, script)));
  const trusting = (path: string) => ['-e', `snapshot=${path}`, '--allow', 'backup/unverified'];
  async function snapshot(): Promise<string> {
    const path = join(projectFolder, `${randomUUID()}.db`);
    writeFileSync(path, await snapshotIn(await backUp(key), key.identity));
    return path;
  }

  /** Writes a Secret, and returns a function that counts the API servers that have it. */
  async function write(): Promise<() => Promise<number>> {
    const name = randomUUID();
    await kubectl(cluster, 'cp1', `create secret generic ${name}`);
    const read = (host: string) =>
      kubectl(cluster, host, `--server=https://${cluster.address(host)}:6443 get secret ${name} --ignore-not-found`);
    return async () => (await Promise.all(standard.control.map(read))).filter(Boolean).length;
  }

  async function refusesBeforeTheStop(reason: string, ...args: readonly string[]): Promise<void> {
    const running = () => containersOf(cluster, 'cp1', ['etcd', 'kube-apiserver']);
    const before = await running();
    await refuses(reason, playbook, ...args);
    expect(await running()).toEqual(before);
  }

  beforeAll(async () => {
    const { lab, newCluster } = labWith([standard]);
    cluster = await (keeps && hasProject() ? lab(false) : newCluster(standard, versions.newer));
    key = await newKey();
  });
  afterAll(async () => {
    if (!keeps) await labGone(labName);
  });

  it("refuses a plain snapshot without the operator's word, without its checksum, or with one changed bit", async () => {
    const good = await snapshot();
    await refusesBeforeTheStop('--allow backup/unverified', '-e', `snapshot=${good}`);
    const [data, bad] = [readFileSync(good), join(projectFolder, 'bad.db')];
    const letter = data.indexOf('ClusterConfiguration');
    for (const damaged of [data.subarray(0, -32), data.map((byte, at) => (at === letter ? byte ^ 32 : byte))]) {
      writeFileSync(bad, damaged);
      await refusesBeforeTheStop('sha256 checksum', ...trusting(bad));
    }
  });

  it('refuses a forged backup, which a time in the future does not make the newest', async () => {
    const good = await backUp(key);
    const forging = `echo junk >files/etc/kubernetes/pki/ca.key; mkdir files/root; install -m 4755 /bin/true files/root/canary
sed -i 's|${keys}|/root/canary|' manifest.json; find . -type f ! -name SHA256SUMS -exec sha256sum {} + >SHA256SUMS`;
    const forged = join(snapshotFolder, 'etcd-20990101T000000Z.tar.gz.age');
    copyFileSync(await altered(good, key, forging), forged);
    onTestFinished(() => rmSync(forged));
    await refusesBeforeTheStop('it is forged', ...reading(forged, key));
    await refuses('it is forged', 'verify-backup.yml', ...reading(forged, key));
    expect((await succeeds('verify-backup.yml', '-e', `identity=${key.file}`)).text).toContain(good);
    await onAll('test ! -e /root/canary');
  });

  it('refuses a snapshot whose Secrets the keys of one control plane cannot decrypt', async () => {
    const saved = await snapshot();
    const other = randomBytes(32).toString('base64');
    await cluster.ok('cp1', `cp -p ${keys} /root/keys.yaml && sed -i -E 's|[A-Za-z0-9+/]{43}=|${other}|' ${keys}`);
    onTestFinished(async () => void (await cluster.ok('cp1', `mv /root/keys.yaml ${keys}`)));
    await refusesBeforeTheStop('needs the secretbox key "hlb-', ...trusting(saved));
  });

  it("backs up the encryption keys while the manifest of the first host's API server is truncated", async () => {
    const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml';
    await cluster.ok(
      'cp1',
      `cp ${manifest} /root/whole.yaml && sed '/- kube-apiserver$/q' /root/whole.yaml >${manifest}`,
    );
    let saved: string;
    try {
      saved = await backUp(key);
    } finally {
      await cluster.ok('cp1', `cat /root/whole.yaml >${manifest}`);
    }
    await expectCluster(cluster, standard);
    await altered(saved, key, `grep -qF ${keys} manifest.json`);
    await succeeds('verify-backup.yml', ...reading(saved, key));
  });

  it("refuses while the manifest of the first host's etcd is not YAML, and stops no other host", async () => {
    const [saved, manifest] = [await snapshot(), '/etc/kubernetes/manifests/etcd.yaml'];
    const running = () => containersOf(cluster, 'cp2', ['etcd', 'kube-apiserver']);
    const before = await running();
    await cluster.ok('cp1', `echo 'damaged: [' >>${manifest}`);
    try {
      await refuses('The manifest of etcd is damaged', playbook, ...trusting(saved));
    } finally {
      await cluster.ok('cp1', `sed '$d' ${manifest} >/root/etcd.yaml && cat /root/etcd.yaml >${manifest}`);
    }
    expect(await running()).toEqual(before);
    await expectCluster(cluster, standard);
  });

  it.each([
    [
      'the disk of the first host is full at the swap',
      ['cp1'],
      'cp',
      '-a*member*) echo No space left >&2; exit 1',
      'No space left',
    ],
    [
      'the first API server fails on the restored data',
      ['cp1'],
      'kubectl',
      '*resourceVersion*) echo Internal error >&2; exit 1',
      'Internal error',
    ],
    [
      'the data is silently not replaced',
      standard.control,
      'mv',
      '*.hlb-restored*) exit 0',
      'The API does not serve the backup',
    ],
  ])('leaves the cluster running with its old data and keys if %s', async (_, hosts, program, fault, error) => {
    const backup = await backUp(key);
    const later = await write();
    const before = await onAll(`echo '# later' >>${keys}; sha256sum ${keys}`);
    const wrapper = `/usr/local/sbin/${program}`;
    onTestFinished(async () => void (await onAll(`rm -f ${wrapper}`)));
    for (const host of hosts) {
      await cluster.write(host, wrapper, `#!/bin/sh\ncase "$*" in ${fault};; esac\nexec /usr/bin/${program} "$@"\n`);
      await cluster.ok(host, `chmod +x ${wrapper}`);
    }
    const { text } = await refuses('has its old data again', playbook, ...reading(backup, key));
    expect(text).toContain(error);
    expect([await later(), await onAll(`sha256sum ${keys}`)]).toEqual([3, before]);
    await onAll(`rm -f ${wrapper}; test ! -e /var/lib/etcd/.hlb-restored -a ! -e /var/lib/hlb/backup`);
    await expectCluster(cluster, standard);
  });

  it('uses the folder that etcd mounts, as do the snapshot and the timer, and finishes after a kill', async () => {
    await withoutEtcd(
      cluster,
      `mkdir -m 700 /var/lib/etcd-restored; cp -a /var/lib/etcd/member /var/lib/etcd-restored
sed -i 's|^\\( *path: \\)/var/lib/etcd$|\\1/var/lib/etcd-restored|' ${manifests}/etcd.yaml`,
    );
    const isReady = async () => expect(await cluster.status('cp1', 'https://127.0.0.1:6443/readyz')).toBe(200);
    await vi.waitFor(async () => expect(await cluster.etcdctl('cp1', 'endpoint health')).toMatchObject({ code: 0 }), {
      timeout: 240_000,
      interval: 2000,
    });
    await vi.waitFor(isReady, { timeout: 240_000, interval: 2000 });
    await changes('schedule-backups.yml', '-e', `backup_hours=6 backup_recipients=${key.recipient}`, '--limit', 'cp1');
    const [earlier, saved, later] = [await write(), await snapshot(), await write()];
    await killedAt({ task: 'Replace the data' }, playbook, ...trusting(saved));
    expect((await changes(playbook, ...trusting(saved))).text).toContain('/var/lib/etcd-restored.before-');
    expect([await earlier(), await later()]).toEqual([3, 0]);
  });
});
