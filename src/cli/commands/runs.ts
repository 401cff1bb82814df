import type { Command } from 'commander';
import { advised } from '../../cluster/model/advised.ts';
import { didYouMean } from '../../core/suggest.ts';
import { addLimitOption } from '../play/add-options.ts';
import type { LockBreakOptions, LockOptions } from '../runs/lock.ts';
import type { RunsOptions } from '../runs/read-history.ts';
import { addInputOptions, type End, integer } from '../option-values.ts';
import type { System } from '../../system/system.ts';
import { addReadOnlyOptions } from '../reach-options.ts';

export function addRuns(program: Command, system: System, end: End): void {
  const runs = program.command('runs').description('show the history: who changed what and when, on any machine');
  const withCluster = (command: Command): Command =>
    addReadOnlyOptions(addInputOptions(command.option('--local', 'do not ask the cluster')), 'as JSON');
  const list = runs
    .command('list', { isDefault: true })
    .description("list the cluster's history and your runs on this machine, the latest first")
    // As the default command, it also receives a misspelled one.
    .allowExcessArguments();
  withCluster(list).action(async (options: RunsOptions) => {
    const [word] = list.args;
    if (word !== undefined) {
      const names = runs.commands.map((command) => command.name());
      const help = didYouMean(word, names) ?? advised`To see one run: hlb runs show ${word}`;
      runs.error(`error: expected one of the commands ${names.join(', ')}, found "${word}". ${help}`);
    }
    end(await (await import('../runs/show-runs.ts')).listRuns(options, system));
  });
  const show = runs
    .command('show')
    .argument('[run]', "the id of a run, or its beginning; by default your last run, or else the cluster's")
    .description('show who made a run, from which git commit, and its plan, changes and errors');
  withCluster(show).action(async (run: string | undefined, options: RunsOptions) =>
    end(await (await import('../runs/show-runs.ts')).showRun(run, options, system)),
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
      'remove the journals on this machine but the latest; hlb forgets the handlers and interrupted tasks in them',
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
