import { appendFileSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { storedImages } from '../../../src/lab/oci.ts';
import { labFiles, labPlaces } from '../../../src/lab/places.ts';
import { must, type Ran, run } from '../../../src/lab/run.ts';
import { noCollectorReason, type Registry, startRegistry } from '../../rig/docker-registry.ts';
import { bin } from '../../rig/hlb.ts';
import { labFor, labGone, noKubernetesReason, type TestLab } from '../../rig/lab.ts';
import { skipFor } from '../../rig/selection.ts';
import { savingIn, playShipped, type Recap } from '../../rig/shipped.ts';
import { unchanged } from '../../rig/unchanged.ts';

const reason = noKubernetesReason() ?? noCollectorReason();
if (reason !== undefined) process.stderr.write(`Skipping the offline folder: ${reason}\n`);

const name = 'offline';
const [first, next] = ['v1.33.4', 'v1.34.3'];
const files = labFiles(labPlaces(process.env), name);
/** In the lab's folder, so that it goes with the lab. */
const home = join(files.home, 'collector');
const folder = join(home, 'offline');

/** Runs a program on a machine for which the lab's mirror answers to these names. */
function withMirror(mirror: string, names: string, argv: readonly string[]): Promise<Ran> {
  const bundle = '/etc/ssl/certs/ca-certificates.crt';
  writeFileSync(join(home, 'hosts'), `${readFileSync('/etc/hosts', 'utf8')}\n${mirror} ${names}\n`);
  writeFileSync(
    join(home, 'ca.crt'),
    [bundle, join(files.mirror, 'ca.crt')].map((file) => readFileSync(file, 'utf8')).join('\n'),
  );
  const script = `mount --bind "$HOME/hosts" /etc/hosts && mount --bind "$HOME/ca.crt" ${bundle} && exec "$@"`;
  return run('unshare', ['--mount', 'sh', '-c', script, 'sh', ...argv], { env: { HOME: home } });
}

describe('hosts without any network beyond each other', skipFor(reason), () => {
  let lab: TestLab;
  let registry: Registry | undefined;
  let mirror = '';

  const ok = async (host: string, script: string): Promise<string> => {
    const ran = await lab.sh(host, script);
    expect(ran.code, ran.stderr).toBe(0);
    return ran.stdout;
  };
  const playbook = (file: string, ...args: readonly string[]): Promise<Recap> =>
    playShipped(
      file,
      lab.inventory,
      '-e',
      `offline_folder=${folder} ${savingIn(`${home}/snapshots`)} allow=api/downtime`,
      ...args,
    );
  const upgrade = (): Promise<Recap> => playbook('upgrade.yml', '-e', `kubernetes_version=${next}`);
  const collect = async (...args: readonly string[]): Promise<string> => {
    const ran = await withMirror(mirror, 'pkgs.k8s.io', [
      process.execPath,
      bin,
      'collect',
      '-i',
      lab.inventory,
      ...args,
    ]);
    expect(ran.code, ran.stderr).toBe(0);
    return ran.stdout;
  };
  /** Expects a refusal that changes nothing, and returns the options of the command that it names. */
  const refused = async (work: () => Promise<Recap>, why: string): Promise<readonly string[]> => {
    const ran = await unchanged(lab, work);
    const text = ran.text.replaceAll(/\s+/g, ' ');
    expect({ ...ran, text }, ran.text).toMatchObject({ code: 3, changed: 0, text: expect.stringContaining(why) });
    return /hlb collect((?: --\S+ \S+)+)/.exec(text)?.[1]?.trim().split(' ') ?? [];
  };
  const pinnedOn = async (host: string): Promise<readonly string[]> =>
    (await ok(host, `ctr -n k8s.io images list -q 'labels."hlb.archive",labels."io.cri-containerd.pinned"==pinned'`))
      .split('\n')
      .filter((line) => line.includes('/'));

  beforeAll(async () => {
    lab = await labFor(name, { fresh: true, shape: { controlPlanes: 1, workers: 1 }, k8sVersions: [first, next] });
    mirror = z
      .object({ address: z.string() })
      .parse(JSON.parse(readFileSync(join(files.mirror, 'settings.json'), 'utf8'))).address;
    mkdirSync(home);
    registry = await startRegistry(home);
    for (const { reference, layout, digest } of ['common', first, next].flatMap((one) =>
      storedImages(join(files.mirror, 'images', one)),
    )) {
      // The layout has several names for one manifest, and skopeo wants one.
      const single = join(home, 'layouts', reference.replaceAll(/\W/g, '-'));
      mkdirSync(single, { recursive: true });
      await must('cp', ['-al', join(layout, 'blobs'), join(layout, 'oci-layout'), single]);
      const { manifests } = z
        .object({ manifests: z.array(z.looseObject({ digest: z.string() })) })
        .parse(JSON.parse(readFileSync(join(layout, 'index.json'), 'utf8')));
      writeFileSync(
        join(single, 'index.json'),
        JSON.stringify({ schemaVersion: 2, manifests: [manifests.find((one) => one.digest === digest)] }),
      );
      await must('skopeo', [
        'copy',
        '--quiet',
        '--preserve-digests',
        '--dest-tls-verify=false',
        `oci:${single}`,
        registry.place(reference),
      ]);
    }
    for (const host of ['cp1', 'w1']) {
      await ok(host, `ip route add unreachable ${mirror} && rm -r /srv/hlb-apt`);
      await ok(
        host,
        '! curl -sm 5 https://pkgs.k8s.io && ! apt-get update && ! command -v containerd && ! command -v kubeadm',
      );
    }
  });
  afterAll(async () => {
    registry?.stop();
    await labGone(name);
  });

  it('are refused without a folder, and hlb collect fills one for the system that they report', async () => {
    const options = await refused(() => playbook('bootstrap.yml'), 'has no contents.json');
    expect(options.join(' ')).toBe(`--output ${folder} --system debian-12-amd64 --kubernetes ${first}`);
    await collect('-e', `offline_folder=${folder}`);
    await must('sha256sum', ['--check', '--quiet', 'SHA256SUMS'], { cwd: folder });
  });

  it('are refused if the folder is damaged or incomplete, and the command of the refusal repairs it', async () => {
    const images = readdirSync(join(folder, 'images/amd64')).map((file) => join(folder, 'images/amd64', file));
    appendFileSync(images.find((file) => file.includes('pause')) ?? '', 'x');
    renameSync(images.find((file) => file.includes('haproxy')) ?? '', join(home, 'lost.tar'));
    const options = await refused(
      () => playbook('bootstrap.yml'),
      'wrong checksum: images/amd64/registry.k8s.io_pause',
    );
    expect((await collect(...options)).match(/^(image|packages) /gm)).toEqual(['image ', 'image ']);
  });

  it('are refused if the folder is for another system or architecture', async () => {
    const list = join(folder, 'contents.json');
    const text = readFileSync(list, 'utf8');
    const others = text.replace('"system": "debian-12-amd64"', '"system": "debian-13-arm64"');
    writeFileSync(list, others.replaceAll('"architecture": "amd64"', '"architecture": "arm64"'));
    await refused(() => playbook('bootstrap.yml'), 'no packages for debian-12-amd64').finally(() =>
      writeFileSync(list, text),
    );
  });

  it('become a cluster whose pods run, and a second run changes nothing', async () => {
    const ran = await playbook('bootstrap.yml');
    expect(ran.code, ran.text).toBe(0);
    const again = await playbook('bootstrap.yml');
    expect(again, again.text).toMatchObject({ code: 0, changed: 0 });
    expect(await pinnedOn('cp1')).toContain(`registry.k8s.io/kube-apiserver:${first}`);
    const onWorker = await pinnedOn('w1');
    expect(onWorker).toEqual(
      expect.arrayContaining([`registry.k8s.io/kube-proxy:${first}`, 'docker.io/library/haproxy:3.2.26']),
    );
    expect(onWorker.filter((image) => /apiserver|etcd/.test(image))).toEqual([]);
    expect(await ok('w1', 'grep -rl pkgs.k8s.io /etc/apt || true')).toBe('');
  });

  it('are upgraded once the folder holds the next version too', async () => {
    await collect(...(await refused(upgrade, `Kubernetes ${next}`)));
    const ran = await upgrade();
    expect(ran.code, ran.text).toBe(0);
    const kubectl = 'kubectl --kubeconfig /etc/kubernetes/admin.conf';
    expect(await ok('cp1', `${kubectl} get nodes -o jsonpath='{.items[*].status.nodeInfo.kubeletVersion}'`)).toBe(
      `${next} ${next}`,
    );
    for (const workload of ['daemonset/kube-proxy', 'deployment/coredns'])
      await ok('cp1', `${kubectl} -n kube-system rollout status ${workload} --timeout=120s`);
    expect(await ok('cp1', `${kubectl} -n kube-system get pods -o jsonpath='{..image}'`)).not.toContain(first);
    const again = await upgrade();
    expect(again, again.text).toMatchObject({ code: 0, changed: 0 });
  });
});
