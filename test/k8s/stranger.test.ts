import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { labFiles, labPlaces } from '../../src/lab/places.ts';
import { inBrowser, noBrowserReason } from '../rig/browser.ts';
import { type Cluster, clusterOn } from '../rig/cluster.ts';
import { labFor, labGone, noKubernetesReason } from '../rig/lab.ts';
import { skipFor } from '../rig/selection.ts';

// Follows the guides word for word, like a reader who has never used hlb: installs the archive of a release, then runs
// their commands on a lab with real Kubernetes. Only replaces addresses, the user and the version, and confirms with --yes.

const name = 'stranger';
const [firstVersion, nextVersion] = ['1.33.4', '1.34.3'];
const root = join(import.meta.dirname, '..', '..');
const execute = promisify(execFile);
const reason = noKubernetesReason();

/** In a mount namespace, this hides Node and redirects what the reader installs into their home. */
const ownMachine = `for place in /opt /usr/local/bin; do mkdir -p "$HOME$place"; mount --bind "$HOME$place" $place; done
[ ! -e /usr/bin/node ] || mount --bind /dev/null /usr/bin/node`;

/** Returns the blocks of commands of a guide, in their order. */
function stepsOf(page: string): readonly string[] {
  const text = readFileSync(join(root, 'docs/guide', page), 'utf8');
  return Array.from(text.matchAll(/```sh\n(.*?)```/gs), ([, code = '']) => code);
}

describe('a stranger', skipFor(reason), () => {
  const home = mkdtempSync(join(tmpdir(), 'hlb-stranger-'));
  const labPrograms = dirname(labFiles(labPlaces(process.env), name).kubectl);
  let cluster: Cluster;
  /** The folder that the shell of the reader is in. */
  let folder = home;

  function asHere(text: string): string {
    const addresses = Object.entries({ cp1: '192.0.2.11', cp2: '192.0.2.12', cp3: '192.0.2.13', w1: '192.0.2.21' });
    const moved = addresses.reduce((all, [host, address]) => all.replaceAll(address, cluster.address(host)), text);
    return moved
      .replace('-u admin', '-u ops')
      .replace(/(?<=hlb upgrade v)\S+/, nextVersion)
      .replace('hlb apply', 'hlb apply --yes');
  }

  /** Runs commands in a shell. Returns their output, and fails if one of them fails. */
  async function types(text: string): Promise<string> {
    const env = { PATH: `/usr/local/bin:${labPrograms}:/usr/bin`, HOME: home, LANG: 'C.UTF-8' };
    const script = `exec 2>&1\nset -e\n${ownMachine}\n${text}\npwd > "$HOME/.folder"`;
    const { stdout } = await execute('unshare', ['--mount', 'sh', '-c', script], {
      cwd: folder,
      env,
      maxBuffer: 1e8,
    }).catch(({ stdout: shown }: { stdout?: string }) => Promise.reject(new Error(`${text}\n${shown}`)));
    folder = readFileSync(join(home, '.folder'), 'utf8').trim();
    return stdout;
  }

  /** Follows the steps of a guide. Returns the output of each block of commands. */
  async function follows(steps: readonly string[]): Promise<readonly string[]> {
    const shown: string[] = [];
    for (const step of steps) shown.push(await types(asHere(step)));
    return shown;
  }

  function save(file: string, text: string): void {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  }

  beforeAll(async () => {
    const shape = { controlPlanes: 3, workers: 1 };
    cluster = clusterOn(await labFor(name, { shape, fresh: true, k8sVersions: [firstVersion, nextVersion] }));
  });
  afterAll(async () => {
    await labGone(name);
    rmSync(home, { recursive: true, force: true });
  });

  it('installs the archive on a machine without Node', async () => {
    const node = join(home, 'node');
    await execute('micromamba', ['create', '--yes', '--prefix', node, '--channel', 'conda-forge', 'nodejs=24']);
    await execute(join(root, 'tools/release.sh'), ['--out', home, '--node', node]);
    rmSync(node, { recursive: true });
    await types('if node --version; then exit 1; fi');
    const [install = ''] = stepsOf('install.md');
    expect(await types(install)).toMatch(/^\d+\.\d+\.\d+/m);
  });

  it('has a Service that answers after "Create a cluster"', async () => {
    const [init = '', ...others] = stepsOf('first-cluster.md');
    expect(await follows([init])).toEqual([expect.stringContaining('hlb doctor')]);
    save('group_vars/all/lab.yml', readFileSync(cluster.lab.vars, 'utf8'));
    // Lab hosts have the disk of this machine, however full it is.
    save('group_vars/all/disk.yml', 'doctor_free_percent: 0\n');
    const [look, made, nodes, answer, report] = await follows(others);
    expect(look).toContain('Nothing is missing.');
    expect(made).toMatch(/^margin +.*3/m);
    expect(nodes?.match(/ Ready /g)).toHaveLength(4);
    expect(answer).toMatch(/^Hello from hello-/m);
    expect(report).toMatch(/^Wrote run-\S+\.html$/m);
  });

  it('reads the report in a browser, with the keyboard and on a phone', skipFor(noBrowserReason), async () => {
    const [, file = ''] = /^Wrote (\S+)$/m.exec(await types('hlb runs report')) ?? [];
    await inBrowser(`file://${join(folder, file)}`, async ({ evaluate, send, errors }) => {
      expect(await evaluate('document.querySelector("h1").textContent')).toMatch(/, Kubernetes v.*hlb apply: passed$/);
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
  });

  // The upgrade itself takes several minutes, and is a story of test/k8s.
  it('checks an upgrade', async () => {
    const [check = ''] = stepsOf('upgrading.md').flatMap((step) => step.split('\n'));
    expect(check).toContain('--dry-run');
    expect((await follows([check])).join('')).toContain(`Upgrade from v${firstVersion} to v${nextVersion}`);
  });
});
