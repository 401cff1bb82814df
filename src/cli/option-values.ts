import { type Command, InvalidArgumentError, Option } from 'commander';
import { diagnosticFormats } from '../core/diagnostic-text.ts';

/** Collects the values of an option that may be repeated. */
export function collect(value: string, before: readonly string[] = []): readonly string[] {
  return [...before, value];
}

/** Collects the values of an option that accepts `a,b` and may be repeated. */
export function collectList(value: string, before: readonly string[] = []): readonly string[] {
  return [...before, ...value.split(',').filter((one) => one !== '')];
}

/** Counts how often a flag is given, as in `-vv`. */
export function count(_value: unknown, before = 0): number {
  return before + 1;
}

export function positiveInteger(value: string): number {
  if (!/^[1-9]\d*$/.test(value)) throw new InvalidArgumentError('Expected an integer from 1.');
  return Number(value);
}

export function integer(value: string): number {
  if (!/^\d+$/.test(value)) throw new InvalidArgumentError('Expected an integer.');
  return Number(value);
}

/** Adds the options of all commands that read playbooks. */
export function addInputOptions(command: Command): Command {
  return addInventoryOptions(command).option(
    '-e, --extra-vars <vars>',
    'variables that override all others: k=v, YAML or JSON, or @file; repeatable',
    collect,
  );
}

export const addAllowOption = (command: Command): Command =>
  command.option('--allow <code[=hosts]>', 'override the refusal with this code; repeatable', collect);

/** Adds the options of the commands that read the operator's own tasks. */
export function addPlaybookOptions(command: Command): Command {
  return addInputOptions(command).option('--ansible-modules', "run modules that hlb lacks from this machine's Ansible");
}

export function addInventoryOptions(command: Command): Command {
  return addVaultOptions(
    command
      .optionsGroup('Inventory:')
      .option('-i, --inventory <path>', 'a file, a folder, a program, or a list such as "h1,h2,"; repeatable', collect),
  );
}

export function addVaultOptions(command: Command): Command {
  return command
    .option(
      '--vault-id <label@source>',
      'a vault password with a label, from a file, a program, or "prompt"; repeatable',
      collect,
    )
    .option(
      '--vault-password-file <file>',
      'a file with a vault password, or a program that prints it; repeatable',
      collect,
    )
    .option('--ask-vault-pass', 'ask for a vault password');
}

export function addOutputOptions(command: Command): Command {
  return command
    .addOption(
      new Option('--format <format>', 'the format of errors in the input').choices(diagnosticFormats).default('text'),
    )
    .option('--no-color', 'no colors; the default if NO_COLOR is set or the output is not a terminal');
}

/** The options that open vaults. Every command that reads an inventory or a playbook has them. */
export interface VaultInput {
  /** `label@source`: a file, a program, or `prompt`. */
  readonly vaultId?: readonly string[];
  readonly vaultPasswordFile?: readonly string[];
  readonly askVaultPass?: true;
}

export interface InventoryInput extends VaultInput {
  readonly inventory?: readonly string[];
}

export interface InputOptions extends InventoryInput {
  readonly extraVars?: readonly string[];
  readonly allow?: readonly string[];
  readonly pause?: string;
  readonly pauseAfter?: string;
  readonly ansibleModules?: true;
  /** Of `hlb check`: no program or module of the project runs, and no vault is opened. */
  readonly untrusted?: true;
}

export interface OutputOptions {
  readonly format: (typeof diagnosticFormats)[number];
  readonly color: boolean;
}

/** Receives the exit code of a command. */
export type End = (exitCode: number) => void;
