import { execFileSync } from 'node:child_process';
import { createPrivateKey } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Encrypter, generateX25519Identity, identityToRecipient } from 'age-encryption';
import { describe, expect, it } from 'vitest';
import { authorityFiles } from '../../../src/cluster/backup/contents.ts';
import clusterBackup from '../../../src/cluster/backup/steps/cluster_backup.ts';
import {
  judgeBackup,
  newClusterText,
  type Owner,
  ownCasIn,
  trustedIn,
  trustingText,
} from '../../../src/cluster/backup/trust.ts';
import { certificateFingerprints } from '../../../src/cluster/model/certificate.ts';
import { contentOf, hashOf } from '../../../src/host/content.ts';
import { certify, newKeyPair } from '../../kubernetes-doubles/x509.ts';
import { type HlbRig, setupHlb } from '../../rig/hlb.ts';
import { ranHere } from '../../rig/hlb-here.ts';

function authority() {
  const { privatePem: key, publicPem } = newKeyPair();
  const pem = certify({ subject: { commonName: 'kubernetes' }, publicPem, use: 'server', days: 2 }, { selfKey: key });
  return { key, pem, ids: certificateFingerprints(pem) };
}

const [own, other, etcd] = [authority(), authority(), authority()];
const pki = 'files/etc/kubernetes/pki';
const manifest = {
  format: 1,
  cluster_name: 'prod',
  host: 'cp1',
  created: '2026-01-02T03:04:05Z',
  kubernetes_version: 'v1.34.3',
  encryption_file: '/etc/enc.yaml',
};
const snapshot = Buffer.concat([Buffer.from('data'), Buffer.from(hashOf('sha256', 'data'), 'hex')]);

type Files = Readonly<Record<string, string | Buffer>>;

/** Returns the files of a backup with these changes, and with correct checksums. */
function backup(changes: Files = {}): Files {
  const files: Files = {
    ...Object.fromEntries(authorityFiles.map((path) => [`files${path}`, 'a key'])),
    'manifest.json': JSON.stringify(manifest),
    'etcd.db': snapshot,
    'files/etc/enc.yaml': 'keys',
    [`${pki}/ca.crt`]: own.pem,
    [`${pki}/ca.key`]: own.key,
    [`${pki}/etcd/ca.crt`]: etcd.pem,
    ...changes,
  };
  const sums = Object.entries(files).map(([name, text]) => `${hashOf('sha256', text)}  ./${name}\n`);
  return { ...files, SHA256SUMS: sums.join('') };
}

function judged(files: Files, owner: Partial<Owner> = {}, name = 'etcd-20260102T030400Z.tar.gz.age'): string {
  const archive = new Map(Object.entries(files).map(([path, text]) => [path, { content: contentOf(text), mode: 0 }]));
  const found = judgeBackup(name, archive, {
    cluster_name: 'prod',
    project: [],
    controlPlane: own.ids,
    etcd: etcd.ids,
    nodes: {},
    ...owner,
  });
  return found.ok ? 'accepted' : found.error.message;
}

describe('A backup', () => {
  const newMachine = { controlPlane: [], etcd: [] };

  it.each<[string, Partial<Owner>]>([
    ['the control plane has its CA', {}],
    ['the project knows its CA, which a rotation has replaced', { controlPlane: other.ids, project: own.ids }],
    ['only the project is left', { ...newMachine, project: own.ids }],
    ['only workers are left, and all have its CA', { ...newMachine, nodes: { cp4: [], w1: own.ids, w2: own.ids } }],
  ])('is accepted if %s', (_, owner) => expect(judged(backup(), owner)).toBe('accepted'));

  it.each<[string, Partial<Owner>]>([
    ['only its name is that of the cluster', newMachine],
    ['the control plane has a different CA', { controlPlane: other.ids }],
    ['it is of an earlier cluster of the project', { controlPlane: other.ids, etcd: other.ids, project: own.ids }],
    ['one worker has a different CA', { ...newMachine, nodes: { w1: own.ids, w2: other.ids } }],
    ['the workers contradict the project', { ...newMachine, project: other.ids, nodes: { w1: own.ids } }],
  ])('is refused if %s', (_, owner) => expect(judged(backup(), owner)).toMatch(/may be forged|another cluster/));

  // A key of P-256 ends with the 64 bytes of its public point: https://www.rfc-editor.org/rfc/rfc5915#section-3
  const bytesOf = (key: string) => createPrivateKey(key).export({ format: 'der', type: 'sec1' });
  const mixed = Buffer.concat([bytesOf(other.key).subarray(0, -64), bytesOf(own.key).subarray(-64)]);
  const lookalike = createPrivateKey({ format: 'der', type: 'sec1', key: mixed });

  it.each<[string, Files]>([
    ['junk as its key', { [`${pki}/ca.key`]: 'junk' }],
    ['a different key', { [`${pki}/ca.key`]: other.key }],
    [
      'a key with only the public numbers of the CA',
      { [`${pki}/ca.key`]: lookalike.export({ format: 'pem', type: 'pkcs8' }) },
    ],
    ["the forger's CA beside the real one", { [`${pki}/ca.crt`]: own.pem + other.pem, [`${pki}/ca.key`]: other.key }],
  ])('is refused as forged with %s', (_, changes) => expect(judged(backup(changes))).toContain('forged'));

  it.each(Object.keys(backup()))('is refused without %s, or if that has changed', (name) => {
    const { [name]: text, ...rest } = backup();
    expect(judged(rest)).toContain(name);
    if (name !== 'SHA256SUMS') expect(judged({ ...rest, [name]: `${String(text)} ` })).toContain(`checksum of ${name}`);
  });

  it('of a cluster with an external CA is accepted only with the key of its ServiceAccount tokens', () => {
    const { privatePem, publicPem } = newKeyPair();
    const { [`${pki}/ca.key`]: _, SHA256SUMS = '', ...rest } = backup({ [`${pki}/sa.key`]: privatePem });
    const files = { ...rest, SHA256SUMS: String(SHA256SUMS).replace(/.*pki\/ca\.key\n/, '') };
    expect(judged(files, { accountKey: publicPem })).toBe('accepted');
    for (const accountKey of ['', newKeyPair().publicPem])
      expect(judged(files, { accountKey })).toContain('its sa.key');
  });

  it('is refused with a snapshot that lacks its checksum, in a later format, and under the name of a newer one', () => {
    expect(judged(backup({ 'etcd.db': snapshot.subarray(0, -32) }))).toContain('sha256 checksum');
    expect(judged(backup({ 'manifest.json': '{"format": 2}' }))).toContain('the format 2');
    expect(judged(backup(), {}, 'etcd-20260301T000000Z.tar.gz.age')).toContain('it was made at 2026-01-02');
  });
});

it("The project's list of CAs gets each CA once, and keeps former ones and those of other clusters apart", () => {
  let text = trustingText('', 'test', etcd.pem).trimEnd();
  for (const { pem } of [own, other, own]) text += trustingText(text, 'prod', pem);
  expect([trustedIn(text, 'prod'), trustedIn(text, 'test')]).toEqual([[...own.ids, ...other.ids], etcd.ids]);
});

it('A line that was typed into that list counts with blanks, a tab, capitals and CRLF', () => {
  const [id = ''] = own.ids;
  expect(trustedIn(`  ${id.toUpperCase()}\tprod \r\n`, 'prod')).toEqual([id]);
});

describe('The module cluster_backup', () => {
  async function runs({ dir, write }: HlbRig, args: object, settings: object = {}) {
    const cluster = { cluster_name: 'prod', inventory_dir: dir, ...settings };
    const tasks = [{ cluster_backup: { path: join(dir, 'host'), cluster, ...args } }];
    const playbook = await write(
      'site.yml',
      JSON.stringify([{ hosts: 'all', connection: 'local', gather_facts: false, tasks }]),
    );
    return ranHere(dir, ['play', playbook, '-i', 'cp1,', '-vv']);
  }

  /** Packs and encrypts the files, all with the setuid bit, and returns the arguments that read the backup. */
  async function sealed({ dir, write }: HlbRig, files: Files) {
    for (const [name, text] of Object.entries(files)) writeFileSync(await write(`packed/${name}`, ''), text);
    const [identity, encrypter, file] = [await generateX25519Identity(), new Encrypter(), join(dir, 'backup.age')];
    encrypter.addRecipient(await identityToRecipient(identity));
    const archive = execFileSync('sh', ['-c', 'chmod -R 4777 *; tar -cz *'], { cwd: join(dir, 'packed') });
    writeFileSync(file, await encrypter.encrypt(archive));
    await write('trusted-cas.txt', trustingText('', 'prod', own.pem));
    return { file, identity: await write('key.txt', identity) };
  }

  it('writes nothing of a forged backup to the host', async () => {
    const rig = await setupHlb();
    const ran = await runs(rig, { state: 'opened', ...(await sealed(rig, backup({ [`${pki}/ca.key`]: 'junk' }))) });
    expect(ran).toMatchObject({ code: 2, out: expect.stringContaining('forged') });
    expect(existsSync(join(rig.dir, 'host'))).toBe(false);
  });

  it('writes only the paths that the inventory names, and no setuid bit', async () => {
    const rig = await setupHlb();
    const [named, canary] = [join(rig.dir, 'oidc'), join(rig.dir, 'oidc-canary')];
    const files = {
      'manifest.json': JSON.stringify({ ...manifest, encryption_file: canary }),
      [`files${canary}`]: 'x',
      [`files${named}/ca.crt`]: 'y',
    };
    const args = await sealed(rig, backup(files));
    const extraVolumes = [{ name: 'oidc', hostPath: named, mountPath: named, readOnly: true }];
    for (const state of ['opened', 'files_installed'])
      expect(await runs(rig, { state, ...args }, { kubeadm_config: { apiServer: { extraVolumes } } })).toMatchObject({
        code: 0,
      });
    expect(readFileSync(join(rig.dir, 'host/etcd.db'))).toEqual(snapshot);
    expect([statSync(join(named, 'ca.crt')).mode & 0o7777, existsSync(canary)]).toEqual([0o755, false]);
  });

  it('gives the first control plane of a rebuild the names of former endpoints', () => {
    const path = '/etc/kubernetes/hlb/former-names';
    const entries = Object.entries(backup({ [`files${path}`]: 'old.example.org\n' }));
    const trees = {
      'backup.age': entries.map(([relative, text]) => ({ relative, content: contentOf(text), mode: 0o644 })),
      '/p/trusted-cas.txt': [{ relative: '', content: contentOf(trustingText('', 'prod', own.pem)), mode: 0o644 }],
    };
    const params = clusterBackup.params.parse({
      state: 'authorities_installed',
      file: 'backup.age',
      identity: 'key.txt',
      cluster: { cluster_name: 'prod', inventory_dir: '/p' },
    });
    const [seen, inputs] = [() => ({ exists: false }), ({ src }) => ({ files: trees[src] })];
    expect(clusterBackup.plan(params, seen, inputs, { check: false })).toMatchObject({
      changes: expect.arrayContaining([expect.objectContaining({ path, content: contentOf('old.example.org\n') })]),
    });
  });

  it('opens what it has saved, and fails only if the key that the inventory names does not fit', async () => {
    const [fitting, wrong] = [await generateX25519Identity(), await generateX25519Identity()];
    const rig = await setupHlb({ 'host/backup.tar.gz': 'canary', fitting, wrong });
    const backup_recipients = [await identityToRecipient(fitting)];
    const file = join(rig.dir, 'saved/etcd-1.age');
    const saves = (key: string, defaulted: readonly string[] = []) =>
      runs(rig, { state: 'fetched', file, identity: join(rig.dir, key) }, { backup_recipients, defaulted });
    expect(await saves('fitting')).toMatchObject({ code: 0, out: expect.stringMatching(/opens":true/) });
    expect(readFileSync(file, 'latin1')).not.toContain('canary');
    for (const ran of [await saves('missing'), await saves('wrong', ['backup_identity'])])
      expect(ran).toMatchObject({ code: 0, out: expect.stringMatching(/opens":false/) });
    expect(await saves('wrong')).toMatchObject({ code: 2, out: expect.stringContaining('encrypted to another key') });
    expect(await runs(rig, { state: 'fetched', file })).toMatchObject({
      code: 2,
      out: expect.stringContaining('backup_recipients'),
    });
  });

  it('removes only backups that it has saved for this cluster, oldest first, and never the newest complete one', async () => {
    const foreign = ['etcd-20200101T000000Z.db', 'etcd-snapshot-2026-01-05.db'];
    const rig = await setupHlb({
      'host/backup.tar.gz': 'data',
      ...Object.fromEntries(foreign.map((name) => [`saved/${name}`, 'old'])),
    });
    const backup_recipients = [await identityToRecipient(await generateX25519Identity())];
    const save = async (name: string, cluster_name = 'prod') =>
      expect(
        await runs(
          rig,
          { state: 'fetched', file: join(rig.dir, 'saved', name), keep: 2 },
          { cluster_name, backup_recipients },
        ),
      ).toMatchObject({ code: 0 });
    await save('etcd-other.db', 'test');
    for (const name of ['etcd-9.age', 'etcd-replaced.db']) await save(name);
    await rig.write('saved/etcd-replaced.db', "the operator's");
    // The clock goes backwards.
    for (const name of ['etcd-8.db', 'etcd-7.db', 'etcd-6.db']) await save(name);
    const left = readdirSync(join(rig.dir, 'saved')).filter((name) => !name.startsWith('.'));
    expect(left).toEqual(
      [...foreign, 'etcd-6.db', 'etcd-7.db', 'etcd-9.age', 'etcd-other.db', 'etcd-replaced.db'].toSorted(),
    );
  });
});

it('a project knows no CA of a new cluster until it has recorded one, and still vouches for the former', () => {
  const former = `${'a'.repeat(64)} prod\r\n`;
  const announced = former + newClusterText(former, 'prod');
  expect([ownCasIn(former, 'prod').length, ownCasIn(announced, 'prod'), newClusterText(announced, 'prod')]).toEqual([
    1,
    [],
    '',
  ]);
  expect(ownCasIn(`${announced}${'b'.repeat(64)} prod\n`, 'prod')).toEqual(['a'.repeat(64), 'b'.repeat(64)]);
  expect(trustedIn(announced, 'prod')).toEqual(['a'.repeat(64)]);
});
