import { createHash } from 'node:crypto';
import { cpSync, existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { cached } from './cache.ts';
import { crictlSocket, runtimeDir } from './double-names.ts';
import { packageRoot, put } from './files.ts';
import { copyExecutable, librariesOf } from './libraries.ts';
import type { LabPlaces } from './places.ts';
import { problem } from './problem.ts';

/** The doubles that are commands on a host. Those of the control plane are images. */
const doubleCommands = ['kubelet', 'kubeadm', 'kubectl', 'crictl'] as const;

function newest(dir: string): number {
  return Math.max(0, ...readdirSync(dir).map((name) => statSync(join(dir, name)).mtimeMs));
}

/** Returns the folder with the compiled doubles of a checkout. An installed package has none. */
function compiledDoubles(): string {
  const root = packageRoot();
  const built = join(root, 'dist/kubernetes-doubles');
  const source = join(root, 'test/kubernetes-doubles');
  if (!existsSync(source)) {
    throw problem(
      'lab/no-doubles',
      'An installed hlb has no test doubles of Kubernetes',
      'Run the lab from a checkout of hlb, or give it the real programs with --k8s-dir, crictl included',
    );
  }
  if (existsSync(join(built, 'kubelet.js')) && newest(built) >= newest(source)) return built;
  throw problem(
    'lab/not-built',
    `Expected the compiled test doubles in "${built}", but they are missing or older than their source`,
    'Run "npm run build" first',
  );
}

/**
 * Builds the folder that hosts mount at /opt/hlb-doubles. It contains the compiled doubles and this machine's Node with
 * its libraries and loader, so that the doubles run on any host without installing Node there.
 */
export async function doublesRuntime(places: LabPlaces): Promise<string> {
  const scripts = compiledDoubles();
  const node = realpathSync(process.execPath);
  const yaml = dirname(createRequire(import.meta.url).resolve('yaml/package.json'));
  const names = readdirSync(scripts).filter((name) => name.endsWith('.js'));
  const hash = createHash('sha256').update(`${process.version} ${node} ${statSync(node).mtimeMs} ${yaml}`);
  hash.update(crictlScript(''));
  for (const name of names) hash.update(name).update(readFileSync(join(scripts, name)));
  return cached(places, 'doubles', hash.digest('hex'), async (building) => {
    copyExecutable(node, join(building, 'bin/node'));
    const libraries = await librariesOf('/', node);
    for (const library of libraries) copyExecutable(library, join(building, 'lib', basename(library)));
    for (const name of names) cpSync(join(scripts, name), join(building, 'js', name));
    cpSync(yaml, join(building, 'js/node_modules/yaml'), { recursive: true });
    put(building, 'js/package.json', '{"type":"module"}\n');
    const loader = basename(libraries.at(-1) ?? '');
    for (const command of doubleCommands) {
      const start = `${runtimeDir}/lib/${loader} --argv0 ${command} --library-path ${runtimeDir}/lib ${runtimeDir}/bin/node --max-semi-space-size=1 ${runtimeDir}/js/${command}.js`;
      const script =
        command === 'crictl' ? crictlScript(start) : `#!/bin/sh\n# hlb test double of ${command}\nexec ${start} "$@"\n`;
      put(building, `bin/${command}`, script, 0o755);
    }
  });
}

/**
 * Has a running server do the work (test/kubernetes-doubles/crictl-server.ts). Starts Node only where none runs.
 * Perl is on every Debian.
 */
const crictlScript = (start: string): string => `#!/usr/bin/perl
# hlb test double of crictl
use Socket;
my ($s, $code);
if (!$ENV{CONTAINER_RUNTIME_ENDPOINT} && socket($s, PF_UNIX, SOCK_STREAM, 0) && connect($s, sockaddr_un('${crictlSocket}'))) {
  syswrite($s, join('', map { "$_\\0" } @ARGV));
  shutdown($s, 1);
  while (read($s, my $head, 5) == 5) {
    my ($kind, $length) = unpack('aN', $head);
    read($s, my $text, $length);
    if ($kind eq 'x') { exit $text }
    $code = 1;
    print { $kind eq '1' ? *STDOUT : *STDERR } $text;
  }
}
exit $code if $code;
exec split(/ /, '${start}'), @ARGV;
`;
