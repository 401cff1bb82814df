import type { Diff } from '../../core/events.ts';
import type { JsonObject } from '../../core/value.ts';
import { objectDiff } from '../objects/kube-objects.ts';
import type { Addon } from './addon.ts';
import type { Installed } from './host/installed.ts';
import { objectsOfRevision } from './host/releases.ts';
import { idOf, indexBy } from './ids.ts';
import type { Writing } from './intent.ts';
import { addonMark } from './record.ts';

const hidden = [`metadata.annotations[${addonMark}]`];

/** Returns the changes to objects for `--diff`. That of a Secret has only its keys. */
export function diffsOf(
  { once }: Addon,
  { current }: Installed,
  { rendering, call, live, leaving, applied: dryRun }: Writing,
): readonly Diff[] {
  const pairs = (): readonly (readonly [JsonObject | undefined, JsonObject | undefined])[] => {
    if (call === undefined) {
      const some = rendering.objects.filter(({ id }) => !once || live(id) === undefined);
      const applied = indexBy(dryRun, (one) => idOf(one));
      return some.map(({ id, object }) => [live(id), (live(id) && applied(id)) ?? object]);
    }
    const former = indexBy(current === undefined ? [] : objectsOfRevision(current), ({ id }) => id);
    return rendering.objects.map(({ id, object }) => [live(id) && former(id)?.object, object]);
  };
  return [...pairs(), ...leaving.map((one) => [one, undefined] as const)]
    .map(([before, after]) => objectDiff(before, after, hidden))
    .filter(({ before, after }) => before !== after);
}
