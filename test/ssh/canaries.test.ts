import { randomBytes } from 'node:crypto';
import { appendFileSync, existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { sealVault } from '../../src/language/vault/cipher.ts';
import { lines, setupHlb } from '../rig/hlb.ts';
import { skipFor } from '../rig/selection.ts';
import { generateKey, noSshd, startSshd } from '../rig/sshd.ts';
import { missingPackage } from '../rig/transport.ts';
import { createUser, isRoot } from '../rig/users.ts';

const skip = noSshd ?? (isRoot ? undefined : 'only root can make users') ?? missingPackage('/usr/bin/sudo', 'sudo');

const canary = (): string => `cnry-${randomBytes(12).toString('hex')}`;

/** One secret for each way into a run. */
const canaries = {
  vaultPassword: canary(),
  inlineVault: canary(),
  vaultedVarsFile: canary(),
  vaultedExtraVars: canary(),
  becomePassword: canary(),
  keyPassphrase: canary(),
  readableLoginPassword: canary(),
  promptTyped: canary(),
  promptGivenAsExtraVar: canary(),
  noLogArgument: canary(),
  noLogOutput: canary(),
  passwordOfUser: canary(),
  passwordOfUri: canary(),
  passwordInUrl: canary(),
  environment: canary(),
  lookupPassword: canary(),
  template: canary(),
  setFact: canary(),
  joinToken: canary(),
  certificateKey: canary(),
  otherHostsVariable: canary(),
};

/** The random part of a secret, and its base64 behind any other text, as in HTTP basic authentication. */
const forms = Object.entries(canaries).map(([name, secret]) => ({
  name,
  texts: [
    secret.slice(5),
    ...['', 'x', 'xx'].map((before) =>
      Buffer.from(before + secret)
        .toString('base64')
        .slice(4, -4),
    ),
  ],
}));

/** Returns the secrets in a text, as `name in place`. */
function leaksIn(place: string, text: string): readonly string[] {
  return forms.filter(({ texts }) => texts.some((one) => text.includes(one))).map(({ name }) => `${name} in ${place}`);
}

/** Returns the secrets in a file, or in all files below a folder. Decompresses files if necessary. */
function leaksBelow(path: string): readonly string[] {
  const info = statSync(path, { throwIfNoEntry: false });
  if (info?.isDirectory() === true) return readdirSync(path).flatMap((name) => leaksBelow(join(path, name)));
  if (info?.isFile() !== true) return [];
  const bytes = readFileSync(path);
  return leaksIn(path, (path.endsWith('.gz') ? gunzipSync(bytes) : bytes).toString('latin1'));
}

/** Watches the arguments of all new processes, until it is stopped. This machine is both controller and host. */
function watchArguments(): () => readonly string[] {
  const found = new Set<string>();
  const before = new Set(readdirSync('/proc'));
  const timer = setInterval(() => {
    for (const pid of readdirSync('/proc').filter((name) => /^\d+$/.test(name) && !before.has(name))) {
      try {
        const words = readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0');
        for (const leak of leaksIn(`the arguments of ${words[0] ?? ''}`, words.join(' '))) found.add(leak);
      } catch {
        // The process has ended.
      }
    }
  }, 50);
  return () => {
    clearInterval(timer);
    return [...found];
  };
}

it('no secret leaves a run, whichever way it came in', skipFor(skip), async () => {
  const c = canaries;
  await using sshd = await startSshd({ user: { password: c.becomePassword, sudoers: 'ALL=(ALL) ALL' } });
  await using other = createUser();
  const key = join(sshd.dir, 'with-passphrase');
  generateKey('ed25519', key, c.keyPassphrase);
  appendFileSync(sshd.authorizedKeys, readFileSync(`${key}.pub`));

  const vault = (text: string): string =>
    sealVault(Buffer.from(text), { id: 'default', password: c.vaultPassword, salt: randomBytes(32) });
  const inline = (name: string, text: string): string =>
    `${name}: !vault |\n${vault(text).trimEnd().replaceAll(/^/gm, '  ')}\n`;
  const rig = await setupHlb({
    pass: `${c.vaultPassword}\n`,
    hosts: lines(
      `w1 ansible_host=127.0.0.1 ansible_port=${sshd.port} ansible_user=${sshd.user} ansible_ssh_private_key_file=${key} hlb_known_hosts_file=${sshd.knownHosts}`,
      `w2 ansible_password=${c.readableLoginPassword}`,
    ),
    'group_vars/all.yml': inline('inline_vault', c.inlineVault),
    'host_vars/w1.yml': vault(
      lines(`ansible_become_password: ${c.becomePassword}`, `ansible_ssh_private_key_passphrase: ${c.keyPassphrase}`),
    ),
    'host_vars/w2.yml': inline('own', c.otherHostsVariable),
    'vars.yml': vault(
      lines(
        `from_file: ${c.vaultedVarsFile}`,
        `for_environment: ${c.environment}`,
        `for_template: ${c.template}`,
        `for_fact: ${c.setFact}`,
      ),
    ),
    'extra.yml': vault(`from_extra: ${c.vaultedExtraVars}\n`),
    'answers.yml': `given: ${c.promptGivenAsExtraVar}\n`,
    'made.txt': `${c.lookupPassword}\n`,
    'on-host.txt': `${c.noLogOutput}\n`,
    'conf.j2': 'token = {{ for_template }}\n',
    'tmp/.keep': '',
    'site.yml': lines(
      '- hosts: w1',
      '  gather_facts: false',
      '  become: true',
      '  vars_files: [vars.yml]',
      '  vars_prompt:',
      '    - {name: typed, prompt: Typed word}',
      '    - {name: given, prompt: Given word}',
      '  tasks:',
      '    - debug: {var: hostvars.w2}',
      `    - debug: {msg: "{{ inline_vault }} {{ from_file }} {{ from_extra }} {{ lookup('password', 'made.txt') }}"}`,
      '    - debug: {msg: "typed {{ typed }}, given {{ given }}"}',
      '    - set_fact: {fact: "{{ for_fact }}"}',
      '    - debug: {var: fact}',
      '    - template: {src: conf.j2, dest: "{{ playbook_dir }}/conf", mode: "0600"}',
      `    - {copy: {content: ${c.noLogArgument}, dest: /nowhere/file}, no_log: true, ignore_errors: true}`,
      '    - {command: "cat {{ playbook_dir }}/on-host.txt", no_log: true, register: printed, until: printed.rc == 0}',
      '    - {fail: {msg: "It printed {{ printed.stdout }}"}, ignore_errors: true}',
      `    - user: {name: ${other.name}, password: ${c.passwordOfUser}}`,
      `    - {uri: {url: "http://127.0.0.1:9/", url_username: u, url_password: ${c.passwordOfUri}, timeout: 1}, ignore_errors: true}`,
      `    - {uri: {url: "http://u:${c.passwordInUrl}@127.0.0.1:9/", method: POST, timeout: 1}, ignore_errors: true}`,
      '    - kubeadm_join:',
      `        {token: ${c.joinToken}, certificate_key: ${c.certificateKey}, ca_cert_hash: "sha256:0", control_plane: true, advertise_address: 127.0.0.1}`,
      '      check_mode: true',
      '      ignore_errors: true',
      `    - shell: 'sleep 0.3; echo "out $TOKEN"; echo "err $TOKEN" >&2; exit 1'`,
      '      environment: {TOKEN: "{{ for_environment }}"}',
      '      ignore_errors: true',
      '    - fail: {msg: "The last task knows {{ hostvars.w2.own }}"}',
    ),
  });
  const play = [
    'play',
    'site.yml',
    '-i',
    'hosts',
    '--vault-password-file',
    'pass',
    '-e',
    '@extra.yml',
    '-vvv',
    '--diff',
  ];
  const given = ['-e', '@answers.yml'];
  const env = { TMPDIR: join(rig.dir, 'tmp') };

  const stop = watchArguments();
  const asJson = await rig.hlb([...play, ...given, '--json', '--junit', 'out.xml', '--report', 'run.html'], env);
  const typing = rig.onTerminal([...play, ...given]);
  await Promise.race([typing.said('Typed word'), typing.ended]);
  typing.child.stdin?.write(`${c.promptTyped}\n`);
  const onTerminal = await typing.ended;
  const inArguments = stop();
  const shown = await rig.hlb(['runs', 'show']);
  const page = await rig.hlb(['runs', 'report', '-o', '-']);

  // All of it has run, up to the last task.
  for (const { stdout } of [asJson, onTerminal, page]) expect(stdout).toContain('The last task knows ********');
  expect(await rig.read('conf')).toContain(c.template);
  expect(readFileSync('/etc/shadow', 'utf8')).toContain(c.passwordOfUser);

  // What the hidden task printed is in the journal, encrypted.
  const state = join(rig.dir, '.local/state/hlb');
  for (const run of readdirSync(join(state, 'runs')))
    expect(readFileSync(join(state, 'runs', run, 'journal.ndjson'), 'utf8')).toContain('"sealed":');
  // Skip the file systems of labs on this machine.
  const ofRoot = existsSync('/var/lib/hlb') ? readdirSync('/var/lib/hlb').filter((name) => name !== 'labs') : [];
  const onHost = [
    `/home/${sshd.user}`,
    ...ofRoot.map((name) => join('/var/lib/hlb', name)),
    ...readdirSync('/tmp').flatMap((name) => (name.startsWith('.hlb') ? [join('/tmp', name)] : [])),
  ];
  expect([
    ...Object.entries({ asJson, onTerminal, shown, page }).flatMap(([name, { stdout, stderr }]) =>
      leaksIn(name, stdout + stderr),
    ),
    ...inArguments,
    ...leaksIn('the log of sshd', sshd.log()),
    ...[state, ...['tmp', 'out.xml', 'run.html'].map((name) => join(rig.dir, name)), ...onHost].flatMap(leaksBelow),
  ]).toEqual([]);
});
