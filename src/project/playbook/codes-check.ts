import type { CodeTable } from '../../core/diagnostic.ts';

/** Diagnostic codes of the checks that compare the parts of a playbook with each other. */
export const checkCodes = {
  'playbook/undefined-variable': {
    title: 'A variable that nothing defines',
    explanation:
      'No play, role, inventory, file of variables, earlier task, fact or -e defines the name, on any path that leads to this place, so the task would fail on every host. Names under `default`, `is defined` or a condition that asks for them are left alone, and so is everything after a construct whose names are only known when it runs.',
  },
  'playbook/skipped-variable': {
    title: 'A variable that only tasks before --start-at-task set',
    explanation:
      '--start-at-task skips all tasks before the one that it names, and their results with them. A later task that reads such a result would fail. Begin earlier, or run the whole playbook. After an interrupted run, --resume continues it with the results that it had.',
  },
  'playbook/unread-variable': {
    title: 'An unused variable whose name is similar to that of another',
    explanation:
      'A play, a role, the inventory or -e sets the variable, but no file of the playbook uses it, and another variable has a similar name: a misspelt override would silently have no effect. Correct the name, or remove the variable.',
  },
  'playbook/unknown-field': {
    title: 'A field that a value never has',
    explanation:
      'hlb knows the fields of a registered result, since every module declares them, and those of a variable with a literal value. None of the possible values has this field.',
  },
  'playbook/ungathered-fact': {
    title: 'A fact of Ansible that hlb does not gather',
    explanation:
      'Ansible runs a further program for this fact, such as vgs or ethtool. hlb leaves it out, so a task that reads it fails, and `default` or `is defined` would take the other branch. Run the program with the command module and register its output.',
  },
  'playbook/unknown-handler': {
    title: 'notify names a handler that is not there',
    explanation:
      'A task notifies a handler by its name, by `role : name`, or by a topic it listens to. No handler of the play, of its roles or of what it includes has this one.',
  },
  'playbook/unknown-host-pattern': {
    title: 'hosts names an unknown host or group',
    explanation:
      'The pattern is neither a host nor a group of the inventory, and no task before could have added it. This is a warning, and a play without hosts is skipped, as in Ansible. It is an error if the name is one typo away from a host or a group.',
  },
  'playbook/unchecked-file': {
    title: 'A file that the check could not read',
    explanation:
      'The name of the file or role depends on a fact, a result or a command, and too little of it is literal to find the files that it can stand for. hlb reads the file when a host gets there, possibly after changes. A literal folder and ending, as in `tasks/{{ name }}.yml`, let the check read all candidates.',
  },
  'playbook/unknown-group': {
    title: 'A group that the inventory does not have',
    explanation:
      'The expression reads `groups.name` of a group that is not there. Where it may be missing, add `| default([])`.',
  },
  'playbook/unknown-host': {
    title: 'A host that the inventory does not have',
    explanation: 'The expression reads `hostvars` of a host that is not there.',
  },
  'playbook/type-mismatch': {
    title: 'An operator or a filter that cannot take such values',
    explanation:
      'Values of these types can never be joined, compared or filtered like this: text and a number are joined with "~", compared after "| int", and merged mappings need "combine".',
  },
  'playbook/loop-not-list': {
    title: 'A loop over a value that is not a list',
    explanation:
      '`loop` takes a list. A mapping becomes one with `dict2items`, text with `split`; the lines of a result are in `stdout_lines`.',
  },
  'playbook/constant-condition': {
    title: 'A condition that is always true',
    explanation:
      'A whole mapping, such as the result of a task, always counts as true. Ask for what you mean: `result is changed`, `result.rc == 0`.',
  },
  'playbook/no-boolean': {
    title: 'A condition that is not a boolean',
    explanation:
      'The condition is a text, a number or a list, not true or false. The task would fail, as with Ansible 2.19; up to 2.18 Ansible asked whether it is empty or 0, so the text `false` counted as true. Compare it: `result.stdout | length > 0`, `count != 0`. What `-e name=value` gives is a text too: `name | bool`.',
  },
  'playbook/never-runs': {
    title: 'Something that can never run',
    explanation:
      'The condition is false whatever the variables are, or the task before always ends the host or the play. A plain `when: false` is accepted as intended.',
  },
} as const satisfies CodeTable;
