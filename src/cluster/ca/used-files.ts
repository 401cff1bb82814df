const pki = '/etc/kubernetes/pki';
const ca = `${pki}/ca.crt`;

/** The flags and fields whose files a rotation replaces, with the places where it does so. */
const replaced: readonly (readonly [RegExp, string])[] = [
  [/^(client-ca-file|root-ca-file|cluster-signing-.*cert-file|certificate-authority|clientCAFile)$/, ca],
  [/^cluster-signing-.*key-file$/, `${pki}/ca.key`],
  [/^kubelet-client-certificate$/, `${pki}/apiserver-kubelet-client.crt`],
  [/^tls-cert-file$/, `${pki}/apiserver.crt`],
  [/^client-certificate$/, '/var/lib/kubelet/pki/kubelet-client-current.pem'],
];

/** These verify certificates that a rotation does not renew. */
const ofOtherAuthorities = ['etcd-cafile', 'requestheader-client-ca-file'];

/**
 * Reports whether a component would go on trusting the old CA, or lose its peer in the last round, because of a line of its
 * configuration: `--FLAG=PATH` or `FIELD: PATH`.
 */
export function escapesRotation(setting: string): boolean {
  const [, name = '', path] = /^(?:--)?([\w-]+)(?:=|: )(.*)$/.exec(setting) ?? [];
  if (ofOtherAuthorities.includes(name)) return path === ca;
  return replaced.some(([names, expected]) => names.test(name) && path !== expected);
}
