/** Receives the two parts of a shell's stream: the output of steps, and the session's frames. */
export interface FrameHandler {
  readonly bytes: (bytes: Buffer) => void;
  /** Handles the words after the marker. Returns false if the frame was not expected, so that it counts as output. */
  readonly frame: (words: readonly string[]) => boolean;
}

/** The maximum length of a frame after its marker. Longer lines are output. */
const longestFrame = 4096;

/**
 * Finds frames, which are lines such as `MARKER word word`, anywhere in a stream, regardless of the chunks. Passes bytes
 * on as soon as they cannot be the start of a marker.
 */
export function createFrameScanner(marker: string, handler: FrameHandler): (chunk: Buffer) => void {
  const needle = `${marker} `;
  let held: Buffer | undefined;

  return (chunk) => {
    const data = held === undefined ? chunk : Buffer.concat([held, chunk]);
    held = undefined;
    // One character per byte. Most chunks are a few frames, and each search in a Buffer is a call into Node.
    const text = data.toString('latin1');
    let from = 0;
    const emitUpTo = (end: number): void => {
      if (end > from) handler.bytes(data.subarray(from, end));
      from = end;
    };
    for (let search = 0; ; ) {
      const at = text.indexOf(needle, search);
      if (at === -1) {
        emitUpTo(partialAtEnd(text, needle, search));
        break;
      }
      // Output before the frame is emitted first. If the frame is rejected, it is emitted as output next.
      emitUpTo(at);
      search = at + needle.length;
      const end = text.indexOf('\n', search);
      if ((end === -1 ? text.length : end) - search > longestFrame) continue;
      if (end === -1) break;
      if (!handler.frame(data.toString('utf8', search, end).split(' '))) continue;
      from = end + 1;
      search = from;
    }
    if (from < data.length) held = data.subarray(from);
  };
}

/** Returns where the longest end of `text` begins that is the start of `needle`, but not before `from`. */
function partialAtEnd(text: string, needle: string, from: number): number {
  let at = Math.max(from, text.length - needle.length + 1);
  while (at < text.length && !needle.startsWith(text.slice(at))) at += 1;
  return at;
}
