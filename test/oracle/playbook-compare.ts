import { lstatSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { type Answer, Step } from './playbook-driver.ts';
import { portableFields } from './portable.ts';

/** Differs between two runs, or tells of the program's own inside alone. */
const volatile = new Set([
  'delta',
  'diff',
  'deprecations',
  'end',
  'exception',
  'invocation',
  'start',
  'warnings',
  'ansible_loop_var',
  'ansible_index_var',
  'atime',
  'ctime',
  'mtime',
  'inode',
  'elapsed',
  'ansible_job_id',
  'erased',
  'results_file',
  'failed_when_suppressed_exception',
]);

/** Their results are compared as a whole; those of other modules in what both tell, as test/oracle/modules does. */
const whole = new Set(['debug', 'set_fact']);

/** Their messages are the playbook's own words; those of other failures are each program's. */
const ownWords = new Set(['fail', 'assert']);

const Row = Step.pick({ action: true, outcome: true }).extend({
  /** `play | task: host outcome` */
  line: z.string(),
  result: z.unknown(),
});
type Row = z.output<typeof Row>;

/** What is compared of a run, with nothing of the machine or the folder in which it ran. */
export const Summary = z.object({
  exit: z.string(),
  /** Hosts sorted within a task where order counts; each host's own where it does not. */
  rows: z.array(Row),
  recap: z.record(z.string(), z.record(z.string(), z.number())),
  files: z.record(z.string(), z.string().nullable()),
});
export type Summary = z.output<typeof Summary>;

/** The folder of a case, and the files that it held before the run. */
export interface Prepared {
  readonly dir: string;
  readonly before: Readonly<Record<string, string>>;
}

export function summaryOf(answer: Answer, folder: Prepared, { unordered }: { readonly unordered: boolean }): Summary {
  const steps = rows(answer, folder.dir, !unordered);
  return { exit: exitClass(answer), rows: steps, recap: recapOf(answer), files: changedFiles(folder) };
}

type Results = Readonly<Record<string, unknown>>;

/** What of the results of two runs must be equal: theirs, then ours. */
export function comparableResults(theirs: Summary, ours: Summary): readonly [Results, Results] {
  const pairs = theirs.rows.map((row, at) => ({ name: `${at + 1} ${row.line}`, both: shared(row, ours.rows[at]) }));
  const side = (which: 0 | 1): Results => Object.fromEntries(pairs.map(({ name, both }) => [name, both[which]]));
  return [side(0), side(1)];
}

/** The hosts of one task sorted: which of them answers first is chance. */
export function inOrder(steps: readonly Step[]): readonly Step[] {
  const groups: Step[][] = [];
  for (const step of steps) {
    const last = groups.at(-1);
    if (last?.[0]?.id === step.id) last.push(step);
    else groups.push([step]);
  }
  return groups.flatMap((group) => group.toSorted((a, b) => (a.host < b.host ? -1 : 1)));
}

function rows({ steps }: Answer, dir: string, ordered: boolean): Row[] {
  const all = inOrder(steps);
  const sorted = ordered ? all : all.toSorted((a, b) => (a.host === b.host ? 0 : a.host < b.host ? -1 : 1));
  return sorted.map((step) => {
    const flag = step.ignored ? ' ignored' : '';
    const line = `${step.play} | ${step.task}: ${step.host} ${step.outcome}${flag}`.replaceAll(dir, 'DIR');
    const row = { line, action: step.action, outcome: step.outcome, result: toldOf(step, dir) };
    return { ...row, result: told(row) };
  });
}

function toldOf({ kind, action, result }: Step, dir: string): unknown {
  if (kind === 'include' || action === 'meta') return {};
  // How often a job is asked for is a matter of time.
  const { attempts, ...rest } = result;
  return clean(action === 'async_status' ? rest : { ...rest, ...(attempts === undefined ? {} : { attempts }) }, dir);
}

/** What of two results is compared. Ansible's callbacks are not told that a task did not fail, nor whether it was skipped. */
function shared(mine: Row, other: Row | undefined): readonly [unknown, unknown] {
  if (other === undefined) return [mine.result, undefined];
  // Once more, since JSON has lost the fields that are compared even where they are undefined.
  const [a, b] = [told(mine), told(other)];
  return whole.has(mine.action) && mine.outcome !== 'failed' ? [a, b] : [common(a, b), common(b, a)];
}

function told({ result, ...step }: Row): unknown {
  if (!isObject(result)) return result;
  const { msg, failed, skipped: _, ansible_facts: facts, ...all } = result;
  const rest = ownWords.has(step.action) ? all : withoutReasons(all, step.action);
  const speaks = (step.outcome !== 'failed' && step.outcome !== 'unreachable') || ownWords.has(step.action);
  // What is gathered is compared by its own suite.
  const own = whole.has(step.action) ? { ansible_facts: facts } : {};
  return { ...rest, ...own, ...(speaks ? { msg } : {}), ...(failed === true ? { failed } : {}) };
}

/** Leaves out what single items of a loop say of their failures, and what they gather. */
function withoutReasons(result: Readonly<Record<string, unknown>>, action: string): Readonly<Record<string, unknown>> {
  const { results } = result;
  if (!Array.isArray(results)) return result;
  const items = results.map((one: unknown) => {
    if (!isObject(one)) return one;
    const isBad = one['failed'] === true || one['unreachable'] === true;
    return {
      ...one,
      ...(isBad ? { msg: undefined } : {}),
      ...(action === 'setup' ? { ansible_facts: undefined } : {}),
    };
  });
  return { ...result, results: items };
}

function common(value: unknown, other: unknown): unknown {
  if (Array.isArray(value) && Array.isArray(other)) return value.map((one, index) => common(one, other[index]));
  if (!isObject(value) || !isObject(other)) return value;
  return Object.fromEntries(
    Object.entries(value)
      .filter(([key]) => key in other)
      .map(([key, one]) => [key, common(one, other[key])]),
  );
}

function clean(value: unknown, dir: string): unknown {
  if (typeof value === 'string') return value.replaceAll(dir, 'DIR');
  if (Array.isArray(value)) {
    const all = value.map((one) => clean(one, dir));
    // The order of a directory's entries is the file system's.
    return all.every(hasPath) ? all.toSorted((a, b) => (a.path < b.path ? -1 : 1)) : all;
  }
  if (!isObject(value)) return value;
  const entries = portableFields(value).filter(
    ([key, one]) => !volatile.has(key) && !key.startsWith('_ansible_') && !isTemporary(one),
  );
  return Object.fromEntries(entries.map(([key, one]) => [key.replaceAll(dir, 'DIR'), clean(one, dir)]));
}

/** Ansible copies to a temporary folder first, and names that. */
function isTemporary(value: unknown): boolean {
  return typeof value === 'string' && value.includes('/.ansible/tmp/');
}

function hasPath(value: unknown): value is { readonly path: string } {
  return isObject(value) && typeof value['path'] === 'string';
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

const counts: Readonly<Record<string, readonly string[]>> = {
  // Ansible's word, then hlb's own.
  ok: ['ok'],
  changed: ['changed'],
  unreachable: ['unreachable'],
  failed: ['failures', 'failed'],
  skipped: ['skipped'],
  rescued: ['rescued'],
  ignored: ['ignored'],
};

/** Without hosts that nothing was done on: Ansible tells of them in some plays only. */
function recapOf({ recap }: Answer): Answer['recap'] {
  const all = Object.entries(recap).map(([host, told]) => {
    const counted = Object.entries(counts).map(([name, keys]): [string, number] => [
      name,
      keys.map((key) => told[key]).find((count) => count !== undefined) ?? 0,
    ]);
    return { host, counted: counted.filter(([, count]) => count > 0) };
  });
  return Object.fromEntries(
    all.filter(({ counted }) => counted.length > 0).map(({ host, counted }) => [host, Object.fromEntries(counted)]),
  );
}

/** How a run ended, in a word for both programs. */
export function exitClass({ code, error }: Answer): string {
  if (error !== null) return 'refused';
  return (
    new Map([
      [0, 'ok'],
      [2, 'failed'],
      [4, 'unreachable'],
    ]).get(code) ?? `exit code ${code}`
  );
}

/** The mode and the text of each file of a case by its path, but for what a program keeps for itself. */
export function filesOf(dir: string): Readonly<Record<string, string>> {
  const list = (name: string): readonly (readonly [string, string])[] => {
    const path = join(dir, name);
    const info = lstatSync(path);
    if (info.isSymbolicLink()) return [[name, `link ${readlinkSync(path)}`]];
    const mode = (info.mode & 0o7777).toString(8);
    if (!info.isDirectory()) return [[name, `${mode} ${readFileSync(path, 'utf8')}`]];
    // Ansible's own folder, and the journals of hlb (~/.local/state/hlb).
    const names = readdirSync(path).filter((one) => one !== '.ansible' && one !== '.local');
    return [[`${name}/`, mode], ...names.toSorted().flatMap((one) => list(join(name, one)))];
  };
  return Object.fromEntries(list('.').map(([name, text]) => [name, text.replaceAll(dir, 'DIR')]));
}

/** The files that are not as they were; null for one that is gone. */
function changedFiles({ dir, before }: Prepared): Summary['files'] {
  const after = filesOf(dir);
  const names = Object.keys({ ...before, ...after }).filter((name) => before[name] !== after[name]);
  return Object.fromEntries(names.map((name) => [name, after[name] ?? null]));
}
