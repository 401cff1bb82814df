import { unreachable } from '../core/result.ts';
import type { Change, Run, Systemctl, Transaction } from './change.ts';
import { quote, quotePath } from './quote.ts';

/** Sets `$kept` to the folder for the copies, which belongs to the user of the shell. */
export const keptFolder = 'kept=~/.hlb/kept; [ "$(id -u)" != 0 ] || kept=/var/lib/hlb/kept';

/** The changes that undo a change later. */
export interface Keeping {
  /** Run immediately before the change, to save the state it replaces. */
  readonly keep: readonly Change[];
  /** Run in the reverse order of the changes. */
  readonly restore: readonly Change[];
  /** Run after everything is restored, in the order of the changes, to reload what was restored. */
  readonly again: readonly Change[];
}

/**
 * Returns how to undo a change. The replaced state is saved under `place`, its own path in `$kept`. Returns undefined if
 * the change cannot be undone, such as a command with unknown effects. Pure.
 */
export function keepingOf(change: Change, place: string): Keeping | undefined {
  switch (change.kind) {
    case 'write-file':
    case 'set-attributes':
    case 'make-link':
    case 'remove':
    case 'touch':
    case 'fill-file':
    case 'download':
    case 'make-directory':
      return path(change.path, place, change.kind === 'make-directory' || change.kind === 'set-attributes');
    case 'copy-path':
      return path(change.to, place, false);
    case 'rename': {
      const [to, from] = [path(change.to, `${place}-to`, false), path(change.from, `${place}-from`, false)];
      return { keep: [...to.keep, ...from.keep], restore: [...to.restore, ...from.restore], again: [] };
    }
    case 'systemctl':
      return unit(change);
    case 'wait-until':
      return { keep: [], restore: [], again: [] };
    case 'transaction':
      return { keep: [], restore: backOf(change), again: [] };
    case 'run':
      return change.quiet === true ? { keep: [], restore: [], again: [] } : undefined;
    case 'pack':
      return change.removes ? undefined : path(change.packing.archive, place, false);
    case 'start-job':
    case 'unpack':
    case 'reboot':
      return undefined;
    default:
      return unreachable(change);
  }
}

function backOf({ summary, undo, undoIf }: Transaction): readonly Change[] {
  if (undoIf === undefined) return undo;
  return [{ kind: 'transaction', summary: `undo: ${summary}`, do: [undoIf, ...undo], verify: [], undo: [] }];
}

/**
 * With `attributesOnly`, saves only whether a directory existed and its attributes, because its content does not
 * change.
 */
function path(target: string, place: string, attributesOnly: boolean): Keeping {
  const [from, to] = [quotePath(target), `"$kept"/${quote(place)}`];
  const parent = `"$kept"/${quote(place.slice(0, place.lastIndexOf('/')))}`;
  const copy = attributesOnly
    ? `if [ -d ${from} ] && [ ! -L ${from} ]; then mkdir -p ${to}; chown --reference=${from} ${to}; chmod --reference=${from} ${to}; : >${to}.directory; else cp -a ${from} ${to}; fi`
    : `cp -a ${from} ${to}`;
  const keep = `umask 077; mkdir -p ${parent}; rm -rf ${to} ${to}.directory; if [ -e ${from} ] || [ -L ${from} ]; then ${copy}; fi`;
  const restore = `if [ -e ${to}.directory ]; then chown --reference=${to} ${from} && chmod --reference=${to} ${from}
elif [ -e ${to} ] || [ -L ${to} ]; then rm -rf ${from}.hlb-kept; cp -a ${to} ${from}.hlb-kept && { if [ -d ${from} ] && [ ! -L ${from} ]; then rm -rf ${from}; fi; mv -f ${from}.hlb-kept ${from}; }
elif [ -d ${from} ] && [ ! -L ${from} ]; then rmdir ${from} 2>/dev/null || :
else rm -f ${from}
fi`;
  return {
    keep: [script(keep, `keep ${target}`)],
    restore: [script(restore, `put back ${target}`)],
    again: [],
  };
}

function script(shell: string, summary: string): Run {
  return { kind: 'run', command: { shell: `${keptFolder}\n${shell}` }, env: {}, detach: false, touches: [], summary };
}

const opposite = {
  start: 'stop',
  stop: 'start',
  enable: 'disable',
  disable: 'enable',
  mask: 'unmask',
  unmask: 'mask',
} as const;

/** A unit reads its files again after they are restored. */
function unit(change: Systemctl): Keeping {
  const { verb } = change;
  if (verb === 'restart' || verb === 'reload' || verb === 'daemon-reload' || verb === 'daemon-reexec')
    return { keep: [], restore: [], again: [change] };
  return { keep: [], restore: [{ ...change, verb: opposite[verb] }], again: [] };
}
