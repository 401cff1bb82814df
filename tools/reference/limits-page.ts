import { limitInMebibytes, type limits, limitText } from '../../src/core/limits.ts';
import type { Page } from '../../src/cli/reference/page.ts';

type Name = keyof typeof limits;

/** What each limit counts. A new limit is a type error until it has a line here. */
const counted: Readonly<Record<Name, string>> = {
  nesting: 'levels of lists and mappings in a value, or of parts in an expression',
  aliasedValues: 'values that the aliases of a YAML document stand for',
  aliasedCharacters: 'characters that the aliases of a YAML document stand for',
  hosts: 'hosts in all sources of the inventory',
  hostEntries:
    'hosts listed in groups and variables set on hosts, in all sources of the inventory, with ranges expanded',
  rangeCharacters: 'characters of a host name with ranges, such as `node[01:20]`',
  groupDepth: 'levels of groups',
  graphLines: 'lines that `hlb inventory --graph` prints',
  printedCharacters: 'characters of variables that `hlb inventory` prints',
  playbookEntries:
    'plays, roles, blocks and tasks in the playbooks of one command, where a file counts each time it is imported or included',
  importDepth: 'levels of imports, role dependencies and blocks',
  includeDepth: 'levels of `include_tasks` and `include_role`',
  loopItems: 'items of a loop',
  variableDepth: 'variables in a chain, each of which reads the next',
  macroDepth: 'levels of macros and included templates',
  templateSteps: 'iterations, calls and filtered items of one template',
  templateSize: 'characters that one template creates, where an item of a list counts as 8',
  evaluationSteps: 'steps of a template together with all variables that it reads',
  evaluationSize: 'characters that a template and all variables that it reads create, convert or return',
  regexSteps: 'backtracking steps of the regular expressions in a template and all variables that it reads',
  registeredBytes: 'output of a command with `register`',
  registeredLines: 'lines of that output',
  shownBytes: 'output of a command without `register`; hlb leaves out the middle of a longer one',
  addonObjects: 'objects of one add-on, whose record must fit into a Secret',
  keptRuns: 'runs that `hlb runs` keeps; hlb removes older ones that no later run needs',
  eventLogCharacters: 'characters of events that are kept for the report of a run; the report says if some are missing',
};

const isName = (name: string): name is Name => name in counted;

const shown = (name: Name): string =>
  name === 'registeredBytes' || name === 'shownBytes' ? limitInMebibytes(name) : limitText(name);

export function limitsPage(): Page {
  const names = Object.keys(counted).filter(isName);
  return {
    title: 'Limits',
    parts: [
      {
        kind: 'text',
        text: 'hlb refuses input past these limits with a message, before it fills the memory. The limits of a single module, such as `slurp`, are on its own page.',
      },
      { kind: 'table', head: ['at most', 'of'], rows: names.map((name) => [shown(name), counted[name]]) },
    ],
  };
}
