import { basename, join } from 'node:path';
import { type Addon, addonsOf, isLocal } from '../../addons/addon.ts';
import { belongsTo, isVaultText, locationProblem, objectsInText } from '../../addons/files.ts';
import type { ClusterModel } from '../../model/settings/model.ts';
import type { SettingProblem } from '../../model/settings/problem.ts';
import type { Files } from './files.ts';

/** Returns the paths of the files below a folder, without the hidden ones. */
const filesBelow = (folder: string, files: Files): readonly string[] =>
  files.list(folder).flatMap((name) => {
    if (name.startsWith('.')) return [];
    const inner = filesBelow(join(folder, name), files);
    return inner.length === 0 ? name : inner.map((one) => join(name, one));
  });

function problemsOf({ source }: Addon, files: Files): readonly string[] {
  const { location } = source;
  const below = filesBelow(location, files);
  const isFolder = below.length > 0;
  const names = isFolder
    ? below.filter((one) => belongsTo(source, one))
    : [basename(location)].filter(() => files.exists(location));
  const ofLocation = locationProblem(source, location, isFolder, names);
  if (ofLocation !== undefined) return [ofLocation];
  return (source.kind === 'chart' ? [] : names).flatMap((name) => {
    const path = isFolder ? join(location, name) : location;
    const text = files.readFile(path) ?? '';
    const objects = isVaultText(text) ? undefined : objectsInText(path, text);
    return objects?.ok === false ? objects.error : [];
  });
}

/** Checks the charts and manifests that lie in the project. */
export const addonFileProblems = (cluster: ClusterModel, files: Files): readonly SettingProblem[] =>
  addonsOf(cluster)
    .filter(({ source }) => isLocal(source))
    .flatMap((addon) =>
      problemsOf(addon, files).map((message) => ({
        code: 'cluster/bad-file',
        path: ['addons', addon.name, addon.source.kind],
        message,
        help: 'A path begins at the folder of the inventory',
      })),
    );
