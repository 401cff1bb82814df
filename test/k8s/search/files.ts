import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { hashOf } from '../../../src/host/content.ts';
import { filledLines } from '../../../src/host/observe/sections.ts';
import { printfBytes, quote } from '../../../src/host/quote.ts';
import type { Cluster } from '../../rig/cluster.ts';
import { chosen, createRandom } from '../../rig/mutation/text.ts';
import { type Fault, nodes, searchFolder } from './fault.ts';

// The files that kubeadm and hlb have written: whatever differs from the new host, and does not come from a package.

/** Files that change during `hlb apply`, but are written by other programs or belong to a single run. */
const leftOut: Readonly<Record<string, RegExp>> = {
  'logs, caches and temporary files': /^\/(tmp|var\/(log|cache|tmp))\/|\/\.(cache|kube\/(http-)?cache)\//,
  'the records of the package manager and systemd': /^\/var\/lib\/(apt|dpkg|systemd|ucf)\//,
  'what the scripts of packages generate': /^\/etc\/(alternatives\/|ld\.so\.cache$)/,
  "the lab's double of crictl": /\/hlb-crictl\.service$/,
  'the runtime state of containerd and CNI': /^\/var\/lib\/(containerd|cni)\//,
  'the runtime state of kubelet': /^\/var\/lib\/kubelet\/((?!pki\/).+\/|\w+_state$)/,
  'the lock and the notes of a run of hlb': /^\/var\/lib\/hlb\/(lock|job|shell|mark)\./,
  // A running etcd keeps its files open, and a stopped one cannot get single files back.
  'the data of etcd, which the tests of restores damage and remove': /^\/var\/lib\/etcd\//,
  'the originals that the search has put aside': /\/\.search\//,
};

/** kubelet and containerd watch these folders. */
const watched = /^\/etc\/(kubernetes\/manifests|cni)\//;

/** In a lab, kubelet's folder is a file system of its own. */
const kubeletFolder = '/var/lib/kubelet';
const fileSystems = `/ ${kubeletFolder}`;

const listing = String.raw`find ${fileSystems} -xdev \( -type f -o -type l \) ! -lname '/etc/alternatives/*' -printf '%p\t%s %T@ %l\n' 2>/dev/null; true`;
const listingFile = (host: string): string => join(searchFolder, `new-${host}.txt`);

export const hasListings = (): boolean => nodes.every((host) => existsSync(listingFile(host)));

/** Lists the files of the hosts before they become nodes. */
export async function saveListings(cluster: Cluster): Promise<void> {
  mkdirSync(searchFolder, { recursive: true });
  for (const host of nodes) writeFileSync(listingFile(host), await cluster.ok(host, listing));
}

/** Packages list "/lib/x" for the file "/usr/lib/x". */
const merged = (path: string): string => path.replace(/^\/(?=(s?bin|lib\w*)\/)/, '/usr/');

async function writtenOn(cluster: Cluster, host: string): Promise<readonly string[]> {
  const lines = async (script: string): Promise<readonly string[]> => filledLines(await cluster.ok(host, script));
  const before = new Set(filledLines(readFileSync(listingFile(host), 'utf8')));
  const ofPackages = new Set((await lines('cat /var/lib/dpkg/info/*.list')).map(merged));
  for (const line of await lines('dpkg --verify; true')) ofPackages.delete(merged(line.slice(line.indexOf('/'))));
  return (await lines(listing))
    .filter((line) => !before.has(line))
    .map((line) => line.slice(0, line.indexOf('\t')))
    .filter((path) => !ofPackages.has(path) && !Object.values(leftOut).some((rule) => rule.test(path)))
    .toSorted();
}

/** Moves a file to "$kept". It stays on its file system, so that it comes back with its inode, mode, owner and times. */
const putAside = (path: string): string => `set -e
file=${quote(path)}
kept=${path.startsWith(`${kubeletFolder}/`) ? kubeletFolder : ''}/.search/files$file
mkdir -p "\${kept%/*}"
mv -T "$file" "$kept"`;

/** Puts back every file that a fault has put aside, also in an earlier run. */
export async function restoreFiles(cluster: Cluster): Promise<void> {
  const script = `for top in ${fileSystems}; do
  cd "$top/.search/files" 2>/dev/null || continue
  find . ! -type d | while read -r file; do mv -T "$file" "\${file#.}" || exit; done || exit
done`;
  await Promise.all(nodes.map((host) => cluster.ok(host, script)));
}

/** Returns one way to damage a file, which depends only on the seed and the path, and the script that writes the damaged copy. */
function damageOf(path: string, seed: number): { readonly how: string; readonly script: string } {
  const random = createRandom(Number.parseInt(hashOf('sha256', `${seed} ${path}`).slice(0, 8), 16));
  const garbage = printfBytes(Uint8Array.from({ length: 200 }, () => Math.floor(random() * 256)));
  const ways = {
    emptied: ':',
    truncated: 'head -c $(($(stat -c %s "$kept") / 2)) "$kept"',
    garbage,
  };
  const [how, content] = chosen(Object.entries(ways), random) ?? ['garbage', garbage];
  // A link gets a missing target. An empty file cannot become shorter, so it gets garbage.
  const script = `if [ -L "$kept" ]; then ln -s /nonexistent "$file"; exit; fi
cp -a "$kept" "$kept.new"
if [ -s "$kept" ]; then ${content}; else ${garbage}; fi > "$kept.new"
mv -T "$kept.new" "$file"`;
  return { how, script };
}

export async function fileFaults(cluster: Cluster, seed: number): Promise<readonly Fault[]> {
  const ofHost = async (host: string): Promise<readonly Fault[]> =>
    (await writtenOn(cluster, host)).flatMap((path) => {
      const common = {
        subject: path,
        host,
        family: dirname(path).split('/').slice(0, 4).join('/'),
        isLasting: watched.test(path),
        fingerprint: () => cluster.ok(host, `stat -c '%i %s %Y' ${quote(path)} 2>/dev/null; true`),
      };
      const { how, script } = damageOf(path, seed);
      return [
        {
          ...common,
          action: 'removed',
          name: `removed ${host}:${path}`,
          apply: () => cluster.ok(host, putAside(path)),
        },
        {
          ...common,
          action: 'damaged',
          name: `damaged ${host}:${path} (${how})`,
          apply: () => cluster.ok(host, `${putAside(path)}\n${script}`),
        },
      ];
    });
  return (await Promise.all(nodes.map(ofHost))).flat();
}
