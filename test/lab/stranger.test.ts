import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { labFiles, labPlaces } from '../../src/lab/places.ts';
import { inBrowser, noBrowserReason } from '../rig/browser.ts';
import { type Cluster, clusterOn, giveNetwork } from '../rig/cluster.ts';
import { labFor, labGone, noLabReason } from '../rig/lab.ts';
import { nextPackages, nextVersion } from '../rig/next-version.ts';

// Follows the guides word for word, like a reader who has never used hlb: installs the package into an empty folder, then runs
// their commands on one lab. Only replaces addresses, and downloads from the internet.

const name = 'stranger';
const root = join(import.meta.dirname, '..', '..');
const execute = promisify(execFile);
const reason = noLabReason();
if (reason !== undefined) process.stderr.write(`skipped: a stranger's first cluster: ${reason}\n`);
else if (noBrowserReason !== undefined) process.stderr.write(`skipped: the report in a browser: ${noBrowserReason}\n`);

/** The configuration that Debian 12 installs with containerd. */
const ofDebian = `version = 2

[plugins]
  [plugins."io.containerd.grpc.v1.cri"]
    [plugins."io.containerd.grpc.v1.cri".cni]
      bin_dir = "/usr/lib/cni"
      conf_dir = "/etc/cni/net.d"
  [plugins."io.containerd.internal.v1.opt"]
    path = "/var/lib/containerd/opt"
`;

interface Step {
  readonly language: string;
  readonly text: string;
  /** The name under which the reader saves the text. Absent for commands. */
  readonly file: string | undefined;
}

/** Returns the commands and files of a guide, in their order. */
function stepsOf(page: string): readonly Step[] {
  const text = readFileSync(join(root, 'docs/guide', page), 'utf8');
  const fences = text.matchAll(/(?:Save this as `([^`]+)`[^\n]*\n\n)?```(\w+)[^\n]*\n(.*?)```/gs);
  return Array.from(fences, ([, file, language = '', code = '']) => ({ language, text: code, file }));
}

describe.skipIf(reason !== undefined)('a stranger', () => {
  const home = mkdtempSync(join(tmpdir(), 'hlb-stranger-'));
  const packages = nextPackages();
  let cluster: Cluster;
  /** The folder that the shell of the reader is in. */
  let folder = home;

  function asHere(text: string): string {
    const addresses = Object.entries({ cp1: '192.0.2.11', cp2: '192.0.2.12', cp3: '192.0.2.13', w1: '192.0.2.21' });
    const moved = addresses.reduce((all, [host, address]) => all.replaceAll(address, cluster.address(host)), text);
    return moved.replace(/https:\S+\/kube-flannel\.yml/, 'network.yml');
  }

  /** Runs commands in a shell. Returns their output, and fails if one of them fails. */
  async function types(text: string): Promise<string> {
    const { PATH } = process.env;
    const env = { PATH: `${join(home, 'node_modules/.bin')}:${PATH}`, HOME: home, LANG: 'C.UTF-8' };
    const script = `exec 2>&1\nset -e\n${text}\npwd > "$HOME/.folder"`;
    const { stdout } = await execute('sh', ['-c', script], { cwd: folder, env, maxBuffer: 1e8 }).catch(
      ({ stdout: shown }: { stdout?: string }) => Promise.reject(new Error(`${text}\n${shown}`)),
    );
    folder = readFileSync(join(home, '.folder'), 'utf8').trim();
    return stdout;
  }

  /** Follows the steps of a guide. Returns the output of each block of commands. */
  async function follows(steps: readonly Step[]): Promise<readonly string[]> {
    const shown: string[] = [];
    for (const { language, text, file } of steps) {
      if (language === 'sh') shown.push(await types(asHere(text)));
      if (file !== undefined) save(file, asHere(text));
    }
    return shown;
  }

  function save(file: string, text: string): void {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  }

  /** What the hosts of a lab need that real ones do not, and where their keys are, as ssh itself reads no other home. */
  function settleInLab(): void {
    const { all } = parse(readFileSync(cluster.lab.inventory, 'utf8'));
    const { key } = labFiles(labPlaces(process.env), name);
    const vars = {
      ...all.vars,
      ansible_user: 'admin',
      ansible_ssh_private_key_file: key,
      package_folder: packages,
      doctor_free_percent: 0,
      drain_seconds: 0,
    };
    for (const group of ['control_plane', 'workers']) save(`group_vars/${group}.yml`, stringify(vars));
    save('network.yml', stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'network' } }));
  }

  beforeAll(async () => {
    cluster = clusterOn(await labFor(name, { shape: { controlPlanes: 3, workers: 1 }, fresh: true }));
    await cluster.quicken(0.01);
    await giveNetwork(cluster);
    // The reader may log in as "admin", and the hosts reach the internet, as far as hlb looks.
    for (const { name: host } of cluster.lab.hosts) {
      await cluster.ok(
        host,
        `useradd --create-home --shell /bin/bash admin && cp -a /home/ops/.ssh /home/admin && chown -R admin: /home/admin/.ssh &&
         echo 'admin ALL=(ALL) NOPASSWD: ALL' > /etc/sudoers.d/admin && echo '127.0.0.1 docker.io' >> /etc/hosts`,
      );
    }
  });
  afterAll(async () => {
    await labGone(name);
    for (const path of [home, packages]) rmSync(path, { recursive: true, force: true });
  });

  it('installs the package into an empty folder', async () => {
    if (!existsSync(join(root, 'dist/bundle/main.cjs'))) throw new Error('Run "npm run build" first');
    await execute('npm', ['pack', '--ignore-scripts', '--pack-destination', home], { cwd: root });
    const [archive = ''] = readdirSync(home).filter((file) => file.endsWith('.tgz'));
    // Not in the reader's empty home: npm needs the settings of this machine, such as its registry and certificates.
    // The scripts only compile the optional parts of ssh2, for which they download the headers of Node.
    await execute('npm', [
      'install',
      '--prefix',
      home,
      '--ignore-scripts',
      '--no-audit',
      '--no-fund',
      join(home, archive),
    ]);
    expect(await types('hlb --version')).toMatch(/^\d+\.\d+\.\d+/);
  });

  it('has a cluster after "Your first cluster"', async () => {
    const [init, ...others] = stepsOf('first-cluster.md');
    expect(await follows(init === undefined ? [] : [init])).toEqual([expect.stringContaining('hlb doctor')]);
    settleInLab();
    const [look, made, nodes, report] = await follows(others);
    expect(look).toContain('Nothing is missing.');
    expect(made).toMatch(/^margin +.*3/m);
    expect(nodes?.match(/ Ready /g)).toHaveLength(4);
    expect(report).toMatch(/^Wrote run-\S+\.html$/m);
  });

  it('upgrades it', async () => {
    const [upgrade] = stepsOf('upgrading.md');
    expect(upgrade?.text).toContain(nextVersion);
    await follows(upgrade === undefined ? [] : [upgrade]);
    const { stdout } = await cluster.kubectl('get nodes --no-headers');
    expect(stdout.match(/ v\d+\.\d+\.\d+/g)).toEqual(Array.from({ length: 4 }, () => ` ${nextVersion}`));
  });

  it.skipIf(noBrowserReason !== undefined)(
    'reads the report in a browser, with the keyboard and on a phone',
    async () => {
      const [, file = ''] = /^Wrote (\S+)$/m.exec(await types('hlb runs report')) ?? [];
      await inBrowser(`file://${join(folder, file)}`, async ({ evaluate, send, errors }) => {
        expect(await evaluate('document.querySelector("h1").textContent')).toBe('upgrade.yml: passed');
        const shown = '[...document.querySelectorAll("details")].filter((one) => one.checkVisibility()).length';
        const all = Number(await evaluate(shown));
        for (const text of ['/', 'k', 'u', 'b', 'e', 'a', 'd', 'm']) {
          await send('Input.dispatchKeyEvent', { type: 'keyDown', key: text, text });
          await send('Input.dispatchKeyEvent', { type: 'keyUp', key: text });
        }
        expect(await evaluate('document.querySelector("input").value')).toBe('kubeadm');
        const found = Number(await evaluate(shown));
        expect(found).toBeGreaterThan(0);
        expect(found).toBeLessThan(all);

        const background = 'getComputedStyle(document.body).backgroundColor';
        const light = await evaluate(background);
        await send('Emulation.setEmulatedMedia', { features: [{ name: 'prefers-color-scheme', value: 'dark' }] });
        expect(await evaluate(background)).not.toBe(light);
        await send('Emulation.setDeviceMetricsOverride', {
          width: 360,
          height: 740,
          deviceScaleFactor: 2,
          mobile: true,
        });
        expect(await evaluate('document.documentElement.scrollWidth')).toBe(360);
        expect(errors).toEqual([]);
      });
    },
  );

  // Last, since containers of a lab do not start with containerd's own defaults.
  it('has containerd configured for Kubernetes, where its Debian package has not', async () => {
    const file = '/etc/containerd/config.toml';
    await cluster.write('w1', file, ofDebian);
    const role = { import_role: { name: 'node', tasks_from: 'containerd' } };
    save('containerd.yml', stringify([{ hosts: 'w1', gather_facts: false, tasks: [role] }]));
    const roles = `ANSIBLE_ROLES_PATH=${join(home, 'node_modules/hlb/playbooks/roles')}`;
    await types(`${roles} hlb play containerd.yml -e cgroup_driver=systemd`);
    const text = await cluster.ok('w1', `cat ${file}`);
    expect(text).toMatch(/SystemdCgroup = true/);
    expect(text).toMatch(/bin_dir = "\/opt\/cni\/bin"/);
    expect(await types(`${roles} hlb play containerd.yml -e cgroup_driver=systemd`)).toContain(' 0 changed');
  });
});
