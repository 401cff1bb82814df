import { createHmac } from 'node:crypto';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  algorithmsFor,
  groupKnownHosts,
  judgeHostKey,
  keyTypeOf,
  knownHostName,
  linesFor,
  parseKnownHosts,
} from '../../../../src/host/transport/known-hosts.ts';

/** A key blob of a type: the name, and some bytes. */
function key(type: string, seed: string): Buffer {
  const name = Buffer.from(type);
  const length = Buffer.alloc(4);
  length.writeUInt32BE(name.length);
  return Buffer.concat([length, name, Buffer.from(seed)]);
}
const a = key('ssh-ed25519', 'a');
const b = key('ssh-ed25519', 'b');
const rsa = key('ssh-rsa', 'r');
const text = (blob: Buffer): string => `${keyTypeOf(blob)} ${blob.toString('base64')}`;
const hashed = (name: string): string => {
  const salt = Buffer.from('01234567890123456789');
  return `|1|${salt.toString('base64')}|${createHmac('sha1', salt).update(name).digest('base64')}`;
};
const found = (lines: readonly string[], host: string, port = 22): readonly number[] =>
  linesFor([groupKnownHosts(parseKnownHosts('known_hosts', lines.join('\n')))], host, port).map((one) => one.line);

describe('known_hosts', () => {
  it('ignores comments, empty lines, unknown markers and lines that are too short', () => {
    expect(found(['# h', '', 'h', 'h ssh-rsa', '@other h ssh-rsa AAAA', `  h ${text(a)} a comment`], 'h')).toEqual([6]);
  });

  it('finds names in lists, in any case, with * and ?, without what is negated', () => {
    const lines = [`a,web1,b ${text(a)}`, `WEB? ${text(a)}`, `web*,!web1 ${text(a)}`, `*.example.org ${text(a)}`];
    expect(found(lines, 'web1')).toEqual([1, 2]);
    expect(found(lines, 'Web2')).toEqual([2, 3]);
    expect(found(lines, 'x.example.org')).toEqual([4]);
    expect(found(lines, 'example.org')).toEqual([]);
  });

  it('knows a port apart from 22 in brackets, and falls back to the bare name', () => {
    const lines = [`web1 ${text(a)}`, `[web1]:2222 ${text(b)}`];
    expect(found(lines, 'web1', 2222)).toEqual([2]);
    expect(found(lines, 'web1')).toEqual([1]);
    expect(found(lines, 'web1', 2200)).toEqual([1]);
    expect(knownHostName('FE80::1', 2222)).toBe('[fe80::1]:2222');
  });

  it('finds hashed names', () => {
    const lines = [`${hashed('web1')} ${text(a)}`, `${hashed('[web1]:2222')} ${text(a)}`];
    expect(found(lines, 'web1')).toEqual([1]);
    expect(found(lines, 'web1', 2222)).toEqual([2]);
    expect(found(lines, 'web2')).toEqual([]);
  });

  it('compares hashed names only if the key is the same, and then ignores other ports', () => {
    const lines = [`web1 ${text(a)}`, `${hashed('[web1]:2222')} ${text(b)}`];
    const files = [groupKnownHosts(parseKnownHosts('known_hosts', lines.join('\n')))];
    const withKey = (blob: Buffer) => linesFor(files, 'web1', 2222, blob.toString('base64')).map((one) => one.line);
    expect(withKey(b)).toEqual([2]);
    // The key of the server on port 22 must not be accepted for another server on the same host.
    expect(withKey(a)).toEqual([]);
    expect(found(lines, 'web1', 2222)).toEqual([2]);
  });

  it('gives the same verdict for a known and for a revoked key when other hashed names are left out', () => {
    const name = fc.constantFrom('web1', '[web1]:2222', 'web2', '*', 'web1,web2', '!web1,web*');
    const line = fc
      .tuple(fc.constantFrom('', '@revoked '), name, fc.boolean(), fc.constantFrom(a, b, rsa))
      .map(([marker, names, isHashed, blob]) => `${marker}${isHashed ? hashed(names) : names} ${text(blob)}`);
    const property = fc.property(
      fc.array(line, { maxLength: 5 }),
      fc.constantFrom(22, 2222),
      fc.constantFrom(a, b, rsa),
      (lines, port, blob) => {
        const files = [groupKnownHosts(parseKnownHosts('known_hosts', lines.join('\n')))];
        const some = judgeHostKey(linesFor(files, 'web1', port, blob.toString('base64')), blob);
        if (some.kind === 'known' || some.kind === 'revoked')
          expect(judgeHostKey(linesFor(files, 'web1', port), blob)).toEqual(some);
      },
    );
    fc.assert(property, { numRuns: 2000 });
  });

  it('judges a key', () => {
    const judge = (lines: readonly string[], blob: Buffer) =>
      judgeHostKey(parseKnownHosts('k', lines.join('\n')), blob);
    expect(judge([`h ${text(b)}`, `h ${text(a)}`], a)).toEqual({ kind: 'known' });
    expect(judge([], a)).toEqual({ kind: 'unknown' });
    expect(judge([`@cert-authority h ${text(a)}`], a)).toEqual({ kind: 'unknown' });
    expect(judge([`h ${text(a)}`, `@revoked * ${text(a)}`], a)).toMatchObject({ kind: 'revoked', by: { line: 2 } });
    expect(judge([`h ${text(rsa)}`, `h ${text(b)}`], a)).toMatchObject({
      kind: 'changed',
      known: [{ line: 2 }, { line: 1 }],
    });
  });

  it('offers an RSA key by its newer signatures', () => {
    expect(algorithmsFor('ssh-rsa')).toEqual(['rsa-sha2-512', 'rsa-sha2-256', 'ssh-rsa']);
    expect(algorithmsFor('ssh-ed25519')).toEqual(['ssh-ed25519']);
  });
});
