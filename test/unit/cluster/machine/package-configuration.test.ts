import { describe, expect, it } from 'vitest';
import { sourcesIn } from '../../../../src/cluster/machine/package-manager/apt.ts';
import { withExcluded } from '../../../../src/cluster/machine/package-manager/dnf-ini.ts';

describe("apt's sources", () => {
  const url = 'https://pkgs.k8s.io/core:/stable:/v1.34/deb';
  const place = 'pkgs.k8s.io/core:/stable:/v1.34/deb';

  it.each([
    ['a.list', `deb [arch=amd64 signed-by=/k.gpg] ${url}/ / # comment\n`, '/k.gpg'],
    ['a.list', ` deb [ signed-by="/k.gpg" ] ${url} ./\n`, '/k.gpg'],
    ['a.list', 'deb http://ann:secret@pkgs.k8s.io/ core%3A/stable%3a/v1.34/deb/\n', undefined],
    [
      'a.sources',
      `types: deb-src deb\r\n# comment\r\nURIs:\r\n ${url}\r\nSuites: /\r\nSigned-By: /k.asc\r\n`,
      '/k.asc',
    ],
    [
      'a.sources',
      `Types: deb\nSigned-By:\n -----BEGIN PGP PUBLIC KEY BLOCK-----\n .\n abc\nURIs: ${url}/\nSuites: /\n`,
      undefined,
    ],
  ])('name one repository in many spellings: %s %j', (file, text, keyFile) => {
    expect(sourcesIn(file, text)).toEqual([{ file, place, keyFile }]);
  });

  it.each([
    ['a.list', `# deb ${url} /\ndeb-src ${url} /\n`],
    ['a.sources', `Types: deb\nURIs: ${url}\nSuites: /\nEnabled: no\n\nTypes: deb-src\nURIs: ${url}\nSuites: /\n`],
  ])('do not count if they are disabled or have only source code: %s', (file, text) => {
    expect(sourcesIn(file, text)).toEqual([]);
  });
});

describe("an exclusion in dnf's configuration", () => {
  it.each([
    ['', '[main]\nexcludepkgs=kubelet\n'],
    ['[main]\n# exclude=a\n[other]\nexclude=b\n', '[main]\nexcludepkgs=kubelet\n# exclude=a\n[other]\nexclude=b\n'],
    ['[main]\nexcludepkgs = a\n  b\n', '[main]\nexcludepkgs = kubelet,a\n  b\n'],
    ['[main]\nexclude=a\n  kube*', '[main]\nexclude=a\n  kube*'],
  ])("keeps the operator's lines: %j", (before, after) => {
    expect(withExcluded(before, 'main', ['kubelet'])).toBe(after);
    expect(withExcluded(after, 'main', ['kubelet'])).toBe(after);
  });
});
