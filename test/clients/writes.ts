import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { z } from 'zod';
import { type Outcome, overNewConnection, type Target } from './requests.ts';
import type { Tally } from './tally.ts';

const Metadata = z.object({ name: z.string().optional(), resourceVersion: z.string().optional() });
const List = z.object({ metadata: Metadata, items: z.array(z.object({ metadata: Metadata })) });
/** An event of a watch. The object of an error is a Status with a code. */
const WatchEvent = z.object({ type: z.string(), object: z.object({ metadata: Metadata, code: z.int().optional() }) });

/** The API server ends each watch after this time, so a watch that lasts much longer has lost its server. */
const watchSeconds = 30;

export interface WritesOptions {
  readonly target: Target;
  /** The path of the ConfigMaps of a namespace. */
  readonly collection: string;
  /** The pause after each write, and before a watch follows one that went wrong. */
  readonly pauseMs: number;
  readonly write: Tally;
  readonly watch: Tally;
}

/**
 * Creates ConfigMaps one after the other, reads each back, and watches them. Returns a function that ends both and
 * compares the acknowledged writes with what the watch showed and with what the cluster still has.
 */
export function startWrites({ target, collection, pauseMs, write, watch }: WritesOptions): () => Promise<void> {
  const run = randomUUID().slice(0, 8);
  const ours = `${collection}?labelSelector=run%3D${run}`;
  const acknowledged: string[] = [];
  const shown = new Set<string | undefined>();
  const endWrites = new AbortController();
  const endWatch = new AbortController();

  async function keepWriting(): Promise<void> {
    // A write before the watch has started would be shown by its first list and prove nothing.
    await Promise.race([watch.answered, new Promise((resolve) => endWrites.signal.addEventListener('abort', resolve))]);
    for (let number = 1; !endWrites.signal.aborted; number++) {
      const name = `write-${run}-${number}`;
      const json = { metadata: { name, labels: { run } } };
      if (write.count(await overNewConnection(target, { path: collection, json }), 201) !== undefined) {
        acknowledged.push(name);
        write.count(await overNewConnection(target, { path: `${collection}/${name}` }));
      }
      await sleep(pauseMs);
    }
  }

  /** Where the next watch starts. Without a version, the client lists first. */
  let version: string | undefined;

  async function list(): Promise<boolean> {
    const body = watch.count(await overNewConnection(target, { path: ours }));
    if (body === undefined) return false;
    const { metadata, items } = List.parse(JSON.parse(body));
    for (const item of items) shown.add(item.metadata.name);
    version = metadata.resourceVersion;
    return true;
  }

  async function follow(): Promise<boolean> {
    let rest = '';
    let errorCode: number | undefined;
    const onText = (text: string): void => {
      const lines = (rest + text).split('\n');
      rest = lines.pop() ?? '';
      for (const line of lines) {
        const { type, object } = WatchEvent.parse(JSON.parse(line));
        if (type === 'ERROR') errorCode = object.code ?? 500;
        else version = object.metadata.resourceVersion;
        if (type === 'ADDED') shown.add(object.metadata.name);
      }
    };
    const ended = await overNewConnection(target, {
      path: `${ours}&watch=true&allowWatchBookmarks=true&timeoutSeconds=${watchSeconds}&resourceVersion=${version}`,
      stream: { onText, limitMs: watchSeconds * 1000 + target.limitMs, signal: endWatch.signal },
    });
    const outcome: Outcome = errorCode === undefined ? ended : { status: errorCode, body: '', ms: ended.ms };
    if (!('status' in outcome) || outcome.status !== 410) return watch.count(outcome) !== undefined;
    // An API server that has just started knows no older versions. Every client must then list again:
    // https://kubernetes.io/docs/reference/using-api/api-concepts/#410-gone-responses
    watch.note('listed again after status 410');
    watch.count(outcome, 410);
    version = undefined;
    return true;
  }

  async function keepWatching(): Promise<void> {
    while (!endWatch.signal.aborted) {
      const fine = await (version === undefined ? list() : follow());
      // Also after a good end, so that a server that ends every watch at once causes no busy loop.
      await sleep(fine ? pauseMs / 10 : pauseMs);
    }
  }

  /** Calls `done` until it returns true or the time limit of a request has passed. */
  async function patiently(done: () => boolean | Promise<boolean>): Promise<boolean> {
    const due = target.clock.now() + target.limitMs;
    while (!(await done())) {
      if (target.clock.now() > due) return false;
      await sleep(pauseMs / 4);
    }
    return true;
  }

  /** This list checks earlier requests and is not one of them, so it may be repeated. */
  async function checkStored(): Promise<boolean> {
    const outcome = await overNewConnection(target, { path: ours });
    if (!('status' in outcome) || outcome.status !== 200) return false;
    const stored = new Set(List.parse(JSON.parse(outcome.body)).items.map((item) => item.metadata.name));
    write.miss(
      acknowledged.filter((name) => !stored.has(name)),
      'acknowledged writes are gone',
    );
    return true;
  }

  const writing = keepWriting();
  const watching = keepWatching();
  return async () => {
    endWrites.abort();
    await writing;
    if (!(await patiently(checkStored))) write.miss(acknowledged, 'acknowledged writes could not be read at the end');
    const unseen = (): string[] => acknowledged.filter((name) => !shown.has(name));
    await patiently(() => unseen().length === 0);
    endWatch.abort();
    await watching;
    watch.miss(unseen(), 'acknowledged writes were never shown');
  };
}
