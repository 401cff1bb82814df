import { posix } from 'node:path';
import type { Component } from '../../../model/components.ts';
import { hlbDirectory } from '../../../kubeadm-config/files.ts';
import type { Change, Content, Transaction, WaitUntil } from '../../../../host/change.ts';
import type { Condition } from '../../../../host/condition.ts';
import { contentOf } from '../../../../host/content.ts';
import { crictl } from '../../../../host/crictl.ts';
import { quote, quoteAll } from '../../../../host/quote.ts';
import { removePath, runShell, writeFile } from '../../../../modules/contract/change.ts';
import { kubeletConfig, kubeletFlagsFile } from '../../../../modules/contract/kubernetes.ts';
import {
  cleanedUp,
  fatalLine,
  healthOf,
  healthy,
  manifestQueryOf,
  puttingBack,
  starting,
  stoppedQueryOf,
  stopping,
} from '../../../control-plane/host/control-plane.ts';
import { reported } from '../../../model/rollback-message.ts';

// Each program gets its new configuration in one script on the host, which goes on if the connection is lost. The script first
// saves the files that it replaces. They stay until the program works, so that a later run can restore them too.

export type Program = Component | 'kubelet' | 'control-plane';

export const savedPath = (program: Program): string => `${hlbDirectory}/previous/${program}`;

function save(program: Program, paths: readonly string[]): Change {
  const script = `set -e; umask 077; cd /; s=${savedPath(program)}
rm -rf $s $s.new; mkdir -p $s.new
for p in ${quoteAll(paths)}; do printf '%s\\n' "$p" >>$s.new/paths; [ ! -e "$p" ] || cp -a --parents "$p" $s.new; done
mv $s.new $s`;
  return runShell(script, { summary: `save the configuration of ${program}` });
}

/** Restores the files in the order in which they were saved. One that did not exist is removed. */
function restore(program: Program): Change {
  const script = `set -e; s=${savedPath(program)}
while read -r p; do
if [ -e "$s$p" ]; then t=$(dirname "$p")/.hlb-restored; cp -a "$s$p" "$t"; mv -f "$t" "$p"; else rm -f "$p"; fi
done <$s/paths`;
  return runShell(script, { summary: `restore the configuration of ${program}` });
}

/** Writes a file that only root can read, as kubeadm does. */
export const written = (path: string, content: Content): readonly Change[] => [
  { kind: 'make-directory', path: posix.dirname(path), parents: true, quiet: true },
  writeFile(path, content, { mode: 0o600 }),
];

/**
 * Waits until a program works, and fails with its own error as soon as it has exited. `exited` is a script that succeeds
 * then, and `error` one that prints the error.
 */
function started(works: WaitUntil, first: Condition, scripts: { exited: string; error: string }): readonly Change[] {
  const report = `printf '%s %s\\n' ${quote(reported)} "$(${scripts.error})"`;
  const onTimeout = ['sh', '-c', report];
  const exited: Condition = { kind: 'command', argv: ['sh', '-c', scripts.exited], code: 0 };
  return [
    { ...works, until: { kind: 'count', least: 1, of: [first, exited] }, onTimeout },
    runShell(`( ${scripts.exited} ) || exit 0\n${report} >&2; exit 1`, { summary: 'check that it has not exited' }),
    { ...works, onTimeout },
  ];
}

function withSaved(program: Program, parts: Pick<Transaction, 'do' | 'undo'>): Transaction {
  const path = savedPath(program);
  return {
    kind: 'transaction',
    summary: `restart ${program} with the new settings`,
    do: [...parts.do, removePath(path)],
    verify: [],
    undo: parts.undo,
    undoIf: {
      kind: 'wait-until',
      until: { kind: 'path', path, present: true },
      timeoutMs: 1000,
      intervalMs: 500,
      summary: `wait until the old configuration of ${program} is saved`,
    },
  };
}

/** The components that must not run while another one is away, with the texts of their manifests. */
export type Dependents = ReadonlyMap<Component, string>;

interface Restart {
  /** The text of the saved manifest. */
  readonly former: string;
  readonly dependents: Dependents;
  readonly seconds: number;
}

export function componentRestored(component: Component, { former, dependents, seconds }: Restart): readonly Change[] {
  return [
    ...stopping([component, ...dependents.keys()], seconds),
    restore(component),
    removePath(stoppedQueryOf(component).path),
    removePath(savedPath(component)),
    healthy(component, former, seconds),
    ...starting(dependents, seconds),
  ];
}

const oldContainersPath = (program: Program): string => `${savedPath(program)}/containers`;

/** An old container can outlast its removal, for example when kubelet competes for it. Its exit is not a crash of the new one. */
const listingOldContainers = (program: Program): Change =>
  runShell(`${crictl} ps -a -q >${oldContainersPath(program)}`, { summary: 'list the old containers', quiet: true });

/** Call it after `listingOldContainers` for the same program. */
function componentWorks(
  component: Component,
  next: { readonly program: Program; readonly manifest: string; readonly seconds: number },
): readonly Change[] {
  const newest = (filter: string): string =>
    `id=$(${crictl} ps ${filter} -q --name '^${component}$' | grep -vxFf ${oldContainersPath(next.program)} | head -n 1)`;
  // kubelet restarts a crashed container at once, so the newest one may be running again. It keeps the one before.
  const exited = `${newest('--state exited')}; [ -n "$id" ]`;
  const scripts = {
    exited,
    // Without a container, only kubelet knows the reason, such as a missing volume.
    error: `${exited} || { ${newest('-a')}; }
{ if [ -n "$id" ]; then ${crictl} logs --tail 1 "$id"; journalctl -u kubelet -n 500 --no-pager -o cat | grep "^E.*StartContainer.*$id"
${crictl} logs "$id" 2>&1 | grep -E ${quote(fatalLine)}
else journalctl -u kubelet -n 500 --no-pager -o cat | grep ${component} | grep '^E'; fi; } 2>&1 | tail -n 1`,
  };
  const answers = healthy(component, next.manifest, next.seconds);
  // With new settings, a component may answer and crash a moment later.
  const stays = { kind: 'container', pod: component, container: component, stableMs: 1000 } as const;
  const lasting: WaitUntil = { ...answers, until: { kind: 'all', of: [stays, answers.until] } };
  return started(lasting, healthOf(component, next.manifest), scripts);
}

export function componentReconfigured(
  component: Component,
  next: Restart & {
    readonly manifest: string;
    readonly files: ReadonlyMap<string, Content>;
    /** Certificates to replace, without the extension, and the change that creates the missing ones. */
    readonly certificates: { readonly bases: readonly string[]; readonly create: Change };
  },
): Transaction {
  const [path, away] = [manifestQueryOf(component).path, stoppedQueryOf(component).path];
  const keys = next.certificates.bases.flatMap((base) => [`${base}.crt`, `${base}.key`]);
  return withSaved(component, {
    do: [
      save(component, [...next.files.keys(), ...keys, path]),
      ...stopping([component, ...next.dependents.keys()], next.seconds),
      ...[...next.files].flatMap(([one, content]) => written(one, content)),
      ...(keys.length === 0 ? [] : [...keys.map(removePath), next.certificates.create]),
      cleanedUp(component),
      listingOldContainers(component),
      writeFile(path, contentOf(next.manifest), { mode: 0o600 }),
      removePath(away),
      ...componentWorks(component, { ...next, program: component }),
      ...starting(next.dependents, next.seconds),
    ],
    undo: componentRestored(component, next),
  });
}

const restartKubelet = { kind: 'systemctl', verb: 'restart', unit: 'kubelet.service', scope: 'system' } as const;

function kubeletWorks(health: string, seconds: number, times: number): WaitUntil {
  const answers: Condition = { kind: 'http', url: health, statuses: [200], verifyTls: false, timeoutMs: 3000 };
  return {
    kind: 'wait-until',
    until: { kind: 'successive', times, of: answers },
    timeoutMs: seconds * 1000,
    intervalMs: 500,
    summary: `wait until ${health} answers 200`,
  };
}

/** `health` is the URL of kubelet's health check in the saved configuration. */
export function kubeletRestored(health: string, seconds: number): readonly Change[] {
  return [restore('kubelet'), restartKubelet, removePath(savedPath('kubelet')), kubeletWorks(health, seconds, 2)];
}

/** The containers of the node keep running meanwhile, the balancer's too. */
export function kubeletReconfigured(next: {
  readonly files: ReadonlyMap<string, string>;
  readonly checkpoints: readonly string[];
  readonly health: { readonly former: string; readonly next: string };
  readonly seconds: number;
}): Transaction {
  const scripts = {
    exited: '[ "$(systemctl show --property SubState --value kubelet)" != running ]',
    error: `journalctl -u kubelet -n 1000 --no-pager -o cat | grep -E ${quote(fatalLine)} | tail -n 1`,
  };
  // kubelet answers its health check some seconds before it starts the parts that reject a reservation or a policy.
  const stays = kubeletWorks(next.health.next, next.seconds, 12);
  return withSaved('kubelet', {
    do: [
      save('kubelet', [...next.files.keys(), ...next.checkpoints]),
      // It would write its checkpoints again.
      ...(next.checkpoints.length === 0 ? [] : [{ ...restartKubelet, verb: 'stop' } as const]),
      ...next.checkpoints.map(removePath),
      ...[...next.files].map(([path, text]) => writeFile(path, contentOf(text))),
      restartKubelet,
      ...started(kubeletWorks(next.health.next, next.seconds, 1), stays.until, scripts),
    ],
    undo: kubeletRestored(next.health.former, next.seconds),
  });
}

const keepEtcd = runShell(`sed -i /etcd.yaml/d ${savedPath('control-plane')}/paths`, {
  summary: 'keep the new etcd',
});

/** kubelet stays stopped until it has its old files again, so that it starts no pod with a mixture of both versions. */
function controlPlaneRestored(former: Dependents, seconds: number): readonly Change[] {
  const all = [...former.keys()];
  return [
    { ...restartKubelet, verb: 'stop' },
    ...stopping(all, seconds),
    restore('control-plane'),
    restartKubelet,
    ...starting(former, seconds),
    ...[...all.map((one) => stoppedQueryOf(one).path), savedPath('control-plane')].map(removePath),
  ];
}

/** Ends a replacement that a loss of power has interrupted. All members may have run the new etcd by then. */
export const controlPlaneRecovered = (manifests: Dependents, seconds: number): Transaction =>
  withSaved('control-plane', {
    do: [keepEtcd, ...starting(manifests, seconds)],
    undo: controlPlaneRestored(manifests, seconds),
  });

/** Stops a control plane in order, and starts it once with new manifests. If it does not come up, it gets the old ones back. */
export function controlPlaneReplaced(next: {
  readonly former: Dependents;
  readonly manifests: Dependents;
  /** Undefined if kubelet keeps running. Otherwise they write kubelet's files for the new version. */
  readonly configureKubelet: readonly Change[] | undefined;
  /** Whether etcd may return to its old version after the new one has started. */
  readonly restoresEtcd: boolean;
  readonly records: readonly Change[];
  readonly seconds: number;
}): Transaction {
  const { former, manifests, configureKubelet, seconds } = next;
  const all = [...manifests.keys()];
  const start = (some: readonly Component[]): readonly Change[] => [
    puttingBack(some),
    ...some.flatMap((one) =>
      componentWorks(one, { program: 'control-plane', manifest: manifests.get(one) ?? '', seconds }),
    ),
  ];
  const transaction = withSaved('control-plane', {
    do: [
      save('control-plane', [kubeletConfig, kubeletFlagsFile, ...all.map((one) => manifestQueryOf(one).path)]),
      ...(configureKubelet ?? []),
      ...stopping(all, seconds),
      ...[...manifests].map(([one, text]) => writeFile(stoppedQueryOf(one).path, contentOf(text), { mode: 0o600 })),
      ...all.map(cleanedUp),
      listingOldContainers('control-plane'),
      // A kubelet of another minor version replaces every static pod of its node, so it starts while they are stopped.
      ...(configureKubelet === undefined ? [] : [runShell('systemctl daemon-reload'), restartKubelet]),
      ...(manifests.has('etcd') ? [...(next.restoresEtcd ? [] : [keepEtcd]), ...start(['etcd'])] : []),
      ...start(all.filter((one) => one !== 'etcd')),
      ...next.records,
    ],
    undo: controlPlaneRestored(former, seconds),
  });
  return { ...transaction, summary: 'restart the control plane with the new version' };
}
