import { unreachable } from '../core/result.ts';
import type { Change } from './change.ts';
import { packedPaths } from './pack-script.ts';

export interface WrittenPath {
  readonly path: string;
  /** `tree`: the path with everything below it. `into`: unknown paths below it. */
  readonly what: 'file' | 'tree' | 'into';
}

/**
 * Returns the paths whose content a change writes, replaces or removes. Empty for commands, whose paths are unknown.
 */
export function writtenPaths(change: Change): readonly WrittenPath[] {
  switch (change.kind) {
    case 'write-file':
    case 'fill-file':
    case 'download':
      return [{ path: change.path, what: 'file' }];
    case 'make-link':
    case 'remove':
      return [{ path: change.path, what: 'tree' }];
    case 'rename':
      return [change.from, change.to].map((path) => ({ path, what: 'tree' }));
    case 'copy-path':
      return [{ path: change.to, what: change.recursive ? 'tree' : 'file' }];
    case 'unpack':
      return [{ path: change.into, what: 'into' }];
    case 'pack':
      return [
        { path: change.packing.archive, what: 'file' },
        ...(change.removes ? packedPaths(change.packing).map((path) => ({ path, what: 'tree' as const })) : []),
      ];
    case 'transaction':
      return change.do.flatMap(writtenPaths);
    case 'make-directory':
    case 'set-attributes':
    case 'touch':
    case 'systemctl':
    case 'run':
    case 'start-job':
    case 'wait-until':
    case 'reboot':
      return [];
    default:
      return unreachable(change);
  }
}
