import { appendFileSync } from 'node:fs';
import { constants, gzipSync } from 'node:zlib';
import type { Event, HostResult, ItemResult } from '../../core/events.ts';
import { limits } from '../../core/limits.ts';
import { type PlaceJson, placeJson } from '../../core/place-json.ts';
import { type Location, lineText } from '../../core/source.ts';
import type { JsonObject } from '../../core/value.ts';
import type { Journal } from '../journal/journal.ts';

/** Keeps the events of a run, so that its report can be written later. */
export interface EventLog {
  readonly emit: (event: Event) => void;
  /** Writes the events that are still in memory. */
  readonly flush: () => void;
}

/** The longest time between two writes. A killed run loses the events since the last one. */
const delayMs = 200;
/** Longer text is written without waiting for this time. */
const mostInMemory = 1_000_000;

/**
 * Opens the event log of a run: compressed lines of JSON, readable only by their owner. Expects redacted events. If
 * writing fails, the log ends there; the journal in the same folder warns about the disk.
 */
export function openEventLog(path: string, most: number = limits.eventLogCharacters): EventLog {
  /** The ids of `debug` tasks. */
  const debugs = new Set<string>();
  let lines = '';
  let length = 0;
  let isFull = false;
  let isBroken = false;
  let timer: NodeJS.Timeout | undefined;

  function write(): void {
    clearTimeout(timer);
    timer = undefined;
    const text = lines;
    lines = '';
    if (text === '' || isBroken) return;
    try {
      // Each call adds a complete member to the gzip file, so that a kill damages no earlier one.
      appendFileSync(path, gzipSync(text, { level: constants.Z_BEST_SPEED }), { mode: 0o600 });
    } catch {
      isBroken = true;
    }
  }

  function add(line: string): void {
    lines += `${line}\n`;
    length += line.length;
    if (lines.length >= mostInMemory) write();
    else timer ??= setTimeout(write, delayMs).unref();
  }

  return {
    emit: (event) => {
      const isEnd = event.type === 'run-end';
      // The journal has the intents.
      if (event.type === 'intent' || (isFull && !isEnd)) return;
      if (event.type === 'task-start' && event.module === 'debug') debugs.add(event.taskId);
      const line = JSON.stringify(keptEvent(event, debugs));
      if (isEnd || length + line.length <= most) return add(line);
      isFull = true;
      const message =
        'This run had more events than are kept of a run. The following tasks and failures are missing here';
      add(JSON.stringify({ type: 'warning', severity: 'error', at: event.at, message }));
    },
    flush: write,
  };
}

/** Writes the events before each intent, so that the report of a killed run knows the task of every change that began. */
export function withEventsFirst(journal: Journal, events: EventLog): Journal {
  return {
    ...journal,
    commit: (records) => {
      events.flush();
      return journal.commit(records);
    },
  };
}

/** Returns the parts of an event that a report can show. */
function keptEvent(event: Event, debugs: ReadonlySet<string>): object {
  if (event.type === 'host-result' || event.type === 'item-result') {
    const { failure } = event;
    const result = debugs.has(event.taskId) ? event.result : warningsOf(event);
    if (failure?.at === undefined) return { ...event, result };
    return { ...event, result, failure: { ...failure, at: withLine(failure.at) } };
  }
  if (event.type === 'warning') return event.place === undefined ? event : { ...event, place: withLine(event.place) };
  return 'place' in event ? { ...event, place: placeJson(event.place) } : event;
}

/** Omits what a command printed or a file contains, since it may be a secret that nobody marked as one. */
function warningsOf({ result }: HostResult | ItemResult): JsonObject {
  const { warnings } = result;
  return warnings === undefined ? {} : { warnings };
}

/**
 * Adds the line that a report quotes. Other lines of the file are omitted, since they may contain values that become
 * known as secrets only later in the run.
 */
function withLine(at: Location): PlaceJson & { readonly text: string } {
  const place = placeJson(at);
  return { ...place, text: lineText(at.source, place.line) };
}
