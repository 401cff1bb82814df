import { mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { put } from '../../src/lab/files.ts';
import { run } from '../../src/lab/run.ts';
import { helmArchive } from './charts.ts';
import { bin } from './hlb.ts';
import type { LoneApiServer } from './lone-api-server.ts';

/** Gives hlb the files of a control plane, in a mount namespace. Arguments: KUBECONFIG COMMAND... */
const asControlPlane = `mount -t overlay overlay -o lowerdir=/etc,upperdir=etc,workdir=work /etc
mount -t tmpfs tmpfs /var/lib
install -D -m 600 "$1" /etc/kubernetes/admin.conf; shift; exec "$@"`;

export interface Played {
  readonly code: number | null;
  /** All output, on one line. */
  readonly text: string;
}

/** Runs `hlb play` in `dir` with these variables, and with this machine as the control plane cp1 of the API server. */
export async function playOn(
  api: LoneApiServer,
  dir: string,
  vars: object,
  words: readonly string[],
  major = 4,
): Promise<Played> {
  for (const name of ['etc', 'work']) mkdirSync(join(dir, name), { recursive: true });
  const hosts = { cp1: { ansible_connection: 'local', node_address: '192.0.2.11' } };
  put(dir, 'inventory.yml', JSON.stringify({ control_plane: { hosts }, all: { vars } }));
  const path = [dirname((await helmArchive(major)).helm), api.bin, process.env['PATH']].join(':');
  const hlb = [process.execPath, bin, 'play', ...words, '-i', 'inventory.yml', '--view', 'lines'];
  const { code, stdout, stderr } = await run(
    'unshare',
    ['--mount', 'sh', '-ec', asControlPlane, 'sh', api.kubeconfig, ...hlb],
    {
      cwd: dir,
      env: { PATH: path, HOME: dir },
    },
  );
  return { code, text: `${stdout}${stderr}`.replaceAll(/\s+/g, ' ') };
}
