import { describe, expect, it } from 'vitest';
import {
  chooseRepository,
  kubernetesRepository,
  type Offer,
  offerFor,
} from '../../../src/cluster/machine/package-repository.ts';
import { officialRepository } from '../../../src/cluster/model/settings/cluster.ts';

const repositoryAt = (url = officialRepository, key = '') =>
  kubernetesRepository(
    {
      kubernetes_version: 'v1.35.1',
      kubernetes_repository: url,
      kubernetes_key_url: key,
      kubernetes_key_fingerprints: ['de15 b144'],
    },
    'rpm',
  );
const offer = (name: string, version: string, place = 'mirror.example/k8s'): Offer => ({ name, version, place });

describe('the repository of the Kubernetes packages', () => {
  it('is that of the minor version, with the key where pkgs.k8s.io has it', () => {
    expect(repositoryAt()).toMatchObject({
      url: 'https://pkgs.k8s.io/core:/stable:/v1.35/rpm/',
      keyUrl: 'https://pkgs.k8s.io/core:/stable:/v1.35/rpm/repodata/repomd.xml.key',
      laterKeyUrls: expect.arrayContaining(['https://pkgs.k8s.io/core:/stable:/v1.38/rpm/repodata/repomd.xml.key']),
      fingerprints: ['DE15B144'],
      isNamed: false,
    });
    expect(repositoryAt('http://m/k8s', 'http://m/key')).toMatchObject({
      url: 'http://m/k8s/',
      keyUrl: 'http://m/key',
      laterKeyUrls: [],
    });
  });

  const choice = (places: readonly string[], offers: readonly Offer[] = [], repository = repositoryAt()) =>
    chooseRepository({ repository, own: undefined, sources: places.map((place) => ({ file: 'f', place })), offers })
      .kind;

  it('is never doubled, and stands beside an official one of another version or a closed one', () => {
    expect(choice(['pkgs.k8s.io/core:/stable:/v1.35/rpm'])).toBe('configured');
    expect(choice(['pkgs.k8s.io/core:/stable:/v1.34/rpm'])).toBe('own');
    expect(choice(['apt.kubernetes.io'], [offer('kubeadm', '1.28.2-00', 'apt.kubernetes.io')])).toBe('own');
  });

  it('does not bypass a mirror, unless the inventory names it', () => {
    expect(choice(['mirror.example/core/stable/v1.34/rpm'])).toBe('mirror');
    expect(choice([], [offer('kubeadm', '1.34.9-1')])).toBe('mirror');
    expect(choice([], [offer('kubeadm', '1.34.9-1')], repositoryAt('https://other.example/{minor}'))).toBe('own');
  });

  it("takes neither CRI-O's repository nor the distribution's kubectl for a mirror", () => {
    expect(
      choice(['download.opensuse.org/repositories/isv:/cri-o:/stable:/v1.35/rpm'], [offer('kubectl', '1.32.3+ds-2')]),
    ).toBe('own');
  });
});

describe('the offer for a version of Kubernetes', () => {
  const versions = ['1.34.0-1.1', '1.35.1-1.1', '1.35.1-2.1', '1.35.10-1.1', '1.36.0-1.1'];
  const offers = ['kubeadm', 'cri-tools'].flatMap((name) => versions.map((version) => offer(name, version)));

  it.each([
    ['kubeadm', 'v1.35.1', '1.35.1-2.1'],
    ['kubeadm', 'v1.35.2', undefined],
    ['cri-tools', 'v1.35.1', '1.35.10-1.1'],
    ['cri-tools', 'v1.37.0', '1.36.0-1.1'],
  ])('of %s for %s is %s', (name, version, expected) => {
    expect(offerFor(name, version, offers)?.version).toBe(expected);
  });
});
