import { command, silence } from '../../../host/ask.ts';
import type { CommandQuery } from '../../../host/observation.ts';

/** A line of a sources.list file. */
export interface SourceLine {
  readonly file: string;
  /** False if the line is commented out. */
  readonly enabled: boolean;
  /** The line without comments and with single spaces. */
  readonly text: string;
}

/** grep exits with 2 if one of the paths is missing. This is common, because newer hosts use `*.sources` files. */
const onlyMissing = String.raw`^(?![\s\S]*^grep: (?!/etc/apt/sources\.list(\.d)?: No such file))`;

/** Lists all sources of the host, including disabled ones. */
export const sourcesQuery: CommandQuery = command(
  [
    'grep',
    '-rHE',
    '--include=*.list',
    '^[[:space:]]*#?[[:space:]]*deb(-src)?[[:space:]]',
    '/etc/apt/sources.list',
    '/etc/apt/sources.list.d',
  ],
  {
    answers: [
      { code: 0, lines: '^/[^:]+:' },
      { code: 1, says: silence },
      { code: 2, lines: '^/[^:]+:', says: onlyMissing },
    ],
  },
);

export function parseSources(stdout: string): readonly SourceLine[] {
  return stdout.split('\n').flatMap((line) => {
    const match = /^([^:]+):\s*(#?)\s*(deb(?:-src)?\s.*)$/.exec(line);
    return match === null ? [] : [{ file: match[1] ?? '', enabled: match[2] === '', text: sourceText(match[3] ?? '') }];
  });
}

export function sourceText(written: string): string {
  return written.replace(/#.*$/, '').trim().split(/\s+/).join(' ');
}

/** Returns the default name of a source's file: the URL without protocol and credentials. */
export function sourceFileName(source: string): string {
  const [, uri = source] = /^deb(?:-src)?\s+(?:\[[^\]]*\]\s+)?(\S+)/.exec(source) ?? [];
  const place = uri.replace(/^\w+:\/\//, '').replace(/^[^@]*@/, '');
  return place
    .replaceAll(/[^a-zA-Z0-9]/g, ' ')
    .trim()
    .split(/\s+/)
    .join('_');
}
