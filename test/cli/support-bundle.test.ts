import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { filesInBundle } from '../rig/support-bundle.ts';
import { lines, setupHlb } from '../rig/hlb.ts';
import { takeTurns } from '../rig/machine-balancer.ts';

takeTurns();

/** None has a form that gives it away, so hlb must find each in its source. */
const planted = {
  vault: 'lemon curd',
  proxy: 'apple/pie',
  registry: 'plum-jam',
  secret: 'cherry tart',
  login: 'quince-jelly',
  variable: 'peach-melba',
  encryption: 'AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAE=',
};

const inventory = `
all:
  vars:
    ansible_connection: local
    api_port: 1
    encryption_file: "{{ inventory_dir }}/keys.yaml"
    http_proxy: http://ops:${encodeURIComponent(planted.proxy)}@127.0.0.1:1
    registries: {registry.example.org: {username: ops, password: ${planted.registry}}}
control_plane:
  hosts:
    cp1: {node_address: 127.0.0.1}
workers:
  hosts:
    ../w1: {node_name: w1, ansible_host: 127.0.0.2}
    w2: {ansible_connection: ssh, ansible_host: 127.0.0.1, ansible_port: 1, node_address: 127.0.0.3}
`;

/** This machine as the hosts, with programs that print a log, the Secrets and the variables of a container. */
async function setup(log: string, hasApi: boolean) {
  const rig = await setupHlb({
    'hosts.yml': inventory,
    'keys.yaml': `secret: ${planted.encryption}\n`,
    'group_vars/all.yml': `dessert: ${planted.vault}\n`,
    password: 'open sesame\n',
    log,
  });
  const login = { auths: { 'quay.io': { auth: btoa(`ops:${planted.login}`) } } };
  const secrets = {
    items: [{ data: { word: btoa(planted.secret), '.dockerconfigjson': btoa(JSON.stringify(login)) } }],
  };
  const programs = {
    journalctl: `case $1 in *kubelet) cat ${rig.dir}/log;; *) echo '-- No entries --';; esac`,
    kubectl: `case $* in *'get secrets'*) ${hasApi} && echo '${JSON.stringify(secrets)}' && exit;; esac; echo refused >&2; exit 1`,
    crictl: `case $* in *'ps -a -q') echo 1;; *'inspect 1') printf '  "%s",\\n' WORD=${planted.variable} POD_NAME=web-7;; *) exit 1;; esac`,
  };
  for (const [name, script] of Object.entries(programs))
    await rig.write(`bin/${name}`, `#!/bin/sh\n${script}\n`, 0o755);
  const env = { PATH: `${rig.dir}/bin:${process.env['PATH']}`, HLB_VAULT_PASSWORD_FILE: 'password' };
  expect(await rig.hlb(['vault', 'encrypt', 'group_vars/all.yml'], env)).toMatchObject({ code: 0 });
  return { dir: rig.dir, bundle: (...args: string[]) => rig.hlb(['support-bundle', '-i', 'hosts.yml', ...args], env) };
}

const quoting = (secrets: readonly string[]): string => lines(...secrets.map((one) => `web-7 said <${one}>`));

describe('hlb support-bundle', () => {
  it('collects what answers, says what is missing, and hides the secrets of every source', async () => {
    const { variable: _, ...known } = planted;
    const secrets = Object.values(known);
    const { dir, bundle } = await setup(quoting(secrets), true);
    const ran = await bundle();
    const [name = ''] = readdirSync(dir).filter((one) => one.endsWith('.tar.gz'));
    expect(ran).toMatchObject({ code: 0, stdout: expect.stringContaining(`Wrote ${name}: 2 logs from 2 of 3 hosts`) });
    expect(ran.stderr).toMatch(/^warning: hosts\/w2 is missing: .*127\.0\.0\.1/m);
    expect(statSync(join(dir, name)).mode & 0o777).toBe(0o600);
    const files = await filesInBundle(join(dir, name));
    expect([...files.keys()]).toEqual([
      'README.txt',
      'status.txt',
      'status.json',
      'plan.json',
      'hosts/cp1/kubelet.log',
      'hosts/%2e.%2fw1/kubelet.log',
    ]);
    expect(files.get('hosts/cp1/kubelet.log')).toBe(quoting(secrets.map(() => '********')));
    expect(files.get('README.txt')).toContain('hosts/cp1/containerd.log is missing: it is empty\n');
    expect(JSON.parse(files.get('status.json') ?? '')).toMatchObject({ unreachable: [{ host: 'w2' }] });
    expect(files.get('plan.json')).toContain('cannot be reached');

    const before = readFileSync(join(dir, name));
    expect(await bundle('-o', name)).toMatchObject({ code: 5, stderr: expect.stringContaining('exists already') });
    expect(readFileSync(join(dir, name))).toEqual(before);
  });

  it('hides the variables of containers while the API is down, and bounds a log', async () => {
    const split = 'T stderr P web-7 said <peach-\nT stderr F melba>\n';
    const { dir, bundle } = await setup(`${'long '.repeat(20_000)}\n\u001b[2J\n${split}`, false);
    const ran = await bundle('--limit', 'cp1', '--lines', '10', '-o', 'out.tar.gz');
    expect(ran).toMatchObject({ code: 0, stderr: expect.stringContaining('Cannot list the Secrets (cp1: refused)') });
    const files = await filesInBundle(join(dir, 'out.tar.gz'));
    expect([...files].filter(([name]) => name.startsWith('hosts/'))).toEqual([
      ['hosts/cp1/kubelet.log', '\u241b[2J\nT stderr P web-7 said <********>\n'],
    ]);
  });
});
