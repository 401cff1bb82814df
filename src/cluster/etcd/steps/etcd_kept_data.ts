import { z } from 'zod';
import { command } from '../../../host/ask.ts';
import { quote } from '../../../host/quote.ts';
import type { Seen } from '../../../modules/contract/define.ts';
import { plan } from '../../../modules/contract/plan.ts';
import { defineStep } from '../../model/step.ts';
import { manifestQueryOf, stoppedQueryOf } from '../../control-plane/host/control-plane.ts';
import { dataOnHost, defaultData, keptPrefix } from '../host/etcd-files.ts';
import { formatKeptFolders, KeptFolder } from '../kept-data.ts';

const manifests = [manifestQueryOf('etcd'), stoppedQueryOf('etcd')];

/** du fails if the pattern matches nothing. */
const sizesQuery = (seen: Seen) =>
  command(['sh', '-c', `du -sk -- ${quote(keptPrefix(dataOnHost(seen) ?? defaultData))}*`], { answers: 'any' });

export default defineStep({
  name: 'etcd_kept_data',
  summary: 'Lists the folders in which restores and recoveries have left previous data of etcd',
  params: z.strictObject({}),
  returns: z.object({
    folders: z.array(KeptFolder).meta({ description: 'The `path` and the `bytes` of each, the oldest first' }),
    text: z.string().meta({ description: 'The same in one line; empty if there is none' }),
  }),
  observe: (_p, seen) =>
    manifests.some((one) => seen.maybe(one) === undefined) ? manifests : [...manifests, sizesQuery(seen)],
  plan: () => plan([], { why: 'listing changes nothing' }),
  result: (_p, seen) => {
    const lines = [...seen(sizesQuery(seen)).stdout.matchAll(/^(\d{1,12})\t(.+)$/gm)];
    const folders = lines.map(([, kibibytes, path = '']) => ({ path, bytes: Number(kibibytes) * 1024 }));
    return { folders, text: formatKeptFolders(folders) };
  },
});
