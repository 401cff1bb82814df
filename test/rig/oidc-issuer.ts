import { execFileSync } from 'node:child_process';
import { generateKeyPairSync, sign } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:https';

export interface Issuer {
  readonly url: string;
  /** Its self-signed certificate, as PEM. */
  readonly certificate: string;
  /** Returns an ID token with these claims that is valid for an hour. */
  readonly token: (claims: object) => string;
  readonly stop: () => void;
}

const encoded = (part: object): string => Buffer.from(JSON.stringify(part)).toString('base64url');

/**
 * Serves what an API server reads from an OIDC issuer, on an address of this machine.
 * https://openid.net/specs/openid-connect-discovery-1_0.html
 */
export async function startIssuer(address: string): Promise<Issuer> {
  const request = 'req -x509 -newkey rsa:2048 -nodes -keyout - -days 1 -subj /CN=issuer -addext'.split(' ');
  const pem = execFileSync('openssl', [...request, `subjectAltName=IP:${address}`], {
    encoding: 'utf8',
    stdio: 'pipe',
  });
  const certificate = pem.slice(pem.indexOf('-----BEGIN CERTIFICATE-----'));
  const server = createServer({ key: pem, cert: certificate }).listen(0, address);
  await once(server, 'listening');
  const bound = server.address();
  if (bound === null || typeof bound === 'string') throw new Error('The issuer has no port');
  const url = `https://${address}:${bound.port}`;

  const { publicKey, privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 });
  const documents = new Map<string | undefined, object>([
    ['/.well-known/openid-configuration', { issuer: url, jwks_uri: `${url}/keys` }],
    ['/keys', { keys: [{ ...publicKey.export({ format: 'jwk' }), kid: 'only', alg: 'RS256', use: 'sig' }] }],
  ]);
  server.on('request', ({ url: path }, response) => {
    response.writeHead(documents.has(path) ? 200 : 404, { 'content-type': 'application/json' });
    response.end(JSON.stringify(documents.get(path) ?? {}));
  });

  return {
    url,
    certificate,
    token: (claims) => {
      const exp = Math.floor(Date.now() / 1000) + 3600;
      const text = `${encoded({ alg: 'RS256', kid: 'only' })}.${encoded({ iss: url, exp, ...claims })}`;
      return `${text}.${sign('sha256', Buffer.from(text), privateKey).toString('base64url')}`;
    },
    stop: () => server.close().closeAllConnections(),
  };
}
