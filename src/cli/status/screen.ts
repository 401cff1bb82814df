import { forTerminal } from '../../core/printable.ts';
import type { Output } from '../../system/system.ts';

/** A full-screen display that is redrawn in place. `leave` restores the terminal. */
export interface Screen {
  readonly draw: (lines: readonly string[]) => void;
  readonly leave: () => void;
}

const csi = '\u001b[';
/** Switches to the alternate screen, hides the cursor and disables line wrapping. */
const enter = `${csi}?1049h${csi}?25l${csi}?7l`;
const restore = `${csi}?7h${csi}?25h${csi}?1049l`;
const home = `${csi}H`;
const toLineEnd = `${csi}K`;
const toScreenEnd = `${csi}J`;

/** Creates a screen. Each call of `draw` overwrites the previous lines in a single write, to avoid flicker. */
export function createScreen(out: Output): Screen {
  const write = (text: string): void => out.write(Buffer.from(text));
  write(enter);
  return {
    draw: (lines) => {
      const most = out.rows?.() ?? lines.length;
      const shown =
        lines.length <= most ? lines : [...lines.slice(0, most - 1), `… ${lines.length - most + 1} lines more`];
      write(`${home}${shown.map((line) => `${forTerminal(line, out.color)}${toLineEnd}`).join('\r\n')}${toScreenEnd}`);
    },
    leave: () => write(restore),
  };
}
