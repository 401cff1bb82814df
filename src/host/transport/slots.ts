/** One of the channels of a connection. `release` may be called more than once. */
export interface Slot {
  readonly release: () => void;
}

export interface Slots {
  /** Waits until a channel may be opened. */
  readonly take: (purpose: SlotPurpose) => Promise<Slot>;
  /** Offers an idle shell, which may be closed to free its channel. Returns a function that withdraws the offer. */
  readonly offer: (close: () => void) => () => void;
}

/** `kill` has a reserved channel, so that running work can always be ended. */
export type SlotPurpose = 'work' | 'kill';

/**
 * sshd allows ten sessions per connection and frees them late, so more than four at once may fail with "open failed".
 * One of the four is reserved for ending processes.
 */
const limit: Readonly<Record<SlotPurpose, number>> = { work: 3, kill: 1 };

export function createSlots(): Slots {
  const used: Record<SlotPurpose, number> = { work: 0, kill: 0 };
  const waiting: Record<SlotPurpose, (() => void)[]> = { work: [], kill: [] };
  const idle = new Set<() => void>();

  const slot = (purpose: SlotPurpose): Slot => {
    let held = true;
    return {
      release: () => {
        if (!held) return;
        held = false;
        const next = waiting[purpose].shift();
        if (next === undefined) used[purpose] -= 1;
        else next();
      },
    };
  };

  /** Closes the shell that has been idle for the longest time. A Set keeps the insertion order. */
  const evict = (): void => {
    const [close] = idle;
    if (close === undefined) return;
    idle.delete(close);
    close();
  };

  return {
    take: async (purpose) => {
      if (used[purpose] >= limit[purpose] && purpose === 'work') evict();
      if (used[purpose] < limit[purpose]) {
        used[purpose] += 1;
        return slot(purpose);
      }
      await new Promise<void>((resolve) => waiting[purpose].push(resolve));
      return slot(purpose);
    },
    offer: (close) => {
      if (waiting.work.length > 0) close();
      else idle.add(close);
      return () => idle.delete(close);
    },
  };
}
