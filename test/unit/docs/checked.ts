import { join } from 'node:path';
import { setupHlb } from '../../rig/hlb.ts';
import { ranHere } from '../../rig/hlb-here.ts';

const files = {
  'cluster.yml': `control_plane:
  hosts: {cp1: {ansible_host: 192.0.2.11}, cp2: {ansible_host: 192.0.2.12}, cp3: {ansible_host: 192.0.2.13}}
workers: {hosts: {w1: {ansible_host: 192.0.2.29}}}`,
  // hlb checks the settings only for a playbook that reads them.
  'settings.yml': '[{hosts: all, tasks: [debug: {var: hlb_cluster}, debug: {var: hlb_node}]}]',
};

/** Returns the first line of each diagnostic of `hlb check` for a small cluster, whose inventory `example` extends. */
export async function checked(args: readonly string[], example = 'all: {}'): Promise<readonly string[]> {
  const texts = { ...files, 'example.yml': example };
  const { dir } = await setupHlb(texts);
  const words = ['check', '-i', 'cluster.yml', '-i', 'example.yml', ...args];
  const { code, out, err } = await ranHere(
    dir,
    words.map((word) => (Object.hasOwn(texts, word) ? join(dir, word) : word)),
  );
  return out.match(/\b(error|warning) \w+\/.*/g) ?? (code === 0 ? [] : [out + err]);
}
