import { file } from '../../../../host/ask.ts';
import type { Change } from '../../../../host/change.ts';
import { fileText } from '../../../../host/content.ts';
import type { Observation } from '../../../../host/observation.ts';
import type { Seen } from '../../../../modules/contract/define.ts';
import { configName, recordName } from '../../../model/balancer-layout.ts';
import { allows } from '../../../model/finding-codes.ts';
import { setsHaproxy } from '../../../model/settings/haproxy.ts';
import type { ComparedConfig } from '../../config-rules.ts';
import { changedSettings } from '../../haproxy/changed-settings.ts';
import {
  bindsIn,
  caFileIn,
  declaredHash,
  hasEarlierDefaults,
  renderConfig,
  type Server,
  writtenHash,
} from '../../haproxy/config.ts';
import { handEditsIn } from '../../haproxy/hand-edits.ts';
import { endpointOf } from '../../haproxy/parse.ts';
import type { Params } from './params.ts';
import { configOf, configQuery, currentText, onHost } from './protocol.ts';
import { configPath, listedIn } from './servers.ts';

const recordQuery = (p: Params) => file(onHost(p, recordName), { contentLimit: 256 * 1024 });

/** A file that hlb has written serves its own hash, whichever version of hlb that was. */
const isEdited = (text: string): boolean =>
  declaredHash(text) !== undefined && declaredHash(text) !== writtenHash(text);

export const recordQueries = (p: Params, seen: Seen): readonly Observation[] =>
  seen.maybe(configQuery(p)) !== undefined && isEdited(currentText(p, seen) ?? '') ? [recordQuery(p)] : [];

/** Returns the text that hlb wrote last. Without a record, hlb renders it again, and the hash shows whether that succeeded. */
function appliedText(p: Params, seen: Seen): string | undefined {
  const live = currentText(p, seen) ?? '';
  const hash = declaredHash(live);
  if (!isEdited(live)) return hash === undefined ? undefined : live;
  const [bind = '', ...formerBinds] = bindsIn(live);
  const place = endpointOf(bind);
  const asInFile = {
    servers: listedIn(p, live),
    caFile: caFileIn(live),
    ...(place && { bind: place.address, port: place.port, formerBinds }),
  };
  const rendered = [
    configOf({ ...p, hasEarlierDefaults: false }),
    configOf({ ...p, node: undefined, hasEarlierDefaults: true }),
  ].flatMap((config) => [renderConfig(config), renderConfig({ ...config, ...asInFile })]);
  return [fileText(seen(recordQuery(p))) ?? '', ...rendered].find((text) => writtenHash(text) === hash);
}

/** Keeps the defaults of an earlier version of hlb, until the inventory sets one of haproxy's settings. */
export const withDefaults = (p: Params, seen: Seen): Params => ({
  ...p,
  hasEarlierDefaults:
    !setsHaproxy(p.node ?? {}) && hasEarlierDefaults(appliedText(p, seen) ?? currentText(p, seen) ?? ''),
});

/** Compares the file with the next configuration. `asked` are the servers without those that `keep_loaded` adds. */
export function compared(next: Params, asked: readonly Server[], seen: Seen): ComparedConfig {
  const [path, live, applied] = [configPath(next), currentText(next, seen) ?? '', appliedText(next, seen)];
  const wanted = renderConfig(configOf(next));
  const isOwn = declaredHash(live) !== undefined;
  const listed = listedIn(next, applied ?? live);
  // A file in which hlb finds no servers is damaged, and gets repaired.
  const hasEdits = isEdited(live) && listedIn(next, live).length > 0;
  const ofInventory = renderConfig(configOf({ ...next, servers: [...asked] }));
  return {
    path,
    live,
    wanted,
    isOwn,
    isPending: declaredHash(live) !== declaredHash(wanted),
    hasEarlierDefaults: next.hasEarlierDefaults === true,
    servers: { before: listed, after: next.servers },
    settings: isOwn ? changedSettings(applied ?? live, wanted) : [],
    edits: hasEdits ? handEditsIn(path, { live, wanted: ofInventory, applied }) : [],
  };
}

export const mayErase = ({ overwrite_edits, node }: Params): boolean =>
  overwrite_edits || (node !== undefined && allows(node, 'drift/balancer'));

export function editsBackup(p: Params): { readonly change: Change; readonly warning: string } {
  const to = onHost(p, `${configName}.edited`);
  return {
    change: { kind: 'copy-path', from: configPath(p), to, recursive: false, backup: false, mode: 0o600, quiet: true },
    warning: `The next configuration of haproxy erases hand edits. The edited file is saved as ${to}`,
  };
}
