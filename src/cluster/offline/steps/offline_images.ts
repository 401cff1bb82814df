import { nodeFolder } from '../../model/offline-paths.ts';
import type { Selection } from '../../model/machine/offline-selection.ts';
import { attempt, command } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { removePath, run, writeFile } from '../../../modules/contract/change.ts';
import type { Seen, Stage } from '../../../modules/contract/define.ts';
import type { Inputs } from '../../../modules/contract/need.ts';
import { plan, type Refusal, refuse, staged } from '../../../modules/contract/plan.ts';
import { inStages, needOf, offlineParams, type OfflineParams, refusalOf } from '../host/offline.ts';
import { complaintOf } from '../../objects/kubectl.ts';
import { defineStep } from '../../model/step.ts';

type Image = Selection['images'][number];

const images = ['ctr', '--namespace=k8s.io', 'images'];
const query = attempt(command([...images, 'list'], { timeoutMs: 120_000, answers: 'any' }));

/** kubelet does not remove such an image when the disk fills. */
const pinned = 'io.cri-containerd.pinned';
/** Its value is the checksum of the archive, so the node needs no copy of the archive to know what it has. */
const imported = 'hlb.archive';
const labelsOf = ({ sha256 }: Image): readonly string[] => [`${pinned}=pinned`, `${imported}=${sha256}`];

/** The labels of each image, as NAME=VALUE. */
type Listed = ReadonlyMap<string, readonly string[]>;

function listed(seen: Seen): Listed | Refusal {
  const answer = seen(query);
  const failed = (why: string): Refusal =>
    refuse(`ctr did not list the images: ${why}`, { help: 'See "systemctl status containerd"' });
  if (!answer.answered) return failed(answer.reason);
  if (answer.fact.code !== 0) return failed(complaintOf(answer.fact));
  const [head, ...rows] = answer.fact.stdout.split('\n').map((line) => line.trim().split(/\s+/));
  if (head?.[0] !== 'REF' || head.at(-1) !== 'LABELS') return failed('it printed no table of images');
  return new Map(rows.map((row) => [row[0] ?? '', row.slice(1).flatMap((cell) => cell.split(','))]));
}

const missing = (p: OfflineParams, present: Listed): readonly Image[] =>
  p.selection.images.filter((image) => !labelsOf(image).every((label) => present.get(image.name)?.includes(label)));

/** Images that the folder no longer has. A pause image stays pinned, since a running containerd may still name it. */
const released = (p: OfflineParams, present: Listed): readonly string[] =>
  [...present]
    .filter(([name, labels]) => labels.some((one) => one.startsWith(`${imported}=`)) && !/\/pause[:@]/.test(name))
    .map(([name]) => name)
    .filter((name) => !p.selection.held_images.includes(name));

const ctr = (words: readonly string[], summary: string): Change =>
  run([...images, ...words], { summary, timeoutMs: 900_000, touches: ['images'] });

function importing(p: OfflineParams, image: Image, inputs: Inputs): readonly Change[] {
  const archive = `${nodeFolder}/image.tar`;
  return [
    writeFile(archive, inputs(needOf(p, image)).content, { mode: 0o600 }),
    ctr(['import', archive], `import ${image.name}`),
    removePath(archive),
  ];
}

const readBack = (p: OfflineParams): Stage => ({
  observe: () => [query],
  plan: (seen) => {
    const present = listed(seen);
    if ('kind' in present) return present;
    const names = missing(p, present).map(({ name }) => name);
    return names.length === 0
      ? plan([])
      : refuse(`containerd does not list these images as pinned: ${names.join(', ')}`);
  },
});

export default defineStep({
  name: 'offline_images',
  summary: 'Imports the images of the offline folder that a node does not have into containerd, and pins them',
  params: offlineParams,
  convergence: () => 'converges',
  needs: (p) => p.selection.images.map((image) => needOf(p, image)),
  observe: () => [query],
  plan: (p, seen, inputs, { check }) => {
    const refusal = refusalOf(p, p.selection.images, inputs);
    if (refusal !== undefined) return refusal;
    const present = listed(seen);
    if ('kind' in present) return check ? plan([], { unknown: 'containerd does not run yet' }) : present;
    const due = missing(p, present);
    // An empty value removes a label.
    const unpins = released(p, present).map((name) =>
      ctr(['label', name, `${pinned}=`, `${imported}=`], `unpin ${name}`),
    );
    if (due.length === 0) return plan(unpins, unpins.length === 0 ? { why: 'the node has every image' } : {});
    const imports = due.map((image) => importing(p, image, inputs));
    // After all imports: containerd 1.6 replaces the labels of an image when its CRI plugin first sees it.
    const labels = [
      ...due.map((image) => ctr(['label', image.name, ...labelsOf(image)], `pin ${image.name}`)),
      ...unpins,
    ];
    if (check) return plan([...imports.flat(), ...labels]);
    return inStages(imports, { observe: () => [], plan: () => staged(labels, readBack(p)) });
  },
});
