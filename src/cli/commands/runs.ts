import type { Command } from 'commander';
import { addLimitOption } from '../play/add-options.ts';
import type { LockBreakOptions, LockOptions } from '../runs/lock.ts';
import { addInputOptions, type End, integer } from '../option-values.ts';
import type { System } from '../../system/system.ts';
import { addReadOnlyOptions } from '../reach-options.ts';

export function addRuns(program: Command, system: System, end: End): void {
  const runs = program
    .command('runs')
    .description('show what earlier runs did, write their reports, and remove their journals');
  runs
    .command('list')
    .description('list the runs of this user on this machine, the latest first')
    .option('--json', 'as JSON')
    .action(async ({ json }: { json?: true }) =>
      end((await import('../runs/show-runs.ts')).listRuns(json === true, system)),
    );
  runs
    .command('show')
    .argument('[run]', 'the id of a run, or its beginning; by default the last run')
    .description('show the changes of a run, its interrupted tasks, and the handlers that have not run')
    .option('--json', 'as JSON')
    .action(async (run: string | undefined, { json }: { json?: true }) =>
      end((await import('../runs/show-runs.ts')).showRun(run, json === true, system)),
    );
  runs
    .command('report')
    .argument('[run]', 'the id of a run, or its beginning; by default the last run')
    .description('write the page for browsers of an earlier run, as "hlb play --report" does during a run')
    .option('-o, --output <file>', 'write there instead of to run-ID.html; "-" is stdout')
    .action(async (run: string | undefined, { output }: { output?: string }) =>
      end(await (await import('../runs/show-runs.ts')).reportRun(run, output, system)),
    );
  runs
    .command('prune')
    .description(
      'remove the journals of all runs but the latest; hlb forgets the handlers and interrupted tasks in them',
    )
    .option('--keep <count>', 'how many journals to keep', integer, 10)
    .action(async ({ keep }: { keep: number }) => end((await import('../runs/show-runs.ts')).pruneRuns(keep, system)));
}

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
