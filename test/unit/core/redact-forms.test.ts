import { createHash, generateKeyPairSync } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { createRedactor } from '../../../src/core/redact.ts';

describe('the strict redaction of logs', () => {
  const { strictText, text } = createRedactor();

  it.each([
    ['kubeadm join --token SECRET --v=2', 'abc'],
    ['the token SECRET has expired', 'abcdef.0123456789abcdef'],
    ['--certificate-key=SECRET', 'e6a2eb8581237ab72a4f494f30285ec12a9694d750b9785706a83bfcbbbd2204'],
    ['login password="SECRET" failed', String.raw`two \" words`],
    [String.raw`{"msg":"got {\"password\":\"SECRET\"} back"}`, 'two words'],
    ['EnvVar{Name:DB_PASSWORD,Value:SECRET,ValueFrom:nil,}', 'two words'],
    ['{"name":"API_KEY","value":"SECRET"}', 'plain'],
    ['Authorization: Bearer SECRET', 'plain'],
    ['invalid: SECRET', 'eyJhbGciOiJub25lIn0.e30.sig'],
    ['dial http://ops:SECRET@proxy:3128', 'plain'],
  ])('hides the secret in %s', (line, secret) => {
    expect(strictText(line.replace('SECRET', secret))).toBe(line.replace('SECRET', '********'));
  });

  it('hides a private key whose lines have prefixes, also without its beginning', () => {
    const key = generateKeyPairSync('rsa', { modulusLength: 1024 }).privateKey.export({ type: 'pkcs1', format: 'pem' });
    const lines = key.toString().trim().split('\n');
    const logged = lines.map((line) => `kubelet[7]: ${line}`);
    expect(strictText(logged.join('\n'))).toBe('kubelet[7]: ********');
    const cut = strictText(logged.slice(1).join('\n'));
    expect(lines.filter((line) => line.length === 64 && cut.includes(line))).toEqual([]);
  });

  it('hides keys of 32 bytes in base64', () => {
    const keys = Array.from({ length: 2000 }, (_, at) => createHash('sha256').update(String(at)).digest('base64'));
    expect(keys.filter((key) => strictText(key) !== '********')).toEqual([]);
  });

  it.each([
    'pod="kube-system/coredns-668d6bf9bc-x2x4z" podUID="6f1c2b0e-52a1-4c57-9d0e-3b1f0c9a7e44"',
    'containerID="77b87bf4d79cad73e6a2eb8581237ab72a4f494f30285ec12a9694d750b97857"',
    '/var/lib/kubelet/pods/6f1c2b0e/volumes/kubernetes.io~projected/kube-api-access-7xk2p',
    'IPv6DualStack=true KubeletCgroupDriverFromCRI=true *v1beta1.ValidatingAdmissionPolicyBinding',
    '"--client-cert-auth=true"',
    'MountVolume.SetUp failed: secret "db" not found',
  ])('keeps %s', (line) => {
    expect(strictText(line)).toBe(line);
  });

  it('leaves nothing of a registered secret of which a pattern finds only a part', () => {
    const redactor = createRedactor();
    redactor.register('correct horse');
    expect(redactor.strictText('password: correct horse!')).toBe('password: ********!');
  });

  it('is not that of the usual output', () => {
    expect(text('password: ask')).toBe('password: ask');
  });
});
