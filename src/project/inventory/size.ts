import type { Diagnostic } from '../../core/diagnostic.ts';
import { limits, limitText } from '../../core/limits.ts';
import { perObject } from '../../core/memo.ts';
import type { Location } from '../../core/source.ts';
import type { Draft } from './draft.ts';

/** The parts of a reading that its limits need. */
interface Reading {
  readonly draft: Draft;
  readonly report: (diagnostic: Diagnostic) => void;
}

/** What all sources of an inventory have added to its draft so far. */
interface Size {
  entries: number;
  /** The level of each group that is below another one, along the longest path. */
  readonly depths: Map<string, number>;
  isPastLimit: boolean;
}

const sizeOf = perObject((_draft: Draft): Size => ({ entries: 0, depths: new Map(), isPastLimit: false }));

/** Returns true once a limit was reported. Nothing more is added to the draft then. */
export function isPastLimit({ draft }: Reading): boolean {
  return sizeOf(draft).isPastLimit;
}

/** Counts a host in a group, or a variable of a host. Returns false past a limit. */
export function admitsEntry(reading: Reading, host: string, at: Location): boolean {
  const { draft } = reading;
  const size = sizeOf(draft);
  if (size.isPastLimit) return false;
  if (draft.hosts.size >= limits.hosts && !draft.hosts.has(host))
    return refuse(
      reading,
      at,
      `The inventory has more than ${limitText('hosts')} hosts`,
      'Check the ends of its ranges',
    );
  size.entries += 1;
  if (size.entries <= limits.hostEntries) return true;
  const message = `The inventory lists hosts and sets variables on them more than ${limitText('hostEntries')} times`;
  return refuse(
    reading,
    at,
    message,
    'List the hosts in one group, set the variables there, and make it a child of the others',
  );
}

/** Updates the levels of the groups after `parent` got a new child, and reports groups that lie too deep. */
export function checkDepth(reading: Reading, parent: string, child: string, at: Location): void {
  const { depths } = sizeOf(reading.draft);
  const fits = (name: string, depth: number): boolean => {
    if (depth <= (depths.get(name) ?? 0)) return true;
    depths.set(name, depth);
    const children = reading.draft.groups.get(name)?.children ?? [];
    return depth <= limits.groupDepth && children.every((below) => fits(below, depth + 1));
  };
  if (fits(child, (depths.get(parent) ?? 0) + 1)) return;
  const message = `Groups are nested more than ${limits.groupDepth} levels deep`;
  refuse(reading, at, message, `Make "${child}" the child of a group further up`);
}

function refuse({ draft, report }: Reading, at: Location, message: string, help: string): false {
  sizeOf(draft).isPastLimit = true;
  report({ code: 'inventory/too-large', severity: 'error', message, at, help });
  return false;
}
