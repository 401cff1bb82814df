import {
  chmodSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:http';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { z } from 'zod';
import { runAnsible } from '../rig/ansible.ts';
import { ansibleAnswers } from '../rig/recordings.ts';
import { folder, runPlay } from '../rig/run-play.ts';
import { lacking, requires } from '../rig/selection.ts';
import { answer } from './module-server.ts';
import { portableFields, useCommonUmask } from './portable.ts';

/** The same tasks by Ansible and by hlb: what they change, what they return, and what is there afterwards must be equal. */

const File = z.union([z.string(), z.strictObject({ link: z.string() })]);
const OracleCase = z.strictObject({
  name: z.string(),
  /** What lies in the case's folder of the host at first. */
  files: z.record(z.string(), File).default({}),
  /** What lies beside the playbook. */
  controller: z.record(z.string(), z.string()).default({}),
  /** Programs without which it cannot run. */
  needs: z.array(z.string()).default([]),
  /** What of the results may differ; the case says why beside it. */
  ignore: z.array(z.string()).default([]),
  /** Why Ansible's answer depends on the machine, so that it is not recorded. */
  live: z.string().optional(),
  tasks: z.array(z.record(z.string(), z.unknown())),
});
type OracleCase = z.output<typeof OracleCase>;

const at = join(import.meta.dirname, 'modules');
const all = readdirSync(at)
  .toSorted()
  .flatMap((file) => z.array(OracleCase).parse(parse(readFileSync(join(at, file), 'utf8'))));
const cases = all.filter((one) => lacking(one.needs).length === 0);

/** Differs between two runs, or tells what only Ansible's own inside has. */
const volatile = new Set([
  '_ansible_no_log',
  '_ansible_verbose_always',
  '_ansible_verbose_override',
  'action',
  'ansible_facts',
  'ansible_loop_var',
  'atime',
  'ctime',
  'date',
  'elapsed',
  'delta',
  'device_type',
  'diff',
  'end',
  'exception',
  'inode',
  'invocation',
  'module_stderr',
  'module_stdout',
  'mtime',
  'start',
  'warnings',
  'deprecations',
]);

function slug(name: string): string {
  return name.replaceAll(/\W+/g, '-');
}

function taskName(one: OracleCase, index: number): string {
  return `${slug(one.name)} ${index + 1}`;
}

function prepare(root: string, one: OracleCase): string {
  const home = join(root, slug(one.name));
  mkdirSync(home, { recursive: true });
  for (const [name, file] of Object.entries(one.files)) {
    const path = join(home, name);
    mkdirSync(dirname(path), { recursive: true });
    if (typeof file === 'string') {
      writeFileSync(path, file);
      chmodSync(path, 0o644);
    } else symlinkSync(file.link, path);
  }
  return home;
}

/** A folder's tree, with what Ansible and hlb may shape. */
function treeOf(path: string): unknown {
  const info = lstatSync(path);
  if (info.isSymbolicLink()) return { link: readlinkSync(path) };
  const mode = (info.mode & 0o7777).toString(8);
  if (!info.isDirectory()) return { mode, text: readFileSync(path, 'utf8'), links: info.nlink };
  const entries = readdirSync(path)
    .sort()
    .filter((name) => !/~$|^\.git$|^known\.old$/.test(name));
  return { mode, entries: Object.fromEntries(entries.map((name) => [name, treeOf(join(path, name))])) };
}

function hasPath(value: unknown): value is { readonly path: string } {
  return typeof value === 'object' && value !== null && 'path' in value && typeof value.path === 'string';
}

/** Without the folder and the server of one run. */
function comparable(value: unknown, root: string): unknown {
  const portable = (text: string): string => text.replaceAll(root, 'ROOT').replaceAll(url, 'SERVER');
  // Ansible copies to a temporary folder first, and names that.
  if (typeof value === 'string') return /\/\.ansible\/tmp\//.test(value) ? undefined : portable(value);
  if (Array.isArray(value)) {
    const all = value.map((one) => comparable(one, root));
    // The order of a directory's entries is the file system's.
    return all.every(hasPath) ? all.sort((a, b) => (a.path < b.path ? -1 : 1)) : all;
  }
  if (typeof value !== 'object' || value === null) return value;
  const entries = portableFields(value).filter(([key]) => !volatile.has(key));
  return Object.fromEntries(entries.map(([key, one]) => [portable(key), comparable(one, root)]));
}

/** A folder with one playbook that runs the cases. */
function playbookOf(chosen: readonly OracleCase[]): string {
  const { dir, remove } = folder({ inventory: 'h1 ansible_connection=local\n' });
  afterAll(remove);
  const blocks = chosen.map((one) => {
    const d = prepare(join(dir, 'host'), one);
    for (const [name, text] of Object.entries(one.controller)) {
      mkdirSync(dirname(join(dir, name)), { recursive: true });
      writeFileSync(join(dir, name), text);
    }
    const tasks = one.tasks.map((task, index) => ({ name: taskName(one, index), ...task, ignore_errors: true }));
    return { name: one.name, vars: { d, server: url }, block: tasks };
  });
  writeFileSync(join(dir, 'site.yml'), stringify([{ hosts: 'all', gather_facts: false, tasks: blocks }]));
  return dir;
}

const Result = z.record(z.string(), z.unknown());
/** What is compared of each task's result, and the case's folder afterwards. */
const Answer = z.object({ results: z.array(Result), tree: z.unknown() });

async function askAnsible(chosen: readonly OracleCase[]): Promise<readonly z.output<typeof Answer>[]> {
  const dir = playbookOf(chosen);
  const told = await runAnsible(dir, 'site.yml', 'h1');
  return chosen.map((one) => ({
    results: one.tasks.map((_, index) => {
      const result = Result.parse(comparable(told.get(taskName(one, index)), dir));
      // What a failure says is each program's own, what it counts is not.
      const own = result['failed'] === true ? [...one.ignore, 'msg', 'response'] : one.ignore;
      return Object.fromEntries(Object.entries(result).filter(([key]) => !own.includes(key)));
    }),
    tree: treeOf(join(dir, 'host', slug(one.name))),
  }));
}

for (const one of all.filter((each) => !cases.includes(each))) {
  it(one.name, requires(...one.needs), () => undefined);
}

useCommonUmask();
const server = createServer(answer);
await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
afterAll(() => void server.close());
const url = `http://127.0.0.1:${z.object({ port: z.number() }).parse(server.address()).port}`;
const serverSource = readFileSync(join(import.meta.dirname, 'module-server.ts'), 'utf8');

const answerTo = await ansibleAnswers({
  name: 'modules',
  cases: all,
  question: (one) => ({
    title: one.name,
    input: [one, JSON.stringify(one.tasks).includes('server') ? serverSource : null],
    live: one.live !== undefined,
    leftOut: !cases.includes(one),
  }),
  Answer,
  ask: askAnsible,
});

describe('a module does what Ansible does', async () => {
  const dir = playbookOf(cases);
  const ours = await runPlay(dir);

  for (const one of cases) {
    describe(one.name, () => {
      for (const [index, task] of one.tasks.entries()) {
        it(`${index + 1}: ${JSON.stringify(task)}`, (test) => {
          const their = Result.parse(answerTo(one, test).results[index]);
          const got = ours.results(taskName(one, index))[0];
          expect(got, 'hlb ran the task').toBeDefined();
          const mine = Result.parse(comparable(got?.result, dir));
          expect(got?.outcome === 'failed', JSON.stringify(got?.failure)).toBe(their['failed'] === true);
          expect(got?.result['changed'] ?? false).toBe(their['changed'] === true);
          expect(mine).toMatchObject(Object.fromEntries(Object.entries(their).filter(([key]) => key in mine)));
        });
      }

      it('leaves the same behind', (test) => {
        expect(treeOf(join(dir, 'host', slug(one.name)))).toEqual(answerTo(one, test).tree);
      });
    });
  }
});
