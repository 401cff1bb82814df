import { someOf } from '../../core/some-of.ts';
import type { JsonObject } from '../../core/value.ts';
import type { Context } from '../../modules/contract/define.ts';
import { obstacle, type Work } from '../model/finding.ts';
import { allows } from '../model/finding-codes.ts';
import type { Addon } from './addon.ts';
import { hasMoved, isOfAttempt } from './compare.ts';
import type { Installed } from './host/installed.ts';
import { droppedVersions } from './host/losses.ts';
import { isCrd, type Wanted } from './ids.ts';

// What forbids the change of an add-on.

type Allowing = Parameters<typeof allows>[0];

export function movedObstacles(addon: Addon, { record }: Installed): readonly Work[] {
  if (!hasMoved(addon, record) || record === undefined) return [];
  const before = record.releaseIn === null ? 'a manifest' : `a chart in the namespace ${record.releaseIn}`;
  const reason = `${addon.name} was installed as ${before}, and its entry would install a second copy`;
  const advice = `Take the change back, or remove the entry and run "hlb addon uninstall ${addon.name}" first`;
  return [obstacle('addon/moved', reason, advice)];
}

export function namesakeObstacles({ name, source }: Addon, { record, release, namesakes }: Installed): readonly Work[] {
  const [other] = namesakes;
  if (record !== undefined || release !== undefined || other === undefined) return [];
  const reason = `The namespace ${other} has a release ${name}, and hlb would install a second one in ${source.namespace}`;
  return [obstacle('addon/moved', reason, 'Name the "namespace" that you mean in the entry')];
}

export function pendingObstacles(
  name: string,
  { record, newest }: Installed,
  { host, now }: Pick<Context, 'host' | 'now'>,
): readonly Work[] {
  if (newest === undefined || !/^(pending|uninstalling)/.test(newest.status)) return [];
  const state = `The release ${name} is ${newest.status}`;
  if (record?.attempt === undefined || !isOfAttempt(record, newest)) {
    const advice = `Wait for that Helm. If it was killed, run "helm rollback ${name} --namespace ${newest.namespace}"`;
    return [obstacle('addon/pending', `${state}, and hlb has not begun that`, advice)];
  }
  // On the same host, a run waits for the command of the interrupted one.
  const seconds = Math.ceil(record.attempt.until - now);
  if (record.attempt.host === host || seconds <= 0) return [];
  const reason = `${state}, and the Helm of an interrupted run may still be at work on ${record.attempt.host}`;
  return [obstacle('addon/pending', reason, `Run this again in ${seconds} seconds`)];
}

export function skewObstacles(servers: readonly string[]): readonly Work[] {
  if (servers.length < 2) return [];
  const reason = `No add-on changes while the API servers have different versions: ${servers.join(', ')}`;
  return [obstacle('upgrade/open', reason, 'Finish the upgrade of Kubernetes first, with "hlb upgrade"')];
}

export function takeoverObstacles({ name, isNetworkPlugin }: Addon, node: Allowing, what: string): readonly Work[] {
  const code = `addon/takeover:${name}` as const;
  if (isNetworkPlugin || allows(node, code)) return [];
  const reason = `${name} would take over ${what}, which hlb has not installed for it`;
  return [obstacle('addon/takeover', reason, `To let hlb manage that from now on, add "--allow ${code}"`, code)];
}

export function editObstacles(
  { remedy: { allow }, name }: Addon,
  node: Allowing,
  edits: readonly { readonly reason: string }[],
): readonly Work[] {
  if (edits.length === 0 || allows(node, allow)) return [];
  const reason = `The change of ${name} would erase hand edits:\n  ${someOf(
    edits.map((one) => one.reason),
    '\n  ',
  )}`;
  return [obstacle('drift/addon', reason, `Add them to the inventory, or erase them with "--allow ${allow}"`, allow)];
}

export function versionObstacles({ name }: Addon, wanted: Wanted, live: JsonObject | undefined): readonly Work[] {
  const dropped = isCrd(wanted.id) ? droppedVersions(wanted, live) : [];
  if (dropped.length === 0) return [];
  const reason = `${name} drops ${dropped.join(', ')} from the CustomResourceDefinition ${wanted.id.name}, and etcd may still have objects in that version`;
  const advice =
    'Follow the upgrade notes of the add-on: write all its objects again, then remove the version from "status.storedVersions"';
  return [obstacle('addon/stored-version', reason, advice)];
}

/** `subject` begins the sentence, and `keeping` says how to avoid the loss. */
export function lossObstacles(
  name: string,
  node: Allowing,
  subject: string,
  losses: readonly string[],
  keeping = 'To keep an object, give it the annotation helm.sh/resource-policy=keep',
): readonly Work[] {
  const code = `addon/data-loss:${name}` as const;
  if (losses.length === 0 || allows(node, code)) return [];
  const reason = `${subject} of ${name} would delete data:\n  ${someOf(losses, '\n  ')}`;
  const advice = `${keeping}. To delete all this, add "--allow ${code}"`;
  return [obstacle('addon/data-loss', reason, advice, code)];
}
