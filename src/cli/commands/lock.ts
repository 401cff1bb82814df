import type { Command } from 'commander';
import type { End } from './end.ts';
import type { LockBreakOptions, LockOptions } from '../runs/lock.ts';
import { addInputOptions } from '../option-values.ts';
import { addLimitOption } from '../play/add-options.ts';
import type { System } from '../../system/system.ts';
import { addReadOnlyOptions } from './read-only-options.ts';

export function addLock(program: Command, system: System, end: End): void {
  const lock = program
    .command('lock')
    .description('show which run holds the lock of each host, and break locks; for the locks of root, add -b');
  const list = lock.command('list').description('list the hosts with the runs that hold their locks');
  addReadOnlyOptions(addLimitOption(addInputOptions(list)), 'as JSON').action(async (options: LockOptions) =>
    end(await (await import('../runs/lock.ts')).listLocks(options, system)),
  );
  const broken = lock
    .command('break')
    .argument('<hosts>', 'a host, a group or a pattern')
    .requiredOption('--reason <text>', 'the reason, which the run that loses the lock prints')
    .description('release the locks of hosts: the run that held them cannot change these hosts any more');
  addReadOnlyOptions(addInputOptions(broken), 'as JSON').action(async (hosts: string, options: LockBreakOptions) =>
    end(await (await import('../runs/lock.ts')).breakLocks(hosts, options, system)),
  );
}
