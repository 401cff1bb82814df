import type { HostWait } from '../core/events.ts';
import type { Paint } from '../core/paint.ts';
import { printable } from '../core/printable.ts';
import { elapsedText } from './duration.ts';

export const waitText = ({ host, message, seconds }: HostWait, paint: Paint): string =>
  paint('dim', `waiting: [${host}] ${printable(message)}, ${elapsedText(seconds)}`);
