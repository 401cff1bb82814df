import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { z } from 'zod';
import { fullImageName } from '../../cluster/model/image-name.ts';
import { namesIn } from '../files.ts';
import { layoutOf } from '../oci.ts';
import { problem } from '../problem.ts';
import { must, run } from '../run.ts';
import { programs } from './programs.ts';

/** Returns the absolute path of a folder of `--k8s-dir`. Throws if it lacks one of the programs, or one of `more`. */
export function kubernetesFolder(dir: string, more: readonly string[] = []): string {
  const folder = resolve(dir);
  const needed = [...programs, ...more];
  const missing = needed.filter((name) => !existsSync(join(folder, 'bin', name)));
  if (missing.length === 0) return folder;
  throw problem(
    'lab/bad-k8s-dir',
    `Expected "${folder}" to have bin/ with ${needed.join(', ')}, but ${missing.join(', ')} ${missing.length === 1 ? 'is' : 'are'} missing`,
    'Put the programs of the release into bin/, or leave out --k8s-dir, and the lab gets Kubernetes itself',
  );
}

/** Returns the version that a program of the folder prints, such as "1.34.3". */
export async function versionOf(program: string, args: readonly string[]): Promise<string> {
  const asked = await run(program, args).catch(() => undefined);
  const [version] = /\d+\.\d+\.\d+/.exec(asked?.stdout ?? '') ?? [];
  if (version !== undefined) return version;
  throw problem(
    'lab/bad-k8s-dir',
    `Expected "${program} ${args.join(' ')}" to print a version, but it does not`,
    'Check that the file is executable, and built for the system and processor of this machine',
  );
}

/** Returns the version of the kubeadm in a folder, such as "v1.34.3". */
export const versionIn = async (folder: string): Promise<string> =>
  `v${await versionOf(join(folder, 'bin/kubeadm'), ['version', '-o', 'short'])}`;

const programsIn = (folder: string): readonly string[] =>
  [...programs, 'crictl'].map((name) => join('bin', name)).filter((file) => existsSync(join(folder, file)));

const archivesIn = (folder: string): readonly string[] =>
  namesIn(join(folder, 'images'))
    .filter((name) => name.endsWith('.tar'))
    .map((name) => join('images', name));

/** Returns a value that changes when a file does. */
export function stampOf(path: string): string {
  const stats = statSync(path, { throwIfNoEntry: false });
  return `${path} ${stats?.size} ${stats?.mtimeMs}`;
}

/** Returns a value that changes when a program or an image of the folder does. */
export const contentOf = (folder: string): readonly string[] =>
  [...namesIn(join(folder, 'bin')).map((name) => join('bin', name)), ...archivesIn(folder)].map((file) =>
    stampOf(join(folder, file)),
  );

/** The file manifest.json in an archive of `docker save`. */
const DockerManifest = z.array(z.object({ RepoTags: z.array(z.string()).nullable() }));

/** Fills `to` with the release in a folder. Its images are archives of `docker save` or `ctr images export`. */
export async function importFolder(folder: string, to: string): Promise<void> {
  for (const file of programsIn(folder)) cpSync(join(folder, file), join(to, file), { dereference: true });
  const images = join(to, 'images');
  for (const file of archivesIn(folder)) {
    const [archive, unpacked] = [join(folder, file), join(to, file)];
    mkdirSync(unpacked, { recursive: true });
    await must('tar', ['-C', unpacked, '--no-same-owner', '-xf', archive]);
    if (existsSync(join(unpacked, 'index.json'))) continue;
    if (!existsSync(join(unpacked, 'manifest.json')))
      throw problem(
        'lab/bad-k8s-dir',
        `Expected "${archive}" to hold images, but it has neither index.json nor manifest.json`,
        'Create it with "docker save", "ctr images export" or "skopeo copy"',
      );
    const listed = DockerManifest.parse(JSON.parse(readFileSync(join(unpacked, 'manifest.json'), 'utf8')));
    rmSync(unpacked, { recursive: true });
    for (const reference of listed.flatMap(({ RepoTags }) => RepoTags ?? []).map(fullImageName)) {
      const target = `oci:${layoutOf(images, reference)}:${reference}`;
      const source = `docker-archive:${archive}:${reference}`;
      await must('skopeo', ['copy', '--quiet', '--dest-oci-accept-uncompressed-layers', source, target]);
    }
  }
}
