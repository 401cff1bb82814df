import type { Change, Transaction } from '../change.ts';
import { quietly } from './script.ts';

/**
 * Returns one script for the whole transaction, so that a lost connection cannot interrupt it halfway. If a part fails,
 * all of `undo` runs and both errors are reported. If the guard of the first change does not hold, there is nothing to
 * undo.
 */
export function transaction(parts: Transaction, scriptOf: (change: Change) => string): string {
  const inner = (change: Change): string => `( ${quietly}${scriptOf(change)})`;
  const step = (change: Change, index: number, phase: string): string =>
    `${inner(change)}\nc=$?; [ $c = 0 ] || back $c ${phase} ${index}\n`;
  const undo = parts.undo
    .map(
      (change) =>
        `${inner(change)}\nu=$?; [ $u = 0 ] || { undone=1; printf 'Undoing failed too (exit code %s)\\n' $u >&2; }`,
    )
    .join('\n');
  const unless =
    parts.undoIf === undefined
      ? ''
      : `${inner(parts.undoIf)}
if [ $? != 0 ]; then printf 'Failed (exit code %s); not undone\\n' $1 >&2; [ $2 = do ] || say verify; exit $1; fi
`;
  return `trap '' HUP PIPE
back() {
if [ $2 = do ] && [ $3 = 0 ] && [ $1 = 75 ]; then say stale 'the state that it was planned for has changed'; exit 75; fi
${unless}${
  parts.undo.length === 0
    ? `printf 'Failed (exit code %s)\\n' $1 >&2`
    : `printf 'Failed (exit code %s); undoing\\n' $1 >&2; undone=
${undo}
[ "$undone" ] || printf 'Undone\\n' >&2`
}
[ $2 = do ] || say verify
exit $1
}
${parts.do.map((change, index) => step(change, index, 'do')).join('')}${parts.verify
  .map((change, index) => step(change, index, 'verify'))
  .join('')}`;
}
