import type { ApiFigures } from '../core/events.ts';
import { printable } from '../core/printable.ts';
import { inOrder, someNames } from './counted.ts';
import { durationText } from './duration.ts';

const shownFailures = 3;

const number = (count: number): string => count.toLocaleString('en-US');

/** Returns `API requests during the run: 12,480, none failed, slowest 0.4 s`. */
export function requestsText({ requests, failed, failedInDowntime, failedAsBefore, slowestMs }: ApiFigures): string {
  const apart = failedInDowntime + failedAsBefore;
  const parts = [
    number(requests),
    ...(failedInDowntime === 0 ? [] : [`${number(failedInDowntime)} failed during accepted downtime`]),
    ...(failedAsBefore === 0 ? [] : [`${number(failedAsBefore)} failed as before the first change`]),
    ...(apart === 0 ? [`${failed === 0 ? 'none' : number(failed)} failed`] : []),
    ...(apart > 0 && failed > 0 ? [`${number(failed)} more failed`] : []),
    // The time is that of answered requests. Anything below 0.05 s would read as no time at all.
    ...(requests === failed + apart ? [] : [`slowest ${durationText(Math.max(100, slowestMs))}`]),
  ];
  return `API requests during the run: ${parts.join(', ')}`;
}

/** Returns where requests failed, and how many were repeated. */
export function requestDetails({ failures, withoutApi, repeated }: ApiFigures): readonly string[] {
  const worst = [...failures].sort((one, other) => other.count - one.count).slice(0, shownFailures);
  return [
    ...worst.map(
      ({ node, server, reason, count }) => `Failed from ${node} to ${printable(server)}: ${number(count)} (${reason})`,
    ),
    ...(withoutApi.length === 0 ? [] : [`Without an API for a time: ${someNames(inOrder(withoutApi), 6)}`]),
    ...(repeated === 0 ? [] : [`Answers of 429 that were repeated: ${number(repeated)}`]),
  ];
}
