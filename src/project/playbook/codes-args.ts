import type { CodeTable } from '../../core/diagnostic.ts';

/** Diagnostic codes for module arguments. */
export const argsCodes = {
  'args/unknown-parameter': {
    title: 'A parameter that the module does not have',
    explanation: 'Modules refuse parameters that they do not know, since a misspelt one would silently do nothing.',
  },
  'args/missing-parameter': {
    title: 'A parameter that must be given is missing',
    explanation: 'The module cannot do anything without it, and neither the task nor module_defaults gives it.',
  },
  'args/duplicate-parameter': {
    title: 'A parameter is given twice',
    explanation:
      'Some parameters have several names, such as `dest` and `path`. Both are given, and only one can apply. Keep one.',
  },
  'args/bad-value': {
    title: 'A value that the module does not accept',
    explanation:
      'A value, or a combination of parameters, is not what the module accepts. Values with templates are checked during the run, as soon as they are known.',
  },
  'args/yaml11-boolean': {
    title: 'A boolean in the spelling of YAML 1.1',
    explanation:
      'hlb reads YAML 1.2, in which yes, no, on and off are texts. Where a boolean is expected hlb takes them for one, as Ansible does, and warns. Write true or false.',
  },
  'args/not-a-mapping': {
    title: 'Arguments that are not a mapping',
    explanation:
      'A module takes its arguments as `name: value` below it, as `name=value` after it, or as a template that yields a mapping.',
  },
  'args/bad-text': {
    title: 'Text where name=value is expected',
    explanation:
      'The arguments after the name of a module are `name=value` pairs. Only command, shell and a few others take free text. A value with spaces needs quotes.',
  },
  'args/mixed-forms': {
    title: 'Arguments come from a template and from a mapping',
    explanation:
      'A template after the name of a module must return all arguments. A template in `args` may add to a mapping.',
  },
} as const satisfies CodeTable;
