import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { put } from '../../../src/lab/files.ts';
import { must, run } from '../../../src/lab/run.ts';
import { helmArchive } from '../../rig/charts.ts';
import { noKubernetesReason } from '../../rig/lab.ts';
import { type LoneApiServer, loneApiServer } from '../../rig/lone-api-server.ts';
import { playOn } from '../../rig/lone-control-plane.ts';
import { skipFor } from '../../rig/selection.ts';
import { shipped } from '../../rig/shipped.ts';

/** Runs the shipped tasks of the network plugin against a real API server. kubectl plays the part of the plugin's operator. */

const own = join(import.meta.dirname, 'plugin-operator');

const pool = { cidr: '10.244.0.0/16', blockSize: 26 };

describe('a network plugin whose operator manages a field', skipFor(noKubernetesReason()), () => {
  let api: LoneApiServer;
  let dir: string;

  beforeAll(async () => {
    dir = mkdtempSync(join(tmpdir(), 'hlb-operator-'));
    cpSync(join(own, 'play.yml'), join(dir, 'play.yml'));
    cpSync(shipped('roles/network/files'), join(dir, 'files'), { recursive: true });
    // A cluster without nodes has no survey.
    for (const name of ['plugin.yml', 'policies.yml']) {
      const tasks = readFileSync(shipped(`roles/network/tasks/${name}`), 'utf8');
      put(dir, `tasks/${name}`, tasks.replaceAll('hlb_survey.contact', 'inventory_hostname'));
    }
    await must((await helmArchive(4)).helm, ['package', join(own, 'chart'), '--destination', dir]);
    api = await loneApiServer();
    await api.kubectl('create', 'configmap', 'kubeadm-config', '-n', 'kube-system', '--from-literal=all=networking:');
    await api.kubectl('create', '-f', join(own, 'chart/crds'));
  }, 600_000);

  afterAll(async () => {
    await api.stop();
    rmSync(dir, { recursive: true });
  });

  const applied = (vars: object, major = 4) => playOn(api, dir, vars, ['play.yml'], major);

  async function apply(vars: object, major = 4): Promise<string> {
    const { code, text } = await applied(vars, major);
    expect(code, text).toBe(0);
    return text;
  }

  const patch = (name: string, spec: object, ...more: readonly string[]) =>
    api.kubectl('patch', 'network', name, '--type=merge', `--patch=${JSON.stringify({ spec })}`, ...more);
  const writeDefaults = (name: string) => patch(name, { pools: [pool] }, '--field-manager=operator');
  const specOf = async (name: string): Promise<unknown> =>
    JSON.parse(await api.kubectl('get', 'network', name, '--output=jsonpath={.spec}'));

  /** Returns the settings for a release, which has the name of its archive. */
  function chart(name: string, values: object): object {
    cpSync(join(dir, 'mesh-1.0.0.tgz'), join(dir, `${name}.tgz`));
    return { network_plugin: `./${name}.tgz`, network_plugin_values: values };
  }

  async function byHand(major: number, name: string, ...words: readonly string[]) {
    const release = [name, join(dir, 'mesh-1.0.0.tgz'), '--namespace=kube-system', `--kubeconfig=${api.kubeconfig}`];
    return run((await helmArchive(major)).helm, ['upgrade', '--install', ...release, ...words]);
  }

  it.each([
    [4, 4],
    [3, 4],
    [3, 3],
  ])('upgrades a release of helm %i with helm %i, and keeps what the operator wrote', async (first, second) => {
    const name = `from-${first}-with-${second}`;
    expect(await byHand(first, name, '--set=mtu=1400')).toMatchObject({ code: 0 });
    await writeDefaults(name);
    await apply({ ...chart(name, { mtu: 1300 }), allow: ['drift/network'] }, second);
    expect(await specOf(name)).toEqual({ mtu: 1300, pools: [pool] });
  });

  it('changes the field of the operator if the inventory does', async () => {
    await apply(chart('moved', { mtu: 1400 }));
    await writeDefaults('moved');
    await apply(chart('moved', { mtu: 1400, cidr: '10.9.0.0/16' }));
    expect(await specOf('moved')).toEqual({ mtu: 1400, pools: [{ cidr: '10.9.0.0/16' }] });
  });

  it('recovers a failed release without an allowance, also if the change is taken back', async () => {
    await apply(chart('failed', { mtu: 1400 }));
    await writeDefaults('failed');
    expect((await byHand(4, 'failed', '--set=mtu=1300', '--server-side=true')).stderr).toContain('with "operator"');
    await apply(chart('failed', { mtu: 1300 }));
    expect((await applied(chart('failed', { mtu: 1 }))).text).toContain('greater than or equal to 576');
    await apply(chart('failed', { mtu: 1300 }));
    expect(await specOf('failed')).toEqual({ mtu: 1300, pools: [pool] });
    expect(await apply(chart('failed', { mtu: 1300 }))).toContain('changed=0');
  });

  it('erases a value that was set with helm only with the allowance, also behind a failed revision', async () => {
    await apply(chart('edited', { mtu: 1400 }));
    expect(await byHand(4, 'edited', '--set=mtu=9000', '--server-side=false')).toMatchObject({ code: 0 });
    expect((await byHand(4, 'edited', '--set=mtu=1')).code).not.toBe(0);
    expect((await applied(chart('edited', { mtu: 1400 }))).text).toContain('edited mtu is 9000 in the cluster');
    await apply({ ...chart('edited', { mtu: 1400 }), allow: ['drift/network'] });
    expect(await specOf('edited')).toMatchObject({ mtu: 1400 });
  });

  it('applies a changed manifest over the field of the operator, and over a hand edit only with the allowance', async () => {
    const agent = await api.kubectl(...'create deployment agent --image=agent --dry-run=client -o yaml'.split(' '));
    const manifest = (mtu: number): object => {
      const spec = { mtu, pools: [{ cidr: pool.cidr }] };
      const network = { apiVersion: 'example.org/v1', kind: 'Network', metadata: { name: 'plain' }, spec };
      put(dir, 'plain.yaml', `${agent}---\n${JSON.stringify(network)}`);
      return { network_plugin: './plain.yaml' };
    };
    await apply(manifest(1400));
    await writeDefaults('plain');
    await apply(manifest(1400));
    expect(await specOf('plain')).toEqual({ mtu: 1400, pools: [pool] });
    await apply(manifest(1300));
    expect(await specOf('plain')).toMatchObject({ mtu: 1300 });
    await writeDefaults('plain');
    await patch('plain', { mtu: 9000 });
    expect(await applied(manifest(1200))).toMatchObject({ code: 2, text: expect.stringContaining('drift/network') });
    expect(await specOf('plain')).toMatchObject({ mtu: 9000 });
    await apply({ ...manifest(1200), allow: ['drift/network'] });
    expect(await specOf('plain')).toMatchObject({ mtu: 1200 });
  });
});
