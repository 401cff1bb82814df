import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';
import { z } from 'zod';
import { type JournalRecord, journalRecord } from '../../../src/engine/journal/record.ts';
import { journalIn } from '../journals.ts';
import { Answer } from './tape.ts';

// The files of cut points: the folder that recorder.ts fills during a run, and the archive that is checked in.

/** A moment of a run: between the change of a host whose line begins with `after`, and the next change. */
export interface Point {
  readonly host: string;
  readonly after: string;
  /** How often that change must have been made. Default: once. */
  readonly times?: number;
}

export interface RecorderJob {
  /** The playbook and its options. */
  readonly command: readonly string[];
  /** There is also a cut before the run, and one after it. */
  readonly points: readonly Point[];
  /** Whether the answers to the run itself are recorded too. */
  readonly keepsRun: boolean;
}

/** What the recorder has done so far. After a kill, the next run adds to it. */
export interface Notes {
  /** The folders of the runs. */
  readonly runs: string[];
  readonly cuts: { readonly names: readonly string[]; readonly records: number; readonly file: string }[];
}

const jsonIn = (path: string) => JSON.parse(readFileSync(path, 'utf8'));

export const notesIn = (folder: string): Notes =>
  existsSync(join(folder, 'notes.json')) ? jsonIn(join(folder, 'notes.json')) : { runs: [], cuts: [] };

const Cuts = z.object({
  command: z.array(z.string()),
  /** The files of the operator's project, by path. */
  project: z.record(z.string(), z.string()),
  /** The journal of the whole run; after a kill, followed by that of the next run. */
  journal: z.array(journalRecord),
  /** `records` is the length of the journal at the cut. */
  cuts: z.array(z.object({ name: z.string(), records: z.number(), tape: z.array(Answer) })),
  /** The answers to the run itself, if they were recorded. */
  run: z.array(Answer),
});
export type Cuts = z.infer<typeof Cuts>;

const secrets = [
  /(?<=PRIVATE KEY-----)[\w\s+/=\\]+(?=-----END)/g,
  // The beginning of a private key in base64.
  /LS0tLS1CRUdJTi(?:BSU0EgUFJJVkFURS|BFQyBQUklWQVRF|BQUklWQVRF)[\w+/=]+/g,
  /(?<=\b(?:secret|token|password)"?: "?)[\w+/=.-]{16,}/g,
  /AGE-SECRET-KEY-\w+/g,
  // A bootstrap token, and the token of a service account.
  /\b[a-z\d]{6}\.[a-z\d]{16}\b/g,
  /\beyJ[\w-]+\.[\w-]+\.[\w-]+/g,
];

/** Overwrites secrets and the given folders. The length stays, since hosts report the size of a file with its content. */
export function masked(text: string, folders: readonly string[]): string {
  const hide = (found: string): string => found.replaceAll(/(?<!\\)[a-z\d]/gi, 'x');
  return [...secrets, ...folders].reduce<string>((all, one) => all.replaceAll(one, hide), text);
}

/** Reads a project without its hidden files, its keys and the settings of the login. */
function filesOf(project: string): Record<string, string> {
  const paths = readdirSync(project)
    .filter((name) => !name.startsWith('.'))
    .flatMap((name) =>
      statSync(join(project, name)).isDirectory()
        ? readdirSync(join(project, name), { recursive: true, encoding: 'utf8' }).map((path) => join(name, path))
        : [name],
    )
    .filter((path) => statSync(join(project, path)).isFile() && statSync(join(project, path)).size < 65_536);
  const files = paths.map((path) => [path, readFileSync(join(project, path), 'utf8')] as const);
  return Object.fromEntries(
    files.flatMap(([path, text]) =>
      masked(text, []) === text ? [[path, text.replaceAll(/^ *ansible_ssh_.*\n/gm, '')]] : [],
    ),
  );
}

/** Empties the folder of a recording, and returns the path of the job in it. */
export function beginRecording(folder: string, project: string, job: RecorderJob): string {
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  writeFileSync(join(folder, 'project.json'), JSON.stringify(filesOf(project)));
  writeFileSync(join(folder, 'job.json'), JSON.stringify(job));
  return join(folder, 'job.json');
}

/** Removes the paths and the user of the controller from a record, and the encrypted results. */
function portable(record: JournalRecord): JournalRecord {
  if (record.kind === 'result') return { ...record, sealed: undefined };
  if (record.kind === 'interim') return { ...record, end: {}, keywords: {} };
  if (record.kind !== 'run') return record;
  const by = { user: '', host: '', pid: 0, started: '' };
  const playbooks = record.playbooks.map((path) => basename(path));
  return { ...record, playbooks, inventory: [], inputs: {}, interims: [], by };
}

/** Most answers are the same in many cuts, so the archive has a table of all texts, and "#N" in their places. */
const Archive = z.object({ texts: z.array(z.string()), json: z.string() });

/** Writes the archive of a recording. Returns the names of its cuts. */
export function packRecording(folder: string, archive: string, privateFolders: readonly string[]): readonly string[] {
  const notes = notesIn(folder);
  const job: RecorderJob = jsonIn(join(folder, 'job.json'));
  const all: Cuts = {
    command: [...job.command],
    project: jsonIn(join(folder, 'project.json')),
    journal: notes.runs.flatMap(journalIn).map(portable),
    cuts: notes.cuts
      .filter(({ file }) => existsSync(file))
      .map(({ names, records, file }) => ({ name: names.join(', '), records, tape: jsonIn(file) })),
    run: job.keepsRun ? jsonIn(join(folder, 'run.json')) : [],
  };
  const numbers = new Map<string, number>();
  const json = JSON.stringify(all, (_, value: unknown) => {
    if (typeof value !== 'string') return value;
    if (!numbers.has(value)) numbers.set(value, numbers.size);
    return `#${numbers.get(value)}`;
  });
  const texts = [...numbers.keys()].map((text) => masked(text, privateFolders));
  const params = { [constants.BROTLI_PARAM_QUALITY]: 9, [constants.BROTLI_PARAM_LGWIN]: 24 };
  mkdirSync(dirname(archive), { recursive: true });
  writeFileSync(archive, brotliCompressSync(JSON.stringify({ texts, json }), { params }));
  return all.cuts.map(({ name }) => name);
}

export const archiveOf = (playbook: string): string =>
  join(import.meta.dirname, '..', '..', 'fixtures', 'cuts', `${playbook}.json.br`);

export const recordAgain =
  'Record the cut points with "HLB_RECORD_CUTS=1 npm run test:all -- stories:upgrade stories:restart-control-plane"';

export function readCuts(archive: string): Cuts {
  if (!existsSync(archive)) throw new Error(`Expected ${archive}, found no such file. ${recordAgain}`);
  const { texts, json } = Archive.parse(JSON.parse(brotliDecompressSync(readFileSync(archive)).toString()));
  return Cuts.parse(
    JSON.parse(json, (_, value: unknown) => (typeof value === 'string' ? texts[Number(value.slice(1))] : value)),
  );
}
