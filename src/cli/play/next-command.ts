import { covers } from '../../cluster/operations/gate.ts';

/** These allowances describe the machines, so every later command on this cluster needs them too. */
const lasting = ['host/unreachable', 'node/unknown', 'unsupported'];
/** These accept the loss of data or of hand edits, or vouch for a file or a machine. They hold for one operation only. */
const oneTime = [
  'host/lost',
  'node/reinstalled',
  'node/removed',
  'backup',
  'change',
  'drift',
  'addon',
  'upgrade/downgrade',
];

/** These playbooks install software or apply settings, so they meet hand edits and what the operator has installed. */
const configuring = [
  'add-control-plane.yml',
  'add-worker.yml',
  'bootstrap.yml',
  'configure.yml',
  'migrate-balancers.yml',
  'move-endpoint.yml',
  'rotate-ca.yml',
  'rotate-encryption-key.yml',
  'upgrade.yml',
];

/** The playbooks whose pending work depends on a one-time allowance. A repair that needs one brings its own. */
const readers: Readonly<Record<string, readonly string[]>> = {
  change: configuring,
  drift: [...configuring, 'addons.yml', 'update-backends.yml'],
  addon: ['addons.yml', 'bootstrap.yml'],
  'node/reinstalled': ['add-worker.yml', 'bootstrap.yml'],
  'node/removed': ['add-control-plane.yml', 'add-worker.yml', 'bootstrap.yml'],
  'backup/two-cas': ['upgrade.yml'],
  'upgrade/downgrade': ['upgrade.yml'],
};

/** A word of a shell command, with its quotes. */
const shellWord = /(?:'[^']*'|"[^"]*"|[^\s'"])+/g;

/** Removes `--allow` with each code that is not needed from formatted options. */
function withAllowances(options: string, isNeeded: (code: string) => boolean): string {
  const words: readonly string[] = options.match(shellWord) ?? [];
  const isDropped = (at: number): boolean =>
    words[at] === '--allow' && !isNeeded((words[at + 1] ?? '').replace(/^'|[=:'].*/g, ''));
  return words.filter((_, at) => !isDropped(at) && !isDropped(at - 1)).join(' ');
}

/**
 * Returns the operator's options for a different operation, such as a repair, or for the `playbooks` that a plan lists. `own` is
 * an allowance that the command has already.
 */
export function optionsForOperation(given: string, playbooks: readonly string[] = [], own?: string): string {
  const read = Object.keys(readers).filter((code) => playbooks.some((one) => readers[code]?.includes(one)));
  return withAllowances(given, (code) => code !== own && (covers(read, code) || !covers(oneTime, code)));
}

/** Adds those of the operator's options that it needs to a command that hlb advises. */
export function nextCommand(next: string, given: string): string {
  const hasAllow = !/^hlb (collect|kubeconfig|ping)\b/.test(next);
  // An upgrade that is finished or undone meets the refusals of its first half again.
  const options = next.startsWith('hlb upgrade')
    ? optionsForOperation(given)
    : withAllowances(given, (code) => hasAllow && covers(lasting, code));
  return `${next} ${options}`.trimEnd();
}
