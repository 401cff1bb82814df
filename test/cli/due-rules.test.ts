import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import { setupHlb } from '../rig/hlb.ts';
import { shipped } from '../rig/shipped.ts';

/** The tasks of the role `due` that apply rules. The variable `survey` stands in for the survey, which needs a cluster. */
const reports = ['compare', 'main', 'boot'].flatMap((name) => {
  const text = readFileSync(shipped(`roles/due/tasks/${name}.yml`), 'utf8').replaceAll('hlb_survey', 'survey');
  return z
    .array(z.looseObject({}))
    .parse(parse(text))
    .filter((task) => 'due_rule' in task);
});

const Plan = z.object({
  due: z.array(z.object({ playbook: z.string().nullish(), hosts: z.array(z.object({ reason: z.string() })) })),
});

const answers = {
  due_tokens: { left: ['kubeadm-certs'] },
  due_migration: { replaces: true },
  balancer_config: { due: false },
  due_kubelet: { problem: '' },
  due_requests: { findings: [] },
  due_settings: { findings: [] },
  balancer_socket_directory: { changed: true },
};
const ofBridge = ['network_bridge_script', 'network_bridge_unit', 'network_bridge_service'];
const skipping = (names: readonly string[]) => names.map((register) => ({ ping: {}, register, when: 'survey.never' }));

/** Runs `hlb plan` with these tasks before the reports, and returns the reasons that it lists. */
async function reasonsAfter(tasks: readonly object[]): Promise<readonly string[]> {
  const survey = { never: false, findings: [], ready: ['cp1'], hosts: { cp1: { drained: ['cp1'] } } };
  const play = { hosts: 'all', gather_facts: false, check_mode: true, vars: { survey }, tasks: [...tasks, ...reports] };
  const { hlb, write, dir } = await setupHlb({
    hosts: '[control_plane]\ncp1 ansible_connection=local node_address=127.0.0.1\n',
    'due.yml': JSON.stringify([{ ...play, tasks: [...play.tasks, { due: { kind: 'broken', reason: 'the end' } }] }]),
  });
  const unit = 'Id=hlb-pod-network.service\\nLoadState=not-found\\nActiveState=inactive\\nNeedDaemonReload=no\\n';
  await write('bin/systemctl', `#!/bin/sh\nprintf '${unit}'\n`, 0o755);
  const env = { PATH: `${join(dir, 'bin')}:${process.env['PATH']}`, ANSIBLE_ROLES_PATH: shipped('roles') };
  // The last finding blocks the plan, so that it previews no playbook.
  const { code, stdout, stderr } = await hlb(['plan', '-i', 'hosts', '--json'], env);
  expect(code, stderr).toBe(3);
  const { due } = Plan.parse(JSON.parse(stdout));
  const reasons = due.flatMap(({ hosts }) => hosts.map(({ reason }) => reason));
  expect(reasons, stderr).toContain('the end');
  return reasons.filter((reason) => reason !== 'the end');
}

describe('the rules of the role due', () => {
  it('report nothing after tasks that were skipped', async () => {
    expect(await reasonsAfter(skipping([...Object.keys(answers), ...ofBridge]))).toEqual([]);
  });

  it('report what the tasks have answered', async () => {
    expect(await reasonsAfter([{ set_fact: answers }, ...skipping(ofBridge)])).toEqual([
      expect.stringContaining('its balancer runs with more privileges'),
      expect.stringContaining('has left a join token'),
      expect.stringContaining('its balancer would not start after a reboot'),
      expect.stringContaining('its balancer sends nothing to an API server'),
    ]);
  });

  it('report a kubelet that does not answer', async () => {
    const found = { due_kubelet: { problem: 'EOF' } };
    const reasons = await reasonsAfter([{ set_fact: { ...answers, ...found } }, ...skipping(ofBridge)]);
    expect(reasons).toContainEqual(expect.stringContaining('"kubectl exec" fail: EOF. Check the port 10250'));
  });

  it('report a missing unit of the pod network from the results of check mode', async () => {
    const bridge = {
      import_role: { name: 'network', tasks_from: 'bridge-service' },
      vars: { network_bridge_subnet: '10.244.0.0/16' },
    };
    expect(await reasonsAfter([...skipping(Object.keys(answers)), bridge])).toEqual([
      'the service hlb-pod-network is stopped or disabled, or its files are missing or differ',
    ]);
  });
});
