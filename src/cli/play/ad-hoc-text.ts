export interface AdHocTask {
  readonly pattern: string;
  readonly module: string;
  /** Free text, `name=value`, or a mapping in YAML or JSON that begins with `{`; absent without arguments. */
  readonly args?: string;
}

/** The path of the generated playbook in diagnostics. */
export const adHocPath = '(command line)';

/** Returns the text of a playbook with a single task, for an ad-hoc command. */
export function playText({ pattern, module, args = '' }: AdHocTask): string {
  const isMapping = args.trimStart().startsWith('{') && !args.trimStart().startsWith('{{');
  const value = args.trim() === '' ? '' : isMapping ? ` ${args.trim()}` : ` ${JSON.stringify(args)}`;
  return [
    `- hosts: ${JSON.stringify(pattern)}`,
    '  gather_facts: false',
    '  tasks:',
    `    - ${JSON.stringify(module)}:${value.replaceAll('\n', '\n        ')}`,
    '',
  ].join('\n');
}
