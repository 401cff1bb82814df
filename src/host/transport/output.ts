/** Collects what a step writes to one stream. */
export interface Output {
  readonly push: (bytes: Buffer) => void;
  readonly bytes: () => Buffer;
}

const noBytes = Buffer.alloc(0);

/** Keeps at most `most` bytes: half of them from the start, and the others from the end. */
export function createOutput(most = Number.POSITIVE_INFINITY): Output {
  const half = Math.ceil(most / 2);
  const head: Buffer[] = [];
  const tail: Buffer[] = [];
  let total = 0;
  let tailLength = 0;
  return {
    push: (bytes) => {
      const room = Math.max(0, half - total);
      total += bytes.length;
      if (room > 0) head.push(room < bytes.length ? bytes.subarray(0, room) : bytes);
      if (room >= bytes.length) return;
      tail.push(bytes.subarray(room));
      tailLength += bytes.length - room;
      while (tailLength - (tail[0]?.length ?? 0) >= half) tailLength -= tail.shift()?.length ?? 0;
    },
    bytes: () => {
      if (total <= 2 * half)
        return head.length + tail.length < 2 ? (head[0] ?? noBytes) : Buffer.concat([...head, ...tail]);
      const [first = noBytes, ...rest] = tail;
      const note = Buffer.from(`\n[${total - 2 * half} bytes are left out]\n`);
      return Buffer.concat([...head, note, first.subarray(tailLength - half), ...rest]);
    },
  };
}
