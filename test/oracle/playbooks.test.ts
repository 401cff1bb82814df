import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { ansibleAnswers, removeStaleSuites } from '../rig/recordings.ts';
import { lacking, requires } from '../rig/selection.ts';
import { inputOf, type PlaybookCase, playbookCases, prepare } from './playbook-cases.ts';
import { comparableResults, exitClass, inOrder, Summary, summaryOf } from './playbook-compare.ts';
import { type Answer, logOf, runPlaybooks, settings } from './playbook-driver.ts';
import { loadHlb, runHlb } from './playbook-hlb.ts';
import { useCommonUmask } from './portable.ts';

/**
 * The same playbook by ansible-core 2.19 and by `hlb play`: recap, order, what each task came to, and the files left
 * behind must be equal. A file in playbooks/ is a list of cases, one topic a file:
 *
 *   - name: reads like a sentence on behavior
 *     files:                       # beside site.yml, all texts; `name!` is executable
 *       site.yml: |
 *         - hosts: all             # `hosts: all` and `gather_facts: false` unless the case is about them
 *       group_vars/all.yml: ...
 *     inventory: |                 # INI; absent: h1, h2 and h3 in [nodes]. Every host is local, with {{ scratch }} as its
 *       [web]                      # own folder, which is there
 *     args: [--limit, h1]          # as both programs take them; DIR is the folder of the case
 *     exit: ok                     # or failed, unreachable, refused (before any task ran); absent: ok
 *     playbooks: [site.yml]        # absent: site.yml
 *     unordered: true              # only the order on each host counts (strategy: free)
 *     live: why                    # Ansible's answer depends on the machine, so it is not recorded
 *     differs:                     # only for what docs/guide/coming-from-ansible.md lists under "What a playbook does
 *       why: its first column      #   differently"; `exit`, above, is then Ansible's alone, and hlb must do this:
 *       exit: refused
 *       says: undefined-variable   # a part of what hlb writes for a person
 *       story: ['task: h1 ok']     # all that hlb ran, where it ran
 *
 * What is left out of the comparison is in playbook-compare.ts. Where Ansible ran, its output is in the message of a difference.
 */
/** `HLB_PLAYBOOKS=roles` runs the topics and names that match alone. */
const chosen = new RegExp(process.env['HLB_PLAYBOOKS'] ?? '');
const all = playbookCases();
const isChosen = ({ topic, name }: (typeof all)[number]): boolean => chosen.test(`${topic}: ${name}`);
const topics = [...new Set(all.map(({ topic }) => topic))];
const different = all.flatMap(({ differs }) => (differs === undefined ? [] : [differs.why]));

function failuresOf({ steps }: Answer): string {
  const failed = steps.filter((step) => step.outcome === 'failed');
  return failed.map((step) => `${step.task}: ${step.host}: ${JSON.stringify(step.result)}\n`).join('');
}

const root = mkdtempSync(join(tmpdir(), 'hlb-playbooks-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

useCommonUmask();
removeStaleSuites('playbooks', topics);

const logs = new Map<PlaybookCase, string>();

/** Of a case that hlb runs differently on purpose, or that both refuse, only the way it ends is compared. */
const onlyExit = (one: PlaybookCase): boolean => one.differs !== undefined || one.exit === 'refused';

async function askAnsible(cases: readonly PlaybookCase[]): Promise<readonly Summary[]> {
  const prepared = cases.map((one) => ({ one, ...prepare(root, one) }));
  const answers = await runPlaybooks(prepared, join(root, 'home'));
  return prepared.map(({ one, ...folder }, at) => {
    const answer = answers[at];
    if (answer === undefined) throw new Error(`Ansible gave no answer to "${one.name}"`);
    logs.set(one, `Ansible: ${answer.error}\n${logOf(folder)}${failuresOf(answer)}`);
    return onlyExit(one) ? { exit: exitClass(answer), rows: [], recap: {}, files: {} } : summaryOf(answer, folder, one);
  });
}

async function compare(one: PlaybookCase, want: Summary): Promise<void> {
  const folder = prepare(root, one);
  const hlb = await runHlb(folder);
  const log = logs.get(one) ?? "Ansible's answer is a recording";
  expect(want.exit, log).toBe(one.exit);
  if (one.differs !== undefined) {
    expect(exitClass(hlb), hlb.says).toBe(one.differs.exit);
    expect(hlb.says).toContain(one.differs.says ?? '');
    const story = inOrder(hlb.steps).map((step) => `${step.task}: ${step.host} ${step.outcome}`);
    if (one.differs.story !== undefined) expect(story).toEqual(one.differs.story);
    return;
  }
  expect(exitClass(hlb), `${hlb.says}${failuresOf(hlb)}`).toBe(one.exit);
  if (one.exit === 'refused') return;
  const got = summaryOf(hlb, folder, one);
  const storyOf = ({ rows }: Summary): readonly string[] => rows.map(({ line }) => line);
  expect(storyOf(got), `${hlb.says}\n${log}`).toEqual(storyOf(want));
  const [theirs, ours] = comparableResults(want, got);
  expect(ours, log).toEqual(theirs);
  expect(got.recap).toEqual(want.recap);
  expect(got.files).toEqual(want.files);
}

describe(`${all.length} playbooks do with hlb what they do with ansible-core, or differ on purpose (${different.length})`, async () => {
  beforeAll(loadHlb);

  for (const topic of topics) {
    const cases = all.filter((one) => one.topic === topic);
    const answerTo = await ansibleAnswers({
      name: `playbooks/${topic}`,
      cases,
      question: (one) => ({
        title: one.name,
        input: [inputOf(one, 'DIR'), settings, one.unordered, onlyExit(one)],
        live: one.live !== undefined,
        leftOut: !isChosen(one) || lacking(one.needs).length > 0,
      }),
      Answer: Summary,
      ask: askAnsible,
    });
    for (const one of cases.filter(isChosen))
      it(`${topic}: ${one.name}`, requires(...one.needs), (test) => compare(one, answerTo(one, test)));
  }

  it('has a case wherever the guide says that it differs, and nowhere else', () => {
    const guide = readFileSync(join(import.meta.dirname, '../../docs/guide/coming-from-ansible.md'), 'utf8');
    const [, section = ''] = /^## What a playbook does differently\n([^]*?)^## /m.exec(guide) ?? [];
    const rows = [...section.matchAll(/^\| ([^|-][^|]*) \| /gm)].map(([, first = '']) => first);
    expect(new Set(different)).toEqual(new Set(rows));
  });
});
