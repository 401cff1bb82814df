import { z } from 'zod';
import { defaultHostsDirectory } from '../registries.ts';
import { fullImageName, isImageName } from '../../model/image-name.ts';
import { attempt, command } from '../../../host/ask.ts';
import { crictlWords } from '../../../host/crictl.ts';
import { parseGoJson } from '../../../host/go-json.ts';
import { run } from '../../../modules/contract/change.ts';
import { defineModule, type Plan, type Seen } from '../../../modules/contract/define.ts';
import { choice, filledText, int, list, required, withDefault } from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { complaintOf } from '../../objects/kubectl.ts';

const params = z.strictObject({
  names: required(
    list(
      filledText().refine(isImageName, {
        error: 'Expected the name of an image, such as "registry.k8s.io/pause:3.10"',
      }),
    ),
    'Images that the node must have',
  ),
  state: withDefault(
    choice(['present', 'available']),
    'present',
    '`available` pulls nothing, and fails if the registry does not have a missing image',
  ),
  timeout: withDefault(int({ min: 1 }), 900, 'Seconds that the pull of one image may take'),
});
type Params = z.output<typeof params>;

const query = command(crictlWords('images', '-o', 'json'), { timeoutMs: 60_000, answers: 'any' });

const Images = z.looseObject({
  images: z.array(
    z.looseObject({ repoTags: z.array(z.string()).default([]), repoDigests: z.array(z.string()).default([]) }),
  ),
});

/** Returns undefined if crictl did not list the images. */
function missing(p: Params, seen: Seen): readonly string[] | undefined {
  const { code, stdout } = seen(query);
  const listed = code === 0 ? Images.safeParse(parseGoJson(stdout)).data : undefined;
  if (listed === undefined) return undefined;
  const present = new Set(listed.images.flatMap((image) => [...image.repoTags, ...image.repoDigests]));
  return [...new Set(p.names)].filter((name) => !present.has(fullImageName(name)));
}

/** Fetches only the manifest and stores nothing. It uses the proxy, the mirrors and the CAs of containerd. */
const lookupScript = String.raw`set -f
pid=$(systemctl show --property=MainPID --value containerd)
for one in $(tr '\0' '\n' <"/proc/$pid/environ" | grep -i '^[a-z]*_proxy='); do export "${'$'}{one?}"; done
exec ctr content fetch-object --hosts-dir ${defaultHostsDirectory} "$1" >/dev/null`;

const lookup = (name: string) =>
  attempt(command(['sh', '-c', lookupScript, 'sh', fullImageName(name)], { timeoutMs: 20_000, answers: 'any' }));
const configQuery = attempt(command(['containerd', 'config', 'dump'], { answers: 'any' }));

/** ctr does not read the credentials, the older kind of mirrors, or another directory of hosts from config.toml. */
function pullsDifferently(seen: Seen): boolean {
  const found = seen(configQuery);
  if (!found.answered) return false;
  if (found.fact.code !== 0) return true;
  const { stdout } = found.fact;
  const [, directories = ''] = /\.registry\]\s+config_path = ["'](.*)["']/.exec(stdout) ?? [];
  const isOwn = directories === '' || directories.split(':').includes(defaultHostsDirectory);
  return !isOwn || /\.registry\.(mirrors|configs)\./.test(stdout);
}

/** Go names the local end of a failed connection. Without it, all nodes with the same problem share one line of a refusal. */
const withoutSource = (complaint: string): string => complaint.replaceAll(/\S+:\d+->/g, '');

function availability(names: readonly string[], seen: Seen): Plan {
  const failures = names.flatMap((name) => {
    const found = seen(lookup(name));
    if (found.answered && found.fact.code === 0) return [];
    return [{ name, why: found.answered ? withoutSource(complaintOf(found.fact)) : found.reason }];
  });
  const [first] = failures;
  if (first === undefined) return plan([], { why: 'the registry has the missing images' });
  const images = failures.map(({ name }) => name).join(', ');
  if (pullsDifferently(seen))
    return plan([], {
      why: 'ctr cannot ask the registry as containerd does',
      warnings: [`Only a pull can show whether containerd gets ${images} with its settings`],
    });
  const help = 'Check the version, and "kubeadm_config.imageRepository" or "registry_mirrors", or import the images';
  return refuse(`containerd cannot get ${images}: ${first.why}`, { help, result: { help } });
}

/** Asks no registry about an image that the node has, so it also works where the images were loaded from files. */
export default defineModule({
  name: 'container_image',
  summary: 'Pulls the images that the container runtime of a node does not have',
  examples: ['container_image:\n  names: [registry.k8s.io/kube-apiserver:v1.34.9, registry.k8s.io/pause:3.10.1]'],
  params,
  returns: z.object({
    missing: z.array(z.string()).meta({ description: 'Images that the node did not have before' }),
    help: z.string().optional().meta({ description: 'If `available` fails: what to do' }),
  }),
  convergence: (p) => (p.state === 'available' ? 'reads' : 'converges'),
  observe: (p, seen) => {
    const names = p.state === 'available' && seen.maybe(query) !== undefined ? (missing(p, seen) ?? []) : [];
    return [query, ...names.map(lookup), ...(names.length === 0 ? [] : [configQuery])];
  },
  plan: (p, seen) => {
    const names = missing(p, seen);
    if (names === undefined) {
      const why = seen(query).code === 0 ? 'it printed no JSON with images' : complaintOf(seen(query));
      return refuse(`crictl did not list the images: ${why}`, { help: 'See "systemctl status containerd"' });
    }
    if (names.length === 0) return plan([], { why: 'the node has every image' });
    if (p.state === 'available') return availability(names, seen);
    const options = { timeoutMs: p.timeout * 1000, touches: ['images'] };
    return plan(names.map((name) => run(crictlWords('pull', name), { ...options, summary: `pull ${name}` })));
  },
  result: (p, seen) => ({ missing: [...(missing(p, seen) ?? [])] }),
});
