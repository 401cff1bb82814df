import { quote } from '../../../host/quote.ts';
import { allNodes, type CommandNode, listHosts, pathText } from './model.ts';

/**
 * Returns the completion script for bash. It finds the current command from the previous words, then offers its
 * arguments and options.
 */
export function bashCompletion(root: CommandNode): string {
  const nodes = allNodes(root);
  const paths = nodes.slice(1).map((node) => quote(pathText(node)));
  const cases = nodes.map((node) => {
    const words = [...node.commands.map((one) => one.path.at(-1) ?? ''), ...node.words].join(' ');
    const options = node.options.flatMap((one) => one.names).join(' ');
    return `    ${quote(pathText(node))}) words=${node.takesHosts ? `$(${listHosts})` : quote(words)} options=${quote(options)} ;;`;
  });
  const values = nodes.flatMap((node) =>
    node.options
      .filter((one) => one.takesValue)
      .map((one) => {
        const patterns = one.names.map((name) => quote(`${pathText(node)} ${name}`)).join('|');
        return `    ${patterns}) values=${one.names.includes('--limit') ? `$(${listHosts})` : quote(one.choices.join(' '))} ;;`;
      }),
  );
  return `# Completion of hlb for bash: eval "$(hlb completion bash)"
_hlb() {
  local cur=\${COMP_WORDS[COMP_CWORD]} prev=\${COMP_WORDS[COMP_CWORD - 1]} path= word index words options values=-
  for ((index = 1; index < COMP_CWORD; index++)); do
    word=\${COMP_WORDS[index]}
    case "$path $word" in
    ${paths.join('|')}) path="$path $word" ;;
    esac
  done
  case "$path $prev" in
${values.join('\n')}
  esac
  if [[ $values != - ]]; then
    COMPREPLY=($(compgen -W "$values" -- "$cur"))
    return
  fi
  case $path in
${cases.join('\n')}
  esac
  if [[ $cur == -* ]]; then words=$options; fi
  COMPREPLY=($(compgen -W "$words" -- "$cur"))
  if [[ $words == *.yml && $path != " doc" ]]; then
    compopt -o filenames 2>/dev/null
    while IFS= read -r word; do COMPREPLY+=("$word"); done < <(compgen -f -- "$cur")
  fi
}
complete -o default -F _hlb hlb
`;
}
