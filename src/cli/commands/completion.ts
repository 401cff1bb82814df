import { Argument, type Command } from 'commander';
import type { End } from './end.ts';
import type { System } from '../../system/system.ts';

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
