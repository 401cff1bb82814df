import { z } from 'zod';
import { defaultPlace } from '../../model/balancer-place.ts';
import { attempt, command, containers, file, silence, unit } from '../../../host/ask.ts';
import type { Change } from '../../../host/change.ts';
import { contentOf, fileText } from '../../../host/content.ts';
import { crictlWords } from '../../../host/crictl.ts';
import type { CommandQuery } from '../../../host/observation.ts';
import { removePath, writeFile } from '../../../modules/contract/change.ts';
import { defineModule, type Plan, type Seen } from '../../../modules/contract/define.ts';
import { kubeletConfig, manifestsDirectory } from '../../../modules/contract/kubernetes.ts';
import type { Inputs } from '../../../modules/contract/need.ts';
import {
  bool,
  choice,
  filledText,
  float,
  optional,
  path,
  required,
  text,
  withDefault,
} from '../../../modules/contract/params.ts';
import { plan, refuse } from '../../../modules/contract/plan.ts';
import { podDisrupts } from '../../../modules/contract/pod-manifests.ts';
import { stopped } from '../host/control-plane.ts';
import { manifestTemplate, pinComment, withoutPin } from '../../objects/manifest-template.ts';

const params = z
  .strictObject({
    name: required(filledText(), 'Name of the pod, and of its file without the ending'),
    template: optional(filledText(), 'Template of the manifest'),
    content: optional(text(), 'The manifest itself, instead of `template`'),
    if_interrupted: optional(
      text(),
      'The manifest to leave behind if the run is interrupted before another task writes or removes the pod, for one that must not last',
    ),
    state: withDefault(
      choice(['present', 'absent', 'pinned']),
      'present',
      'Whether the pod must exist. `pinned` writes the UID of the running pod into its manifest, so that a kubelet of another version keeps the pod',
    ),
    directory: withDefault(path(), manifestsDirectory, 'Directory of static pods'),
    replace: withDefault(
      bool(),
      true,
      'Whether a running pod may be replaced: if the manifest changes, kubelet stops the old pod before it starts the new one',
    ),
    wait: withDefault(
      bool(),
      true,
      'If kubelet runs, wait until exactly one sandbox of the pod is ready, or until its containers have stopped',
    ),
    timeout: withDefault(float(), 180, 'Seconds to wait'),
  })
  .refine((p) => p.state !== 'present' || (p.template === undefined) !== (p.content === undefined), {
    error: 'Exactly one of "template" and "content" is required',
    path: ['template'],
  });
type Params = z.output<typeof params>;

/**
 * The running containers matter only if kubelet runs. Without kubelet, crictl may be missing, which is not an error.
 */
const runningQuery = (p: Params) => attempt(containers(p.name));
const kubelet = unit('kubelet.service');
/**
 * Without its configuration, kubelet exits immediately. systemd restarts it repeatedly, so it seems active for a moment
 * each time.
 */
const kubeletConfiguration = file(kubeletConfig);

function manifestPath(p: Params): string {
  return `${p.directory.replace(/\/+$/, '')}/${p.name}.yaml`;
}

function contentFor(p: Params, inputs: Inputs): ReturnType<typeof contentOf> {
  return p.template === undefined ? contentOf(p.content ?? '') : inputs(manifestTemplate(p.template)).content;
}

/**
 * Finds other manifests with the pod's name. kubelet reads every file in the directory except dot files, including
 * backups and editor copies.
 */
function namesakes(p: Params): CommandQuery {
  const script = `d=$1 n=$2; shift 2; for f in "$d"/*; do [ ! -f "$f" ] || set -- "$@" "$f"; done
[ $# = 0 ] || exec grep -lE "^  name: *[\\"']?\${n}[\\"']?[[:space:]]*$" "$@"`;
  // grep exits with 1 if it found nothing, and with 2 if it could not read a file.
  return command(['sh', '-c', script, 'sh', p.directory, p.name], {
    answers: [
      { code: 0, lines: String.raw`^[/~.].*/[^/]+$` },
      { code: 1, says: silence },
    ],
  });
}

function otherManifests(p: Params, seen: Seen): readonly string[] {
  return seen(namesakes(p))
    .stdout.split('\n')
    .filter((line) => line !== '' && line !== manifestPath(p));
}

const manifestQuery = (p: Params) => file(manifestPath(p), { hashes: ['sha256'], contentLimit: 64 * 1024 });

function hasContent(p: Params, seen: Seen, inputs: Inputs): boolean {
  const current = seen(manifestQuery(p));
  const hashes = current.exists ? [current.hashes.sha256, contentOf(withoutPin(fileText(current) ?? '')).sha256] : [];
  return hashes.includes(contentFor(p, inputs).sha256);
}

/**
 * Without a UID in the manifest, kubelet takes a hash of the pod as it has parsed it, which changes with each minor version.
 * https://github.com/kubernetes/kubernetes/blob/v1.34.0/pkg/kubelet/config/common.go
 */
function pinning(p: Params, seen: Seen): Plan {
  const running = seen(runningQuery(p));
  if (!running.answered) return refuse(running.reason);
  const [sandbox, ...others] = running.fact.sandboxes.filter(({ ready }) => ready);
  if (sandbox === undefined || others.length > 0)
    return refuse(`Expected one running pod "${p.name}", found ${sandbox === undefined ? 'none' : 'several'}`);
  const manifest = fileText(seen(manifestQuery(p))) ?? '';
  if (manifest.includes(sandbox.uid)) return plan([], { why: 'the manifest has the UID of the pod' });
  const pinned = manifest.replace(/^metadata:\n( +)/m, `$&uid: "${sandbox.uid}" ${pinComment}\n$1`);
  if (pinned === manifest) return refuse(`Expected a line "metadata:" in ${manifestPath(p)}, found none`);
  return plan([writeFile(manifestPath(p), contentOf(pinned), { mode: 0o600 })]);
}

/** Renames the manifest into place, so that kubelet never reads an incomplete file. */
export default defineModule({
  name: 'static_pod',
  summary: 'Writes or removes the manifest of a static pod, and waits until kubelet has started or stopped the pod',
  examples: [
    'static_pod:\n  name: haproxy-apiserver-lb\n  template: haproxy-apiserver-lb.yaml.j2',
    'static_pod:\n  name: kube-vip\n  state: absent',
  ],
  params,
  returns: z.object({
    path: z.string().meta({ description: 'Path of the manifest' }),
    checksum: z.string().optional().meta({ description: 'SHA-256 of the manifest' }),
    same_content: z.boolean().meta({ description: 'Whether the manifest had this content before, whatever its mode' }),
  }),
  convergence: () => 'converges',
  needs: (p) => (p.template === undefined ? [] : [manifestTemplate(p.template)]),
  observe: (p) => [manifestQuery(p), namesakes(p), kubelet, kubeletConfiguration, runningQuery(p)],
  plan: (p, seen, inputs) => {
    if (p.state === 'pinned') return pinning(p, seen);
    const current = seen(manifestQuery(p));
    const follows = p.wait && seen(kubelet).activeState === 'active' && seen(kubeletConfiguration).exists;
    if (p.state === 'absent') {
      if (!current.exists) return plan([], { why: 'there is no such manifest' });
      const running = follows ? seen(runningQuery(p)) : undefined;
      if (running?.answered === false) return refuse(running.reason);
      const names = new Set(running?.fact.containers.map(({ name }) => name));
      return plan([removePath(manifestPath(p)), ...[...names].map((name) => stopped(name, p.timeout))]);
    }
    const others = otherManifests(p, seen);
    if (others.length > 0) {
      return refuse(`Pod "${p.name}" is also declared in ${others.map((one) => `"${one}"`).join(', ')}`, {
        help: 'kubelet starts a pod for every file that is not a dot file: remove the other one, or move it out of the folder',
      });
    }
    const content = contentFor(p, inputs);
    if (current.exists && hasContent(p, seen, inputs) && current.mode === 0o600)
      return plan([], { why: 'the manifest is as it should be' });
    const running = follows || !p.replace ? seen(runningQuery(p)) : undefined;
    if (running?.answered === false) return refuse(running.reason);
    const [container] = running?.fact.containers ?? [];
    if (!p.replace && current.exists && container?.state === 'running') {
      return refuse(`Pod "${p.name}" runs with another manifest, and "replace" is off`, {
        help: 'Replace it in a rolling play with guards; of the API balancers, playbooks/migrate-balancers.yml does that',
      });
    }
    // The balancer of hlb may replace one whose container has another name.
    const keptName = p.name === defaultPlace.pod ? defaultPlace.container : (container?.name ?? '');
    const ready: Change = {
      kind: 'wait-until',
      until: { kind: 'container', pod: p.name, container: keptName, stableMs: 3000 },
      timeoutMs: p.timeout * 1000,
      intervalMs: 1000,
      summary: `wait until the pod ${p.name} has one ready sandbox`,
      onTimeout: crictlWords('ps', '-a'),
    };
    return plan([
      { kind: 'make-directory', path: p.directory, parents: true },
      writeFile(manifestPath(p), content, { mode: 0o600 }),
      ...(follows ? [ready] : []),
    ]);
  },
  result: (p, seen, _plan, _done, inputs) => ({
    path: manifestPath(p),
    ...(p.state === 'present' ? { checksum: contentFor(p, inputs).sha256 } : {}),
    same_content: p.state === 'present' && hasContent(p, seen, inputs),
  }),
  interim: ({ name, directory, if_interrupted: content }) => ({
    state: `pod ${name} with a manifest that must not last`,
    ...(content === undefined ? {} : { end: { name, directory, content, wait: false } }),
    isOver: content === undefined,
  }),
  // kubelet replaces the pod when its manifest changes, so its containers are down until the new ones run.
  disrupts: (p, made) =>
    made.kind === 'plan' && made.changes.length > 0 && p.state !== 'pinned' ? podDisrupts(p.name) : [],
  mayDisrupt: (p) => (p === undefined ? ['node'] : p.state === 'pinned' ? ['nothing'] : podDisrupts(p.name)),
});
