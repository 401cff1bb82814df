import { z } from 'zod';
import { err, ok, type Result } from '../../core/result.ts';
import { hashOf } from '../../host/content.ts';
import type { Work } from '../model/finding.ts';

/** https://kubernetes.io/docs/tasks/administer-cluster/encrypt-data/#rotating-a-decryption-key */

const Key = z.strictObject({ name: z.string(), secret: z.string() });
type Key = z.output<typeof Key>;
const Keys = z.strictObject({ keys: z.array(Key).min(1) });
const Provider = z.union([
  z.strictObject({ secretbox: Keys }),
  z.strictObject({ aescbc: Keys }),
  z.strictObject({ aesgcm: Keys }),
  z.strictObject({ identity: z.strictObject({}) }),
]);
/** An entry of an EncryptionConfiguration. The first one encrypts, all of them decrypt, and `identity` is plain text. */
export type Provider = z.output<typeof Provider>;

const Configuration = z.object({
  resources: z.tuple([z.object({ resources: z.tuple([z.literal('secrets')]), providers: z.array(Provider).min(1) })]),
});

const identity: Provider = { identity: {} };
/** The providers of an API server that has no configuration. */
export const plainText: readonly Provider[] = [identity];

/** Returns the providers of an EncryptionConfiguration. The error never quotes the file, since it holds keys. */
export function providersIn(configuration: unknown): Result<readonly Provider[], string> {
  const { data } = Configuration.safeParse(configuration);
  return data === undefined
    ? err('hlb expects one list of providers, for Secrets only, with secretbox, aescbc, aesgcm and identity')
    : ok(data.resources[0].providers);
}

export function configurationOf(providers: readonly Provider[]): unknown {
  return {
    apiVersion: 'apiserver.config.k8s.io/v1',
    kind: 'EncryptionConfiguration',
    resources: [{ resources: ['secrets'], providers }],
  };
}

const providerOf = (key: Key): Provider => ({ secretbox: { keys: [{ name: key.name, secret: key.secret }] } });

/** Returns the name of a key that is made at this time, such as `hlb-20260131T120000`. Names sort by age. */
export function keyName(seconds: number): string {
  return `hlb-${new Date(seconds * 1000).toISOString().replace(/[-:]|\..*/g, '')}`;
}

/** Returns the key of a provider that hlb has made. */
export function ownKeyOf(provider: Provider): Key | undefined {
  const key = 'secretbox' in provider ? provider.secretbox.keys[0] : undefined;
  return key !== undefined && /^hlb-\d/.test(key.name) ? key : undefined;
}

/** A provider without its keys, which may therefore appear in results. */
export const ProviderSummary = z.object({
  own_key: z.string().meta({ description: 'Name of its key if hlb has made it; otherwise empty' }),
  digest: z.string().meta({ description: 'A short hash that equal providers share; "identity" for plain text' }),
});
export type ProviderSummary = z.output<typeof ProviderSummary>;

export function summaryOf(provider: Provider): ProviderSummary {
  const digest = 'identity' in provider ? 'identity' : hashOf('sha256', JSON.stringify(provider)).slice(0, 16);
  return { own_key: ownKeyOf(provider)?.name ?? '', digest };
}

const AnyKey = z.object({ name: z.string().optional(), secret: z.string().optional() });
const AnyProviders = z.array(z.record(z.string(), AnyKey.extend({ keys: z.array(AnyKey).optional() }).nullable()));
/** An EncryptionConfiguration for any resources, with any providers. A KMS plugin has a name instead of keys. */
export const AnyConfiguration = z.object({ resources: z.array(z.object({ providers: AnyProviders })) });

/** Returns a short hash of each key, whatever the order and the spelling of the file. */
export const keyDigests = ({ resources }: z.output<typeof AnyConfiguration>): string[] =>
  resources
    .flatMap(({ providers }) => providers.flatMap((provider) => Object.entries(provider)))
    .filter(([kind]) => kind !== 'identity')
    .flatMap(([kind, one]) => (one?.keys ?? [one]).map((key) => JSON.stringify([kind, key?.name, key?.secret])))
    .map((key) => hashOf('sha256', key).slice(0, 16));

export type Rotation =
  /** No control plane has a key of hlb, or the newest is too old. */
  | { readonly next: 'start'; readonly reason: string }
  /** An earlier run was interrupted. Secrets may be encrypted with its key, which the control plane `holder` has. */
  | { readonly next: 'continue'; readonly reason: string; readonly key: string; readonly holder: string }
  | { readonly next: 'nothing'; readonly reason: string };

export interface ControlPlaneKeys {
  readonly host: string;
  readonly providers: readonly ProviderSummary[];
}

/** Decides what a rotation does. It is complete when every control plane has only the newest key and plain text. */
export function nextRotation(controlPlanes: readonly ControlPlaneKeys[], now: number, days: number): Rotation {
  const newest = controlPlanes
    .flatMap(({ host, providers }) => providers.map((provider) => ({ host, ...provider })))
    .filter((one) => one.own_key !== '')
    .toSorted((one, other) => one.own_key.localeCompare(other.own_key))
    .at(-1);
  if (newest === undefined) return { next: 'start', reason: 'no control plane has a key of hlb' };
  const { own_key: key, host: holder } = newest;
  const complete = `${newest.digest},identity`;
  if (controlPlanes.some(({ providers }) => providers.map(({ digest }) => digest).join() !== complete))
    return { next: 'continue', reason: `the rotation to the key ${key} is unfinished`, key, holder };
  return key <= keyName(now - days * 86_400)
    ? { next: 'start', reason: `the key ${key} is at least ${days} days old` }
    : { next: 'nothing', reason: `the key ${key} is less than ${days} days old` };
}

/** Reports whether etcd may still have Secrets in plain text. See `providersFor` for the second `identity`. */
export const mayHavePlainText = (providers: readonly ProviderSummary[]): boolean =>
  providers.slice(0, -1).some(({ digest }) => digest === 'identity') || providers[0]?.digest === 'identity';

/** Compares a control plane with `encrypt_secrets`, which is undefined if the inventory leaves it out. The age of a key is no finding. */
export function encryptionWork(providers: readonly ProviderSummary[], wanted: boolean | undefined): Work | undefined {
  const rotation = nextRotation([{ host: '', providers }], 0, 0);
  const playbook = 'rotate-encryption-key.yml';
  if (providers[0]?.digest === 'identity') {
    if (wanted === false) return undefined;
    const reason = 'its API server stores Secrets as plain text';
    return wanted
      ? { playbook, reason: `"encrypt_secrets" is true, and ${reason}` }
      : {
          kind: 'optional',
          reason,
          advice: 'set "encrypt_secrets" to true and run "hlb apply", or to false to keep it so',
        };
  }
  if (wanted === false && rotation.next !== 'start')
    return {
      kind: 'refused',
      reason: '"encrypt_secrets" is false, but its API server encrypts Secrets, and hlb does not decrypt them',
      advice: 'remove "encrypt_secrets" from the inventory',
    };
  return rotation.next === 'continue' ? { playbook, reason: rotation.reason } : undefined;
}

/** The phases of a rotation, in their order. Each starts when all API servers have loaded the one before. */
export const phases = ['decrypt', 'encrypt', 'only'] as const;
export type Phase = (typeof phases)[number];

/**
 * Returns the providers of a control plane in a phase. Only the last phase removes any. While the first key replaces plain
 * text, `identity` is listed twice: otherwise the file would look finished before the Secrets are rewritten.
 */
export function providersFor(phase: Phase, present: readonly Provider[], key: Key): readonly Provider[] {
  const added = providerOf(key);
  const others = present.filter((one) => JSON.stringify(one) !== JSON.stringify(added));
  if (phase === 'decrypt') return others.length < present.length ? present : [...present, added];
  if (phase === 'only') return [added, identity];
  const wasPlain = others.length === 1 && present[0] !== undefined && 'identity' in present[0];
  return [added, ...others, ...(wasPlain ? [identity] : [])];
}

const newestOwnKey = (providers: readonly Provider[]): Key | undefined =>
  providers
    .flatMap((provider) => ownKeyOf(provider) ?? [])
    .toSorted((one, other) => one.name.localeCompare(other.name))
    .at(-1);

/**
 * Returns the providers of a backup with the key that a rotation has made since; undefined if there was none. That is the first
 * phase of the rotation, which is therefore pending again. The key only decrypts, because another control plane may lack it.
 */
export function withLaterKey(
  ofBackup: readonly Provider[],
  present: readonly Provider[],
): readonly Provider[] | undefined {
  const later = newestOwnKey(present);
  const isLater = later !== undefined && later.name > (newestOwnKey(ofBackup)?.name ?? '');
  return isLater ? providersFor('decrypt', ofBackup, later) : undefined;
}

/**
 * Reports whether an API server has loaded its file, according to its metrics. Since Kubernetes 1.34 they hold the hash of
 * what it has loaded. Before, it must have started or reloaded after the last change of the file.
 */
export function hasLoaded(metrics: string, file: { readonly sha256: string; readonly changedAt: number }): boolean {
  const samples = metrics.split('\n');
  const hashes = samples.filter((line) => /^\w+_last_config_info\{/.test(line));
  if (hashes.length > 0) return hashes.some((line) => line.includes(file.sha256));
  return samples
    .filter((line) => /^process_start_time_seconds |^\w+_reload_last_timestamp_seconds\{.*status="success"/.test(line))
    .some((line) => Number(line.split(' ').at(-1)) > file.changedAt);
}

/** What `encryption_info` reports about one control plane. */
export const KeyState = z.object({
  host: z.string(),
  providers: z.array(ProviderSummary),
  reloads: z.boolean(),
  problem: z.string(),
});

/** API servers that do not reload the file restart for their flags, and etcd is defragmented if it has had plain Secrets. */
export const restartsOfRotation = (controlPlanes: readonly z.output<typeof KeyState>[], isDue: boolean) => ({
  needs_flags: isDue && controlPlanes.some(({ reloads }) => !reloads),
  was_plain: isDue && controlPlanes.some(({ providers }) => mayHavePlainText(providers)),
});
