import type { WaitUntil } from '../change.ts';
import { waitingScript } from '../condition-script.ts';
import { quote, quoteAll } from '../quote.ts';

/** Waits for the condition. On time-out, prints the last observed state and the output of `onTimeout`. */
export function waitUntil(change: WaitUntil): string {
  const look = change.onTimeout === undefined ? '' : `( exec ${quoteAll(change.onTimeout)} ) >&2\n`;
  return `${waitingScript({ ...change, delayMs: 0 })}printf '%s\\n' "$seen"
[ $met = 1 ] && exit 0
printf '%s\\n' ${quote(`The step "${change.summary}" timed out after ${Math.ceil(change.timeoutMs / 1000)} s`)}"; last seen: $seen" >&2
${look}say timeout
exit 124
`;
}
