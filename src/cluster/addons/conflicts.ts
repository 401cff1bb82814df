import { didYouMean } from '../../core/suggest.ts';
import type { AddonEntry } from '../model/settings/addons.ts';
import type { SettingProblem } from '../model/settings/problem.ts';
import { type AddonCluster, isUrl } from './addon.ts';

type Field = keyof AddonEntry;

/** One way to name the source of an add-on, with the fields that it needs and those that it may have. */
interface Form {
  readonly title: string;
  readonly needs: readonly Field[];
  readonly takes: readonly Field[];
}

const fieldsOfSources: readonly Field[] = ['repository', 'version', 'sha256', 'values', 'plain_http'];

const advice: Readonly<Partial<Record<Field, string>>> = {
  repository: 'Add the URL of the repository. For a chart of the project, write its path, such as ./charts/shop',
  version: 'Add the exact version, such as "version: 1.2.3"',
  sha256: 'Add what "curl -fsSL URL | sha256sum" prints, or save the file in the project',
};

function formOf({ chart = '', manifest, repository }: AddonEntry): Form {
  if (manifest !== undefined)
    return isUrl(manifest)
      ? { title: 'a manifest with a URL', needs: ['sha256'], takes: [] }
      : { title: 'a manifest of the project', needs: [], takes: [] };
  if (chart.startsWith('oci://'))
    return { title: 'a chart of a registry', needs: ['version'], takes: ['values', 'plain_http'] };
  if (isUrl(chart)) return { title: 'a chart with a URL', needs: ['sha256'], takes: ['values'] };
  return repository !== undefined || !/[./]/.test(chart)
    ? { title: 'a chart of a repository', needs: ['repository', 'version'], takes: ['values', 'plain_http'] }
    : { title: 'a chart of the project', needs: [], takes: ['values'] };
}

const conflict = (path: readonly (string | number)[], message: string, help: string): SettingProblem => ({
  code: 'cluster/conflict',
  path: ['addons', ...path],
  message,
  help,
});

function sourceConflicts(name: string, entry: AddonEntry): readonly SettingProblem[] {
  const { chart = '', manifest, repository } = entry;
  if ((chart === '') === (manifest === undefined)) {
    const message = `Expected either "chart" or "manifest" in the add-on "${name}", found ${chart === '' ? 'neither' : 'both'}`;
    return [conflict([name], message, '"hlb doc addons" lists the fields')];
  }
  if (repository !== undefined && !isUrl(chart) && !/^\w[\w.-]*$/.test(chart)) {
    const message = `Expected the name of a chart in the add-on "${name}", found "${chart}"`;
    return [conflict([name, 'chart'], message, 'Write only the name, without the alias of "helm repo add"')];
  }
  const { title, needs, takes } = formOf(entry);
  return fieldsOfSources.flatMap((field) => {
    const isGiven = (entry[field] ?? '') !== '';
    if (!isGiven && needs.includes(field))
      return conflict([name], `The add-on "${name}" is ${title}, and has no "${field}"`, advice[field] ?? '');
    if (!isGiven || needs.includes(field) || takes.includes(field)) return [];
    const help =
      field === 'version' && title === 'a chart of the project'
        ? `. If it is a chart of a repository, write its name alone, and add "repository"`
        : '';
    return conflict(
      [name, field],
      `"${field}" has no effect, because the add-on "${name}" is ${title}`,
      `Leave "${field}" out${help}`,
    );
  });
}

/** Returns the names on a way from an add-on back to itself. */
function circleOf(start: string, entries: ReadonlyMap<string, AddonEntry>): readonly string[] | undefined {
  const ways = new Map([[start, [start]]]);
  for (const [name, way] of ways)
    for (const next of entries.get(name)?.after ?? []) {
      if (next === start) return [...way, start];
      if (!ways.has(next)) ways.set(next, [...way, next]);
    }
  return undefined;
}

function orderConflicts(name: string, entries: ReadonlyMap<string, AddonEntry>): readonly SettingProblem[] {
  const names = [...entries.keys()];
  const unknown = (entries.get(name)?.after ?? []).flatMap((other, index) =>
    entries.has(other)
      ? []
      : conflict(
          [name, 'after', index],
          `The add-on "${name}" comes after "${other}", which is no add-on of the inventory`,
          didYouMean(other, names) ?? 'Remove it from "after". The network plugin always comes first',
        ),
  );
  const circle = circleOf(name, entries);
  // Each member of a circle finds it, so only the first reports it.
  if (circle === undefined || names.find((one) => circle.includes(one)) !== name) return unknown;
  const message = `These add-ons wait for each other: ${circle.join(' after ')}`;
  return [...unknown, conflict([name, 'after'], message, 'Remove one of these names from its "after"')];
}

/** Finds the entries of `addons` that cannot be installed, and the fields that would be ignored. */
export function addonConflicts({ addons }: Pick<AddonCluster, 'addons'>): readonly SettingProblem[] {
  const entries = new Map(Object.entries(addons));
  return [...entries].flatMap(([name, entry]) => [...sourceConflicts(name, entry), ...orderConflicts(name, entries)]);
}
