import { spawnSync } from 'node:child_process';
import { homedir, userInfo } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Target } from '../../../../src/host/session.ts';
import { parseJump } from '../../../../src/host/transport/jump.ts';
import { parseSshConfig } from '../../../../src/host/transport/ssh-config.ts';
import { beyondSsh2, settingsOf } from '../../../../src/host/transport/ssh-settings.ts';
import { requires } from '../../../rig/selection.ts';

const target: Target = { name: 'web1', connection: 'auto', address: 'alias', connectTimeoutMs: 1000 };
const home = homedir();
const nowhere = () => false;
const settings = (config: string, changes: Partial<Target> = {}, env: NodeJS.ProcessEnv = {}) =>
  settingsOf({ ...target, ...changes }, config === '' ? undefined : parseSshConfig(config), env);

describe('the known hosts', () => {
  it('are looked up in $HOME, and then in the home directory that ssh uses', requires('ssh'), () => {
    const { stdout } = spawnSync('ssh', ['-F', '/dev/null', '-G', 'alias'], { encoding: 'utf8' });
    vi.stubEnv('HOME', '/pipeline');
    onTestFinished(() => void vi.unstubAllEnvs());
    const { knownHostsFiles } = settings(stdout);
    expect(knownHostsFiles[0]).toBe('/pipeline/.ssh/known_hosts');
    expect(knownHostsFiles).toContain(join(userInfo().homedir, '.ssh/known_hosts'));
    expect(settings('userknownhostsfile /x\nglobalknownhostsfile /y').knownHostsFiles).toEqual(['/x', '/y']);
  });
});

describe('the settings of a host', () => {
  it('are those of ssh by default', () => {
    expect(settings('', { user: 'ops' }, { SSH_AUTH_SOCK: '/run/agent' })).toMatchObject({
      host: 'alias',
      port: 22,
      user: 'ops',
      hostKey: 'strict',
      agentSocket: '/run/agent',
      jumps: [],
      identitiesOnly: false,
    });
  });

  it('are read from ssh -G', () => {
    const config = [
      'user deploy',
      'hostname 192.0.2.7',
      'port 2222',
      'hostkeyalias shelf',
      'identityfile ~/.ssh/deploy',
      'identityfile %d/.ssh/%r-%h',
      'identitiesonly yes',
      'userknownhostsfile ~/.ssh/known_hosts /x/more',
      'globalknownhostsfile none',
      'stricthostkeychecking accept-new',
      'identityagent $MY_AGENT',
      'proxyjump ops@gate:2200,inner',
      'addressfamily inet6',
      'hashknownhosts yes',
    ].join('\n');
    expect(settings(config, {}, { MY_AGENT: '/run/mine', SSH_AUTH_SOCK: '/run/other' })).toEqual({
      host: '192.0.2.7',
      port: 2222,
      user: 'deploy',
      hostKeyAlias: 'shelf',
      hostKey: 'accept-new',
      knownHostsFiles: [join(home, '.ssh/known_hosts'), '/x/more'],
      hashKnownHosts: true,
      identityFiles: [join(home, '.ssh/deploy'), join(home, '.ssh/deploy-192.0.2.7')],
      identitiesOnly: true,
      agentSocket: '/run/mine',
      jumps: ['ops@gate:2200', 'inner'],
      family: 6,
    });
  });

  it('let the inventory decide on host keys where it says something', () => {
    const config = 'stricthostkeychecking false\nuserknownhostsfile /x';
    expect(settings(config).hostKey).toBe('off');
    expect(settings(config, { hostKey: 'strict', knownHostsFile: '/y' })).toMatchObject({
      hostKey: 'strict',
      knownHostsFiles: ['/y'],
    });
    expect(settings('stricthostkeychecking ask').hostKey).toBe('strict');
  });

  it.each([
    ['controlmaster auto\ncontrolpersist 60', { path: '/run/cm', starts: true, isWatched: false }],
    ['controlmaster true\ncontrolpersist yes\nserveraliveinterval 15', { starts: true, isWatched: true }],
    ['controlmaster auto\ncontrolpersist no', { starts: false }],
    ['controlmaster false\ncontrolpersist 60', { starts: false }],
    ['controlmaster autoask\ncontrolpersist 60', undefined],
    ['controlmaster ask\ncontrolpersist 60', undefined],
  ])('say whether ssh keeps a connection: %j', (config, expected) => {
    const { master } = settings(`controlpath /run/cm\n${config}`);
    if (expected === undefined) expect(master).toBeUndefined();
    else expect(master).toMatchObject(expected);
    expect(settings(config).master).toBeUndefined();
  });

  it('use no agent where the configuration says none', () => {
    expect(settings('identityagent none', {}, { SSH_AUTH_SOCK: '/run/agent' }).agentSocket).toBeUndefined();
  });

  it.each([
    ['proxycommand nc %h %p', 'ProxyCommand'],
    ['proxycommand none', undefined],
    ['certificatefile ~/.ssh/id-cert.pub', 'CertificateFile'],
    ['pkcs11provider /usr/lib/p11.so', 'PKCS11Provider'],
    ['hostbasedauthentication yes', 'HostbasedAuthentication'],
    ['hostbasedauthentication no\nverifyhostkeydns false\nrevokedhostkeys none', undefined],
    ['gssapiauthentication yes', undefined],
  ])('know what only the system ssh can do: %s', (line, expected) => {
    const config = `identityfile /nonexistent/id\n${line}`;
    expect(beyondSsh2(settings(config), parseSshConfig(config), {}, nowhere)).toBe(expected);
  });

  it('leave GSSAPI to the system ssh where there is a ticket', () => {
    const config = 'identityfile /nonexistent/id\ngssapiauthentication yes';
    expect(beyondSsh2(settings(config), parseSshConfig(config), { KRB5CCNAME: '/x' }, nowhere)).toBe(
      'GSSAPIAuthentication',
    );
  });
});

describe('keys that ssh2 does not know', () => {
  it.each([
    ['/k/id-cert.pub', 'a certificate beside /k/id'],
    ['/k/id_ed25519_sk', 'the FIDO key /k/id_ed25519_sk'],
  ])('need the system ssh: %s', (present, expected) => {
    const config = 'identityfile /k/id\nidentityfile /k/id_ed25519_sk';
    const exists = (path: string): boolean => path === present;
    expect(beyondSsh2(settings(config), parseSshConfig(config), {}, exists)).toBe(expected);
  });
});

describe('a host of ProxyJump', () => {
  it.each([
    ['gate', { host: 'gate' }],
    ['ops@gate', { user: 'ops', host: 'gate' }],
    ['ops@gate:2200', { user: 'ops', host: 'gate', port: 2200 }],
    ['ssh://ops@gate:2200', { user: 'ops', host: 'gate', port: 2200 }],
    ['ops@[2001:db8::1]:22', { user: 'ops', host: '2001:db8::1', port: 22 }],
    ['a@b@gate', { user: 'a@b', host: 'gate' }],
    ['', undefined],
    ['gate:x', undefined],
  ])('is read: %s', (text, expected) => {
    expect(parseJump(text)).toEqual(expected);
  });
});
