import { spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { stringify } from 'yaml';
import { isInstalled } from '../../src/cluster/collect/tools.ts';

/** Why the tests of `hlb collect` cannot run here; undefined where they can. */
export function noCollectorReason(more: readonly string[] = []): string | undefined {
  const missing = ['docker-registry', 'skopeo', 'apt-get', 'curl', 'gpg', ...more].filter(
    (one) => !isInstalled(one, process.env),
  );
  return missing.length === 0 ? undefined : `hlb collect is tested with ${missing.join(', ')}`;
}

export interface Registry {
  /** Returns the name under which skopeo pushes an image of any registry, with `--dest-tls-verify=false`. */
  readonly place: (name: string) => string;
  readonly stop: () => void;
}

/** Starts Debian's docker-registry. For a skopeo with this `home`, it stands for the official registries. */
export async function startRegistry(home: string): Promise<Registry> {
  const config = join(home, 'registry.yml');
  const storage = { filesystem: { rootdirectory: join(home, 'registry') } };
  writeFileSync(
    config,
    stringify({ version: '0.1', log: { accesslog: { disabled: true } }, storage, http: { addr: '127.0.0.1:0' } }),
  );
  const child = spawn('docker-registry', ['serve', config], { stdio: ['ignore', 'ignore', 'pipe'] });
  const address = await new Promise<string>((resolve, reject) => {
    child.on('error', reject).on('exit', (code) => reject(new Error(`docker-registry ended with ${code}`)));
    createInterface({ input: child.stderr }).on('line', (line) => {
      const found = /listening on (127\.0\.0\.1:\d+)/.exec(line)?.[1];
      if (found !== undefined) resolve(found);
    });
  });
  const entries = ['registry.k8s.io', 'docker.io', 'ghcr.io', 'quay.io'].map(
    (name) => `[[registry]]\nprefix = "${name}"\nlocation = "${address}/${name}"\ninsecure = true\n`,
  );
  mkdirSync(join(home, '.config/containers'), { recursive: true });
  writeFileSync(join(home, '.config/containers/registries.conf'), entries.join('\n'));
  return { place: (name) => `docker://${address}/${name}`, stop: () => void child.kill() };
}
