import type { InterimState, JournalRecord } from './record.ts';

/** Tracks, from the records of a journal, the states of hosts that must not last and are not over. */
export interface Interims {
  readonly follow: (record: JournalRecord) => void;
  /** The latest first, which is the order to end them in. */
  readonly list: () => readonly InterimState[];
  readonly exist: () => boolean;
}

type Named = Pick<InterimState, 'host' | 'module' | 'state'>;

/** A state of the cluster is the same on whichever host it is ended. */
const keyOf = ({ host, module, state }: Named, ofCluster: boolean): string =>
  JSON.stringify([module, state, ofCluster ? null : host]);

export function createInterims(): Interims {
  const open = new Map<string, InterimState>();
  const remove = (one: Named): void => {
    open.delete(keyOf(one, true));
    open.delete(keyOf(one, false));
  };
  const begin = ({ host, module, state, ofCluster, endsWithRun, end, keywords }: InterimState): void => {
    const one = { host, module, state, end, keywords, ...(endsWithRun && { endsWithRun }) };
    remove(one);
    open.set(keyOf(one, ofCluster === true), ofCluster === undefined ? one : { ...one, ofCluster });
  };
  return {
    follow: (record) => {
      if (record.kind === 'run') for (const one of record.interims.toReversed()) begin(one);
      else if (record.kind === 'interim') begin(record);
      else if (record.kind === 'over') remove(record);
    },
    list: () => [...open.values()].reverse(),
    exist: () => open.size > 0,
  };
}
