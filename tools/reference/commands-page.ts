import type { Command, Option } from 'commander';
import type { Page, Part } from '../../src/cli/reference/page.ts';

/** An option that this many commands share is described once. */
const commonFrom = 14;

/** Creates the reference page of the command line from the help texts. */
export function commandsPage(program: Command): Page {
  const all = program.commands
    .toSorted((one, other) => one.name().localeCompare(other.name(), 'en'))
    .flatMap((command) => [command, ...command.commands]);
  const rows = all.flatMap(({ options }) => options.map(optionRow));
  const common = new Map(
    rows
      .filter((row) => rows.filter((other) => other.join() === row.join()).length >= commonFrom)
      .map((row) => [row.join(), row]),
  );
  const isCommon = (option: Option): boolean => common.has(optionRow(option).join());
  return {
    title: 'Command line',
    parts: [
      ...all.flatMap((command) => commandParts(command, isCommon)),
      { kind: 'heading', text: 'Common options' },
      { kind: 'table', head: ['option', 'meaning'], rows: [...common.values()] },
    ],
  };
}

function optionRow({ flags, description, defaultValue, defaultValueDescription }: Option): readonly string[] {
  const fallback =
    defaultValueDescription === undefined ? defaultText(defaultValue) : ` (default: ${defaultValueDescription})`;
  return [`\`${flags}\``, `${description}${fallback}`];
}

function commandParts(command: Command, isCommon: (option: Option) => boolean): readonly Part[] {
  const parent =
    command.parent?.parent === null || command.parent?.parent === undefined ? '' : `${command.parent.name()} `;
  const options = command.options.filter((one) => !isCommon(one)).map(optionRow);
  const common = command.options.filter(isCommon).map(({ long }) => `\`${long}\``);
  const args = command.registeredArguments.map((argument) => [
    `\`${argument.name()}\``,
    `${argument.description}${defaultText(argument.defaultValue)}`,
  ]);
  return [
    { kind: 'heading', text: `hlb ${parent}${command.name()}` },
    { kind: 'text', text: `${upperFirst(command.description())}.` },
    { kind: 'text', text: `Usage: \`hlb ${parent}${command.name()} ${command.usage()}\`` },
    ...(args.length === 0 ? [] : [{ kind: 'table', head: ['argument', 'meaning'], rows: args } as const]),
    ...(options.length === 0 ? [] : [{ kind: 'table', head: ['option', 'meaning'], rows: options } as const]),
    ...(common.length === 0
      ? []
      : [{ kind: 'text', text: `[Common options](#common-options): ${common.join(', ')}.` } as const]),
  ];
}

function defaultText(value: unknown): string {
  return typeof value === 'string' || typeof value === 'number' ? ` (\`${value}\` by default)` : '';
}

function upperFirst(text: string): string {
  return `${text.slice(0, 1).toUpperCase()}${text.slice(1)}`;
}
