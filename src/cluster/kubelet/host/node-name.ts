import { X509Certificate } from 'node:crypto';
import { tried } from '../../../core/result.ts';
import { command, hostname } from '../../../host/ask.ts';
import { nodeNameWord } from '../../../host/crictl.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { kubeletCertificate } from '../../../host/kubelet-files.ts';

/** The file of the certificate also contains kubelet's key, which stays on the host. */
const nameQuery = command(
  [
    '/bin/sh',
    '-c',
    `echo name=${nodeNameWord}\n[ ! -e ${kubeletCertificate} ] || sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/p' ${kubeletCertificate}`,
  ],
  { answers: [{ code: 0, says: String.raw`^name=\S` }] },
);

export const nodeNameQueries = [nameQuery, hostname()];

/** Returns the client certificate of kubelet; undefined if it has none. */
function kubeletCertificateOf(seen: Seen): X509Certificate | undefined {
  return tried(() => new X509Certificate(seen(nameQuery).stdout));
}

/** Returns the name that a kubelet claims: that of its certificate, of its flags, or of the host. Never act on it. */
export function nodeNameOf(seen: Seen): string {
  const { stdout } = seen(nameQuery);
  const certified = /^CN=system:node:(.+)$/m.exec(kubeletCertificateOf(seen)?.subject ?? '')?.[1];
  return (certified ?? /^name=(\S+)$/m.exec(stdout)?.[1] ?? seen(hostname()).current).toLowerCase();
}
