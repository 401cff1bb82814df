import { allNodes, type CommandNode, listHosts, type OptionNode } from './model.ts';

/** Returns the completion script for fish, with descriptions of commands and options. */
export function fishCompletion(root: CommandNode): string {
  const lines = allNodes(root).flatMap((node) => [
    ...node.commands.map((one) => line(node, `-f -a ${quoted(one.path.at(-1) ?? '')} -d ${quoted(one.description)}`)),
    ...(node.words.length === 0 ? [] : [line(node, `-a ${quoted(node.words.join(' '))}`)]),
    ...(node.takesHosts ? [line(node, `-f -a '(${listHosts})'`)] : []),
    ...node.options.map((one) => line(node, optionWords(one))),
  ]);
  return ['# Completion of hlb for fish: hlb completion fish | source', ...lines, ''].join('\n');
}

function optionWords({ names, description, takesValue, choices }: OptionNode): string {
  const flags = names.map((name) => (name.startsWith('--') ? `-l ${name.slice(2)}` : `-s ${name.slice(1)}`));
  const offered = names.includes('--limit') ? `(${listHosts})` : choices.join(' ');
  const value = offered !== '' ? `-x -a ${quoted(offered)} ` : takesValue ? '-r ' : '';
  return `${flags.join(' ')} ${value}-d ${quoted(description)}`;
}

/** Returns a completion that applies if the previous words select this command, but none of its subcommands. */
function line(node: CommandNode, words: string): string {
  const seen = node.path.map((word) => `__fish_seen_subcommand_from ${word}`);
  const below = node.commands.map((one) => one.path.at(-1) ?? '').join(' ');
  const notBelow = below === '' ? [] : [`not __fish_seen_subcommand_from ${below}`];
  const condition = [...seen, ...notBelow].join('; and ');
  return `complete -c hlb -n ${quoted(condition)} ${words}`;
}

function quoted(text: string): string {
  return `'${text.replaceAll('\\', '\\\\').replaceAll("'", "\\'")}'`;
}
