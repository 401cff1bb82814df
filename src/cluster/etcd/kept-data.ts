import { z } from 'zod';
import { printableLine } from '../../core/printable.ts';
import { sizeText } from './rules.ts';

/** A folder in which a restore or a recovery has left the previous data of etcd. */
export const KeptFolder = z.object({ path: z.string(), bytes: z.int() });
export type KeptFolder = z.output<typeof KeptFolder>;

export const formatKeptFolders = (folders: readonly KeptFolder[]): string =>
  folders.map(({ path, bytes }) => `${printableLine(path)} (${sizeText(bytes)})`).join(', ');
