import { existsSync } from 'node:fs';
import pLimit from 'p-limit';
import { exitCodes } from '../../core/exit-codes.ts';
import { err, messageOf, ok } from '../../core/result.ts';
import type { RunContext } from '../../engine/context.ts';
import { limitHosts } from '../../project/inventory/patterns.ts';
import { counted } from '../../report/counted.ts';
import type { System } from '../../system/system.ts';
import { writerOf } from '../diagnostics.ts';
import { findDue } from '../due/find.ts';
import { dueJson } from '../due/text.ts';
import { surveyedHosts } from '../gate/survey.ts';
import { type Input, loadInput } from '../input/load.ts';
import type { InputOptions, OutputOptions } from '../option-values.ts';
import { problem } from '../problem.ts';
import type { ReachOptions } from '../reach-options.ts';
import { readOnlyRun } from '../read-only/run.ts';
import { diagnosedJson, diagnosedText } from '../status/show.ts';
import { createObserving, withStatusPlays } from '../status/status.ts';
import { writeNewFiles } from '../write-files.ts';
import { archiveOf, notesOf, type Part } from './archive.ts';
import { logsOf, registerClusterSecrets } from './hosts.ts';

export interface SupportBundleOptions extends InputOptions, OutputOptions, ReachOptions {
  readonly output?: string;
  readonly limit?: string;
  readonly lines: number;
}

/** Runs `hlb support-bundle`. The advised commands in the archive lack the operator's options, since `-e` may have a secret. */
export async function supportBundle(
  { output, limit, lines, ...options }: SupportBundleOptions,
  version: string,
  system: System,
): Promise<number> {
  const time = new Date(system.clock.now());
  const name = `hlb-support-${time.toISOString().replaceAll(/[-:]|\.\d+/g, '')}`;
  const path = output ?? `${name}.tar.gz`;
  const input = withStatusPlays(await loadInput([], options, system));
  const selected = limit === undefined ? undefined : limitHosts(limit, input.inventory);
  const taken = problem('cli/unwritable-file', `"${path}" exists already`, 'Name a new file with --output');
  const diagnostics = [...(selected?.diagnostics ?? []), ...(existsSync(path) ? [taken] : [])];
  return readOnlyRun({ input, diagnostics, options, system }, async ({ run, passwords, signal, refuse }) => {
    const [play] = input.playbooks.flatMap(({ plays }) => plays);
    if (play === undefined) throw new Error('The play of hlb status was not read');
    const all = await surveyedHosts(run, play);
    if (!all.ok) return refuse([problem('cli/nothing-to-ask', all.error)]);
    const hosts = all.value.filter(({ node }) => selected?.hosts.includes(node.name) ?? true);
    if (hosts.length === 0)
      return refuse([problem('cli/nothing-to-ask', `--limit "${limit}" has no host of the cluster`)]);
    const { paint, write } = writerOf(system.err, input, options);

    // The logs come first, because the questions of hlb add lines to them.
    write([`Reading the logs of ${counted(hosts.length, 'host')}`]);
    const logs = await pLimit(options.forks).map(hosts, (host) => logsOf(host, lines));
    if (signal.aborted) return exitCodes.interrupted;

    write(['Reading the status and the plan']);
    const status = await statusParts(run, input, system).catch(failed('status.txt'));
    if (signal.aborted) return exitCodes.interrupted;
    // The plan has a redactor of its own, which also knows the secrets that its tasks have looked up.
    const found = await findDue('due.yml', options, system, passwords);
    if (signal.aborted) return exitCodes.interrupted;
    const plan =
      typeof found === 'number'
        ? err(`"hlb plan" fails with exit code ${found}`)
        : ok({
            due: found.work.map((one) => dueJson(one, '')),
            warnings: found.warnings.map((one) => dueJson(one, '')),
          });

    // The secrets come last, so that none of the collected texts is newer.
    const warnings = await registerClusterSecrets(all.value, options.forks, input.redactor.register);
    if (signal.aborted) return exitCodes.interrupted;
    const redact = (text: string): string => {
      const hidden = input.redactor.strictText(text);
      return typeof found === 'number' ? hidden : found.redactor.text(hidden);
    };

    const parts = [...status, { path: 'plan.json', content: plan }, ...logs.flat()];
    const bundle = { name, version, time, lines, parts, warnings };
    const content = archiveOf(bundle, redact);
    const unwritten = writeNewFiles('', [{ path, content, mode: 0o600 }]);
    if (unwritten !== undefined) return refuse([unwritten]);
    for (const note of notesOf(bundle, redact)) write([`${paint('yellow', 'warning')}: ${note}`]);
    const read = logs.map((ofHost) => ofHost.filter((part) => part.content.ok).length).filter((count) => count > 0);
    const total = read.reduce((sum, count) => sum + count, 0);
    system.out.write(
      `Wrote ${path}: ${counted(total, 'log')} from ${read.length} of ${counted(hosts.length, 'host')}, ${Math.ceil(content.length / 1024)} KiB.\n` +
        'It has the names and addresses of your hosts, pods and users, so read it before you publish it.\n',
    );
    return exitCodes.ok;
  });
}

/** A bug of hlb may be the subject of the report, so it costs only one part of the archive. */
const failed =
  (path: string) =>
  (error: unknown): readonly Part[] => [{ path, content: err(messageOf(error)) }];

async function statusParts(run: RunContext, input: Input, system: System): Promise<readonly Part[]> {
  const observe = await createObserving(run, input, { min: 1 }, system);
  if (!observe.ok) return [{ path: 'status.txt', content: observe }];
  const status = await observe.value();
  return [
    { path: 'status.txt', content: ok(diagnosedText(status, '', { color: false }).join('\n')) },
    { path: 'status.json', content: ok(diagnosedJson(status, '', system.clock.now())) },
  ];
}
