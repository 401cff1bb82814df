import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { ClientTotal } from '../../src/lab/clients/report.ts';

const Figures = ClientTotal.omit({ examples: true });
/** What the clients of one kind saw on all nodes together. */
export type Figures = z.infer<typeof Figures>;

const Evidence = z.object({
  does: z.string().optional(),
  /** Two versions for an upgrade. */
  kubernetes: z.array(z.string()).optional(),
  runtime: z.string().optional(),
  seconds: z.number().optional(),
  clients: z.array(Figures).optional(),
  /** Figures as a table of Markdown. */
  table: z.string().optional(),
});
/** What a test has measured. One that fails early lacks some values. */
export type Evidence = z.infer<typeof Evidence>;

const Row = z.object({
  /** A suite, or one of its parts, such as "stories:upgrade". */
  name: z.string(),
  passed: z.boolean(),
  commit: z.string(),
  /** The commits to src and playbooks since, when they were last counted. Absent if the history lacks the commit. */
  age: z.number().optional(),
  ...Evidence.shape,
});
/** The last run of a suite or a part. */
export type Row = z.infer<typeof Row>;

export const rowsFile = 'docs/track-record.json';

export const readRows = (project: string): readonly Row[] =>
  z.array(Row).parse(JSON.parse(readFileSync(join(project, rowsFile), 'utf8')));

export const withRow = (rows: readonly Row[], row: Row): readonly Row[] =>
  [...rows.filter(({ name }) => name !== row.name), row].toSorted((one, other) => (one.name < other.name ? -1 : 1));

/** Returns the names of the shipped playbooks, without ".yml". */
export const shippedPlaybooks = (project: string): readonly string[] =>
  readdirSync(join(project, 'playbooks'))
    .flatMap((file) => /^(.*)\.yml$/.exec(file)?.[1] ?? [])
    .toSorted();

/** Returns `undefined` if git fails. */
function git(project: string, ...args: readonly string[]): string | undefined {
  const { status, stdout } = spawnSync('git', args, { cwd: project, encoding: 'utf8' });
  return status === 0 ? stdout.trim() : undefined;
}

/** All files except those that a run writes itself. */
const tested = ['--', '.', ':!docs/track-record.*', ':!README.md'];

/** Returns the commit that is checked out, or `undefined` if a file differs from it or is untracked. */
export function cleanCommit(project: string): string | undefined {
  const changes = git(project, 'status', '--porcelain', '--untracked-files=normal', ...tested);
  return changes === '' ? git(project, 'rev-parse', '--short=8', 'HEAD') : undefined;
}

/** Reports whether a row has passed on the same code and tests as those of HEAD, so that a run need not repeat it. */
export const isDone = (project: string, { passed, commit }: Row): boolean =>
  passed && git(project, 'diff', '--name-only', commit, 'HEAD', ...tested) === '';

/** Counts again the commits to src and playbooks that lie between each row and HEAD. */
export const withAges = (project: string, rows: readonly Row[]): readonly Row[] =>
  rows.map((row) => {
    const count = git(project, 'rev-list', '--count', `${row.commit}...HEAD`, '--', 'src', 'playbooks');
    return Row.parse({ ...row, age: count === undefined ? undefined : Number(count) });
  });

/** Lists the rows that forbid a release: those that are missing, have failed or are stale. */
export function releaseObstacles(expected: readonly string[], rows: readonly Row[]): readonly string[] {
  const missing = expected.filter((name) => !rows.some((row) => row.name === name));
  return [
    ...missing.map((name) => `${name} has not run`),
    ...rows.flatMap(({ name, passed, commit, age }) => {
      if (!passed) return `${name} failed on ${commit}`;
      if (age === undefined) return `${name} ran on ${commit}, which the history of this clone lacks`;
      return age === 0 ? [] : `${name} is stale; commits to src and playbooks since ${commit}: ${age}`;
    }),
  ];
}
