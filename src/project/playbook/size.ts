import { limits, limitText } from '../../core/limits.ts';
import type { Location } from '../../core/source.ts';
import type { Report } from './read/report.ts';

/** Counts what one reading of playbooks expands to. Files that import the next one twice double it at each level. */
export interface Size {
  /** Reads a play, role, block or task. Past a limit it reports that once, and reads nothing more. */
  readonly read: <T>(at: Location, includeDepth: number, read: () => T) => T | undefined;
  readonly isPastLimit: () => boolean;
}

export function createSize(report: Report): Size {
  let entries = 0;
  let depth = 0;
  let isPastLimit = false;
  const refuse = (at: Location, message: string, help: string): undefined => {
    isPastLimit = true;
    report.error('playbook/too-large', at, message, help);
  };
  return {
    read: (at, includeDepth, read) => {
      if (isPastLimit) return undefined;
      entries += 1;
      if (entries > limits.playbookEntries) {
        const message = `The playbook expands to more than ${limitText('playbookEntries')} plays, roles and tasks`;
        return refuse(at, message, 'Look for files or roles that use the next one several times, level after level');
      }
      if (depth > limits.importDepth) {
        const message = `Imports, roles and blocks are nested more than ${limits.importDepth} levels deep`;
        return refuse(at, message, 'Import the files one after the other, from one file');
      }
      if (includeDepth > limits.includeDepth) {
        const message = `Includes are nested more than ${limits.includeDepth} levels deep`;
        return refuse(at, message, 'Include the files one after the other, from one file');
      }
      depth += 1;
      try {
        return read();
      } finally {
        depth -= 1;
      }
    },
    isPastLimit: () => isPastLimit,
  };
}
