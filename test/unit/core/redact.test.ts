import { describe, expect, it } from 'vitest';
import { createRedactor } from '../../../src/core/redact.ts';

function redactorOf(...secrets: readonly string[]) {
  const redactor = createRedactor();
  for (const secret of secrets) redactor.register(secret);
  return redactor;
}

describe('the redactor', () => {
  it('replaces every occurrence, the longest secret first', () => {
    const { text } = redactorOf('hunter2', 'hunter2-and-more');
    expect(text('a hunter2 b hunter2-and-more c')).toBe('a ******** b ******** c');
  });

  it('leaves nothing of secrets that overlap', () => {
    expect(redactorOf('abcdef', 'defghi').text('x abcdefghi y')).toBe('x ******** y');
  });

  it('finds the parts of a split secret, and keeps the same words elsewhere', () => {
    const { text, json } = redactorOf('correct-horse-battery');
    expect(json(['a', 'correct', 'horse', 'battery', 'b horse'])).toEqual([
      'a',
      ...Array(3).fill('********'),
      'b horse',
    ]);
    expect(json('correct-horse-battery'.split(''))).not.toContain('h');
    expect(text("it is ['correct', 'horse', 'battery'], said the horse")).toBe("it is ['********'], said the horse");
    expect(json(['token: correct-horse-battery', 'x'])).toEqual(['token: ********', 'x']);
  });

  it('changes nothing before a secret is known', () => {
    expect(createRedactor().text('plain')).toBe('plain');
    expect(createRedactor().json({ a: ['b', 1, null] })).toEqual({ a: ['b', 1, null] });
  });

  it('finds a secret in base64, alone and inside other bytes', () => {
    const secret = 'S3cr3t/Pass+word?~';
    const { text } = redactorOf(secret);
    expect(text(Buffer.from(secret).toString('base64'))).toBe('********');
    expect(text(Buffer.from(secret).toString('base64url'))).not.toMatch(/[A-Za-z0-9]{5}/);
    for (const user of ['', 'a', 'ab', 'abc']) {
      const encoded = Buffer.from(`${user}:${secret}\n`).toString('base64');
      expect(text(`Basic ${encoded}`)).toContain('********');
      expect(text(`Basic ${encoded}`)).not.toContain(encoded.slice(8, 24));
    }
  });

  it.each([
    ['JSON', (secret: string) => JSON.stringify({ password: secret })],
    ['single quotes', (secret: string) => `echo '${secret.replaceAll("'", `'\\''`)}'`],
    ['single quotes of shlex', (secret: string) => `echo '${secret.replaceAll("'", `'"'"'`)}'`],
    ['double quotes', (secret: string) => `echo "${secret.replaceAll(/[\\"$`]/g, '\\$&')}"`],
    ['a URL', (secret: string) => `https://x/?p=${encodeURIComponent(secret)}`],
    ['a text with CRLF', (secret: string) => secret.replaceAll('\n', '\r\n')],
  ])('finds a secret in %s', (_name, write) => {
    const secret = 'p"a$s\'w`o\\rd &!\nzweite Zeile ü';
    const shown = redactorOf(secret).text(write(secret));
    expect(shown).toContain('********');
    expect(shown).not.toMatch(/p"a|s'w|zweite|rd &/);
  });

  it('finds the lines of a text of several lines, with their last line break or without', () => {
    const key = '-----BEGIN KEY-----\n  MIIEvQIBADANBgkq\n}\n-----END KEY-----\n';
    const { text } = redactorOf(key);
    expect(text(key)).toBe('********');
    expect(text(key.trim())).toBe('********');
    expect(text('line 2 is MIIEvQIBADANBgkq, and } stays')).toBe('line 2 is ********, and } stays');
  });

  it('replaces a very short secret only where it stands alone', () => {
    const { text } = redactorOf('xyz', '7', '');
    expect(text('xyz, "xyz", a=xyz')).toBe('********, "********", a=********');
    expect(text('xyzzy 7 axyz')).toBe('xyzzy 7 axyz');
  });

  it('walks through JSON: strings, keys and numbers', () => {
    const { json } = redactorOf('hunter2', '123456');
    expect(json({ 'is hunter2': ['hunter2!', { pin: 123456, other: 12 }], ok: true, none: null })).toEqual({
      'is ********': ['********!', { pin: '********', other: 12 }],
      ok: true,
      none: null,
    });
  });

  it.each([
    ['upper case', (secret: string) => secret.toUpperCase()],
    ['lower case', (secret: string) => secret.toLowerCase()],
    ['title case', (secret: string) => secret.charAt(0).toUpperCase() + secret.slice(1).toLowerCase()],
    ['reverse', (secret: string) => Array.from(secret).reverse().join('')],
    ['a list that Python prints', (secret: string) => `['${secret.replaceAll('\\', '\\\\').replaceAll("'", "\\'")}']`],
    ['JSON inside JSON', (secret: string) => JSON.stringify(JSON.stringify({ secret }))],
    ['HTML', (secret: string) => secret.replaceAll('&', '&amp;').replaceAll("'", '&#39;')],
    ['a query of Python', (secret: string) => encodeURIComponent(secret).replaceAll("'", '%27').replaceAll('%20', '+')],
    ['the user part of a URL', (secret: string) => new URL(`http://u:${encodeURIComponent(secret)}@h/`).password],
  ])('finds a secret in %s', (_name, write) => {
    const secret = "s3Cret & it's \\ größer";
    const shown = redactorOf(secret).text(`x ${write(secret)} y`);
    expect(shown).toContain('********');
    expect(shown).not.toMatch(/s3C|terC|größ|GRÖS|it.{1,5}s/i);
  });

  it('finds the pieces of a secret that look random, and leaves words and names of hosts', () => {
    const { text } = redactorOf('abcdef.0123456789abcdef', 'postgres://app/worker01.example.com');
    expect(text('id abcdef, rest 0123456789abcdef')).toBe('id abcdef, rest ********');
    expect(text('postgres runs on worker01 and example.com')).toBe('postgres runs on worker01 and example.com');
  });

  it.each([
    [
      String.raw`cannot patch "db" with kind Secret:  "" is invalid: patch: Invalid value: "{\"data\":{\"a\":\"cGll\"}}": json: cannot unmarshal`,
      'cannot patch "db" with kind Secret:  "" is invalid: patch: Invalid value: ********: json: cannot unmarshal',
    ],
    [
      'Kind=Secret): .stringData.pin: expected string, got &value.valueUnstructured{Value:731904}',
      'Kind=Secret): .stringData.pin: expected string, got &value.valueUnstructured{Value:********}',
    ],
  ])('hides the data of a Secret in the error %s', (error, shown) => {
    expect(redactorOf().json({ stderr: error })).toEqual({ stderr: shown });
  });

  it('hides the password of a URL that nobody registered', () => {
    const { text } = createRedactor();
    expect(text('get http://u:SECRET@host/ now')).toBe('get http://u:********@host/ now');
    expect(text('postgres://app:p%40ss@wo:rd@db:5432/x?y=z')).toBe('postgres://app:********@db:5432/x?y=z');
    expect(text('https://ghp_0123456789abcdefghij@github.com/x')).toBe('https://********@github.com/x');
    expect(text('next=http%3A%2F%2Fu%3ASECRET%40host%2F')).toBe('next=http%3A%2F%2Fu%3A********%40host%2F');
    const plain = 'ssh://git@host:22/x, http://host:80/?to=a@b.example, http://[::1]:80/@x';
    expect(text(plain)).toBe(plain);
  });
});
