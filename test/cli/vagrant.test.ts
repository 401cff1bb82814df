import { describe, expect, it } from 'vitest';
import { setupHlb } from '../rig/hlb.ts';

/** A project with stand-ins for vagrant, which uploads a box, and for ssh-keyscan, which prints `keys`. */
async function project(keys = 'cp1 ssh-ed25519 AAAA') {
  const { hlb, write, read, dir } = await setupHlb();
  const upload = String.raw`printf '==> cp1: Uploading\n\r\033[KProgress: 1%%\r\033[KProgress: 2%%'`;
  await write('bin/vagrant', `#!/bin/sh\n[ "$1" != up ] || ${upload}\n`, 0o755);
  await write('bin/ssh-keyscan', `#!/bin/sh\necho '${keys}'\n`, 0o755);
  const words = 'lab up --name stand-in --provider vagrant --control-planes 1 --workers 0'.split(' ');
  const up = (env = {}, ...more: readonly string[]) => hlb([...words, ...more], { PATH: `${dir}/bin`, ...env });
  return { up, write, read };
}

describe('hlb lab up --provider vagrant', () => {
  it('fails if it gets no host key', async () => {
    const { code, stderr } = await (await project('# cp1:22 SSH-2.0')).up();
    expect(stderr).toContain('Expected the host key of cp1');
    expect(code).not.toBe(0);
  });

  it('leaves out the progress of an upload', async () => {
    const { stdout, stderr } = await (await project()).up();
    expect(stdout + stderr).toContain('==> cp1: Uploading');
    expect(stdout + stderr).not.toContain('Progress');
  });

  it('keeps the network with which the lab was created', async () => {
    const { up, read } = await project();
    await up({ HLB_VAGRANT_NETWORK: '127.0.56.0' });
    await up();
    expect(await read('inventory/lab-stand-in/inventory.yml')).toContain('node_address: 127.0.56.11');
  });

  it('refuses a --k8s-dir that existing machines would not get', async () => {
    const { up, write } = await project();
    for (const name of ['kubeadm', 'kubelet', 'kubectl', 'crictl']) await write(`k8s/bin/${name}`, '');
    await up();
    expect((await up({}, '--k8s-dir', 'k8s')).stderr).toContain('Run "hlb lab down" first');
  });
});
