import { z } from 'zod';
import { jsonOf } from '../../../core/json-of.ts';
import { createMemo } from '../../../core/memo.ts';
import type { CommandFact } from '../../../host/observation.ts';
import { quoteAll } from '../../../host/quote.ts';
import { hashOf } from '../../../host/content.ts';
import { documentIn } from '../../kubeadm-config/fields.ts';
import { helmComplaint } from '../../objects/helm.ts';
import { scriptQuery } from '../../objects/kube-access.ts';
import { unquotedSecretIn } from '../../objects/kube-objects.ts';
import { downloadedText, downloadQuery } from '../../objects/manifest-source.ts';
import type { Chart, Manifest } from '../addon.ts';
import { objectsInFiles, objectsInText, type SourceFiles } from '../files.ts';
import { isCrd, type Wanted, wantedIn } from '../ids.ts';
import { type Ask, fail, must } from '../inquiry.ts';
import { adminAccess, type ChartInput } from './helm.ts';
import { objectsInRendered, Stored } from './releases.ts';

/** What a chart or a manifest asks for. */
export interface Rendering {
  readonly objects: readonly Wanted[];
  /** The definitions that Helm installs once and never upgrades: those of the folders `crds`, and of the `crdChart`. */
  readonly crds: readonly Wanted[];
  /** The hooks of this installation or upgrade, whose objects Helm deletes if they exist. */
  readonly replacedHooks: readonly Wanted[];
  /** The version of the chart. */
  readonly version: string;
  /** Set if the API has rejected the dry run of Helm. `objects` were then rendered without the cluster, and may differ. */
  readonly rejection?: string;
}

const parsedManifests = createMemo<readonly Wanted[]>();

export function readManifest(
  ask: Ask,
  { location, sha256, namespace }: Manifest,
  given: SourceFiles | undefined,
): Rendering {
  const none = { crds: [], replacedHooks: [], version: '' };
  const unreadable = 'The manifest cannot be read';
  if (given !== undefined)
    return { ...none, objects: wantedIn(must(objectsInFiles(given.files), unreadable), namespace) };
  const fact = ask(downloadQuery(location))();
  const objects = parsedManifests(fact, [sha256, namespace], () => {
    const text = must(downloadedText(location, fact), unreadable);
    const found = hashOf('sha256', fact.body);
    if (sha256 !== undefined && found !== sha256)
      fail(`Expected the SHA-256 ${sha256} for ${location}, found ${found}. Review the file, and correct "sha256"`);
    return wantedIn(must(objectsInText(location, text), unreadable), namespace);
  });
  return { ...none, objects };
}

/** The options of the release that a dry run shares with the upgrade. */
export interface HelmCall {
  readonly release: string;
  readonly chart: Chart;
  readonly input: ChartInput;
  /** The words after the chart and the values. */
  readonly options: readonly string[];
  readonly dryRun: string;
  readonly kubernetesVersion: string;
}

const withValues = (verb: string, { release, chart }: HelmCall): string =>
  `helm ${verb} ${quoteAll([release, `--namespace=${chart.namespace}`])} "$chart" --values=values.json`;

export const upgradeLine = (call: HelmCall): string =>
  `${withValues('upgrade --install', call)} ${quoteAll(call.options)}`;

/** Only `template` shows the folders `crds` of subcharts, and only the dry run sees what templates look up in the cluster. */
function renderScript(call: HelmCall): string {
  const apis = `$({ kubectl api-versions; kubectl api-resources --no-headers | awk '{ print $(NF - 2) "/" $NF }'; } 2>/dev/null | sed 's/^/--api-versions=/')`;
  const version = quoteAll([`--kube-version=${call.kubernetesVersion}`]);
  return String.raw`${call.input.script}
part() { "$@" 2>said; printf '\036%s\036' $?; cat said; printf '\036'; }
part helm show chart "$chart"
part ${withValues('template', call)} --include-crds --no-hooks ${version} ${apis}
part ${upgradeLine(call)} ${call.dryRun} --output=json
part ${call.chart.crdChart === undefined ? 'true' : `helm template crds "$crds" ${version}`}`;
}

function partsOf({ stdout }: CommandFact): readonly CommandFact[] {
  const pieces = stdout.split('\u001e');
  return [0, 3, 6, 9].map((at) => ({
    stdout: pieces[at] ?? '',
    code: Number(pieces[at + 1] ?? 1),
    stderr: pieces[at + 2] ?? '',
  }));
}

/** `helm template` prints the path of each file before its documents. */
function splitCrds(text: string): { readonly crds: string; readonly rest: string } {
  const files = text.split(/^(?=---\n# Source: )/m);
  const isOfCrds = (file: string): boolean => /^---\n# Source: (?!.*\/templates\/)(.*\/)?crds\//.test(file);
  return { crds: files.filter(isOfCrds).join(''), rest: files.filter((file) => !isOfCrds(file)).join('') };
}

/** https://helm.sh/docs/topics/charts_hooks/#hook-deletion-policies */
function replacedHooksOf({ hooks, namespace, info }: z.output<typeof Stored>): readonly Wanted[] {
  const verb = info.status === 'pending-install' ? '-install' : '-upgrade';
  return (hooks ?? [])
    .filter(({ events }) => events?.some((one) => one.endsWith(verb)))
    .filter(({ delete_policies: policies }) => !policies?.length || policies.includes('before-hook-creation'))
    .flatMap(({ manifest }) => objectsInRendered(manifest, namespace))
    .filter(({ id }) => !isCrd(id));
}

export function renderingIn(fact: CommandFact, namespace: string): Rendering {
  const [shown, template, dryRun, ofCrdChart] = partsOf(fact);
  if (fact.code !== 0 || !shown || !template || !dryRun || !ofCrdChart)
    fail(`Helm cannot get the chart: ${helmComplaint(fact)}`);
  const stored = dryRun.code === 0 ? Stored.safeParse(jsonOf(dryRun.stdout)).data : undefined;
  const failed = [shown, ofCrdChart, ...(stored ? [] : [template])].find(({ code }) => code !== 0);
  if (failed !== undefined) fail(`Helm cannot render the chart: ${helmComplaint(failed)}`);
  const { crds, rest } = splitCrds(template.stdout);
  const definitions = must(
    objectsInText('crds', `${crds}\n---\n${ofCrdChart.stdout}`),
    'The chart has a wrong definition',
  );
  const objects = objectsInRendered(stored?.manifest ?? rest, namespace);
  const hooks = (stored?.hooks ?? [])
    .filter(({ events }) => events?.some((one) => one !== 'test'))
    .flatMap(({ manifest }) => objectsInRendered(manifest, namespace));
  const [unquoted] = [...objects, ...hooks].flatMap(({ object }) => unquotedSecretIn(object) ?? []);
  if (unquoted !== undefined)
    fail(`In the rendered chart, ${unquoted}. Its template must quote the value, as "| quote" does`);
  return {
    objects,
    crds: wantedIn(definitions, namespace),
    replacedHooks: stored ? replacedHooksOf(stored) : [],
    version: documentIn(shown.stdout, z.object({ version: z.coerce.string() }))?.version ?? '',
    ...(stored === undefined && { rejection: helmComplaint(dryRun) }),
  };
}

const parsedCharts = createMemo<Rendering>();

export function readChart(ask: Ask, call: HelmCall): Rendering {
  const fact = ask(scriptQuery(adminAccess, renderScript(call), { stdin: call.input.stdin, timeoutMs: 600_000 }))();
  return parsedCharts(fact, [], () => renderingIn(fact, call.chart.namespace));
}
