import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { stringify } from 'yaml';
import { registryFiles } from '../../../src/lab/mirror/registry.ts';
import { serveFiles } from '../../../src/lab/mirror/serve.ts';
import { storedImages } from '../../../src/lab/oci.ts';
import { labFiles, labPlaces } from '../../../src/lab/places.ts';
import { brokenRelease, serveContainerd, serveToLab } from '../../rig/containerd-release.ts';
import { setupHlb } from '../../rig/hlb.ts';
import { labFor, labGone, noKubernetesReason, type TestLab } from '../../rig/lab.ts';
import { skipFor } from '../../rig/selection.ts';
import { unchanged } from '../../rig/unchanged.ts';

// One real cluster on Debian 13. cp1 gets the distribution's containerd 1.7, w1 has Docker's package, and w2 gets a release
// archive of containerd 2. The stories run Debian 12, which has containerd 1.6.

const name = 'containerd';
const reason = noKubernetesReason();

const cri = 'plugins."io.containerd.grpc.v1.cri"';
const config = '/etc/containerd/config.toml';
const imported = '/etc/containerd/conf.d/99-nvidia.toml';

/** Packs Debian's programs with the relations and the configuration of https://github.com/docker/containerd-packaging */
const installDocker = String.raw`set -e; cd /tmp; rest="Architecture: all\nMaintainer: lab\nDescription: lab\n"
for one in containerd runc; do dpkg-deb -x /srv/hlb-apt/$one'_'*.deb io; done
mkdir -p io/DEBIAN ce/DEBIAN ce/usr/lib/systemd/system io/etc/containerd/conf.d
printf '# Of Docker.\ndisabled_plugins = ["cri"]\n' > io${config}; echo ${config} > io/DEBIAN/conffiles
printf "Package: containerd.io\nVersion: 1.7.24-1\nProvides: containerd, runc\nConflicts: containerd, runc\n$rest" > io/DEBIAN/control
printf "Package: docker-ce\nVersion: 28.0.0-1\nDepends: containerd.io\n$rest" > ce/DEBIAN/control
printf '[Unit]\nWants=containerd.service\n[Service]\nExecStart=/bin/sleep infinity\n' > ce/usr/lib/systemd/system/docker.service
for one in io ce; do dpkg-deb -Znone -b $one $one.deb; done
dpkg -i io.deb ce.deb; rm -r io ce io.deb ce.deb; systemctl daemon-reload; systemctl enable --now containerd; systemctl start docker
echo 'imports = ["/etc/containerd/conf.d/*.toml"]' >> ${config}
cat > ${imported} <<'END'
version = 2
[${cri}]
max_container_log_line_size = 4096
[${cri}.containerd]
default_runtime_name = "nvidia"
[${cri}.containerd.runtimes.nvidia]
runtime_type = "io.containerd.runc.v2"
options = {BinaryName = "/usr/local/sbin/runc", SystemdCgroup = true}
[${cri}.registry.mirrors."quay.io"]
endpoint = ["https://quay.example.org"]
END
[ -e /usr/local/sbin/runc ] || ln -s /usr/sbin/runc /usr/local/sbin/runc`;

describe('containerd', skipFor(reason), () => {
  let lab: TestLab;
  let release: Awaited<ReturnType<typeof serveContainerd>>;

  async function on(host: string, script: string): Promise<string> {
    const { code, stdout, stderr } = await lab.sh(host, script);
    expect(code, `${script}\n${stderr}`).toBe(0);
    return stdout.trim();
  }

  async function hlb(code: number, ...args: readonly string[]): Promise<string> {
    const ran = await (await setupHlb()).hlb([...args, '-i', dirname(lab.inventory)], { COLUMNS: '1000' });
    expect(ran.code, ran.stdout + ran.stderr).toBe(code);
    return (ran.stdout + ran.stderr).replace(/\s+/g, ' ');
  }

  function setVars(host: string, vars: object): void {
    const folder = join(dirname(lab.inventory), 'host_vars');
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, `${host}.yml`), stringify(vars));
  }

  const runtimeOf = (node: string): Promise<string> =>
    on(
      'cp1',
      `kubectl --kubeconfig /etc/kubernetes/admin.conf get node ${node} -o 'jsonpath={.status.nodeInfo.containerRuntimeVersion} {.spec.unschedulable}'`,
    );
  const startOf = (host: string, unit: string): Promise<string> => on(host, `systemctl show -P InvocationID ${unit}`);

  beforeAll(async () => {
    const shape = { controlPlanes: 1, workers: 2 };
    lab = await labFor(name, { fresh: true, debian: 13, k8sVersions: ['1.34.3'], shape });
    [release] = await Promise.all([serveContainerd(lab), on('w1', installDocker)]);
  });

  afterAll(async () => {
    release.close();
    await labGone(name);
    rmSync(dirname(lab.inventory), { recursive: true, force: true });
  });

  it("refuses a broken configuration and everything of the operator's together, and changes nothing", async () => {
    await on('cp1', `mkdir /etc/containerd; echo 'password = "hunter2' > ${config}`);
    await on(
      'w2',
      `mkdir -p /etc/containerd/certs.d/docker.io; touch /usr/local/bin/runc /etc/containerd/certs.d/docker.io/hosts.toml`,
    );
    const wanted = { ...release.settings, registry_mirrors: { 'docker.io': ['https://mirror.example.org'] } };
    for (const host of ['w1', 'w2']) setVars(host, wanted);
    const said = await unchanged(lab, () => hlb(3, 'play', '--view=lines', 'bootstrap.yml'));
    for (const host of ['cp1', 'w2']) await on(host, 'rm -rf /etc/containerd /usr/local/bin/runc');
    expect(said).toContain(`cp1: ${config} is not valid TOML at line 1`);
    expect(said).toContain('w1: hlb would replace the unit containerd.service. Docker runs on this containerd');
    expect(said).toContain(`w1: hlb would replace the file ${imported}. It has registry.mirrors`);
    expect(said).toContain('w2: hlb would replace the file /usr/local/bin/runc');
    expect(said).toContain('w2: hlb would replace the file /etc/containerd/certs.d/docker.io/hosts.toml');
    expect(said).not.toContain('hunter2');
  });

  it("runs the proof pods with Debian 13's package, with Docker's and with a release archive", async () => {
    setVars('w1', {});
    setVars('w2', release.settings);
    const docker = await startOf('w1', 'docker');
    await hlb(0, 'play', '--view=lines', 'bootstrap.yml');
    expect(await runtimeOf('cp1')).toContain('containerd://1.7.');
    expect(await runtimeOf('w2')).toContain(`containerd://${release.settings.containerd_version}`);
    expect(await on('cp1', 'crictl info')).toContain('"binDir": "/opt/cni/bin"');
    expect(await on('w1', "dpkg-query -W -f '${Status};' docker-ce containerd.io")).toMatch(/^(\w+ ok installed;){2}$/);
    expect(await startOf('w1', 'docker')).toBe(docker);
    const info = await on('w1', 'crictl info');
    for (const kept of ['"defaultRuntimeName": "nvidia"', '"maxContainerLogSize": 4096', 'quay.example.org'])
      expect(info).toContain(kept);
    expect(await on('w1', `cat /var/lib/hlb/containerd/original${config}`)).toContain('# Of Docker.');
    expect(await hlb(0, 'plan')).toContain('No pending changes');
  });

  it('restores the programs and files with which containerd ran, if it does not start', async () => {
    const files = 'md5sum /usr/local/bin/containerd /etc/containerd/config.toml /var/lib/hlb/containerd/record.json';
    const before = await on('w2', files);
    setVars('w2', {
      ...release.settings,
      containerd_version: brokenRelease,
      registries: { 'a.test': { username: 'a', password: 'bbbb' } },
    });
    const said = await hlb(2, 'play', '--view=lines', '--yes', 'configure.yml', '--limit', 'w2');
    expect(said).toContain('containerd did not work with the new settings, and runs with its old ones again');
    expect(said).toContain('this release is broken');
    expect(await on('w2', files)).toBe(before);
    await on('w2', 'crictl info');
  });

  it('lists an upgrade and a private mirror in the plan, and only configure.yml applies them', async () => {
    const password = 'correct horse "battery"';
    const images = storedImages(join(labFiles(labPlaces(process.env), name).mirror, 'images/common'));
    const serve = serveFiles(
      registryFiles(images.map((one) => ({ ...one, reference: one.reference.replace(/^[^/]+/, 'mirror.test') }))),
    );
    const mirror = await serveToLab(lab, 'mirror.test', 5000, (request, response) => {
      if (request.headers.authorization === `Basic ${btoa(`puller:${password}`)}`) serve(request, response);
      else response.writeHead(401, { 'www-authenticate': 'Basic realm="mirror"' }).end();
    });
    onTestFinished(mirror.close);
    const registries = {
      registry_mirrors: { 'private.test': ['https://mirror.test:5000'] },
      registries: { 'mirror.test:5000': { ca: mirror.certificate, username: 'puller', password } },
    };
    setVars('cp1', registries);
    setVars('w1', { ...registries, ...release.settings, allow: ['change:containerd.service', `change:${imported}`] });
    setVars('w2', { ...registries, ...release.settings });

    const roles = { ANSIBLE_ROLES_PATH: join(import.meta.dirname, '../../../playbooks/roles') };
    const role = await setupHlb({ 'role.yml': '- {hosts: all, gather_facts: false, roles: [containerd]}' });
    const asInBootstrap = await unchanged(lab, () =>
      role.hlb(['play', '--view=lines', 'role.yml', '-i', dirname(lab.inventory)], roles),
    );
    expect(asInBootstrap.code, asInBootstrap.stdout + asInBootstrap.stderr).toBe(0);

    const planned = await hlb(0, 'plan', '--allow', 'api/downtime');
    expect(planned).toContain(
      `-> ${release.settings.containerd_version} on w1; drains the node and restarts containerd`,
    );
    expect(planned).toContain('new credentials for mirror.test:5000');
    const applied = await hlb(
      0,
      'play',
      '--view=lines',
      '--yes',
      'configure.yml',
      '--diff',
      '-vvv',
      '--allow',
      'api/downtime',
    );
    expect(planned + applied).not.toContain('correct horse');
    for (const host of ['cp1', 'w1', 'w2']) {
      await on(host, 'crictl pull private.test/library/busybox:1.37');
      expect(await on(host, "grep -rl 'correct horse' /etc /var/lib/hlb | xargs stat -c %a")).toBe('600');
    }
    expect(await on('w1', 'ctr version')).toContain(release.settings.containerd_version);
    expect(await runtimeOf('w1')).not.toContain('true');
    expect(await hlb(0, 'plan')).toContain('No pending changes');
  });
});
