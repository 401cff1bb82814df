import { expect } from 'vitest';
import type { Cluster } from '../../rig/cluster.ts';
import { kubectl, nodesOf } from '../objects.ts';
import { exits, killedAt } from '../operator.ts';
import { type Story, standard, versions } from '../story.ts';

const { older, newer } = versions;

export async function expectServers(cluster: Cluster, version: string, emulated: string): Promise<void> {
  for (const host of standard.control) {
    const answer = await kubectl(cluster, host, `--server=https://${cluster.address(host)}:6443 get --raw=/version`);
    expect(JSON.parse(answer), host).toMatchObject({
      gitVersion: expect.stringContaining(version),
      emulationMinor: emulated.split('.')[1],
    });
  }
  expect(await kubectl(cluster, 'cp1', '-n kube-system get configmap kubeadm-config -o yaml')).toContain(
    `kubernetesVersion: ${emulated}`,
  );
  expect(new Set((await nodesOf(cluster, 'cp1')).map((node) => node.version))).toEqual(new Set([emulated]));
}

const restart = { task: ': Restart the co', afterMs: 8000 };
export const restartOf = (host: string) => ({ ...restart, once: new RegExp(`^BATCH .*: ${host}$`, 'm') });

/** Kills hlb while the first control plane is stopped. */
export const killed = (playbook: string, version: string, ...inputs: readonly string[]) =>
  killedAt(restart, playbook, '-e', [`kubernetes_version=${version}`, ...inputs].join(' '));

/** `crictl rm` can fail while kubelet removes containers too, and the ended ones of the old version then remain. */
const keepEndedContainers = `printf '%s\\n' '#!/bin/sh' 'case " $* " in *" rm "*) exit 1;; esac' 'exec /usr/bin/crictl "$@"' >/usr/local/bin/crictl
chmod +x /usr/local/bin/crictl`;

export const reversible: Story = {
  playbook: 'reversible-upgrade',
  planned: ['-e', `kubernetes_version=${newer}`],
  does: 'upgrades the control planes and undoes that, keeping every write; the undo is killed once',
  upgrades: true,
  isLong: true,
  stops: standard.control,
  run: ({ cluster, measured }) =>
    measured(async () => {
      for (const host of standard.control) await cluster.ok(host, keepEndedContainers);
      await exits(0, `upgrade ${newer} --reversible`);
      for (const host of standard.control) await cluster.ok(host, 'rm /usr/local/bin/crictl');
      await expectServers(cluster, newer, older);
      for (const words of ['plan', 'status'])
        expect.soft(await exits(0, words)).toMatch(/hlb upgrade --finish.*hlb upgrade --undo/s);
      for (const words of ['rotate ca', `upgrade ${newer}`])
        expect.soft(await exits(3, words)).toContain('reversible upgrade');
      await kubectl(cluster, 'cp1', 'create secret generic meanwhile --from-literal=word=kept');
      await killed('reversible-upgrade.yml', older, 'undo=true');
      await exits(0, 'upgrade --undo');
      await expectServers(cluster, older, older);
      expect(atob(await kubectl(cluster, 'cp1', 'get secret meanwhile --output=jsonpath={.data.word}'))).toBe('kept');
      expect(await exits(0, 'plan')).toMatch(/^No pending changes.\n(?!\n)/);
    }),
};
