import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import type { Diff } from '../../../../core/events.ts';
import { err, ok, type Result } from '../../../../core/result.ts';
import { type JsonObject, jsonFields } from '../../../../core/value.ts';
import { quotePaths } from '../../../../host/quote.ts';
import { helmComplaint, helmRepositories } from '../../helm.ts';
import { type Access, helmAccess, scriptQuery } from '../../kube-access.ts';
import { documentsOf, itemsOf, objectDiff, ParsedObject, parseJson, titleOf } from '../../kube-objects.ts';
import type { Ask } from '../../manifest-source.ts';
import type { Params } from './params.ts';
import { setFileOptions, setValuesOf, withSetFiles } from './set-values.ts';
import { chartWords, deployWords, listWords, releaseWords, uninstallWords, upgradeWords } from './words.ts';

/** Compares a release with the parameters. Functions return undefined while the host has not answered. */

export const Listed = z.object({
  name: z.string(),
  namespace: z.string(),
  revision: z.string(),
  updated: z.string(),
  status: z.string(),
  chart: z.string(),
  app_version: z.string(),
});

export interface Release {
  readonly listed: z.output<typeof Listed>;
  readonly values: JsonObject;
}

const Values = ParsedObject.nullish().transform((values) => values ?? {});

/** What `helm upgrade --dry-run` prints. */
const Rendered = z.object({
  chart: z.object({
    metadata: z.object({ name: z.string(), version: z.string(), appVersion: z.string().default('') }),
  }),
  config: Values,
  manifest: z.string().default(''),
});
type Rendered = z.output<typeof Rendered>;

export const aboutOf = (p: Params): string => `helm:${p.release_namespace}/${p.release_name}`;
export const valuesOf = (p: Params): JsonObject => jsonFields(p.release_values);
const helmLine = (words: readonly string[]): string => `helm ${quotePaths(words)}`;

/** Completes a command that installs, renders or removes the chart with the `set_values` that are no arguments. */
export function chartCommand(p: Params, words: readonly string[]): { readonly access: Access; readonly line: string } {
  if (p.release_state === 'absent') return { access: helmAccess(p), line: helmLine(words) };
  const values = setValuesOf(p);
  return { access: withSetFiles(helmAccess(p), values), line: `${helmLine(words)}${setFileOptions(values)}` };
}

const releaseQuery = (p: Params, words: readonly string[]) =>
  scriptQuery(helmAccess(p), helmLine(words), { about: aboutOf(p) });

/** The value is null if there is no such release. */
export function releaseOf(p: Params, ask: Ask): Result<Release | null, string> | undefined {
  const list = ask(releaseQuery(p, listWords(p)));
  if (list === undefined) return undefined;
  const all = list.code === 0 ? parseJson(list.stdout, z.array(Listed)) : undefined;
  if (all === undefined) return err(`helm did not list the releases: ${helmComplaint(list)}`);
  const [listed] = all;
  if (listed === undefined) return ok(null);
  const values = ask(releaseQuery(p, ['get', 'values', ...releaseWords(p), '--output=json']));
  if (values === undefined) return undefined;
  const read = values.code === 0 ? parseJson(values.stdout, Values) : undefined;
  return read === undefined
    ? err(`helm did not show the values: ${helmComplaint(values)}`)
    : ok({ listed, values: read });
}

export interface Work {
  /** The arguments of helm; none if the release is as wanted. */
  readonly words: readonly string[];
  readonly diffs: readonly Diff[];
  /** Whether the comparison has run `helm repo update`. */
  readonly hasUpdated: boolean;
}

interface Task {
  readonly p: Params;
  readonly ask: Ask;
  readonly diff: boolean;
}

export function workOf(p: Params, ask: Ask, diff: boolean): Result<Work, string> | undefined {
  const version = ask(scriptQuery(helmAccess(p), "helm version '--template={{.Version}}'", { about: 'helm:version' }));
  const found = releaseOf(p, ask);
  if (version === undefined || found === undefined) return undefined;
  const [, major = 0, minor = 0] = (/^v(\d+)\.(\d+)/.exec(version.stdout) ?? []).map(Number);
  if (version.code !== 0 || major === 0) return err(`helm did not print its version: ${helmComplaint(version)}`);
  if (major < 3) return err(`Expected helm 3 or 4, found ${version.stdout}`);
  if (major < 4 && (p.server_side || p.force_conflicts))
    return err(`"server_side" and "force_conflicts" need helm 4, and the host has ${version.stdout}`);
  if (!found.ok) return found;
  const task = { p, ask, diff };
  const release = found.value;
  const status = release?.listed.status ?? 'uninstalled';
  const idle: Work = { words: [], diffs: [], hasUpdated: false };
  if (p.release_state === 'absent')
    return status === 'uninstalled' ? ok(idle) : removal(task, { ...idle, words: uninstallWords(p) });
  if (status.startsWith('pending') || status === 'uninstalling')
    return err(
      `The release ${p.release_name} is ${status}: another helm is at work, or was killed. If none runs, use "helm rollback" or "helm uninstall"`,
    );
  const deploying = { ...idle, words: deployWords(p, major, status === 'uninstalled') };
  if (release === null || status === 'uninstalled') return installation(task, deploying);
  if (status === 'deployed' && isPinnedTo(p, release)) return ok(idle);
  // Before 3.13, a dry run cannot ask the cluster for what templates look up.
  return upgrade(task, release, deploying, major > 3 || minor >= 13 ? '--dry-run=server' : '--dry-run');
}

/** A chart on the host may change without a new version. */
const isLocal = ({ chart_ref: chart = '' }: Params): boolean => /^[/~.]/.test(chart);

/** Recognizes the usual case without a download: an exact version, and all values in the task. */
function isPinnedTo(p: Params, { listed, values }: Release): boolean {
  const name = p.chart_ref?.split('/').at(-1);
  const version = p.chart_version?.replace(/^v/, '');
  const isChart = !isLocal(p) && [`${name}-${version}`, `${name}-v${version}`].includes(listed.chart);
  return isChart && p.values_files.length + p.set_values.length === 0 && isDeepStrictEqual(values, valuesOf(p));
}

function renderQuery(p: Params, words: readonly string[]) {
  const { access, line } = chartCommand(p, words);
  const script = `${p.update_repo_cache ? 'helm repo update </dev/null >&2 && ' : ''}${line}`;
  const stdin = JSON.stringify(valuesOf(p));
  return scriptQuery(access, script, { stdin, about: helmRepositories, timeoutMs: 600_000 });
}

function liveManifest({ p, ask }: Task): Result<string, string> | undefined {
  const fact = ask(releaseQuery(p, ['get', 'manifest', ...releaseWords(p)]));
  return fact && (fact.code === 0 ? ok(fact.stdout) : err(`helm did not show the manifest: ${helmComplaint(fact)}`));
}

function removal(task: Task, work: Work): Result<Work, string> | undefined {
  if (!task.diff) return ok(work);
  const live = liveManifest(task);
  return live?.ok ? ok({ ...work, diffs: manifestDiffs(live.value, '') }) : live;
}

/** A dry run would reject objects of kinds that the chart brings along, and `template` cannot ask the cluster at all. */
function installation({ p, ask, diff }: Task, work: Work): Result<Work, string> | undefined {
  if (!diff) return ok(work);
  const fact = ask(renderQuery(p, ['template', ...chartWords(p), '--no-hooks']));
  return fact && ok({ ...work, diffs: fact.code === 0 ? manifestDiffs('', withoutProgress(fact.stdout)) : [] });
}

/** helm 4 reports the download of an OCI chart before its output. */
const withoutProgress = (stdout: string): string => stdout.slice(Math.max(0, stdout.search(/^(---|\{)/m)));

function upgrade(task: Task, release: Release, work: Work, dryRun: string): Result<Work, string> | undefined {
  const { p, ask, diff } = task;
  const render = (...more: readonly string[]): Result<Rendered, string> | undefined => {
    const fact = ask(renderQuery(p, [...upgradeWords(p), dryRun, '--output=json', ...more]));
    if (fact === undefined) return undefined;
    const read = fact.code === 0 ? parseJson(withoutProgress(fact.stdout), Rendered) : undefined;
    return read === undefined ? err(`helm did not render the chart: ${helmComplaint(fact)}`) : ok(read);
  };
  const wanted = render();
  const live = diff || isLocal(p) ? liveManifest(task) : ok('');
  if (!wanted?.ok) return wanted;
  if (!live?.ok) return live;
  const { chart, config, manifest } = wanted.value;
  const { listed, values } = release;
  const title = `${chart.metadata.name}-${chart.metadata.version}`;
  const hasValues = isDeepStrictEqual(config, values);
  // Values are not shown, since a chart may put any of them into a Secret.
  const summary = {
    subject: `release ${p.release_namespace}/${p.release_name}`,
    before: `${listed.chart}, ${listed.status}\n`,
    after: `${title}, deployed${hasValues ? '' : ', with other values'}\n`,
  };
  const due = { ...work, hasUpdated: true, diffs: diff ? [summary, ...manifestDiffs(live.value, manifest)] : [] };
  const isSame = title === listed.chart && chart.metadata.appVersion === listed.app_version && hasValues;
  if (!isSame || listed.status !== 'deployed') return ok(due);
  const idle = ok({ ...due, words: [], diffs: [] });
  const changed = isLocal(p) ? changedObjects(live.value, manifest) : [];
  if (changed.length === 0) return idle;
  // Objects that differ between two dry runs hold random values, such as certificates, and prove no change of the chart.
  const again = render('--description=again');
  if (!again?.ok) return again;
  const random = changedObjects(manifest, again.value.manifest).map(({ title: one }) => one);
  return changed.every((one) => random.includes(one.title)) ? idle : ok(due);
}

function objectsOf(manifest: string): ReadonlyMap<string, JsonObject> {
  const documents = documentsOf(manifest);
  return new Map((documents.ok ? documents.value : []).flatMap(itemsOf).map((one) => [titleOf(one), one]));
}

function changedObjects(from: string, to: string) {
  const [before, after] = [objectsOf(from), objectsOf(to)];
  return [...new Set([...after.keys(), ...before.keys()])]
    .map((title) => ({ title, before: before.get(title), after: after.get(title) }))
    .filter((one) => !isDeepStrictEqual(one.before, one.after));
}

const manifestDiffs = (from: string, to: string): readonly Diff[] =>
  changedObjects(from, to).map(({ before, after }) => objectDiff(before, after));
