import { painter } from '../../core/paint.ts';
import type { Redactor } from '../../core/redact.ts';
import { itemLines, type PreviewedWork } from '../due/text.ts';

/** Formats the plan of `hlb apply` for the history. Diffs are left out, since a file may have secrets that hlb does not know. */
export function appliedPlan(due: readonly PreviewedWork[], { text: redact }: Redactor): readonly string[] {
  const paint = painter(false, { redact });
  return due.flatMap((one, index) => {
    const hosts = one.hosts.map((host) => ({ ...host, diffs: [] }));
    const lines = itemLines({ ...one, hosts, margin: { ...one.margin, diffs: [] } }, '', `${index + 1}. `, paint);
    // The last line is the command that does this work alone.
    return redact(lines.slice(0, -1).join('\n')).split('\n');
  });
}
