import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { kubeletValidUntil } from '../../../src/cluster/certificates/credentials.ts';
import {
  credentialsOf,
  credentialsQuery,
  unusableCredentials,
} from '../../../src/cluster/certificates/host/credentials.ts';
import kubeadmCredentials from '../../../src/cluster/certificates/steps/kubeadm_credentials.ts';
import { keyOf } from '../../../src/host/key.ts';
import { seenIn } from '../../../src/modules/contract/seen.ts';
import { runCase } from '../../../src/modules/testing/api.ts';
import { Case } from '../../../src/modules/testing/case.ts';
import { requires } from '../../rig/selection.ts';
import { kubeadmIs } from './kubeadm-config/recorded.ts';
import { inventory } from './rules/states.ts';

// Runs the script of the survey on the files of a control plane, in a folder that stands for "/".

const pki = '/etc/kubernetes/pki';
const pem = '/var/lib/kubelet/pki/kubelet-client-current.pem';
const named = ['ca.crt', 'apiserver.crt', 'apiserver.key', 'sa.key', 'sa.pub'].map(
  (name, at) => `--${at}=${pki}/${name}`,
);
const manifest = JSON.stringify({ spec: { containers: [{ name: 'a', image: 'a', command: ['a', ...named] }] } });

const functions = String.raw`set -e; new='openssl req -x509 -nodes -newkey ec -pkeyopt ec_paramgen_curve:P-256'
issue() { $new -subj /CN=$1 -days $3 -CA $2.crt -CAkey $2.key -keyout $1.key -out $1.crt; }
kubeconfig() { printf '%s\n' 'current-context: a' 'contexts: [{name: a, context: {cluster: a, user: a}}]' clusters: '- name: a' '  cluster:' \
"    certificate-authority-data: $(base64 -w0 $1.crt)" '    server: https://127.0.0.1:6443' users: '- name: a' '  user:' "    $2" "    $3"; }
inline() { kubeconfig $1 "client-certificate-data: $(base64 -w0 $2.crt)" "client-key-data: $(base64 -w0 $2.key)"; }
pem=$PWD${pem}; mkdir -p .${pki} var/lib/kubelet/pki; cd .${pki}`;

describe('the credentials of a node', requires('openssl'), () => {
  const folder = mkdtempSync(join(tmpdir(), 'hlb-credentials-'));
  const sound = join(folder, 'sound');
  const shell = (cwd: string, script: string) => execFileSync('sh', ['-c', script], { cwd, stdio: 'pipe' });
  beforeAll(() => {
    shell(folder, 'mkdir sound');
    shell(
      sound,
      `${functions}
for name in ca other; do $new -subj /CN=$name -days 99 -keyout $name.key -out $name.crt; done
issue apiserver ca 30; issue client ca 30; cat client.crt client.key >$pem; cp other.key sa.key; openssl pkey -in sa.key -pubout -out sa.pub
inline ca client >../admin.conf; kubeconfig ca 'client-certificate: ${pem}' 'client-key: ${pem}' >../kubelet.conf`,
    );
  });
  afterAll(() => rmSync(folder, { recursive: true }));

  function surveyed(damage: string) {
    const root = mkdtempSync(join(folder, 'host-'));
    cpSync(sound, root, { recursive: true });
    shell(root, `${functions}\n${damage}`);
    const script = credentialsQuery.of.argv[2].replaceAll(/ (?=\/etc\/kubernetes|\/var\/lib\/kubelet)/g, ` ${root}`);
    const { stdout, stderr, status } = spawnSync('sh', ['-c', script], { encoding: 'utf8' });
    const fact = { answered: true, fact: { code: status, stderr, stdout: stdout.replaceAll(root, '') } };
    const files = credentialsOf(seenIn(new Map([[keyOf(credentialsQuery), { observation: credentialsQuery, fact }]])));
    return { root, stdout, files: files.value, ...unusableCredentials(files.value, [manifest]) };
  }

  it('are sound, and no private key leaves the host', () => {
    const { stdout, missing, damaged } = surveyed('');
    expect([missing, damaged]).toEqual([[], {}]);
    const key = readFileSync(`${sound}${pki}/client.key`, 'utf8');
    for (const part of ['PRIVATE', key.split('\n')[1], btoa(key).slice(40, 80)]) expect(stdout).not.toContain(part);
  });

  it.each([
    ['head -c 200 ca.crt >cut; mv cut ca.crt', `${pki}/ca.crt`, 'has no certificate'],
    [': >apiserver.key', `${pki}/apiserver.key`, 'has no private key'],
    ['cp other.key apiserver.key', `${pki}/apiserver.key`, `does not have the key of ${pki}/apiserver.crt`],
    ['issue apiserver other 30', `${pki}/apiserver.crt`, `is not signed by ${pki}/ca.crt`],
    ['cp ca.key sa.key', `${pki}/sa.key`, `does not have the key of ${pki}/sa.pub`],
    ['head -n 5 ../admin.conf >cut; mv cut ../admin.conf', '/etc/kubernetes/admin.conf', 'is not a kubeconfig'],
    ['inline other client >../admin.conf', '/etc/kubernetes/admin.conf', `does not trust ${pki}/ca.crt`],
    ['inline ca other >../kubelet.conf', '/etc/kubernetes/kubelet.conf', `is not signed by ${pki}/ca.crt`],
    ['cat client.crt other.key >$pem', pem, 'does not have the key of its certificate'],
  ])('have one damaged file after: %s', (damage, path, problem) => {
    expect(surveyed(damage).damaged).toEqual({ [path]: problem });
  });

  it('lack the files that a manifest or kubelet.conf names, and half of a serving certificate', () => {
    const { missing } = surveyed('rm sa.pub $pem; cp client.crt $(dirname $pem)/kubelet.crt');
    expect(missing).toEqual([`${pki}/sa.pub`, pem, '/var/lib/kubelet/pki/kubelet.key']);
  });

  /** Runs the repair of a worker whose ca.crt is damaged. */
  async function repairedCa(kubeletConf: string) {
    const { root, stdout } = surveyed(`echo garbage >ca.crt; ${kubeletConf}`);
    const { cluster, node } = await inventory();
    const host = [
      kubeadmIs('v1.34.9'),
      { ask: { kind: 'file' }, fact: { exists: false } },
      { ask: { kind: 'command' }, fact: { stdout: stdout.replaceAll(root, '') } },
    ];
    const params = JSON.parse(JSON.stringify({ cluster, node: node('w1') }));
    const [{ shell: script }] = runCase(kubeadmCredentials, Case.parse({ params, host })).changes;
    const inRoot = script.replaceAll(/\/etc\/kubernetes|\/var\/lib\/kubelet/g, `${root}$&`);
    const { status, stderr } = spawnSync('sh', ['-c', inRoot], { encoding: 'utf8' });
    return { status, stderr, ca: readFileSync(`${root}${pki}/ca.crt`, 'utf8') };
  }

  it('get their CA back from kubelet.conf', async () => {
    expect(await repairedCa(':')).toMatchObject({ status: 0, ca: readFileSync(`${sound}${pki}/ca.crt`, 'utf8') });
  });

  it('keep a damaged CA if kubelet.conf only names its path', async () => {
    const byPath = `sed -i 's|certificate-authority-data: .*|certificate-authority: ${pki}/ca.crt|' ../kubelet.conf`;
    expect(await repairedCa(byPath)).toEqual({
      status: 1,
      stderr: expect.stringContaining('does not contain the CA'),
      ca: 'garbage\n',
    });
  });

  it('end with a certificate inside kubelet.conf, although the one that kubelet renews lasts longer', () => {
    const { files } = surveyed('issue old ca 1; inline ca old >../kubelet.conf');
    expect(Math.round((kubeletValidUntil(files) - Date.now()) / 86_400_000)).toBe(1);
  });
});
