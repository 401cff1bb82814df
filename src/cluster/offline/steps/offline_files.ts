import { posix } from 'node:path';
import { nodeFolder } from '../../model/offline-paths.ts';
import { directory } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { removePath, writeFile } from '../../../modules/contract/change.ts';
import { plan } from '../../../modules/contract/plan.ts';
import { inStages, needOf, offlineParams, refusalOf } from '../host/offline.ts';
import { defineStep } from '../../model/step.ts';

const query = directory(nodeFolder, { hashes: ['sha256'] });

export default defineStep({
  name: 'offline_files',
  summary:
    'Sends a host the packages and downloads of the offline folder that it does not have, and removes earlier ones',
  params: offlineParams,
  convergence: () => 'converges',
  needs: (p) => p.selection.files.map((file) => needOf(p, file)),
  observe: () => [query],
  plan: (p, seen, inputs, { check }) => {
    const { files } = p.selection;
    const refusal = refusalOf(p, files, inputs);
    if (refusal !== undefined) return refusal;
    const { exists, entries } = seen(query);
    const present = new Map(entries.map(({ path, file }) => [path, file]));
    const directories = [...new Set(files.map(({ dest }) => posix.dirname(dest)))].filter((one) => !present.has(one));
    const stale = entries.filter(
      ({ path, file }) => file.type !== 'directory' && !files.some(({ dest }) => dest === path),
    );
    const preparation: readonly Change[] = [
      ...[...(exists ? [] : ['']), ...directories].map(
        (one): Change => ({ kind: 'make-directory', path: posix.join(nodeFolder, one), parents: true, mode: 0o755 }),
      ),
      ...stale.map(({ path }) => removePath(`${nodeFolder}/${path}`)),
    ];
    const writes = files
      .filter(({ dest, sha256 }) => present.get(dest)?.hashes.sha256 !== sha256)
      .map((file) => [writeFile(`${nodeFolder}/${file.dest}`, inputs(needOf(p, file)).content, { mode: 0o644 })]);
    if (preparation.length + writes.length === 0) return plan([], { why: 'the host has every file' });
    const units = preparation.length === 0 ? writes : [preparation, ...writes];
    return check ? plan(units.flat()) : inStages(units);
  },
});
