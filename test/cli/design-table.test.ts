import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { lines, setupHlb } from '../rig/hlb.ts';

// Each case is a mistake that hlb made while the rules of the cluster were templates in one namespace.
// Four more such mistakes have their cases elsewhere:
// - Another hostPath or readOnly of a volume made no restart due: test/unit/cluster/kubeadm-config/node.test.ts.
// - bootstrap.yml and "hlb plan" ignored the flags and names of the API server: the same file.
// - A registered name of bootstrap.yml hid a variable of migrate-balancers.yml: test/lab/migrate-balancers.test.ts.
// - "hlb check" accepted selectattr('lerner'): test/unit/project/playbook/element-fields.test.ts.

const inventory = (...more: readonly string[]): string =>
  lines('[control_plane]', 'cp1 node_address=127.0.0.1', 'cp2 node_address=127.0.0.2', '[workers]', 'w1', ...more);

/** Returns a variable as a host sees it. */
async function seenBy(host: string, name: string, hosts: string): Promise<unknown> {
  const { hlb } = await setupHlb({ hosts });
  const { stdout } = await hlb(['vars', host, name, '-i', 'hosts', '--json']);
  return z.record(z.string(), z.object({ value: z.unknown() })).parse(JSON.parse(stdout))[name]?.value;
}

describe('An inventory variable with the name of an internal value', () => {
  it('does not change what hlb plan proposes', async () => {
    const { hlb } = await setupHlb({ hosts: inventory('[all:vars]', 'ansible_connection=local', 'members=["cp1"]') });
    const { stdout } = await hlb(['plan', '-i', 'hosts']);
    expect(stdout).toContain('bootstrap.yml');
    expect(stdout).not.toContain('add-control-plane.yml');
  });

  it('does not change the balancers that are drained', async () => {
    expect(await seenBy('cp1', 'hlb_cluster', inventory('[all:vars]', 'balancer_hosts=[]'))).toMatchObject({
      balancer_hosts: ['cp1', 'cp2', 'w1'],
    });
  });
});

describe('api_port on the group control_plane', () => {
  it('is the port that the balancers of workers list', async () => {
    expect(await seenBy('w1', 'hlb_cluster', inventory('[control_plane:vars]', 'api_port=7443'))).toMatchObject({
      api_servers: [{ port: 7443 }, { port: 7443 }],
    });
  });
});

// test/unit/cluster/rules/plan.test.ts holds that its certificates are judged like those of the others.
describe('A control plane in the group retiring', () => {
  it('is a control plane that the balancers no longer list', async () => {
    expect(await seenBy('cp2', 'hlb_node', inventory('[retiring]', 'cp2'))).toMatchObject({
      is_control_plane: true,
      retiring: true,
      api_server: null,
      other_api_servers: [{ name: 'cp1' }],
    });
  });
});

describe('A misspelled setting', () => {
  it.each(['check bootstrap.yml', 'plan', 'apply', 'status', 'doctor', 'kubeconfig'])(
    'stops hlb %s before it connects',
    async (command) => {
      const { hlb } = await setupHlb({ hosts: inventory('[all:vars]', 'kubernetes_verison=v1.35.1') });
      const { code, stdout, stderr } = await hlb([...command.split(' '), '-i', 'hosts']);
      expect(stdout + stderr).toContain('hosts:7:1 error cluster/misspelled-setting');
      expect(stdout + stderr).toContain('Did you mean "kubernetes_version"?');
      expect(code).toBe(5);
    },
  );
});
