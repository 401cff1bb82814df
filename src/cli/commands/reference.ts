import { Argument, type Command } from 'commander';
import { exitCodes } from '../../core/exit-codes.ts';
import { schemaNames } from '../reference/schema/names.ts';
import type { System } from '../../system/system.ts';
import type { End } from '../option-values.ts';

export function addDoc(program: Command, system: System, end: End): void {
  program
    .command('doc')
    .argument(
      '[name]',
      '"settings", or a setting, module, guard, keyword, filter, test, lookup or function; without it, all names are listed',
    )
    .description('print the reference of a setting, module, keyword, filter and others')
    .action(async (name: string | undefined) => {
      const { doc } = await import('../help/doc.ts');
      end(doc(name, system));
    });
}

export function addExplain(program: Command, system: System, end: End): void {
  program
    .command('explain')
    .argument('[code]', 'such as yaml/duplicate-key; without it, all codes are listed')
    .description('explain a diagnostic and how to fix it')
    .action(async (code: string | undefined) => {
      const { explain } = await import('../help/explain.ts');
      end(explain(code, system));
    });
}

export function addPlaybooks(program: Command, system: System, end: End): void {
  const command = program
    .command('playbooks')
    .description('list the playbooks that come with hlb; "hlb play NAME" runs them in any folder')
    .action(async () => {
      const { listPlaybooks } = await import('../help/playbooks.ts');
      end(listPlaybooks(system));
    });
  command
    .command('copy')
    .argument('<name>', 'such as bootstrap.yml')
    .description('copy a playbook with its roles into this folder, so that you can adapt it')
    .action(async (name: string) => {
      const { copyPlaybook } = await import('../help/playbooks.ts');
      end(copyPlaybook(name, system));
    });
}

export function addSchema(program: Command, system: System, end: End): void {
  program
    .command('schema')
    .addArgument(new Argument('[kind]', 'the kind of file').choices(schemaNames).default('playbook'))
    .description('print the JSON Schema of a kind of file, for editors')
    .action(async (kind: (typeof schemaNames)[number]) => {
      const { schemaText } = await import('../reference/schema/schemas.ts');
      system.out.write(schemaText(kind));
      end(exitCodes.ok);
    });
}

type Shell = 'bash' | 'zsh' | 'fish';

export function addCompletion(program: Command, system: System, end: End): void {
  program
    .command('completion')
    .addArgument(
      new Argument('<shell>', 'the shell; the scripts themselves call "hosts"').choices([
        'bash',
        'zsh',
        'fish',
        'hosts',
      ]),
    )
    .description(
      'print the script that completes commands, options and names in a shell: eval "$(hlb completion bash)"',
    )
    .action(async (shell: Shell | 'hosts') => {
      const { completeHosts, completion } = await import('../help/completion/completion.ts');
      end(shell === 'hosts' ? await completeHosts(system) : completion(shell, program, system));
    });
}
