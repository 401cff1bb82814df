import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { parse } from 'yaml';
import { z } from 'zod';
import { ansibleCore } from '../test/rig/ansible-core.ts';

/**
 * `npm run trees -- --trees DIR --collections DIR [--only NAME] [--set N] [--hlb FILE] [-- OPTIONS OF HLB]` counts the
 * playbooks of public trees that pass `hlb check`, among those that pass `ansible-playbook --syntax-check`. DIR has a
 * checkout `owner+name` of each tree of public-trees.json, and keeps Ansible's answers.
 */
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    trees: { type: 'string' },
    collections: { type: 'string' },
    only: { type: 'string', default: '' },
    set: { type: 'string' },
    hlb: { type: 'string', default: 'bin/hlb.js' },
  },
});
if (values.trees === undefined || values.collections === undefined)
  throw new Error('Name the folder of the checkouts with --trees, and that of the collections with --collections');

const Trees = z.array(
  z.object({
    repository: z.string(),
    commit: z.string(),
    /** The trees of a set were chosen together, before any of them was checked. */
    set: z.int(),
    /** What the tree's README asks for besides copies. The tool does not provide it. */
    needs: z.string().optional(),
    /** The files that the tree tells its user to copy, and the names of the copies. `FILE#KEY` is one part of a YAML file. */
    examples: z.record(z.string(), z.string()).default({}),
    /** The folder of the roles, if ansible.cfg expects the tree in another place. */
    roles: z.string().optional(),
    /** A pattern of the playbooks that belong to other trees. */
    without: z.string().default('^$'),
    /** The options of a run, by the folder in which it starts. A playbook belongs to the innermost one. */
    projects: z.record(z.string(), z.array(z.string())),
  }),
);
const Findings = z.array(
  z.object({
    severity: z.string(),
    code: z.string(),
    message: z.string(),
    path: z.string().optional(),
    line: z.number().optional(),
  }),
);

const ansible = await ansibleCore();
const env = {
  ...process.env,
  ...ansible.env,
  PATH: `${dirname(ansible.bin('ansible-doc'))}:${process.env['PATH']}`,
  ANSIBLE_COLLECTIONS_PATH: resolve(values.collections),
};
const answersFile = join(values.trees, 'accepted-by-ansible.json');
const answers = z
  .record(z.string(), z.boolean())
  .parse(existsSync(answersFile) ? JSON.parse(readFileSync(answersFile, 'utf8')) : {});

/** Playbooks of tests are left out: their tools write the inventories. */
function playbooksIn(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.ya?ml$/.test(path) && !/(^|\/)(molecule|tests?|test-infra|\.[^/]+)\//.test(path))
    .filter((path) => existsSync(join(folder, path)))
    .filter((path) =>
      /^(- | {2})(hosts|(ansible\.builtin\.)?import_playbook):/m.test(readFileSync(join(folder, path), 'utf8')),
    )
    .sort();
}

function copyExample(from: string, to: string): void {
  const [path = from, key] = from.split('#');
  if (key === undefined) return cpSync(path, to, { recursive: true });
  writeFileSync(to, JSON.stringify(z.record(z.string(), z.json()).parse(parse(readFileSync(path, 'utf8')))[key]));
}

interface Place {
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
}

function isAccepted(key: string, place: Place, args: readonly string[]): boolean {
  const command = [ansible.bin('ansible-playbook'), '--syntax-check', ...args];
  if (answers[key] !== undefined) return answers[key];
  answers[key] = spawnSync(ansible.python, command, { ...place, stdio: 'ignore' }).status === 0;
  writeFileSync(answersFile, JSON.stringify(answers, null, 2));
  return answers[key];
}

function errorsOf(place: Place, args: readonly string[]): readonly string[] {
  const command = [resolve(values.hlb), 'check', '--format', 'json', ...args, ...positionals];
  const { stdout } = spawnSync(process.execPath, command, { ...place, encoding: 'utf8', maxBuffer: 2 ** 28 });
  return Findings.parse(JSON.parse(stdout))
    .filter(({ severity }) => severity === 'error')
    .map(({ path, line, code, message }) => `${path}:${line} ${code}: ${message}`);
}

const total = { passed: 0, accepted: 0 };
for (const { repository, commit, set, examples, roles, without, projects } of Trees.parse(
  JSON.parse(readFileSync('tools/public-trees.json', 'utf8')),
)) {
  if (!new RegExp(values.only).test(repository) || Number(values.set ?? set) !== set) continue;
  const checkout = join(values.trees, repository.replace('/', '+'));
  for (const [from, to] of Object.entries(examples)) copyExample(join(checkout, from), join(checkout, to));
  const count = { passed: 0, accepted: 0, all: 0 };
  for (const [project, options] of Object.entries(projects)) {
    const cwd = join(checkout, project);
    const place = { cwd, env: { ...env, PWD: cwd, ...(roles === undefined ? {} : { ANSIBLE_ROLES_PATH: roles }) } };
    for (const playbook of playbooksIn(cwd)) {
      const isInner = (other: string): boolean =>
        other.length > project.length && join(project, playbook).startsWith(`${other}/`);
      if (new RegExp(without).test(playbook) || Object.keys(projects).some(isInner)) continue;
      const args = [playbook, ...options];
      count.all++;
      if (!isAccepted([repository, commit, project, ...args].join(' '), place, args)) continue;
      count.accepted++;
      const errors = errorsOf(place, args);
      if (errors.length === 0) count.passed++;
      else
        process.stdout.write(
          `  ${join(repository, project, playbook)}\n${errors.map((one) => `    ${one}\n`).join('')}`,
        );
    }
  }
  process.stdout.write(
    `${repository}: ${count.passed} of ${count.accepted} pass; Ansible rejects ${count.all - count.accepted} more\n`,
  );
  total.passed += count.passed;
  total.accepted += count.accepted;
}
process.stdout.write(
  `${total.passed} of ${total.accepted} pass: ${Math.floor((100 * total.passed) / total.accepted)} %\n`,
);
