import { once } from 'node:events';
import { createReadStream, existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { hashOf } from '../src/host/content.ts';
import { runProgram } from '../src/system/run-program.ts';
import { ansibleCore } from '../test/rig/ansible-core.ts';
import { inventoryOf } from '../test/rig/inventory-of.ts';
import { labFor } from '../test/rig/lab.ts';

/**
 * Runs each playbook twice with Ansible on one new lab host, and twice with hlb on another. Prints the changes that both
 * count, and then all that differs between the hosts. ANSIBLE_COLLECTIONS_PATH names further collections.
 */

const ansible = await ansibleCore();
const lab = await labFor('roles', { shape: { controlPlanes: 1, workers: 1 }, fresh: true });
const [one, other] = lab.hosts;
if (one === undefined || other === undefined) throw new Error('The lab has no two hosts');
const dir = mkdtempSync(join(tmpdir(), 'hlb-roles-'));

// Lab hosts do not reach the internet, so the apt of this machine fetches for them.
const targets = await runProgram('apt-get', ['indextargets', '--format', '$(REPO_URI) $(CODENAME)']);
const archives = [...new Set(targets.stdout.match(/^\S+ bookworm\S*$/gm))].map((line) => line.split(' '));
const gateway = one.address.replace(/\.\d+$/, '.1');
const fetched = new Map<string, Promise<unknown>>();
const relay = createServer(({ url = '' }, response) => {
  const path = join(dir, hashOf('sha1', url));
  const [, index = '', file = ''] = /^\/(\d+)\/(.*)/.exec(decodeURIComponent(url)) ?? [];
  const args = ['-o', 'APT::Sandbox::User=root', 'download-file', `${archives[Number(index)]?.[0]}${file}`, path];
  const fetching = fetched.get(url) ?? runProgram('/usr/lib/apt/apt-helper', args);
  fetched.set(url, fetching);
  void fetching.then(() => (existsSync(path) ? createReadStream(path).pipe(response) : response.writeHead(404).end()));
}).listen(18472, gateway);
await once(relay, 'listening');

const sources = archives.map(([, suite], index) => `deb [trusted=yes] http://${gateway}:18472/${index} ${suite} main`);
const prepare = `set -e; rm -f /etc/apt/sources.list.d/*
echo '${sources.join('\n')}' >/etc/apt/sources.list
apt-get update -qq; DEBIAN_FRONTEND=noninteractive apt-get install -qqy --no-install-recommends python3 python3-apt`;

const state = `dpkg-query -W -f 'package \${Package} \${Version} \${db:Status-Abbrev}\\n'
systemctl list-unit-files --no-legend --state=enabled; systemctl list-units --no-legend --plain --type=service --state=running
find /etc /opt /srv /usr/local /var/www -printf '%p %y %m %u:%g %l\\n'; find /etc /opt /srv /usr/local /var/www -type f -exec sha1sum {} +
${process.env['HLB_MORE_STATE'] ?? ''}`;

const states = async (): Promise<readonly Set<string>[]> =>
  Promise.all([one, other].map(async ({ name }) => new Set((await lab.sh(name, state)).stdout.split('\n'))));

try {
  for (const { code, stderr } of await Promise.all([one, other].map(({ name }) => lab.sh(name, prepare))))
    if (code !== 0) throw new Error(stderr);
  const inventory = join(dir, 'inventory.json');
  writeFileSync(inventory, inventoryOf(lab));
  const env = {
    ...ansible.env,
    ...process.env,
    PATH: `${dirname(ansible.bin('ansible-doc'))}:/usr/bin:/bin`,
    ANSIBLE_PIPELINING: '1',
    ANSIBLE_HOST_KEY_CHECKING: '0',
  };
  const changes = async (program: string, args: readonly string[]): Promise<string> => {
    const counts: string[] = [];
    for (const time of ['first', 'second']) {
      const { code, stdout, stderr } = await runProgram(program, [...args, '-i', inventory], { env });
      if (code !== 0)
        process.stdout.write(`The ${time} run of ${program} has failed:\n${stdout.slice(-4000)}${stderr}`);
      counts.push(code === 0 ? ([...stdout.matchAll(/changed=(\d+)/g)].at(-1)?.[1] ?? '?') : 'failed');
    }
    return counts.join(', then ');
  };
  const before = await states();
  for (const playbook of process.argv.slice(2)) {
    const [theirs, ours] = await Promise.all([
      changes(ansible.bin('ansible-playbook'), [playbook, '-l', one.name]),
      changes(process.execPath, ['bin/hlb.js', 'play', playbook, '--ansible-modules', '-l', other.name]),
    ]);
    if (theirs !== ours || !ours.endsWith(' 0')) process.exitCode = 1;
    process.stdout.write(`${playbook}: Ansible changes ${theirs}; hlb changes ${ours}\n`);
  }
  const after = await states();
  for (const [index, tool] of ['Ansible', 'hlb'].entries()) {
    const isOwn = (line: string): boolean => before[index]?.has(line) !== true && after[1 - index]?.has(line) !== true;
    for (const line of [...(after[index] ?? [])].filter(isOwn).sort()) process.stdout.write(`only ${tool}: ${line}\n`);
  }
} finally {
  relay.close();
  await lab.down();
  rmSync(dir, { recursive: true });
}
