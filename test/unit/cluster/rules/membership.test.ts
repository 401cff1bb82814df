import { describe, expect, it } from 'vitest';
import { judgeMembership } from '../../../../src/cluster/membership/rules.ts';
import type { NodeState } from '../../../../src/cluster/model/snapshot.ts';
import { fresh, healthy, hosts, inventory } from './states.ts';

/** Returns the message of the refusal, or else the kind of the decision. */
async function decided(state: (name: string) => NodeState, vars: object = {}, groups = ''): Promise<string> {
  const { cluster, node } = await inventory(vars, groups);
  const asked = hosts.map((name) => ({ node: node(name), state: state(name) }));
  const found = judgeMembership(cluster, asked);
  return found.kind === 'refused' ? found.message : found.kind;
}

describe('the first play of a playbook that joins hosts', () => {
  it('refuses a control plane that has a name for an address', async () => {
    const groups = 'named: {hosts: {cp2: {node_address: cp2.example}}}';
    expect(await decided(fresh, {}, groups)).toBe('API servers need an IP address, not a name: cp2.example');
  });

  it('accepts new hosts with other host names than their Nodes will have', async () => {
    expect(await decided(() => fresh('debian'))).toBe('new');
  });

  it.each([
    [healthy, 'other', /^w1: it claims the Node "w1", and its Node in the inventory is "other"/],
    [fresh, 'w_1', /^w1: expected lower-case letters.* found "w_1"$/],
  ])('refuses a name that the Node cannot have (%#)', async (state, name, text) => {
    expect(await decided(state, {}, `named: {hosts: {w1: {node_name: ${name}}}}`)).toMatch(text);
  });

  it('refuses to create a cluster whose first ranges are of another family than its addresses', async () => {
    expect(await decided(fresh, { pod_subnet: 'fd00:1::/56,10.244.0.0/16' })).toMatch(/must be IPv4, too: pod_subnet$/);
    expect(await decided(fresh, { pod_subnet: '10.244.0.0/16,fd00:1::/56' })).toBe('new');
    expect(await decided(fresh, { pod_subnet: '' })).toBe('new');
  });

  it.each([
    ['lb_port', 17_443],
    ['api_port', 7443],
    ['kubernetes_version', 'v1.35.1'],
    ['cgroup_driver', 'cgroupfs'],
    ['lb_placement', 'service'],
  ])('refuses another %s only on a running cluster', async (name, value) => {
    expect(await decided(healthy, { [name]: value })).toMatch(
      new RegExp(`^The cluster runs with other settings.*${name}`),
    );
    expect(await decided(fresh, { [name]: value })).toBe('new');
  });

  it('refuses to join while the endpoint moves', async () => {
    expect(await decided((name) => ({ ...healthy(name), moving: true }))).toMatch(
      /^The move of the endpoint has not ended/,
    );
  });

  it('accepts workers that are older than the control planes', async () => {
    expect(await decided((name) => ({ ...healthy(name), ...(name === 'w1' ? { version: 'v1.33.0' } : {}) }))).toBe(
      'existing',
    );
  });
});
