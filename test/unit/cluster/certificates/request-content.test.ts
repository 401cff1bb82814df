import { execFileSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import {
  contentOf,
  contentQuery,
} from '../../../../src/cluster/certificates/steps/kubelet_certificates/request-content.ts';

function requestWith(...extensions: readonly string[]): string {
  const key = '-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout /dev/null'.split(' ');
  const subject = ['-subj', '/O=system:nodes/CN=system:node:w1'];
  const added = extensions.flatMap((one) => ['-addext', one]);
  return execFileSync('openssl', ['req', '-new', ...key, ...subject, ...added], { encoding: 'utf8', stdio: 'pipe' });
}

function read(pem: string) {
  const [program = '', ...words] = contentQuery(btoa(pem))?.argv ?? [];
  return contentOf(execFileSync(program, words, { encoding: 'utf8' }));
}

/** Returns an extension with these DNS names, which may hold characters that openssl's own syntax cannot express. */
function rawNames(...names: readonly string[]): string {
  const body = names.flatMap((name) => [0x82, name.length, ...Buffer.from(name)]);
  return `subjectAltName=DER:${Buffer.from([0x30, body.length, ...body]).toString('hex')}`;
}

describe('openssl reads a request', () => {
  it('with DNS names and addresses', () => {
    expect(read(requestWith('subjectAltName=DNS:w1,IP:192.0.2.21,IP:fd00::21'))).toEqual({
      subject: ['CN=system:node:w1', 'O=system:nodes'],
      dnsNames: ['w1'],
      addresses: ['192.0.2.21', 'FD00:0:0:0:0:0:0:21'],
    });
    expect(read(requestWith(rawNames('w1', 'api')))?.dnsNames).toEqual(['w1', 'api']);
  });

  it.each([
    ['no names', []],
    ['a URI', ['subjectAltName=DNS:w1,URI:spiffe:x']],
    ['another extension', ['subjectAltName=DNS:w1', 'basicConstraints=CA:TRUE']],
    ['a line break that hides a name', [rawNames('w1\nsubject=CN=system:node:w1,O=system:nodes\n', 'api')]],
    ['a zero byte that hides the end of a name', [rawNames('w1\0.example.org')]],
  ])('and hlb accepts none with %s', (_, extensions) => {
    expect(read(requestWith(...extensions))).toBeUndefined();
  });

  it('only if the text has a single one', () => {
    expect(contentQuery(btoa(requestWith('subjectAltName=DNS:w1').repeat(2)))).toBeUndefined();
  });
});
