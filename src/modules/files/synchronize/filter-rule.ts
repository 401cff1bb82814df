import { escapeRegExp } from '../../../core/escape-regexp.ts';
import type { TreeRule } from '../../contract/tree-filter.ts';

/**
 * Compiles a pattern of rsync's `--exclude` and `--include`. A slash at its start ties it to the top of the transfer, one
 * at its end limits it to directories; `*` stops at slashes, `**` does not, and `dir/***` is `dir` with all below it.
 * https://download.samba.org/pub/rsync/rsync.1#PATTERN_MATCHING_RULES
 */
export function filterRule(pattern: string, keep: boolean): TreeRule {
  const onlyDirectories = pattern.length > 1 && pattern.endsWith('/');
  const isTied = pattern.startsWith('/');
  const bare = pattern.slice(isTied ? 1 : 0, onlyDirectories ? -1 : undefined);
  const withAll = bare.endsWith('/***');
  const body = expressionOf(withAll ? bare.slice(0, -'/***'.length) : bare);
  return { pattern: `${isTied ? '^' : '(?:^|/)'}${body}${withAll ? '(?:/.*)?' : ''}$`, onlyDirectories, keep };
}

function expressionOf(pattern: string): string {
  const pieces = pattern.match(/\*\*+|\*|\?|\[[!^]?\]?[^\]]*\]|\\?[^]/gu) ?? [];
  return pieces.map(pieceOf).join('');
}

function pieceOf(piece: string): string {
  if (piece === '*') return '[^/]*';
  if (piece === '?') return '[^/]';
  if (piece.startsWith('**')) return '.*';
  if (piece.startsWith('[') && piece.length > 2) {
    const negated = /^\[[!^]/.test(piece);
    const inside = piece.slice(negated ? 2 : 1, -1).replace(/[\\[\]^&~]/g, String.raw`\$&`);
    return `(?!/)[${negated ? '^' : ''}${inside}]`;
  }
  const char = piece.length > 1 && piece.startsWith('\\') ? piece.slice(1) : piece;
  return escapeRegExp(char);
}
