import { perObject } from '../../../core/memo.ts';
import type { JsonObject } from '../../../core/value.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { textAt } from '../../objects/kube-objects.ts';
import { type Addon, recordNameOf } from '../addon.ts';
import { type Find, isCrd, stubOf } from '../ids.ts';
import { type Ask, answerOf, fail } from '../inquiry.ts';
import { type AddonRecord, addonMark, recordId, recordIn, type Tracked } from '../record.ts';
import { askLines, askLive, askObjects, get } from './kubectl.ts';
import { askRevisions, askStamps, objectsOfRevision, type Revision } from './releases.ts';

/** Where the cluster has an add-on. */
export interface Place {
  readonly name: string;
  readonly record: string;
  /** The namespace of its release; null for a manifest. */
  readonly releaseIn: string | null;
}

export const placeOf = ({ name, record, source }: Addon): Place => ({
  name,
  record,
  releaseIn: source.kind === 'chart' ? source.namespace : null,
});

export type Release = Pick<Revision, 'chart' | 'version' | 'revision' | 'values' | 'stamp' | 'status'>;

/** What the cluster has of an add-on. */
export interface Installed {
  readonly record: AddonRecord | undefined;
  /** The revision from which Helm would upgrade: the deployed one, or else the newest. */
  readonly release: Release | undefined;
  /** That revision with its manifest, and the newest one. `hlb plan` reads them only if the record does not know the release. */
  readonly current: Revision | undefined;
  readonly newest: Revision | undefined;
  /** The other namespaces with a release of its name, if the releases were read. */
  readonly namesakes: readonly string[];
  /** The objects that should exist. */
  readonly objects: readonly Tracked[];
  /** Of a CustomResourceDefinition, it returns only the name. */
  readonly live: Find<JsonObject>;
}

const recordOf = perObject((secret: JsonObject): AddonRecord => {
  const name = textAt(secret, 'metadata', 'name');
  return (
    recordIn(secret) ?? fail(`The record in the Secret kube-system/${name} is damaged. Delete it, and run "hlb plan"`)
  );
});

/** Returns the record in the Secret with that name. */
export type Records = (name: string) => AddonRecord | undefined;

export function askRecord(ask: Ask, name: string): () => Records {
  const live = askLive(ask, [recordId(name)]);
  return () => {
    const secret = live()(recordId(name));
    return () => secret && recordOf(secret);
  };
}

/** Reads the records of all entries, also of the removed ones. */
export function askAllRecords(ask: Ask): () => { readonly names: readonly string[]; readonly records: Records } {
  const query = get('secrets', '--namespace=kube-system', `--selector=${addonMark}`, '--output=json');
  const secrets = askObjects(ask, 'the records of the add-ons', query);
  return () => {
    const byName = new Map(secrets().map((one) => [textAt(one, 'metadata', 'name'), one]));
    return {
      names: secrets().map((one) => textAt(one, 'metadata', 'labels', addonMark)),
      records: (name) => {
        const secret = byName.get(name);
        return secret && recordOf(secret);
      },
    };
  };
}

/** Returns the secrets of all records, for `secretsField`. */
export function recordedSecrets(seen: Seen): string[] {
  const secrets = answerOf(seen, (ask) => {
    const { names, records } = askAllRecords(ask)();
    return names.flatMap((name) => records(recordNameOf(name))?.secrets ?? []);
  });
  return secrets.ok ? secrets.value : [];
}

const isOf =
  (place: Place) =>
  (one: Pick<Revision, 'name' | 'namespace'>): boolean =>
    one.name === place.name && one.namespace === place.releaseIn;

/** Returns the charts whose release is not exactly the recorded one. */
function changedReleases(ask: Ask, charts: readonly Place[], records: () => Records): readonly Place[] {
  const stamps = askStamps(
    ask,
    charts.map(({ name }) => name),
  )();
  return charts.filter((place) => {
    const own = stamps.filter(isOf(place)).map(({ stamp }) => stamp);
    const recorded = records()(place.record)?.release?.stamp;
    // Helm keeps the failed revisions that a later one has replaced.
    const revisionIn = (stamp = ''): number => Number(stamp.split(' ')[1]);
    return !own.includes(recorded ?? '') || own.some((stamp) => revisionIn(stamp) > revisionIn(recorded));
  });
}

function releaseOf(
  record: AddonRecord | undefined,
  revisions: readonly Revision[] | undefined,
): Omit<Installed, 'live' | 'namesakes'> {
  const objects = record?.objects ?? [];
  if (revisions === undefined) {
    const release = record?.release && { ...record.release, values: record.values, status: 'deployed' };
    return { record, release, current: undefined, newest: undefined, objects };
  }
  const [newest] = revisions;
  const current =
    newest?.status === 'uninstalled' ? undefined : (revisions.find(({ status }) => status === 'deployed') ?? newest);
  const isRecorded = current === undefined || current.stamp === record?.release?.stamp;
  return {
    record,
    release: current,
    current,
    newest,
    objects: isRecorded ? objects : objectsOfRevision(current).map(({ id }) => ({ ...id, fields: {} })),
  };
}

/** Reads objects, and of the definitions of kinds only whether they exist, because those have megabytes. */
function readObjects(ask: Ask, ids: readonly Tracked[]): Find<JsonObject> {
  const others = askLive(
    ask,
    ids.filter((id) => !isCrd(id)),
  );
  const rows = ids.some(isCrd)
    ? askLines(ask, 'the CustomResourceDefinitions', get('customresourcedefinitions', '--no-headers'))()
    : [];
  const [find, crds] = [others(), new Set(rows.map((row) => row.split(' ')[0]))];
  return (id) => {
    if (!isCrd(id)) return find(id);
    return crds.has(id.name) ? stubOf({ ...id, namespace: '' }) : undefined;
  };
}

/**
 * Reads any number of add-ons with at most five calls of kubectl, and downloads nothing. `whole` takes two rounds, and reads
 * every release. `brief` takes up to three, and reads only those that somebody has changed.
 */
export function readInstalled<P extends Place>(
  ask: Ask,
  places: readonly P[],
  records: () => Records,
  depth: 'brief' | 'whole',
): readonly { readonly place: P; readonly installed: Installed }[] {
  const charts = places.filter(({ releaseIn }) => releaseIn !== null);
  const read = depth === 'whole' ? charts : changedReleases(ask, charts, records);
  const revisions = askRevisions(
    ask,
    read.map(({ name }) => name),
  )();
  const all = places.map((place) => {
    const own = read.includes(place) ? revisions.filter(isOf(place)) : undefined;
    return { place, found: releaseOf(records()(place.record), own) };
  });
  const live = readObjects(
    ask,
    all.flatMap(({ found }) => found.objects),
  );
  return all.map(({ place, found }) => {
    const others = revisions.filter(
      (one) => one.name === place.name && !isOf(place)(one) && one.status !== 'uninstalled',
    );
    return { place, installed: { ...found, live, namesakes: others.map(({ namespace }) => namespace) } };
  });
}

export function readOne(ask: Ask, place: Place, depth: 'brief' | 'whole'): Installed {
  const [first] = readInstalled(ask, [place], askRecord(ask, place.record), depth);
  if (first === undefined) throw new Error('The add-on was not read');
  return first.installed;
}
