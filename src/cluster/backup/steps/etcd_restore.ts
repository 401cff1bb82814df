import { z } from 'zod';
import { components } from '../../model/components.ts';
import { isEncrypted, unreadable } from '../../encryption/stored-secrets.ts';
import { endpointText } from '../../../core/address.ts';
import { quote, quoteAll } from '../../../host/quote.ts';
import { removePath, runShell } from '../../../modules/contract/change.ts';
import type { Context, Plan, Seen } from '../../../modules/contract/define.ts';
import { adminKubeconfig } from '../../../modules/contract/kubernetes.ts';
import { choice, dict, filledText, int, required, text, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { flagIn, manifestQueryOf, manifestText, stoppedQueryOf } from '../../control-plane/host/control-plane.ts';
import { fileQuery, parsedKeys, providersOf, writeProviders } from '../../encryption/host/encryption-file.ts';
import { ownKeyOf, providersIn, withLaterKey } from '../../encryption/keys.ts';
import type { Change } from '../../../host/change.ts';
import {
  damagedManifest,
  dataOnHost,
  keptPath,
  keysOnHost,
  type Member,
  memberOf,
  reverting,
  stagedIn,
  staging,
  swapping,
} from '../../etcd/host/etcd-files.ts';
import { restoredRevision, revisionMargin } from '../../etcd/revision.ts';
import { computed } from '../../model/params.ts';
import { answer } from '../../model/snapshot.ts';
import { kubectlWords } from '../../objects/kubectl.ts';
import { defineStep } from '../../model/step.ts';
import { objectsIn, reading, storedIn, versionsIn } from './etcd_restore/scratch.ts';

const params = z.strictObject({
  state: required(
    choice(['tested', 'numbered', 'staged', 'swapped', 'confirmed', 'reverted', 'cleaned']),
    "`tested` serves the snapshot from a scratch etcd, and decrypts a Secret of each key. `numbered` chooses the revision at which the restored etcd begins. `staged` restores it beside the member's data, while etcd may run. `swapped` replaces the data and the keys of the stopped member, and `reverted` puts the old ones back. `confirmed` reads the data through this host's API server, before the controller manager starts. `cleaned` removes what `staged` has made",
  ),
  path: withDefault(text(), '', 'With `tested` and `staged`: the snapshot on the host'),
  keys: withDefault(
    text(),
    '',
    'With `tested` and `swapped`: a file on the host with the encryption keys of the snapshot. Without one, the present keys stay',
  ),
  image: withDefault(text(), '', "With `tested`: etcd's image, on a host that has no control plane yet"),
  initial_cluster: withDefault(
    dict(filledText()),
    {},
    'With `staged`: the peer URL of every member by its name, the same on each host',
  ),
  token: withDefault(
    text(),
    '',
    'With `staged`: a text that is the same on each host and new for each restore. It gives the cluster a new id, so that it rejects former members',
  ),
  live: withDefault(
    computed(
      z.array(
        z.object({
          revision: answer(z.int(), 'The newest revision of the member').optional(),
          replaced_at: z.array(z.int()).default([]),
        }),
      ),
    ),
    [],
    'With `numbered`: the results of `etcd_data` of all members',
  ),
  revision: withDefault(
    int({ min: 0 }),
    0,
    'With `staged` and `confirmed`: the result of `numbered`, the same on each host',
  ),
  versions: withDefault(dict(int()), {}, 'With `confirmed`: the result of `tested`'),
});
type Params = z.output<typeof params>;

const manifests = components.flatMap((one) => [manifestQueryOf(one), stoppedQueryOf(one)]);

/** Returns the file with the keys that the API server will have after the restore; empty if it will have none. */
function nextKeys(p: Params, seen: Seen): string {
  const present = keysOnHost(seen) ?? '';
  return present === '' && p.image === '' ? '' : p.keys || present;
}

const detached = (script: string, summary: string): Change =>
  runShell(script, { detach: true, timeoutMs: 600_000, summary });
const running = (script: string, summary: string): Plan => plan([detached(script, summary)]);

function confirming({ versions, revision }: Params, seen: Seen): string {
  const flag = (name: string): string => flagIn(manifestText('kube-apiserver', seen) ?? '', name) ?? '';
  const server = `--server=https://${endpointText(flag('advertise-address'), flag('secure-port'))}`;
  const get = quoteAll(kubectlWords(adminKubeconfig, [server, '--request-timeout=600s', 'get']));
  // While no controller manager renews the Lease, the old data has the same versions. Only a restore raises the revision.
  const raised = Math.max(revision, Math.max(...Object.values(versions)) + revisionMargin);
  return `check() {
found=$(${get} --namespace=kube-system "$1" '--output=jsonpath={.metadata.resourceVersion}') || exit
[ "$found" = "$2" ] || { echo "The API does not serve the backup: expected $1 at version $2, found $found" >&2; exit 1; }
}
${Object.entries(versions)
  .map(([object, version]) => `check ${quote(object)} ${version}`)
  .join('\n')}
revision=$(${get} '--raw=/api/v1/namespaces?limit=1' | grep -o '"resourceVersion":"[0-9]*' | head -n 1 | tr -dc 0-9)
[ "$revision" -ge ${raised} ] || { echo "The API does not serve the backup: expected at least revision ${raised}, found $revision" >&2; exit 1; }
${get} secrets --all-namespaces >/dev/null`;
}

/** Returns the files with the keys of the backup and the present ones, if the swap replaces these. */
function replacedKeys(p: Params, seen: Seen): readonly string[] {
  const present = keysOnHost(seen) ?? '';
  return p.keys === '' || present === '' ? [] : [p.keys, present];
}

function swap(p: Params, seen: Seen, { data }: Member, keys: string, context: Context): Plan {
  const [ofBackup, present] = replacedKeys(p, seen).map((path) => providersOf(seen(fileQuery(path))));
  const merged = ofBackup?.ok && present?.ok ? withLaterKey(ofBackup.value, present.value) : undefined;
  const from = merged === undefined ? p.keys : `${p.keys}.merged`;
  return plan([
    ...(merged === undefined ? [] : [writeProviders(from, merged)]),
    detached(swapping(data, keptPath(data, context), { from, to: keys }), `replace the data in ${data}`),
  ]);
}

function planFor(p: Params, seen: Seen, etcd: Member, keys: string, context: Context): Plan {
  if (p.state === 'cleaned') return plan([removePath(stagedIn(etcd.data))]);
  if (p.state === 'reverted') return running(reverting(etcd.data, keys), `put the old data back into ${etcd.data}`);
  if (p.state === 'swapped') return swap(p, seen, etcd, keys, context);
  if (p.state === 'confirmed') {
    if (Object.keys(p.versions).length === 0) return refuse('Expected an object to compare in "versions", found none');
    return running(confirming(p, seen), 'read the restored data through the API');
  }
  const listed = p.initial_cluster[etcd.name] ?? 'not there';
  if (listed !== etcd.peer)
    return refuse(`The member of this host is ${etcd.name} at ${etcd.peer}, and in "initial_cluster" it is ${listed}`);
  return running(staging(p, etcd), `restore ${p.path} beside the data in ${etcd.data}`);
}

function resultOfTest(p: Params, seen: Seen, stdout: string) {
  const [stored, keys] = [storedIn(stdout), nextKeys(p, seen)];
  const configuration = keys === '' ? undefined : parsedKeys(seen(fileQuery(keys)));
  const reasons = [
    ...new Set(stored.flatMap((one) => (one.key.includes('/leases/') ? [] : (unreadable(one, configuration) ?? [])))),
  ];
  if (stored.length === 0)
    return { failed: true, msg: 'Expected the objects of a cluster in the snapshot, found none' };
  if (reasons.length > 0) {
    const remedy =
      keys === ''
        ? 'The API server has no encryption configuration, so turn on encryption at rest first'
        : keys === p.keys
          ? 'Restore another backup'
          : `Add that to ${keys} on every control plane, or restore a complete backup, which contains its keys`;
    return { failed: true, msg: `The API server could not read the restored data: ${reasons.join('; ')}. ${remedy}` };
  }
  const started = components.filter((one) => seen(manifestQueryOf(one)).exists);
  const providers = providersIn(configuration);
  const [first] = providers.ok ? providers.value : [];
  const hasPlainSecrets = stored.some((one) => one.key.includes('/secrets/') && !isEncrypted(one));
  const encrypts_with = (hasPlainSecrets && first !== undefined ? ownKeyOf(first)?.name : undefined) ?? '';
  return { objects: objectsIn(stdout), versions: versionsIn(stored), started, encrypts_with };
}

/** Every step that a bad snapshot can fail comes before `swapped`, the only one that needs a stopped etcd. */
export default defineStep({
  name: 'etcd_restore',
  summary:
    "Tests a snapshot of etcd, and replaces the data of this host's member with it in steps that can be reverted",
  params,
  returns: z.object({
    objects: z.record(z.string(), z.int()).optional().meta({ description: 'With `tested`: their number by kind' }),
    versions: z
      .record(z.string(), z.int())
      .optional()
      .meta({ description: 'With `tested`: the resourceVersion of a few objects in kube-system' }),
    started: z.array(z.string()).optional().meta({ description: 'With `tested`: the components that are not stopped' }),
    encrypts_with: z.string().optional().meta({
      description:
        'With `tested`: the key of hlb that the API server writes with, if the snapshot has Secrets in plain text',
    }),
    revision: z.int().optional().meta({ description: 'With `numbered`: the first revision of the restored etcd' }),
    stderr: z.string().optional().meta({ description: 'Why a step has failed' }),
    kept: z.string().optional().meta({ description: 'With `swapped`: the folder with the old data and keys' }),
  }),
  convergence: (p) => (p.state === 'numbered' ? 'reads' : 'always'),
  observe: (p, seen) => {
    if (p.state === 'numbered') return [];
    if (manifests.some((one) => seen.maybe(one) === undefined)) return manifests;
    if (p.state === 'swapped') return [...manifests, ...replacedKeys(p, seen).map(fileQuery)];
    if (p.state !== 'tested') return manifests;
    return nextKeys(p, seen) === '' ? manifests : [...manifests, fileQuery(nextKeys(p, seen))];
  },
  plan: (p, seen, _inputs, context) => {
    if (p.state === 'numbered') return plan([], { why: 'choosing a revision changes nothing' });
    const testing = (image: string): Plan => running(reading(p.path, image), `read ${p.path} with a scratch etcd`);
    if (p.state === 'tested' && p.image !== '') return testing(p.image);
    const [etcd, keys] = [memberOf(seen), keysOnHost(seen)];
    if (keys === undefined || dataOnHost(seen) === undefined) return damagedManifest(seen);
    if (etcd === undefined)
      return refuse('kubeadm has made no etcd on this host', { help: 'Run this on a control plane' });
    return p.state === 'tested' ? testing(etcd.image) : planFor(p, seen, etcd, keys, context);
  },
  result: (p, seen, _plan, outcomes, _inputs, context) => {
    if (p.state === 'numbered') {
      const known = p.live.flatMap(({ revision }) => (revision?.answered === true ? revision.value : []));
      return {
        revision: restoredRevision(
          known,
          context.now,
          p.live.map((one) => one.replaced_at),
        ),
      };
    }
    const done = outcomes.findLast(({ status }) => status !== 'skipped');
    if (done?.status === 'failed') return { stderr: done.stderr.trim() };
    if (done?.status !== 'done') return {};
    if (p.state === 'tested') return resultOfTest(p, seen, done.stdout);
    return p.state === 'swapped' ? { kept: keptPath(memberOf(seen)?.data ?? '', context) } : {};
  },
});
