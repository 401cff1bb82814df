import { generateKeyPairSync, sign } from 'node:crypto';

/** Object identifiers in DER. */
const commonName = Buffer.from('0603550403', 'hex');
const organization = Buffer.from('060355040a', 'hex');
const ecdsaWithSha256 = Buffer.from('06082a8648ce3d040302', 'hex');

const tags = { integer: 0x02, bitString: 0x03, utf8String: 0x0c, sequence: 0x30, set: 0x31, attributes: 0xa0 } as const;

/**
 * Creates a private key and a request for its certificate (https://www.rfc-editor.org/rfc/rfc2986#section-4), both as
 * PEM. Kubernetes reads the user from the common name, and the groups from the organizations. Node cannot write such a
 * request, and the controller may have no openssl.
 */
export function newSigningRequest(
  user: string,
  groups: readonly string[],
): { readonly key: string; readonly request: string } {
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const part = (type: Buffer, text: string): Buffer =>
    der('set', der('sequence', type, der('utf8String', Buffer.from(text))));
  const info = der(
    'sequence',
    der('integer', Buffer.of(0)),
    der('sequence', ...groups.map((group) => part(organization, group)), part(commonName, user)),
    publicKey.export({ type: 'spki', format: 'der' }),
    der('attributes'),
  );
  const signature = der('bitString', Buffer.of(0), sign('sha256', info, privateKey));
  const lines = der('sequence', info, der('sequence', ecdsaWithSha256), signature)
    .toString('base64')
    .replace(/.{1,64}/g, '$&\n');
  return {
    key: privateKey.export({ type: 'pkcs8', format: 'pem' }).toString(),
    request: `-----BEGIN CERTIFICATE REQUEST-----\n${lines}-----END CERTIFICATE REQUEST-----\n`,
  };
}

function der(tag: keyof typeof tags, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const digits: number[] = [];
  for (let rest = content.length; rest > 0; rest >>= 8) digits.unshift(rest & 0xff);
  const length = content.length < 0x80 ? [content.length] : [0x80 | digits.length, ...digits];
  return Buffer.concat([Buffer.of(tags[tag], ...length), content]);
}
