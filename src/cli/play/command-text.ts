import { Command, type Option } from 'commander';
import { settings } from '../../cluster/model/settings/all.ts';
import { toJson } from '../../core/value.ts';
import { shellQuote } from '../../language/python/shell-quote.ts';
import { addAllowOption, addInputOptions, type InputOptions } from '../option-values.ts';
import { addReachOptions } from '../reach-options.ts';
import type { CommandText } from '../../report/recap-text.ts';
import { constantOf } from '../../language/vars/constant.ts';
import { readExtraVars, variableText } from '../input/extra-vars.ts';

type Hides = (text: string) => boolean;

/**
 * Returns a function that formats the given command line with changes, so that the user can run it again. A variable
 * that may be secret is left to the shell; `hides` returns whether a text has a known secret.
 */
export function commandTextOf(command: Command, hides: Hides, args: readonly string[] = command.args): CommandText {
  return ({ limit, check }) => {
    const changed = new Set([
      ...(limit === undefined ? [] : ['limit']),
      ...(check === undefined ? [] : ['check', 'exitCode']),
    ]);
    const words = [
      ...args.map(shellQuote),
      ...givenWords(command, (name) => !changed.has(name), hides),
      ...(limit === undefined ? [] : ['--limit', shellQuote(limit.join(','))]),
    ];
    const names = [command.parent?.parent, command.parent, command].flatMap((one) => one?.name() ?? []);
    return [...names, ...words].join(' ');
  };
}

/** Returns the given options that choose the inventory, the variables and the connection, for another command. */
export const givenOptions = (command: Command): string =>
  givenWords(command, (name) => inputNames().has(name)).join(' ');

/** The same for a different playbook, which would refuse the inputs of this one. */
export function sharedOptions(command: Command): string {
  const isShared = (text: string): boolean =>
    [...readExtraVars([text], () => undefined).variables.keys()].every(
      (name) => settings.has(name) || name.startsWith('ansible_'),
    );
  const { extraVars = [] } = command.opts<InputOptions>();
  return [
    ...givenWords(command, (name) => inputNames().has(name) && name !== 'extraVars'),
    ...extraVars.filter(isShared).flatMap((text) => extraVarsWords(text).map((word) => `-e ${word}`)),
  ].join(' ');
}

function inputNames(): ReadonlySet<string> {
  const { options } = addReachOptions(addAllowOption(addInputOptions(new Command())));
  return new Set(options.map((option) => option.attributeName()));
}

function givenWords(command: Command, isMeant: (name: string) => boolean, hides?: Hides): readonly string[] {
  return command.options
    .filter((option) => {
      const name = option.attributeName();
      return isMeant(name) && command.getOptionValueSource(name) === 'cli';
    })
    .flatMap((option) => optionWords(option, command.getOptionValue(option.attributeName()), hides));
}

function optionWords(option: Option, value: unknown, hides?: Hides): readonly string[] {
  const flag = option.short ?? option.long ?? '';
  if (option.negate) return value === false ? [option.long ?? flag] : [];
  if (!option.required) return Array.from({ length: typeof value === 'number' ? value : 1 }, () => flag);
  const values: readonly unknown[] = Array.isArray(value) ? value : [value];
  return values
    .flatMap((one) =>
      option.attributeName() === 'extraVars' ? extraVarsWords(String(one), hides) : shellQuote(String(one)),
    )
    .flatMap((word) => [flag, word]);
}

/**
 * Returns the words for one `-e`. A value that may be secret becomes `"${name:?}"`: the shell puts it in, or says that
 * it does not know it and runs nothing.
 */
function extraVarsWords(text: string, hides: Hides = () => false): readonly string[] {
  const { variables } = readExtraVars([text], () => undefined);
  const given = [...variables].map(([name, { term }]) => {
    const value = constantOf(term);
    const data = value === undefined ? undefined : toJson(value);
    const word = data === undefined ? undefined : variableText(name, data);
    return { name, data, word, isSecret: mayBeSecret(word ?? `${name}=${text}`) || hides(word ?? text) };
  });
  if (!given.some(({ isSecret }) => isSecret)) return [shellQuote(text)];
  return given.map(({ name, data, word, isSecret }) => {
    if (word !== undefined && !isSecret) return shellQuote(word);
    return typeof data === 'string' ? `${name}="\${${name}:?}"` : `"{${name}: \${${name}:?}}"`;
  });
}

/** Returns whether a variable has a name that secrets have, or a value that looks random. */
export function mayBeSecret(text: string): boolean {
  return (
    /pass|pwd|secret|token|key|cred|auth|(?:\b|_)(?:pw|pin|psk|salt)(?:\b|_)/i.test(text) ||
    /(?=\w*\d)(?=\w*[a-z])\w{20,}/i.test(text)
  );
}
