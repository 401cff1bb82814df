import { readdirSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Command } from 'commander';
import { describe, expect, it } from 'vitest';
import { createProgram } from '../../../src/cli/program.ts';
import { verbs } from '../../../src/cli/verbs/table.ts';
import { settings } from '../../../src/cluster/model/settings/all.ts';
import { wordsOf } from '../../../src/language/python/shell-words.ts';
import { createSystem } from '../../../src/system/system.ts';
import { checked } from './checked.ts';
import { pages, project } from './pages.ts';

/** Every `hlb …` that a reader may type, in a fence or between backquotes, is one that the command line knows. */

const program = createProgram(createSystem(process), () => {});

interface Shown {
  readonly place: string;
  readonly words: readonly string[];
}

const shown: readonly Shown[] = pages.flatMap(({ path, fences, prose }) => [
  ...fences
    .filter(({ language }) => language === 'sh')
    .flatMap(({ text, place }) => text.split('\n').flatMap((line) => commandsIn(line, place))),
  ...[...prose.matchAll(/`([^`\n]+)`/g)].flatMap(([, code = '']) => commandsIn(code, path)),
]);

function commandsIn(line: string, place: string): readonly Shown[] {
  return line
    .replace(/\s#.*$/, '')
    .split(/&&|\|/)
    .map((part) => part.trim().replace(/^node bin\/hlb\.js\b/, 'hlb'))
    .filter((part) => /^hlb(\s|$)/.test(part))
    .map((part) => ({ place, words: part.split(/\s+/).slice(1) }));
}

/** The command that the first words name, and the words after them. */
function find(
  from: Command,
  words: readonly string[],
): { readonly command: Command; readonly rest: readonly string[] } {
  const [first, ...rest] = words;
  const next = from.commands.find((one) => one.name() === first);
  return next === undefined ? { command: from, rest: words } : find(next, rest);
}

/** Options up to the first word that is the argument of a command with a command line of its own. */
function optionsOf(command: Command, words: readonly string[]): readonly string[] {
  const isWrapper = ['ssh', 'exec'].includes(command.name());
  const end = isWrapper ? words.findIndex((word) => !word.startsWith('-')) : -1;
  return (end === -1 ? words : words.slice(0, end)).filter((word) => /^-./.test(word)).map(withoutValue);
}

function withoutValue(word: string): string {
  return word.replace(/=.*$/, '');
}

function isKnown(command: Command, option: string): boolean {
  const all = [...command.options, ...program.options];
  return ['-h', '--help'].includes(option) || all.some((one) => one.short === option || one.long === option);
}

/** The playbooks that the guides ask the reader to write. Every other one must come with hlb. */
const ownPlaybooks = new Set(['first.yml', 'motd.yml', 'site.yml']);
const shipped = new Set(readdirSync(join(project, 'playbooks')));
/** The playbook of each command that runs one without naming it. */
const implied: Readonly<Record<string, string>> = {
  plan: 'due.yml',
  apply: 'due.yml',
  status: 'due.yml',
  doctor: 'doctor.yml',
};

/** `hlb check` accepts any name for a playbook that includes files during the run, so this test looks for the name too. */
const readNames = new Set([
  ...settings.keys(),
  ...readdirSync(join(project, 'playbooks'), { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.yml'))
    .flatMap(
      (path) =>
        readFileSync(join(project, 'playbooks', path), 'utf8')
          .replace(/^ *#.*/gm, '')
          .match(/\w+/g) ?? [],
    ),
]);

/** Returns what is wrong with the playbooks and the variables of a command line. */
async function mistakesOf(line: string): Promise<readonly string[]> {
  const parsed = wordsOf(line.replace(/\\$/, ''));
  if (!parsed.ok) return [parsed.error];
  const [name = '', ...words] = parsed.value;
  if (!['play', 'check', ...Object.keys(implied)].includes(name)) return [];
  const { options } = find(program, [name]).command;
  const optionAt = (at: number) =>
    options.find(({ short, long, required }) => required && [short, long].includes(words[at - 1] ?? ''));
  const named = words
    .filter((word, at) => word.endsWith('.yml') && optionAt(at) === undefined)
    .map((path) => basename(path));
  const playbooks = named.length > 0 ? named : [implied[name] ?? 'site.yml'];
  const unknown = playbooks.filter((one) => !shipped.has(one) && !ownPlaybooks.has(one));
  if (unknown.length > 0) return unknown.map((one) => `There is no playbook ${one}`);
  const variables = words.filter((word, at) => optionAt(at)?.short === '-e' && !word.startsWith('@'));
  if (variables.length === 0 || playbooks.some((one) => ownPlaybooks.has(one))) return [];
  const names = variables.flatMap((one) => one.match(/(?<=^| )\w+(?==)/g) ?? []);
  const unread = names.filter((one) => !readNames.has(one) && !one.startsWith('ansible_'));
  if (unread.length > 0) return unread.map((one) => `No playbook reads ${one}`);
  return checked([...playbooks, ...variables.flatMap((one) => ['-e', one])]);
}

describe('Commands in the guides', () => {
  it('are found', () => {
    expect(shown.length).toBeGreaterThan(30);
  });

  for (const line of new Set(shown.map(({ words }) => words.join(' ')))) {
    const places = shown.filter(({ words }) => words.join(' ') === line).map(({ place }) => place);
    it(`knows "hlb ${line}" (${places[0]})`, async () => {
      const { command, rest } = find(program, line === '' ? [] : line.split(' '));
      const [next] = rest;
      if (command.commands.length > 0 && next !== undefined && !next.startsWith('-'))
        throw new Error(`There is no command "${next}"`);
      expect(optionsOf(command, rest).filter((option) => !isKnown(command, option))).toEqual([]);
      expect(await mistakesOf(line)).toEqual([]);
    });
  }

  it.each([
    ['play upgarde.yml', 'upgarde.yml'],
    ['play update-backends.yml -e control_plane_names=cp1', 'control_plane_names'],
    ['play reboot-nodes.yml -e every_single_node=true', 'every_single_node'],
    ['apply -e lb_port=banana', 'lb_port'],
  ])('would be refused as "hlb %s"', async (line, mistake) => {
    expect((await mistakesOf(line)).join()).toContain(mistake);
  });

  it('leave no verb out of the README, which has at most 150 lines', () => {
    const readme = readFileSync(join(project, 'README.md'), 'utf8');
    for (const { name } of verbs) expect(readme).toContain(`\`hlb ${name}`);
    expect(readme.split('\n').length).toBeLessThanOrEqual(150);
  });
});
