import { once } from 'node:events';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:https';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { z } from 'zod';
import { selfSigned } from '../rig/certificate.ts';
import { type Ran, setupHlb } from '../rig/hlb.ts';

// test/k8s/kubeconfig.ts has the cases that need a cluster.

const inventory = 'control_plane: {hosts: {cp1: , cp2: }, vars: {ansible_host: 127.0.0.1, ansible_port: 1}}\n';

const earlierBinding = {
  metadata: { name: 'hlb:admin:alice' },
  roleRef: { name: 'cluster-admin' },
  subjects: [{ kind: 'Group', name: 'hlb:admin:alice' }],
};

describe('hlb kubeconfig', () => {
  it.each([
    ['--group system:masters', 'cannot be revoked'],
    ['--group viewers --group kubeadm:cluster-admins', 'cannot be revoked'],
    ['--group system:serviceaccounts:kube-system', 'cannot be revoked'],
    ['--group hlb:admin:alice', 'cannot be revoked'],
    ['--name kube-apiserver-kubelet-client', 'cli/user-name'],
    ['--name system:kube-scheduler', 'cli/user-name'],
    ['--valid-for 9m', 'from 10m to 365d'],
    ['--valid-for 8', 'from 10m to 365d'],
    ['--server http://192.0.2.1', 'Expected a URL'],
    ['--server https://192.0.2.1 --tunnel', 'cannot be used with'],
    ['--output -', 'the kubeconfig is printed'],
    ['--context=', 'not empty'],
    ['--merge --output file', 'cannot be used with'],
    ['--role edit', 'admin, view'],
    ['--role view --group viewers', 'cannot be used with'],
    ['--revoke alice --role view', 'cannot be used with'],
    ['--revoke alice --json', 'cannot be used with'],
    ['--list --merge', 'cannot be used with'],
  ])('refuses %s', async (args, reason) => {
    const { hlb } = await setupHlb({ 'hosts.yml': inventory });
    const ran = await hlb(['kubeconfig', '-i', 'hosts.yml', ...args.split(' ')]);
    expect(ran).toEqual({ code: 5, stdout: '', stderr: expect.stringContaining(reason) });
  });

  it('needs a control plane in the inventory', async () => {
    const { hlb } = await setupHlb({ 'hosts.yml': 'workers: {hosts: {w1: }}\n' });
    const ran = await hlb(['kubeconfig', '-i', 'hosts.yml']);
    expect(ran).toEqual({ code: 5, stdout: '', stderr: expect.stringContaining('control_plane') });
  });

  it('lists why each control plane does not answer, and writes nothing', async () => {
    const { hlb, dir } = await setupHlb({ 'hosts.yml': inventory });
    const { code, stdout, stderr } = await hlb(['kubeconfig', '-i', 'hosts.yml', '--merge', '--timeout', '1']);
    expect({ code, stdout }).toEqual({ code: 4, stdout: '' });
    expect(stderr).toMatch(/cli\/no-api-server[^]*cp1: .*refused\n.*cp2: .*refused/);
    expect(stderr).not.toContain('warning');
    expect(existsSync(join(dir, '.kube'))).toBe(false);
  });
});

describe('hlb kubeconfig on a cluster that answers and refuses all changes', () => {
  /** Makes this machine a control plane with such a kubectl, runs the command, and expects that it writes nothing. */
  async function kubeconfig(args: (port: number) => readonly string[]): Promise<Ran> {
    const tls = selfSigned();
    const server = createServer(tls, (_, response) => void response.end('ok'));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void server.close());
    const { port } = z.object({ port: z.int() }).parse(server.address());
    const vars = { ansible_connection: 'local', node_address: '127.0.0.1', api_port: port };
    const { hlb, write, dir } = await setupHlb({
      'hosts.yml': JSON.stringify({ control_plane: { hosts: { cp1: vars } } }),
    });
    const kubectl = `#!/bin/sh
case $* in
  *'config view'*) printf 'https://127.0.0.1:${port} ${tls.cert.toString('base64')}' ;;
  *readyz*) ;;
  *clusterrolebindings,rolebindings*) echo '${JSON.stringify({ items: [earlierBinding] })}' ;;
  *'get --output=json configmap'*) ;;
  *) echo 'Error from server (Forbidden)' >&2; exit 1 ;;
esac`;
    await write('bin/kubectl', kubectl, 0o755);
    const env = { PATH: `${join(dir, 'bin')}:${process.env['PATH']}` };
    const ran = await hlb(['kubeconfig', '-i', 'hosts.yml', ...args(port)], env);
    expect(existsSync(join(dir, '.kube'))).toBe(false);
    return ran;
  }

  it('quotes the refusal to sign', async () => {
    const { code, stderr } = await kubeconfig(() => ['--merge']);
    expect(stderr).toMatch(/cli\/no-certificate[^]*cp1: Error from server \(Forbidden\)/);
    expect(code).toBe(2);
  });

  it('lists the binding of an earlier hlb, whose certificates have no record', async () => {
    const { code, stdout } = await kubeconfig(() => ['--list']);
    expect(stdout).toMatch(/^NAME +VALID UNTIL +RIGHTS\nalice +unknown +admin \(cluster-admin/);
    expect(code).toBe(0);
  });

  it('fails if it cannot revoke, and rejects a name without a kubeconfig', async () => {
    const refused = await kubeconfig(() => ['--revoke', 'alice']);
    expect(refused).toMatchObject({ code: 2, stderr: expect.stringMatching(/cli\/access-remains[^]*Forbidden/) });
    const unknown = await kubeconfig(() => ['--revoke', 'alic']);
    expect(unknown).toMatchObject({ code: 5, stderr: expect.stringContaining('found "alic"') });
  });

  it('refuses a port for the tunnel that is taken, before it asks for a certificate', async () => {
    const { code, stderr } = await kubeconfig((port) => ['--merge', '--tunnel', String(port)]);
    expect(stderr).toMatch(/cli\/tunnel-port.*EADDRINUSE/);
    expect(code).toBe(5);
  });
});

describe('the group that hlb kubeconfig asks a certificate for', () => {
  /** Makes this machine a control plane whose kubectl keeps the binding and the request in files, and signs nothing. */
  async function cluster() {
    const tls = selfSigned();
    const server = createServer(tls, (_, response) => void response.end('ok'));
    await once(server.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void server.close());
    const { port } = z.object({ port: z.int() }).parse(server.address());
    const vars = { ansible_connection: 'local', node_address: '127.0.0.1', api_port: port };
    const rig = await setupHlb({ 'hosts.yml': JSON.stringify({ control_plane: { hosts: { cp1: vars } } }) });
    const kubectl = `#!/bin/sh
cd ${rig.dir}
case $* in
  *'config view'*) printf 'https://127.0.0.1:${port} ${tls.cert.toString('base64')}' ;;
  *readyz*) ;;
  *'get clusterrolebinding hlb:admin:alice'*) cat binding ;;
  *create*) cat >new; if grep -q SigningRequest new; then mv new request; exit 1; fi; [ ! -e binding ] && mv new binding ;;
  *) exit 1 ;;
esac`;
    await rig.write('bin/kubectl', kubectl, 0o755);
    const requested = async (): Promise<string | undefined> => {
      rmSync(join(rig.dir, 'request'), { force: true });
      const env = { PATH: `${join(rig.dir, 'bin')}:${process.env['PATH']}` };
      await rig.hlb(['kubeconfig', '-i', 'hosts.yml', '--name', 'alice'], env);
      const pem = atob(JSON.parse(readFileSync(join(rig.dir, 'request'), 'utf8')).spec.request);
      return /hlb:admin:alice(:[\da-f]{16})?/.exec(atob(pem.replaceAll(/-----.*|\n/g, '')))?.[0];
    };
    return { ...rig, requested, revoke: () => rmSync(join(rig.dir, 'binding')) };
  }

  it('stays while its binding exists, and is never bound again after a revocation', async () => {
    const { requested, revoke, read } = await cluster();
    const bound = async (): Promise<unknown> => JSON.parse(await read('binding')).subjects[0].name;
    const first = await requested();
    expect([await bound(), await requested()]).toEqual([first, first]);
    revoke();
    const second = await requested();
    expect(second).not.toBe(first);
    expect(await bound()).toBe(second);
  });

  it('may be the name of its binding, until that is revoked', async () => {
    const { requested, revoke, write } = await cluster();
    await write('binding', JSON.stringify(earlierBinding));
    expect(await requested()).toBe('hlb:admin:alice');
    revoke();
    expect(await requested()).toMatch(/^hlb:admin:alice:/);
  });
});
