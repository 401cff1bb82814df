import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { ClientTotal } from '../clients/report.ts';
import { changedSince, git, isDocument, testsOf } from './changes.ts';
import { suites } from './suites.ts';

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

export const Row = z.object({
  /** A suite, or one of its parts, such as "stories:upgrade". */
  name: z.string(),
  passed: z.boolean(),
  /** The attempts for this release that have failed before this run. */
  failedBefore: z.number().optional(),
  /** The version in package.json. */
  release: z.string(),
  commit: z.string(),
  ...Evidence.shape,
});
/** The last run of a suite or a part. */
export type Row = z.infer<typeof Row>;

export const rowsFile = 'docs/track-record.json';

export const readRows = (project: string): readonly Row[] =>
  z.array(Row).parse(JSON.parse(readFileSync(join(project, rowsFile), 'utf8')));

/** Replaces the row of the same name, and keeps the count of its failures unless it has passed for another release. */
export function withRow(rows: readonly Row[], row: Row): readonly Row[] {
  const last = rows.find(({ name }) => name === row.name);
  const isClosed = last === undefined || (last.passed && last.release !== row.release);
  const failedBefore = isClosed ? 0 : (last.failedBefore ?? 0) + (last.passed ? 0 : 1);
  return [...rows.filter((one) => one !== last), failedBefore === 0 ? row : { ...row, failedBefore }].toSorted(
    (one, other) => (one.name < other.name ? -1 : 1),
  );
}

/** Returns the names of the shipped playbooks, without ".yml". Those of the add-ons have suites in place of stories. */
export const shippedPlaybooks = (project: string): readonly string[] =>
  readdirSync(join(project, 'playbooks'))
    .flatMap((file) => /^(.*)\.yml$/.exec(file)?.[1] ?? [])
    .filter((name) => !name.includes('addon'))
    .toSorted();

/** Returns the names of the rows that a release needs. */
export const expectedRows = (project: string): readonly string[] => [
  ...suites.map(({ name }) => name),
  ...shippedPlaybooks(project).map((playbook) => `stories:${playbook}`),
];

/** Returns the short name of a commit, or `undefined` if a file other than a document differs from it or is untracked. */
export const cleanCommit = (project: string, commit = 'HEAD'): string | undefined =>
  changedSince(project, commit)?.every(isDocument) ? git(project, 'rev-parse', '--short=8', commit)?.[0] : undefined;

/** Returns why a row must run again, or `undefined` if it has passed since the last change to its subject. */
function obstacleOf(project: string, { name, passed, commit }: Row): string | undefined {
  if (!passed) return `${name} failed on ${commit}`;
  const changed = changedSince(project, commit);
  if (changed === undefined) return `${name} ran on ${commit}, which the history of this clone lacks`;
  const path = changed.find((one) => testsOf(one).some((test) => name === test || name.startsWith(`${test}:`)));
  return path && `${name} passed on ${commit}, before a change to ${path}`;
}

/** Returns the rows that a run need not repeat. A suite is not among them while one of its expected parts is not. */
export function doneRows(project: string, expected: readonly string[], rows: readonly Row[]): readonly string[] {
  const valid = rows.filter((row) => obstacleOf(project, row) === undefined).map(({ name }) => name);
  return valid.filter((name) => expected.every((part) => !part.startsWith(`${name}:`) || valid.includes(part)));
}

/** Lists the expected rows that forbid a release, each with the reason. */
export const releaseObstacles = (
  project: string,
  expected: readonly string[],
  rows: readonly Row[],
): readonly string[] =>
  expected.flatMap((name) => {
    const row = rows.find((one) => one.name === name);
    return row === undefined ? `${name} has not run` : (obstacleOf(project, row) ?? []);
  });
