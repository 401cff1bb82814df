import type { System } from '../model/machine/state.ts';

/** What packages and images are collected for. */
export interface TargetSystem {
  /** Such as "debian-12-amd64". */
  readonly name: string;
  /** `ansible_distribution` in lower case. */
  readonly distribution: string;
  /** The release that has repositories of its own, such as "12" or "24.04". */
  readonly version: string;
  readonly architecture: string;
  readonly family: System['family'];
}

export function targetOf(system: Pick<System, 'distribution' | 'version' | 'architecture' | 'family'>): TargetSystem {
  const { architecture, family } = system;
  const distribution = system.distribution.toLowerCase().replaceAll(/[^a-z\d]/g, '');
  const version = distribution === 'ubuntu' ? system.version : system.version.replace(/\..*/, '');
  return { name: `${distribution}-${version}-${architecture}`, distribution, version, architecture, family };
}

const families: Readonly<Record<string, System['family']>> = {
  debian: 'debian',
  ubuntu: 'debian',
  rocky: 'rhel',
  almalinux: 'rhel',
  redhat: 'rhel',
};

/** Reads a name such as "rocky-9-arm64". "rhel" stands for "redhat", and a minor version for its major version. */
export function parseTarget(name: string): TargetSystem | undefined {
  const [, given, version = '', architecture = ''] = /^([a-z][a-z\d]*)-(\d[\d.]*)-(amd64|arm64)$/.exec(name) ?? [];
  if (given === undefined) return undefined;
  const distribution = given === 'rhel' ? 'redhat' : given;
  return targetOf({ distribution, version, architecture, family: families[distribution] ?? 'other' });
}
