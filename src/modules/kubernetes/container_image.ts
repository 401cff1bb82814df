import { z } from 'zod';
import { command } from '../../host/ask.ts';
import { parseGoJson } from '../../host/go-json.ts';
import { run } from '../../module/change.ts';
import { defineModule, type Seen } from '../../module/define.ts';
import { filledText, int, list, required, withDefault } from '../../module/params.ts';
import { plan, refuse } from '../../module/plan.ts';
import { complaintOf } from '../lib/kubectl.ts';

const params = z.strictObject({
  names: required(
    list(
      filledText().refine((name) => /^\w[\w.:/@-]*$/.test(name), {
        error: 'Expected the name of an image, such as "registry.k8s.io/pause:3.10"',
      }),
    ),
    'Images that the node must have',
  ),
  timeout: withDefault(int({ min: 1 }), 900, 'Seconds that the pull of one image may take'),
});
type Params = z.output<typeof params>;

const query = command(['crictl', 'images', '-o', 'json'], { timeoutMs: 60_000, answers: 'any' });

const Images = z.looseObject({
  images: z.array(
    z.looseObject({ repoTags: z.array(z.string()).default([]), repoDigests: z.array(z.string()).default([]) }),
  ),
});

/**
 * Returns a name as the runtime lists it: with its registry, and with either its digest or a tag.
 * https://github.com/distribution/reference/blob/main/normalize.go
 */
function fullName(name: string): string {
  const [, registry = 'docker.io', rest = ''] = /^(?:(localhost|[^/]*[.:][^/]*)\/)?(.*)$/.exec(name) ?? [];
  const [, path = '', tag = ':latest', digest] = /^([^:@]*)(:[^@]*)?(@.*)?$/.exec(rest) ?? [];
  const library = registry === 'docker.io' && !path.includes('/') ? 'library/' : '';
  return `${registry}/${library}${path}${digest ?? tag}`;
}

/** Returns undefined if crictl did not list the images. */
function missing(p: Params, seen: Seen): readonly string[] | undefined {
  const { code, stdout } = seen(query);
  const listed = code === 0 ? Images.safeParse(parseGoJson(stdout)).data : undefined;
  if (listed === undefined) return undefined;
  const present = new Set(listed.images.flatMap((image) => [...image.repoTags, ...image.repoDigests]));
  return [...new Set(p.names)].filter((name) => !present.has(fullName(name)));
}

/** Asks no registry about an image that the node has, so it also works where the images were loaded from files. */
export default defineModule({
  name: 'container_image',
  summary: 'Pulls the images that the container runtime of a node does not have',
  examples: ['container_image:\n  names: [registry.k8s.io/kube-apiserver:v1.34.9, registry.k8s.io/pause:3.10.1]'],
  params,
  returns: z.object({
    missing: z.array(z.string()).meta({ description: 'Images that the node did not have before' }),
  }),
  convergence: () => 'converges',
  observe: () => [query],
  plan: (p, seen) => {
    const names = missing(p, seen);
    if (names === undefined) {
      const why = seen(query).code === 0 ? 'it printed no JSON with images' : complaintOf(seen(query));
      return refuse(`crictl did not list the images: ${why}`, { help: 'See "systemctl status containerd"' });
    }
    if (names.length === 0) return plan([], { why: 'the node has every image' });
    const options = { timeoutMs: p.timeout * 1000, touches: ['images'] };
    return plan(names.map((name) => run(['crictl', 'pull', name], { ...options, summary: `pull ${name}` })));
  },
  result: (p, seen) => ({ missing: [...(missing(p, seen) ?? [])] }),
  disrupts: () => ['nothing'],
  mayDisrupt: () => ['nothing'],
});
