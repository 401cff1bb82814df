import { z } from 'zod';
import { command } from '../../host/ask.ts';
import type { Change, Content } from '../../host/change.ts';
import { contentOf } from '../../host/content.ts';
import type { CommandFact, CommandQuery } from '../../host/observation.ts';
import { quoteAll } from '../../host/quote.ts';
import { removePath, runShell, writeFile } from '../../module/change.ts';
import { defineModule, type Plan } from '../../module/define.ts';
import type { Inputs, Need } from '../../module/need.ts';
import { bool, filledText, int, optional, path, text, withDefault } from '../../module/params.ts';
import { plan, refuse, staged } from '../../module/plan.ts';
import { complaintOf, kubeconfigParam, kubectlWords } from '../lib/kubectl.ts';

const params = z
  .strictObject({
    content: optional(text(), 'The manifest itself, one or several documents'),
    src: optional(filledText(), 'File with the manifest beside the playbook'),
    path: optional(path(), 'Path of the manifest on the host'),
    url: optional(filledText(), 'Address of the manifest, which the host fetches'),
    namespace: optional(filledText(), 'Namespace of objects that name none'),
    force_conflicts: withDefault(
      bool(),
      false,
      'Take over fields that another manager owns; without it, such a conflict fails the task',
    ),
    timeout: withDefault(
      int({ min: 1 }),
      120,
      'Time limit in seconds; it includes the wait for kinds that the manifest itself defines',
    ),
    kubeconfig: kubeconfigParam,
  })
  .refine((p) => [p.content, p.src, p.path, p.url].filter((one) => one !== undefined).length === 1, {
    error: 'Exactly one of "content", "src", "path" and "url" says what to apply',
    path: ['content'],
  });
type Params = z.output<typeof params>;

/** The name under which the API server records hlb's fields and reports conflicts. */
const manager = '--field-manager=hlb';
/** The manifest while it is applied. Only root can read it, because it may contain secrets. */
const temporary = '/etc/kubernetes/.hlb-apply.yaml';

const needOf = (p: Params): readonly (Need & { kind: 'file' })[] =>
  p.src === undefined ? [] : [{ kind: 'file', src: p.src }];

/** Returns the manifest; undefined if kubectl reads it itself from a path or URL. */
function contentFor(p: Params, inputs: Inputs): Content | undefined {
  const [need] = needOf(p);
  if (need !== undefined) return inputs(need).content;
  return p.content === undefined ? undefined : contentOf(p.content);
}

function flags(p: Params): readonly string[] {
  return [
    '--server-side',
    manager,
    `--force-conflicts=${p.force_conflicts}`,
    ...(p.namespace === undefined ? [] : [`--namespace=${p.namespace}`]),
  ];
}

const diffWords = (p: Params, from: string): readonly string[] =>
  kubectlWords(p.kubeconfig, ['--request-timeout=30s', 'diff', ...flags(p), `--filename=${from}`]);

/** In bytes. Linux limits a single argument to 128 KiB. */
const argumentLimit = 100_000;

/** Returns the query for the differences; undefined for a large manifest, which must be uploaded first. */
function diffQuery(p: Params, content: Content | undefined): CommandQuery | undefined {
  const options = { timeoutMs: 120_000, answers: 'any' } as const;
  if (content === undefined) return command(diffWords(p, p.path ?? p.url ?? ''), options);
  if (content.kind !== 'bytes' || content.bytes.length > argumentLimit) return undefined;
  const script = `printf %s "$1" | ${quoteAll(diffWords(p, '-'))}`;
  return command(['sh', '-c', script, 'sh', new TextDecoder().decode(content.bytes)], options);
}

/**
 * Reports whether the cluster differs from the manifest; a string with the error if kubectl failed. kubectl exits with
 * 1 for a difference and with a higher code for an error. If a namespace or a kind is missing, the objects that need it
 * are missing too.
 */
function differs(fact: CommandFact): boolean | string {
  if (fact.code === 0)
    return fact.stdout.trim() === '' ? false : 'kubectl diff printed something and says that nothing differs';
  if (fact.code === 1 && fact.stdout.trim() !== '') return true;
  const isMissing = /namespaces "[^"]*" not found|no matches for kind/.test(fact.stderr);
  return isMissing ? true : complaintOf(fact);
}

/**
 * Applies the manifest. If it defines a kind and uses it, the API server rejects those objects until it serves the
 * kind, so they are retried.
 */
function applying(p: Params, from: string): Change {
  const words = kubectlWords(p.kubeconfig, ['apply', ...flags(p), `--filename=${from}`]);
  const script = `${from === temporary ? `trap 'rm -f -- ${temporary}' EXIT\n` : ''}t=$(date +%s)
while :; do
e=$(${quoteAll(words)} 2>&1 >&3) && exit 0
case $e in *'no matches for kind'*) [ $(($(date +%s) - t)) -ge ${p.timeout} ] || { sleep 2; continue; };; esac
printf '%s\\n' "$e" >&2
exit 1
done 3>&1`;
  return runShell(script, {
    summary: `kubectl apply ${p.src ?? p.path ?? p.url ?? 'the manifest'}`,
    timeoutMs: (p.timeout + 30) * 1000,
    touches: ['kubernetes'],
  });
}

const none = 'the cluster has these objects as they are written';
const write = (content: Content): Change => writeFile(temporary, content, { mode: 0o600, quiet: true });
const remove: Change = { ...removePath(temporary), quiet: true };

function planFor(p: Params, content: Content | undefined, fact: CommandFact): Plan {
  const found = differs(fact);
  if (typeof found === 'string') return refuse(`kubectl did not compare the manifest with the cluster: ${found}`);
  if (!found) return plan([], { why: none });
  if (content === undefined) return plan([applying(p, p.path ?? p.url ?? '')]);
  return plan([write(content), applying(p, temporary)]);
}

/** Uses server-side apply, which does not change fields that the manifest does not contain. */
export default defineModule({
  name: 'kube_apply',
  summary: 'Applies a manifest if the objects in the cluster differ from it',
  examples: [
    'kube_apply:\n  src: calico.yaml',
    'kube_apply:\n  content: |\n    apiVersion: v1\n    kind: Namespace\n    metadata: {name: shop}',
    'kube_apply:\n  url: https://example.com/network.yaml\n  force_conflicts: true',
  ],
  params,
  returns: z.object({
    objects: z
      .array(z.string())
      .meta({ description: 'Applied objects, such as "namespace/shop"; empty without a change' }),
  }),
  convergence: () => 'converges',
  needs: needOf,
  observe: (p, _seen, inputs) => {
    const query = diffQuery(p, contentFor(p, inputs));
    return query === undefined ? [] : [query];
  },
  plan: (p, seen, inputs) => {
    const content = contentFor(p, inputs);
    const query = diffQuery(p, content);
    if (query !== undefined) return planFor(p, content, seen(query));
    const later = command(diffWords(p, temporary), { timeoutMs: 120_000, answers: 'any' });
    return staged(content === undefined ? [] : [write(content)], {
      observe: () => [later],
      plan: (then) => {
        const found = differs(then(later));
        if (typeof found === 'string') return refuse(`kubectl did not compare the manifest with the cluster: ${found}`);
        return found ? plan([applying(p, temporary)]) : plan([remove], { why: none });
      },
    });
  },
  result: (_p, _seen, _plan, done) => {
    const reported = done.map((one) => (one.status === 'done' ? one.stdout : '')).join('\n');
    return { objects: [...reported.matchAll(/^(\S+\/\S+) serverside-applied$/gm)].map((match) => match[1] ?? '') };
  },
  disrupts: () => ['nothing'],
  mayDisrupt: () => ['nothing'],
});
