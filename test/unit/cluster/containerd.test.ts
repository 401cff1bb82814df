import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { parse } from 'smol-toml';
import { describe, expect, it } from 'vitest';
import { type ContainerdHost, type Decision, decideContainerd } from '../../../src/cluster/containerd/decide.ts';
import { effectiveOf } from '../../../src/cluster/containerd/effective.ts';
import { containerdDownloads, defaultRelease } from '../../../src/cluster/containerd/release.ts';
import { containerdWork } from '../../../src/cluster/containerd/rules.ts';
import { authorityProblems } from '../../../src/cluster/rules/settings/files.ts';
import { inventory } from './rules/states.ts';

const main = '/etc/containerd/config.toml';
const dropIn = '/etc/containerd/conf.d/gpu.toml';
const criName = 'io.containerd.grpc.v1.cri';
const runtimeName = 'io.containerd.cri.v1.runtime';
const cri = `plugins."${criName}"`;
const ofDebian = `version = 2\n[${cri}.cni]\nbin_dir = "/usr/lib/cni"\n`;
const nvidia = (section: string): string =>
  `[${section}.containerd]\ndefault_runtime_name = "nvidia"\n[${section}.containerd.runtimes.nvidia]\nruntime_type = "io.containerd.runc.v2"\noptions = {BinaryName = "nvidia"}\n`;
const systemd = { options: { SystemdCgroup: true } };

type Files = Readonly<Record<string, string>>;

interface Case extends Partial<ContainerdHost> {
  readonly version?: string;
  readonly files?: Files;
  readonly vars?: object;
}

const unit = { state: 'running', command: ['/usr/bin/containerd'], killsContainers: false, dependents: [] } as const;

async function tried({ version = '1.7.24', files = {}, vars = {}, ...changes }: Case) {
  const { cluster, node } = await inventory(vars);
  const matches = (pattern: string) => new RegExp(`^${pattern.replaceAll('*', '[^/]*')}$`);
  const host: ContainerdHost = {
    joined: false,
    machine: 'x86_64',
    hasApt: true,
    hasDocker: false,
    hasRunc: true,
    packageVersion: '',
    unit,
    program: { path: '/usr/bin/containerd', version },
    runningVersion: version,
    localPrograms: [],
    images: [],
    effective: undefined,
    servesCri: true,
    read: (pattern) => new Map(Object.entries(files).filter(([path]) => matches(pattern).test(path))),
    ...changes,
  };
  return decideContainerd({ cluster, node: node('w1'), host, readAuthority: (path) => `PEM of ${path}` });
}

/** Also returns the files afterwards, and the table of one. */
async function decided(given: Case): Promise<Decision & { after: Files; table: (path?: string) => object }> {
  const decision = await tried(given);
  if (!decision.ok) throw new Error(decision.error);
  const all = new Map<string, string | undefined>(Object.entries(given.files ?? {}));
  for (const { path, after } of decision.value.files) all.set(path, after);
  const after = Object.fromEntries([...all].flatMap(([path, text]) => (text === undefined ? [] : [[path, text]])));
  return { ...decision.value, after, table: (path = main) => parse(after[path] ?? '') };
}

async function refusal(given: Case): Promise<string> {
  const decision = await tried(given);
  return decision.ok ? '' : decision.error;
}

const named = ({ intrusions }: Decision): readonly string[] => intrusions.map(({ name }) => name);

describe('the configuration of containerd', () => {
  it.each([
    ['1.6.20', { [main]: ofDebian }],
    ['1.7.24', {}],
    ['1.7.24', { [main]: 'disabled_plugins = ["cri"]' }],
    ['1.7.24', { [main]: '[plugins.cri]\nsystemd_cgroup = true' }],
    ['2.0.6', {}],
    ['2.1.9', { [main]: ofDebian }],
    ['2.1.9', { [main]: 'disabled_plugins = ["cri"]' }],
    ['2.1.9', { [main]: `version = 3\n[plugins."${runtimeName}".cni]\nbin_dir = "/srv/cni"` }],
    ['2.3.4', { [main]: 'version = 4' }],
  ])('is changed once with %s and %j', async (version, files) => {
    const vars = {
      registry_mirrors: { 'docker.io': ['https://m.test'] },
      registries: { 'm.test': { username: 'u', password: 'p' } },
    };
    const first = await decided({ version, files, vars });
    expect(first.restarts).not.toEqual([]);
    expect(await decided({ version, files: first.after, vars })).toMatchObject({
      files: [],
      restarts: [],
      intrusions: [],
    });
  });

  it("replaces Debian's directory of CNI programs without permission", async () => {
    const { table, intrusions } = await decided({ files: { [main]: ofDebian } });
    const runc = { runtime_type: 'io.containerd.runc.v2', ...systemd };
    const keys = {
      cni: { bin_dir: '/opt/cni/bin' },
      sandbox_image: 'registry.k8s.io/pause:3.10.1',
      containerd: { runtimes: { runc } },
    };
    expect(table()).toEqual({ version: 2, plugins: { [criName]: keys } });
    expect(intrusions).toEqual([]);
  });

  it("needs permission for the operator's directory in 1.x, and adds to it from 2.1 on", async () => {
    const files = { [main]: ofDebian.replace('/usr/lib/cni', '/srv/cni') };
    expect(named(await decided({ files }))).toEqual([main]);
    expect((await decided({ files, vars: { network_plugin: 'none' } })).after[main]).toContain('/srv/cni');
    expect((await decided({ files, version: '2.1.9' })).after[main]).toContain('[ "/opt/cni/bin", "/srv/cni" ]');
  });

  it('writes the sections of version 3 for containerd 2', async () => {
    expect((await decided({ version: '2.1.9' })).table()).toMatchObject({
      version: 3,
      plugins: {
        [runtimeName]: { cni: { bin_dirs: ['/opt/cni/bin'] }, containerd: { runtimes: { runc: systemd } } },
        'io.containerd.cri.v1.images': { pinned_images: { sandbox: 'registry.k8s.io/pause:3.10.1' } },
      },
    });
  });

  it('enables the CRI, and keeps other keys with their types', async () => {
    const files = {
      [main]: 'disabled_plugins = ["cri", "zfs"]\nroot = "/data"\n[plugins.scheduler]\npause_threshold = 1.0\nn = 1',
    };
    const { table, after, files: changes } = await decided({ files });
    expect(table()).toMatchObject({ disabled_plugins: ['zfs'], root: '/data', plugins: { cri: { containerd: {} } } });
    expect(after[main]).toContain('pause_threshold = 1.0\nn = 1\n');
    expect(changes[0]).toMatchObject({ path: main, isOperators: true });
  });

  it('sets all keys in the import that replaces the section in 1.x', async () => {
    const files = { [main]: `imports = ["conf.d/*.toml"]\n${ofDebian}`, [dropIn]: `version = 2\n${nvidia(cri)}` };
    const { table, after } = await decided({ files });
    expect(after[main]).toBe(files[main]);
    const runtimes = { nvidia: { options: { BinaryName: 'nvidia', SystemdCgroup: true } } };
    expect(table(dropIn)).toMatchObject({
      plugins: { [criName]: { cni: { bin_dir: '/opt/cni/bin' }, containerd: { runtimes } } },
    });
  });

  it('leaves an import alone in 2.x, unless it has a wrong value', async () => {
    const gpu = `version = 3\n${nvidia(`plugins."${runtimeName}"`)}`;
    const files = { [main]: `version = 3\nimports = ["${posix.dirname(dropIn)}/*.toml"]`, [dropIn]: gpu };
    const merged = await decided({ version: '2.1.9', files });
    expect(merged.after[dropIn]).toBe(gpu);
    expect(merged.table()).toMatchObject({
      plugins: { [runtimeName]: { containerd: { runtimes: { nvidia: systemd } } } },
    });
    const wrong = { ...files, [dropIn]: gpu.replace('{Binary', '{SystemdCgroup = false, Binary') };
    expect((await decided({ version: '2.1.9', files: wrong })).after[dropIn]).toContain('SystemdCgroup = true');
  });

  it('gives no option of runc to a default runtime of another type', async () => {
    const files = { [main]: `version = 2\n${nvidia(cri).replace('runc.v2', 'runsc.v1')}` };
    expect((await decided({ files })).after[main]).not.toContain('SystemdCgroup');
  });

  it('edits the file that the unit names', async () => {
    const { files } = await decided({ unit: { ...unit, command: ['/usr/bin/containerd', '--config=/srv/c.toml'] } });
    expect(files[0]?.path).toBe('/srv/c.toml');
  });

  it.each([
    ['registry.k8s.io/pause:3.6', {}, 'registry.k8s.io/pause:3.10.1'],
    ['registry.k8s.io/pause:3.6', { vars: { kubeadm_config: { imageRepository: 'r.test' } } }, 'r.test/pause:3.10.1'],
    ['registry.k8s.io/pause:3.6', { images: ['registry.k8s.io/pause:3.6'] }, 'registry.k8s.io/pause:3.6'],
    ['registry.k8s.io/pause:3.6', { joined: true }, 'registry.k8s.io/pause:3.6'],
    ['own.test/pause:3.6', {}, 'own.test/pause:3.6'],
  ])('with the pause image %s and %j has %s', async (image, rest, pause) => {
    const files = { [main]: `version = 2\n[${cri}]\nsandbox_image = "${image}"` };
    expect((await decided({ files, ...rest })).expected.pause).toBe(pause);
  });

  it.each([
    [{ files: { [main]: 'password = "hunter2' } }, /^\S+ is not valid TOML at line 1, column \d+\. Correct the file/],
    [{ files: { [main]: 'version = 3' } }, /has version 3, and containerd 1.7.24 reads at most version 2/],
    [{ files: { [main]: 'version = 4' }, version: '2.2.0' }, /reads at most version 3/],
    [{ files: { [main]: '[grpc]\naddress = "/run/other.sock"' } }, /listens on \/run\/other.sock/],
    [{ hasRunc: false }, /the host has none. Install runc/],
    [{ version: '1.4.13' }, /kubelet needs 1.6/],
    [{ unit: { ...unit, state: 'masked' } }, /is masked/],
    [{ machine: 's390x', vars: { containerd_version: '2.3.4' } }, /the host is s390x/],
  ] as const)('is refused with %j', async (given, message) => {
    expect(await refusal(given)).toMatch(message);
  });
});

describe('registries', () => {
  const vars = {
    registry_mirrors: { 'docker.io': ['https://m.test:5000', 'http://n.test/v2/hub'] },
    registries: { 'm.test:5000': { ca: 'ca.pem' }, 'docker.io': { username: 'u', password: 'hunter2' } },
  };
  const hosts = '/etc/containerd/certs.d/docker.io/hosts.toml';

  it('get mirrors in order, CAs, and credentials in a secret file', async () => {
    const { table, after, files, restarts } = await decided({ vars });
    const ca = '/etc/containerd/certs.d/m.test:5000/hlb-ca.pem';
    expect(table(hosts)).toMatchObject({
      host: { 'https://m.test:5000': { ca }, 'http://n.test/v2/hub': { override_path: true } },
    });
    expect(after[hosts]).toMatch(/m\.test[\s\S]*n\.test/);
    expect(after[ca]).toBe('PEM of ca.pem');
    expect(after[main]).toContain('registry.configs."registry-1.docker.io".auth');
    expect(files.filter((one) => one.after?.includes('hunter2'))).toMatchObject([{ path: main, secret: true }]);
    expect(restarts.join()).not.toContain('hunter2');
  });

  it('change without a restart, and leave nothing behind', async () => {
    const { after: files } = await decided({ vars });
    const other = await decided({ files, vars: { ...vars, registry_mirrors: { 'docker.io': ['https://o.test'] } } });
    expect(other).toMatchObject({ restarts: [], updates: [`containerd: writes ${hosts}`], intrusions: [] });
    expect(JSON.stringify((await decided({ files })).after)).not.toMatch(/hunter2|hosts\.toml|hlb-ca/);
  });

  it("need permission to replace the operator's, which otherwise stay", async () => {
    const files = {
      [main]: `${ofDebian}[${cri}.registry.mirrors."quay.io"]\nendpoint = ["https://q.test"]`,
      [hosts]: '',
    };
    expect(named(await decided({ files, vars }))).toEqual([main, hosts]);
    const kept = await decided({ files });
    expect(kept.after[main]).toContain('q.test');
    expect(kept.after[main]).not.toContain('config_path');
  });

  it.each([
    [{ registries: { 'r.test': { password: 'hunter2' } } }, 'both "username" and "password"'],
    [{ registries: { '../etc': {} } }, 'the name of a registry'],
    [{ registry_mirrors: { 'docker.io': ['https://u:hunter2@m.test'] } }, 'URLs such as'],
    [{ containerd_version: '1.5.9' }, 'a version from 1.6.0 on'],
  ])('reject %j', async (given, message) => {
    const error = await inventory(given).then(() => '', String);
    expect(error).toContain(message);
    expect(error).not.toContain('hunter2');
  });

  it('need a CA file with a certificate', async () => {
    const { cluster, node } = await inventory(vars);
    const problems = (text?: string) => authorityProblems(cluster, [node('cp1'), node('w1')], { readFile: () => text });
    expect(problems()).toMatchObject([{ code: 'cluster/bad-file' }]);
    expect(problems('a key')).toHaveLength(1);
    expect(problems('-----BEGIN CERTIFICATE-----')).toEqual([]);
  });
});

describe('the programs of containerd', () => {
  const none = { program: undefined, unit: { ...unit, state: 'absent', command: [] } } as const;
  const vars = { containerd_version: 'v2.3.4' };

  it('come from the distribution, or from the release archive where it has none', async () => {
    expect(await decided(none)).toMatchObject({ needsPackage: true, downloads: [] });
    const { downloads, after } = await decided({ ...none, hasApt: false, machine: 'aarch64' });
    expect(downloads.map(({ url }) => posix.basename(url))).toEqual([
      'containerd-static-2.3.4-linux-arm64.tar.gz',
      'runc.arm64',
    ]);
    expect(after['/etc/systemd/system/containerd.service']).toContain('ExecStart=/usr/local/bin/containerd');
  });

  it('are never trusted by their release alone if the inventory pins that version', () => {
    const node = {
      ...vars,
      runc_version: '1.4.3',
      containerd_checksums: { 'containerd-2.3.4-linux-amd64.tar.gz': 'ab' },
    };
    expect(containerdDownloads(node, 'amd64', true)[0]?.checksum).toBe('ab');
  });

  it.each(['x86_64', 'aarch64'])('have checksums that hlb knows in their default versions, on %s', async (machine) => {
    for (const hasApt of [true, false]) {
      const { downloads } = await decided({ ...none, vars: { containerd_version: defaultRelease }, hasApt, machine });
      const sha256 = expect.stringMatching(/^[\da-f]{64}$/);
      expect(downloads.map(({ checksum }) => checksum)).toEqual([sha256, sha256]);
    }
  });

  it('have the checksum of the inventory, or in other versions that of their release', () => {
    const node = { containerd_version: '2.1.9', runc_version: '1.4.3', containerd_checksums: { 'runc.amd64': 'ab' } };
    expect(containerdDownloads(node, 'amd64', false).map(({ checksum }) => checksum)).toEqual([
      'https://github.com/containerd/containerd/releases/download/v2.1.9/containerd-2.1.9-linux-amd64.tar.gz.sha256sum',
      'ab',
    ]);
  });

  it('stay if they have the chosen version', async () => {
    expect((await decided({ vars, version: '2.3.4', localPrograms: ['containerd'] })).downloads).toEqual([]);
  });

  it("need permission to replace the operator's or Docker's, or to restart Docker", async () => {
    expect(named(await decided({ vars }))).toEqual([]);
    expect(named(await decided({ vars, localPrograms: ['containerd'] }))).toEqual(['/usr/local/bin/containerd']);
    expect(named(await decided({ vars, localPrograms: ['ctr'] }))).toEqual(['/usr/local/bin/ctr']);
    expect(named(await decided({ vars, hasDocker: true }))).toEqual(['containerd.service']);
    expect(named(await decided({ unit: { ...unit, dependents: ['docker.service'] } }))).toEqual(['docker.service']);
  });
});

describe('containerd on a joined node', () => {
  const proxy = { http_proxy: 'http://u:hunter2@proxy.test:3128' };

  async function plan(before: object, given: Case): Promise<readonly string[]> {
    const { after: files } = await decided({ vars: before });
    const work = containerdWork({ allow: [], is_control_plane: false }, await tried({ files, joined: true, ...given }));
    return work.map(({ reason, change }) => `${reason}; ${change?.effect}`);
  }

  it.each<Case>([{ files: { [main]: 'version =' } }, { vars: { containerd_version: '2.3.4' }, hasDocker: true }])(
    'is refused by hlb plan if configure.yml would refuse it: %j',
    async (given) => {
      const decision = await tried({ joined: true, ...given });
      expect(containerdWork({ allow: [], is_control_plane: false }, decision)).toMatchObject([{ kind: 'refused' }]);
    },
  );

  it('may have its runc where only its unit finds it', async () => {
    expect(await refusal({ joined: true, hasRunc: false })).toBe('');
  });

  it('is drained for another version', async () => {
    expect(await plan({}, { vars: { containerd_version: '2.3.4' } })).toContain(
      'containerd 1.7.24 -> 2.3.4; drains the node and restarts containerd',
    );
    expect(await plan({}, { runningVersion: '1.7.20' })).toEqual([
      'containerd 1.7.24 is installed, and 1.7.20 runs; drains the node and restarts containerd',
    ]);
  });

  it('restarts for another proxy, but not for another node or another Kubernetes', async () => {
    const due = ['containerd: other settings for the HTTP proxy; restarts containerd'];
    expect(await plan(proxy, { vars: { ...proxy, no_proxy: ['r.test'] } })).toEqual(due);
    expect(await plan(proxy, {})).toEqual(due);
    expect(await plan(proxy, { vars: { ...proxy, vip_name: 'new.test', kubernetes_version: 'v1.37.0' } })).toEqual([]);
  });

  it('gets its configuration back, if that is lost while containerd runs', async () => {
    const { after } = await decided({});
    const { [main]: _lost, ...files } = after;
    expect(await plan({}, { files })).toEqual([expect.stringContaining(`containerd: ${main} is missing or empty`)]);
  });

  it('has the password of the proxy only in a secret file', async () => {
    const { files } = await decided({ vars: proxy });
    expect(files.filter(({ after }) => after?.includes('hunter2'))).toMatchObject([{ secret: true }]);
  });

  it('restarts if it runs with other values than its files have', async () => {
    const info: unknown = JSON.parse(readFileSync(new URL('../../fixtures/crictl-info.json', import.meta.url), 'utf8'));
    expect(await plan({}, { effective: effectiveOf(info) })).toEqual([
      'containerd runs with the cgroup driver "cgroupfs", expected "systemd"; drains the node and restarts containerd',
    ]);
  });
});
