import { dirname, resolve } from 'node:path';
import type { Operation } from '../../cluster/model/operation.ts';
import { waitAtMost } from '../../core/clock.ts';
import type { Event } from '../../core/events.ts';
import { exitCodes } from '../../core/exit-codes.ts';
import { err, messageOf, type Result } from '../../core/result.ts';
import type { Journal } from '../../engine/journal/journal.ts';
import type { HistoryEntry } from '../../engine/runs/history-entry.ts';
import { thisProcess } from '../../engine/runs/process.ts';
import type { RunStore } from '../../engine/runs/run-store.ts';
import { powerOffSummary, type StoredState } from '../../host/history.ts';
import { kindOf } from '../../project/inventory/text.ts';
import type { System } from '../../system/system.ts';
import { inventorySources } from '../input/load.ts';
import type { PlayOptions } from '../play/options.ts';
import type { DescribedHost } from '../read-only/described-hosts.ts';
import { fillGaps, type HostHistory, withdrawEntry, writeEntry } from './cluster-history.ts';
import { bounded, createEntryGatherer } from './gather-entry.ts';
import { gitStateOf } from './git-state.ts';

/** Keeps the entry of a run up to date: on this controller, and for an operation also on the control planes. */
export interface Recorder {
  readonly emit: (event: Event) => void;
  /** The journal for the engine. Its first intent waits for the entry, so that a killed run has one. */
  readonly journal: Journal;
  /** Takes the control planes that have answered the survey of an operation. */
  readonly admit: (operation: Operation, controlPlanes: readonly DescribedHost[]) => void;
  /** Must be called while the connections of the run are open. */
  readonly end: (exitCode: number) => Promise<void>;
  readonly close: () => void;
}

export interface Recording {
  readonly runId: string;
  readonly command: string;
  readonly options: PlayOptions;
  readonly store: RunStore;
  readonly journal: Journal;
  readonly redact: (text: string) => string;
  readonly warn: (message: string) => void;
}

const betweenWritesMs = 3000;
/** The longest time for which a control plane that hangs delays the first change, or the end of the run. */
const patienceMs = 3000;

/** How long the end of a run waits for git, which has worked since its start. A huge repository can take longer. */
const gitMs = { ofOperation: 15_000, ofOtherRun: 1000 };

/** These change no cluster, and a schedule would soon fill the history with them. */
const backups = ['etcd-snapshot.yml', 'verify-backup.yml'];

const actorVariables = ['GITHUB_ACTOR', 'GITLAB_USER_LOGIN', 'SUDO_USER'];

function projectFolder(options: PlayOptions, system: System): string {
  const path = resolve(system.cwd, inventorySources(options, system)[0] ?? '.');
  return kindOf(path) === 'folder' ? path : dirname(path);
}

export function createRecorder(recording: Recording, system: System): Recorder {
  const { runId, command, options, store, journal, redact, warn } = recording;
  const { clock, env } = system;
  const gatherer = createEntryGatherer(redact);
  const closing = new AbortController();
  const { user, host } = thisProcess();
  const actor = actorVariables.map((name) => env[name]).find(Boolean);
  const at = clock.now();
  let git: HistoryEntry['git'];
  const readingGit = gitStateOf(projectFolder(options, system), env, closing.signal).then((found) => (git = found));
  let cluster: string | undefined;
  let hosts: readonly HostHistory[] = [];
  const poweredOff = new Set<string>();
  /** The write that each host is busy with. One that hangs gets no further ones. */
  const writing = new Map<string, Promise<unknown>>();
  let began: readonly string[] = [];
  let firstWrite: Promise<unknown> | undefined;
  let cancelWrite: (() => void) | undefined;

  function snapshot(exitCode?: number): HistoryEntry {
    const entry: HistoryEntry = {
      version: 1,
      runId,
      at,
      lastAt: clock.now(),
      by: { user, host },
      actor,
      command: bounded([command], 1000, redact).join(''),
      cluster,
      git,
      allowances: bounded(options.allow ?? [], 2000, redact),
      ...gatherer.gathered(),
      began: exitCode === undefined ? bounded(began, 2000, redact) : [],
      ...(poweredOff.size > 0 && { powersOff: true }),
      exitCode,
    };
    store.saveEntry(entry);
    return entry;
  }

  function writeTo(one: HostHistory, entry: HistoryEntry): Promise<Result<ReadonlyMap<string, StoredState>, string>> {
    const written = writeEntry(one, entry).catch((error: unknown) => err(messageOf(error)));
    writing.set(one.name, written);
    return written.finally(() => writing.get(one.name) === written && writing.delete(one.name));
  }

  const running = (): readonly HostHistory[] => hosts.filter(({ name }) => !poweredOff.has(name));

  async function update(): Promise<void> {
    const entry = snapshot();
    await Promise.all(running().flatMap((one) => (writing.has(one.name) ? [] : [writeTo(one, entry)])));
  }

  function updateSoon(): void {
    if (began.length === 0 || closing.signal.aborted) return;
    cancelWrite ??= clock.startTimer(betweenWritesMs, () => {
      cancelWrite = undefined;
      void update();
    });
  }

  async function beforePowerOff(name: string): Promise<void> {
    const one = running().find((candidate) => candidate.name === name);
    if (one === undefined) return;
    poweredOff.add(name);
    await waitAtMost(clock, patienceMs, writeTo(one, snapshot()));
  }

  /** Removes the hosts that have stored the entry from `problems`. */
  async function deliver(entry: HistoryEntry, problems: Map<string, string>): Promise<void> {
    const stored = new Map<HostHistory, ReadonlyMap<string, StoredState>>();
    await Promise.all(
      running().map(async (one) => {
        const written = await writeTo(one, entry);
        if (!written.ok) return void problems.set(one.name, written.error);
        problems.delete(one.name);
        stored.set(one, written.value);
      }),
    );
    await fillGaps(stored, store.entry);
  }

  const close = (): void => {
    cancelWrite?.();
    closing.abort();
  };

  return {
    emit: (event) => {
      gatherer.emit(event);
      if (event.type === 'host-result' && event.outcome !== 'ok' && event.outcome !== 'skipped') updateSoon();
    },
    journal: {
      ...journal,
      commit: async (records) => {
        const intent = records.find((record) => record.kind === 'intent');
        if (intent === undefined) return journal.commit(records);
        began = intent.changes.map((change) => `${intent.host}: ${change}`);
        const isLast = intent.changes.includes(powerOffSummary);
        firstWrite ??= waitAtMost(clock, patienceMs, update());
        await Promise.all([journal.commit(records), firstWrite, isLast && beforePowerOff(intent.host)]);
        updateSoon();
      },
    },
    admit: ({ name, danger }, controlPlanes) => {
      cluster ??= controlPlanes[0]?.cluster.cluster_name;
      if (danger === 'read-only' || backups.includes(name)) return;
      // An earlier playbook of the run may have written its entry only to the controller.
      if (hosts.length === 0) firstWrite = undefined;
      hosts = controlPlanes.map(({ node, shell }) => ({ name: node.name, shell, signal: closing.signal }));
    },
    end: async (exitCode) => {
      cancelWrite?.();
      await waitAtMost(clock, hosts.length > 0 ? gitMs.ofOperation : gitMs.ofOtherRun, readingGit);
      const entry = snapshot(exitCode);
      const problems = new Map(running().map(({ name }) => [name, 'it did not answer in time']));
      const finish = (work: Promise<unknown>) => waitAtMost(clock, patienceMs, work).catch(() => undefined);
      if (began.length === 0 || problems.size === 0) return close();
      if (entry.changed.count === 0 && exitCode !== exitCodes.interrupted)
        await finish(Promise.all(running().map((one) => withdrawEntry(one, runId))));
      else {
        await finish(deliver(entry, problems));
        const [first] = problems;
        if (first !== undefined && problems.size === hosts.length)
          warn(`The history of the cluster lacks the end of this run. ${first.join(': ')}`);
      }
      close();
    },
    close,
  };
}
