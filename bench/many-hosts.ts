import { randomBytes } from 'node:crypto';
import { chmodSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Sshd, startSshd } from '../test/rig/sshd.ts';
import { measured, run, type Usage } from './measure.ts';
import { numbers, shellScript, writePlay } from './play.ts';

/** Any number of hosts, which are all names of one sshd on the loopback. */
export interface ManyHosts extends AsyncDisposable {
  /** Runs 29 tasks that change nothing on `count` hosts, and measures hlb. `flags` are options of Node. */
  readonly play: (count: number, flags?: readonly string[]) => Promise<Usage>;
  /** Returns the processor time of the ssh client for one `ssh host sh < script` that does the same work. */
  readonly sshClientMs: () => Promise<number>;
}

/** hlb limits logins per address, so the hosts need several. One sshd can listen on at most 16. */
const addresses = numbers(16).map((index) => `127.0.0.${index + 1}`);

/** Starts the sshd. `dir` is a folder for the play. Needs root to create the login user. */
export async function startManyHosts(dir: string): Promise<ManyHosts> {
  const sshd = await startSshd({
    config: [
      'MaxStartups 1000',
      ...addresses.slice(1).map((address) => `ListenAddress ${address}`),
      // Each connection gets its own home, since hlb saves the lock of a host there.
      'ForceCommand mkdir -p "$HOME/$$" && HOME="$HOME/$$" exec sh -c "$SSH_ORIGINAL_COMMAND"',
    ],
  });
  const file = (name: string): string => join(dir, name);
  // The hosts share their files, so the templates must print the same for all. They are still rendered for each.
  const place = { root: join(sshd.dir, 'work'), withUser: false, name: 'node_name[:4]' };
  // The login user must be able to write there.
  mkdirSync(place.root);
  chmodSync(place.root, 0o777);
  writePlay(dir, place);
  writeFileSync(file('script'), shellScript(place));
  const key = readFileSync(`${sshd.hostKey('ed25519')}.pub`, 'utf8');
  const play = async (count: number, flags: readonly string[] = []): Promise<Usage> => {
    // One line for each host, with hashed names, as Debian's ssh writes them.
    const lines = [
      ...addresses.map((address) => `[${address}]:${sshd.port} ${key}`),
      ...numbers(count).map((index) => `host${index} ssh-ed25519 ${randomPublicKey()}\n`),
    ];
    writeFileSync(file('known_hosts'), lines.join(''));
    await run(['ssh-keygen', '-q', '-H', '-f', file('known_hosts')]);
    writeFileSync(file('hosts.json'), JSON.stringify(inventory(sshd, file('known_hosts'), count)));
    const words = ['play', file('bench.yml'), '-i', file('hosts.json'), '--view', 'lines', '--forks', '100'];
    return measured([...flags, 'bin/hlb.js', ...words], dir);
  };
  // The first run makes all changes, so that the measured ones change nothing.
  await play(1);
  return {
    play,
    sshClientMs: async () => {
      const times = 20;
      const ssh = `ssh -F /dev/null -i ${sshd.keyFile} -o UserKnownHostsFile=${sshd.knownHosts} -p ${sshd.port} -l ${sshd.user} 127.0.0.1 sh`;
      const loop = `for i in ${numbers(times).join(' ')}; do ${ssh} <${file('script')} >/dev/null || exit 1; done; times`;
      const [, children = ''] = (await run(['sh', '-c', loop])).split('\n');
      const parts = [...children.matchAll(/(\d+)m([\d.]+)s/g)];
      const seconds = parts.reduce((sum, [, minutes, rest]) => sum + Number(minutes) * 60 + Number(rest), 0);
      return (seconds * 1000) / times;
    },
    [Symbol.asyncDispose]: () => sshd[Symbol.asyncDispose](),
  };
}

/** Returns a random ed25519 public key in the format of known_hosts. */
function randomPublicKey(): string {
  const [type, bytes] = [Buffer.from('ssh-ed25519'), randomBytes(32)];
  return Buffer.concat([Buffer.of(0, 0, 0, type.length), type, Buffer.of(0, 0, 0, bytes.length), bytes]).toString(
    'base64',
  );
}

function inventory(sshd: Sshd, knownHosts: string, count: number) {
  const vars = {
    ansible_port: sshd.port,
    ansible_user: sshd.user,
    ansible_ssh_private_key_file: sshd.keyFile,
    ansible_ssh_common_args: `-o UserKnownHostsFile=${knownHosts}`,
  };
  const hosts = numbers(count).map((index) => [`host${index}`, { ansible_host: addresses[index % addresses.length] }]);
  return { all: { hosts: Object.fromEntries(hosts), vars } };
}
