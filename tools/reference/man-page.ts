import type { Command, Option } from 'commander';
import { exitCodeRows } from './listings.ts';

/**
 * Creates the manual page of hlb from the definitions of its commands. Options that mean the same in several commands
 * have a section of their own, since most commands share twenty of them.
 */
export function manPage(program: Command): string {
  const commands = program.commands.flatMap((command) => [command, ...command.commands]);
  const shared = sharedOptions(commands);
  const [name = '', rest = ''] = program.description().split(/: (.*)/s);
  const lines = [
    `.TH HLB 1 "" "hlb ${program.version() ?? ''}"`,
    '.SH NAME',
    `hlb \\- ${text(name.slice(0, 1).toLowerCase() + name.slice(1))}`,
    '.SH SYNOPSIS',
    '.B hlb',
    text(program.usage()),
    '.SH DESCRIPTION',
    sentence(rest),
    ...program.options.flatMap(optionLines),
    '.TP',
    '.B \\-h, \\-\\-help',
    'print the help of hlb or of a command',
    '.SH COMMANDS',
    ...commands.flatMap((command) => commandLines(command, shared)),
    '.SH SHARED OPTIONS',
    ...[...new Set(shared.map(headingOf))].flatMap((heading) => [
      `.SS ${text(heading.replace(/:$/, ''))}`,
      ...shared.filter((option) => headingOf(option) === heading).flatMap(optionLines),
    ]),
    '.SH EXIT STATUS',
    ...exitCodeRows().flatMap(([code = '', meaning = '']) => ['.TP', `.B ${code}`, text(meaning.replaceAll('`', ''))]),
    '.SH EXAMPLES',
    ...asItIs(textAfterHelp(program).replace(/^.*First steps:\n/s, '')),
    '.SH SEE ALSO',
    text('"hlb doc NAME" prints the reference of a module, guard, keyword or filter, "hlb explain CODE" a diagnostic.'),
  ];
  return `${lines.filter((line) => line !== '').join('\n')}\n`;
}

function commandLines(command: Command, shared: readonly Option[]): readonly string[] {
  const own = command.options.filter((option) => !shared.some((one) => isSame(one, option)));
  const others = shared.filter((one) => command.options.some((option) => isSame(one, option)));
  const parent = command.parent?.parent ? `${command.parent.name()} ` : '';
  const usage = command.createHelp().subcommandTerm(command);
  return [
    `.SS ${text(`hlb ${parent}${usage}`)}`,
    sentence(command.description()),
    ...command.registeredArguments
      .filter(({ description }) => description !== '')
      .flatMap((argument) => ['.TP', `.I ${text(argument.name())}`, text(argument.description)]),
    ...own.flatMap(optionLines),
    ...(others.length === 0
      ? []
      : ['.P', `Shared options: ${text(others.map(({ short, long }) => short ?? long).join(' '))}`]),
    ...asItIs(textAfterHelp(command)),
  ];
}

function optionLines(option: Option): readonly string[] {
  return ['.TP', `.B ${text(option.flags)}`, text(meaningOf(option))];
}

function meaningOf({ description, argChoices = [], defaultValue, defaultValueDescription }: Option): string {
  const shown: unknown = defaultValueDescription ?? defaultValue;
  const fallback = typeof shown === 'string' || typeof shown === 'number' ? [`default: ${shown}`] : [];
  const more = [...(argChoices.length === 0 ? [] : [argChoices.join(', ')]), ...fallback].join('; ');
  return more === '' ? description : `${description} (${more})`;
}

/**
 * Returns the options of several commands, with the meaning that most of the commands with these flags give them. The
 * others describe theirs themselves.
 */
function sharedOptions(commands: readonly Command[]): readonly Option[] {
  const all = commands.flatMap((command) => command.options);
  return all.filter((option, index) => {
    const alike = all.filter((one) => isSame(one, option));
    const named = all.filter(({ flags }) => flags === option.flags);
    return alike.length > 1 && alike.length > named.length / 2 && all.indexOf(alike[0] ?? option) === index;
  });
}

function isSame(one: Option, other: Option): boolean {
  return one.flags === other.flags && meaningOf(one) === meaningOf(other);
}

function headingOf({ helpGroupHeading = 'Other:' }: Option): string {
  return helpGroupHeading;
}

/** Returns what the help of a command says after its options: exit codes and examples. */
function textAfterHelp(command: Command): string {
  const output = command.configureOutput();
  let help = '';
  command.configureOutput({
    ...output,
    writeOut: (part) => {
      help += part;
    },
  });
  command.outputHelp();
  const after = help.slice(command.helpInformation().length);
  command.configureOutput(output);
  return after.replace(/^\n+/, '').trimEnd();
}

/** Lines that are neither filled nor joined. */
function asItIs(lines: string): readonly string[] {
  return lines === ''
    ? []
    : ['.P', '.nf', ...lines.split('\n').map((line) => (line === '' ? '.sp' : text(line))), '.fi'];
}

function sentence(words: string): string {
  return text(`${words.slice(0, 1).toUpperCase()}${words.slice(1).replace(/\.?$/, '.')}`);
}

const escapes: Readonly<Record<string, string>> = {
  '\\': '\\e',
  '-': '\\-',
  "'": '\\(aq',
  '"': '\\(dq',
  '`': '\\(ga',
  '^': '\\(ha',
  '~': '\\(ti',
};

/** Escapes characters that roff would interpret, or replace by similar ones, so that examples can be copied. */
function text(words: string): string {
  const escaped = words
    .replaceAll(/[-\\'"`^~]/g, (one) => escapes[one] ?? one)
    .replaceAll(
      /[^\x00-\x7f]/gu,
      (one) => `\\[u${(one.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0')}]`,
    );
  return escaped.startsWith('.') ? `\\&${escaped}` : escaped;
}
