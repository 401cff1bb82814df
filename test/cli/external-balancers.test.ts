import { expect, it } from 'vitest';
import { lines, setupHlb } from '../rig/hlb.ts';

it('lets nodes reach the API at the ansible_host of the only balancer if it has no node_address', async () => {
  const { hlb } = await setupHlb({
    hosts: lines(
      '[control_plane]',
      'cp1 ansible_connection=local',
      '[balancers]',
      'lb1 ansible_host=192.0.2.31',
      '[all:vars]',
      'lb_placement=external',
    ),
    'play.yml': lines(
      '- hosts: cp1',
      '  gather_facts: false',
      '  tasks:',
      '    - debug: {msg: "endpoint {{ hlb_cluster.endpoint }}"}',
    ),
  });
  const { stdout } = await hlb(['play', 'play.yml', '-i', 'hosts']);
  expect(stdout).toContain('endpoint 192.0.2.31:16443');
});
