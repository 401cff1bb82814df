import type { Event } from '../../core/events.ts';
import type { Ask } from '../../system/prompt.ts';

/** Measures the time at the prompts of a run, which its duration leaves out. */
export function createPromptTime(ask: Ask, monotonic: () => number) {
  let waitedMs = 0;
  let open = 0;
  return {
    ask: async (...question: Parameters<Ask>): ReturnType<Ask> => {
      // Several hosts may wait for their questions at once.
      if (open++ === 0) waitedMs -= monotonic();
      try {
        return await ask(...question);
      } finally {
        if (--open === 0) waitedMs += monotonic();
      }
    },
    deduct: (event: Event): Event => {
      if (event.type === 'run-start') waitedMs = 0;
      return event.type === 'run-end' && open === 0 ? { ...event, durationMs: event.durationMs - waitedMs } : event;
    },
  };
}
