import { describe, expect, it } from 'vitest';
import { restoredRevision, revisionBump } from '../../../src/cluster/etcd/revision.ts';
import { snapshotToolOf, withSnapshotTool } from '../../../src/cluster/etcd/snapshot-tool.ts';

const now = Date.parse('2027-01-01T00:00:00Z') / 1000;

describe('the revision of a restored etcd', () => {
  it('is above what an earlier restore and a busy cluster have left, although none of it can be read', () => {
    const writesPerSecond = 100_000;
    expect(restoredRevision([], now + 60)).toBeGreaterThan(restoredRevision([], now) + 60 * writesPerSecond);
    expect(restoredRevision([], now)).toBeGreaterThan(100_000 * revisionBump);
  });

  it('is above every readable one, although the clock is behind', () => {
    const live = restoredRevision([], now);
    expect(restoredRevision([7, live], now - 86_400)).toBeGreaterThan(live + 1_000_000);
  });

  it('is above that of a restore a minute ago, which could read the members', () => {
    const first = restoredRevision([], now);
    const second = restoredRevision([first + 500], now + 60);
    expect(restoredRevision([], now + 120)).toBeGreaterThan(second + 500);
  });

  it('is above that of the last restore, although the clock is behind it and nothing can be read', () => {
    const first = restoredRevision([], now);
    const second = restoredRevision([], now - 86_400, [[now], []]);
    expect(second).toBeGreaterThan(first + 100_000_000);
    expect(restoredRevision([], now - 86_000, [[now, now - 86_400], []])).toBeGreaterThan(second + 100_000_000);
  });

  it('does not run ahead of a clock that is right', () => {
    expect(restoredRevision([], now + 60, [[now - 60, now]])).toBe(restoredRevision([], now + 60));
  });

  it('stays an exact number whatever a clock or a host says', () => {
    for (const revision of [restoredRevision([Number.MAX_SAFE_INTEGER], now), restoredRevision([], now * 100)])
      expect(Number.isSafeInteger(revision + 100_000 * revisionBump)).toBe(true);
  });
});

describe('the program that reads snapshots', () => {
  const digest = `sha256:${'a'.repeat(64)}`;

  it.each([
    ['registry.k8s.io/etcd:3.5.16-0', 'etcdctl', 'registry.k8s.io/etcd:3.5.16-0'],
    [`registry.k8s.io/etcd:3.5.21-0@${digest}`, 'etcdctl', `registry.k8s.io/etcd@${digest}`],
    ['registry.k8s.io/etcd:3.6.4-0', 'etcdutl', 'registry.k8s.io/etcd:v3.6.4'],
    [`mirror:5000/k8s/etcd:3.6.4-0@${digest}`, 'etcdutl', 'mirror:5000/k8s/etcd:v3.6.4'],
    ['registry.k8s.io/etcd:3.6.11-0', 'etcdutl', 'registry.k8s.io/etcd:3.6.11-0'],
    ['own/etcd:v3.6.4', 'etcdutl', 'docker.io/own/etcd:v3.6.4'],
  ])('is, for %s, %s of %s', (etcd, program, image) => {
    expect(snapshotToolOf(etcd)).toEqual({ program, image });
  });

  it("joins kubeadm's images only if it is another", () => {
    const images = (tag: string) => withSnapshotTool(['registry.k8s.io/pause:3.6.4-0', `registry.k8s.io/etcd:${tag}`]);
    expect(images('3.6.4-0').slice(2)).toEqual(['registry.k8s.io/etcd:v3.6.4']);
    expect([images('3.5.21-0').length, images('3.6.5-0').length]).toEqual([2, 2]);
  });
});
