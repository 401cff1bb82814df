import type { System } from '../../../cluster/machine/system.ts';
import { contentsFile } from '../../../cluster/offline/contents.ts';
import { needsOf } from '../../../cluster/offline/needs.ts';
import { pluginFile } from '../../../cluster/offline/plugin.ts';
import { select } from '../../../cluster/offline/select.ts';
import { nothingSelected, type Selection } from '../../../cluster/offline/selection.ts';
import { targetOf } from '../../../cluster/offline/system.ts';
import { textOf } from '../../../core/bytes.ts';
import type { Inputs, Need } from '../../../module/need.ts';
import type { Params } from './part.ts';

interface OfflineParams extends Params {
  readonly installs: boolean;
}

const usesFolder = ({ cluster, before, installs }: OfflineParams): boolean =>
  cluster.offline_folder !== '' && before !== 'plan' && (before !== 'maintenance' || installs);

const folderNeed = ({ cluster }: Params) =>
  ({ kind: 'tree', src: cluster.offline_folder, decrypt: false, mayBeAbsent: true, withBytes: contentsFile }) as const;

function pluginNeed({ cluster }: OfflineParams) {
  const src = pluginFile(cluster);
  return src === undefined ? undefined : ({ kind: 'file', src, decrypt: false } as const);
}

/** The controller hashes the folder once for a run, and only for work that installs something. */
export const folderNeeds = (p: OfflineParams): readonly Need[] =>
  usesFolder(p) ? [folderNeed(p), ...[pluginNeed(p) ?? []].flat()] : [];

/** Unlike the other parts, this one reads the controller. The machine's answers say what it needs from there. */
export function selectionOf(p: OfflineParams, system: System, inputs: Inputs): Selection {
  if (!usesFolder(p)) return nothingSelected;
  const { files } = inputs(folderNeed(p));
  const list = files.find(({ relative }) => relative === contentsFile)?.content;
  const folder = {
    contents: list?.kind === 'bytes' ? textOf(list.bytes) : undefined,
    checksums: new Map(files.map(({ relative, content }) => [relative, content.sha256])),
  };
  const { packages } = system;
  const plugin = pluginNeed(p);
  const pluginChecksum = plugin === undefined ? undefined : inputs(plugin).content.sha256;
  return select(folder, needsOf(p.cluster, p.node, targetOf(system), { packages, pluginChecksum }));
}
