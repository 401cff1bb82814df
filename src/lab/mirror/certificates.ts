import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { LabFiles } from '../places.ts';
import { must } from '../run.ts';

function issue(name: string, key: string, certificate: string, more: readonly string[] = []): Promise<string> {
  const request = ['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-days', '3650'];
  return must('openssl', [...request, '-subj', `/CN=hlb lab ${name}`, ...more, '-keyout', key, '-out', certificate]);
}

/** Returns the path of the certificate authority that only the hosts of this lab trust. Creates it if it does not exist. */
export async function mirrorAuthority({ mirror, lab }: LabFiles): Promise<string> {
  const certificate = join(mirror, 'ca.crt');
  if (existsSync(certificate)) return certificate;
  mkdirSync(mirror, { recursive: true });
  await issue(lab, join(mirror, 'ca.key'), certificate);
  return certificate;
}

/** Creates the mirror's key and its certificate for these names. Returns their paths. */
export async function mirrorCertificate(
  files: LabFiles,
  names: readonly string[],
): Promise<{ key: string; certificate: string }> {
  const [key, certificate] = [join(files.mirror, 'tls.key'), join(files.mirror, 'tls.crt')];
  const signer = ['-CA', await mirrorAuthority(files), '-CAkey', join(files.mirror, 'ca.key')];
  const extensions = ['basicConstraints=CA:FALSE', `subjectAltName=${names.map((name) => `DNS:${name}`).join(',')}`];
  const added = extensions.flatMap((one) => ['-addext', one]);
  await issue('mirror', key, certificate, [...signer, ...added]);
  return { key, certificate };
}
