import { placeText } from '../../core/source.ts';
import type { JsonObject } from '../../core/value.ts';
import type { RolloutPreview } from '../../engine/rollout/dry-run.ts';
import type { Judged } from '../../engine/rollout/guards.ts';

/**
 * Converts previews to the format of `hlb plan --json`. The format is stable: fields may be added,
 * but not renamed.
 */
export function planJson(rollouts: readonly RolloutPreview[]): JsonObject {
  return { refused: rollouts.some((rollout) => rollout.refused), rollouts: rollouts.map(rolloutJson) };
}

function rolloutJson(rollout: RolloutPreview): JsonObject {
  const { pause } = rollout;
  return {
    name: rollout.name,
    place: placeText(rollout.place),
    hosts: [...rollout.hosts],
    asked: rollout.asked.map((batch) => [...batch]),
    guards: [...rollout.guards],
    max_failed: rollout.maxFailed,
    ...(pause && { pause: pause.wait === 'confirm' ? pause.wait : pause.wait / 1000, pause_after: pause.after }),
    begin: rollout.begin.map(judgedJson),
    batches: rollout.batches.map((batch) => ({
      hosts: [...batch.hosts],
      asked: batch.asked,
      note: batch.note ?? null,
      refused: batch.refused,
      work: batch.work.map(({ host, disrupts, lists }) => ({
        host,
        disrupts: [...disrupts],
        lists: lists.map((list) => (list === 'unknown' ? list : [...list])),
      })),
      guards: batch.judged.map(judgedJson),
    })),
    refused: rollout.refused,
    earlier_plays: [...(rollout.earlierPlays ?? [])],
    untouched: [...rollout.untouched],
    would_stop: rollout.blockingFailures.map(({ failure, batches, guard, message, done, untouched }) => ({
      failure: failure.kind,
      host: failure.host,
      before_batches: batches.map((index) => index + 1),
      guard,
      message,
      done: [...done],
      untouched: [...untouched],
    })),
  };
}

function judgedJson({ guard, verdict, message, numbers }: Judged): JsonObject {
  return { guard, verdict, message, numbers };
}
