import { covers } from '../../cluster/operations/gate.ts';

/** These allowances describe the machines, so every later command on this cluster needs them too. */
const lasting = ['host/unreachable', 'node/unknown', 'unsupported'];
/** These accept the loss of data or of hand edits, or vouch for a file or a machine. They hold for one operation only. */
const oneTime = ['host/lost', 'node/reinstalled', 'backup', 'drift', 'upgrade/downgrade'];

/** A word of a shell command, with its quotes. */
const shellWord = /(?:'[^']*'|"[^"]*"|[^\s'"])+/g;

/** Removes `--allow` with each code that is not needed from formatted options. */
function withAllowances(options: string, isNeeded: (code: string) => boolean): string {
  const words: readonly string[] = options.match(shellWord) ?? [];
  const isDropped = (at: number): boolean =>
    words[at] === '--allow' && !isNeeded((words[at + 1] ?? '').replace(/^'|[=:'].*/g, ''));
  return words.filter((_, at) => !isDropped(at) && !isDropped(at - 1)).join(' ');
}

/** Returns the operator's options for a different operation, such as a repair. */
export const optionsForOperation = (given: string): string =>
  withAllowances(given, (code) => code !== 'change' && !covers(oneTime, code));

/** Adds those of the operator's options that it needs to the command that follows a successful run. */
export function nextCommand(next: string, given: string): string {
  // An upgrade that is finished or undone meets the refusals of its first half again. "hlb kubeconfig" has no --allow.
  const options = next.startsWith('hlb upgrade')
    ? optionsForOperation(given)
    : withAllowances(given, (code) => !next.startsWith('hlb kubeconfig') && covers(lasting, code));
  return `${next} ${options}`.trimEnd();
}
