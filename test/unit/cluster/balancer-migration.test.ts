import { describe, expect, it } from 'vitest';
import { type Balancer, balancerMigration } from '../../../src/cluster/balancer/migration.ts';

const pod: Balancer = { placement: 'static_pod', endpoint: '127.0.0.1:16443', manifest: 'a1' };
const service: Balancer = { ...pod, placement: 'service', manifest: undefined };

describe('the migration of a balancer', () => {
  it('leaves a pod running whose manifest stays the same', () => {
    expect(balancerMigration(pod, pod)).toMatchObject({ moves: false, replaces: false, starts: false, old_ports: [] });
  });

  it('replaces a pod whose manifest changes', () => {
    const steps = balancerMigration(pod, { ...pod, manifest: 'b2' });
    expect(steps).toMatchObject({ moves: false, replaces: true, starts: true });
  });

  it('installs a service again without replacing it', () => {
    expect(balancerMigration(service, service)).toMatchObject({ moves: false, replaces: false, starts: true });
  });

  it('moves a pod to a service, and removes only the files of the pod', () => {
    expect(balancerMigration(pod, service)).toEqual({
      due: true,
      from: 'static_pod',
      moves: true,
      replaces: true,
      starts: true,
      old_ports: [],
      leftovers: ['/etc/kubernetes/haproxy', '/etc/tmpfiles.d/haproxy-apiserver-lb.conf'],
    });
  });

  it('moves a service to a pod, and removes only the files of the service', () => {
    expect(balancerMigration(service, pod)).toEqual({
      due: true,
      from: 'service',
      moves: true,
      replaces: true,
      starts: true,
      old_ports: [],
      leftovers: [
        '/etc/systemd/system/haproxy-apiserver-lb.service',
        '/etc/systemd/system/haproxy-apiserver-lb.service.d',
        '/etc/haproxy-apiserver-lb',
      ],
    });
  });

  it.each([pod, service])('keeps the port open that the node uses, if it becomes a $placement', (wanted) => {
    expect(balancerMigration(pod, { ...wanted, endpoint: '127.0.0.1:17443' }).old_ports).toEqual([16443]);
  });
});
